import { readAnyTable } from '../csv/index.js'
import { say, words } from '../diagnostics/index.js'
import { rankOf } from './column-names.js'
import type { IncidentOptions } from './incident-list.js'
import { jsonSource } from './json.js'
import { nagiosSource, plainLogSource } from './logs.js'
import { accepted, MOST_ROWS, refuse, type Source } from './reading.js'

export const isHeader = (names: readonly string[]): boolean =>
  names.some(name => (['start', 'end', 'time', 'duration'] as const).some(role => rankOf(role, name) < Infinity))

/** The first characters of files that people take for an export. */
const OTHER_KINDS: readonly (readonly [begins: RegExp, what: string, help: string])[] = [
  [/^<(?:!doctype html|html)/i, 'a web page', 'a download that needs a login gives such a page'],
  [/^<[?!a-z]/i, 'XML', 'export the incidents as CSV or JSON'],
  [/^%PDF/, 'a PDF document', 'export the incidents as CSV or JSON'],
  [/^SQLite format/, 'a database of SQLite', 'export a table of it as CSV'],
  [
    /^(?:(?:#.*|[ \t]*[\w-]+:(?: .*)?|(?:---)?[ \t]*)\r?\n)*[ \t]*- +(?:\{ *)?[\w-]+:\s/,
    'YAML',
    'YAML is not read: export the incidents as CSV or JSON',
  ],
  [/^# (?:HELP|TYPE) /, 'a text of metrics', 'ask Prometheus for a range: /api/v1/query_range?query=up'],
]

/** Recognises the kind of a file by its content, and makes a table of it. */
export function sourceOf(text: string, file: string, options: IncidentOptions): Source {
  const begin = text.slice(0, 4000).trimStart()
  const other = OTHER_KINDS.find(([begins]) => begins.test(begin))
  if (other !== undefined) refuse('S136', say`${file} is ${words(other[1])}, not a list of incidents`, words(other[2]))
  if (/^(?:\{|\[\s*[{[\]])/.test(begin)) return jsonSource(text.trim(), file)
  const log = nagiosSource(text, file) ?? plainLogSource(text, file, options)
  return log ?? { format: 'CSV', table: accepted('S136', readAnyTable(text, file, isHeader, MOST_ROWS)), notes: [] }
}
