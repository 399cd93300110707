/**
 * Tells what an existing file is, so that no option replaces a file of another kind than it writes. After
 * `--trace *.yaml`, the first scenario is the value of the option. A file that is not recognised is never replaced.
 */
import { extname } from 'node:path'

/** A file of `--save-advice` begins with this line. */
export const ADVICE_MARK = '# Written by `nines --save-advice`, which replaces this file while it has this line.'

/** The beginning of a file that is enough to tell its kind. No scenario is longer. */
export const HEAD_BYTES = 2 ** 20

/** The first kind that fits counts. */
const KINDS = {
  'saved advice': (head: string) => head.startsWith(ADVICE_MARK),
  'a printed scenario': /^\w.* # (?:default|.+:\d+)\r?\n/,
  'a counterexample': (head: string) => YAML.test(head) && /^services:/m.test(head) && /^schedule:/m.test(head),
  'a baseline': (head: string) => formatIn(head) === 'baseline',
  'a part': (head: string) => formatIn(head) === 'part',
  'a result in JSON': (head: string) => ![null, 'resume'].includes(formatIn(head)),
  'a JSON Schema of scenarios': /^\{\s*"\$schema".*"title": ?"nines scenario"/s,
  'a trace': /^\{"time":-?\d+,"level":/,
  'a trace for Perfetto': /^\{"traceEvents":\[\r?\n\{"ph":"M"/,
  'a web page': /^<!doctype html>/i,
  'an SVG picture': /^<svg /,
  'a JUnit report': /^<\?xml[^>]*>\s*<testsuites/,
  'a Mermaid diagram': /^flowchart /,
  'a text of OpenMetrics': /^# TYPE nines_/,
  'a result in CSV': /^(?:variant,(?:trial,service|.*metric,value,low,high)|input,range,total),/,
  'a report in text or Markdown': (head: string, path: string) => isReport(head, path),
} as const

export type FileKind = keyof typeof KINDS

const OF_FORMAT: Readonly<Record<string, FileKind>> = {
  json: 'a result in JSON',
  html: 'a web page',
  svg: 'an SVG picture',
  junit: 'a JUnit report',
  csv: 'a result in CSV',
  yaml: 'a printed scenario',
  mermaid: 'a Mermaid diagram',
  perfetto: 'a trace for Perfetto',
  openmetrics: 'a text of OpenMetrics',
}

export const kindOfFormat = (format: string): FileKind => OF_FORMAT[format] ?? 'a report in text or Markdown'

/** Whether a file of this kind may replace the one at `path`, which begins with these bytes. */
export function mayReplace(kind: FileKind, bytes: Uint8Array, path: string): boolean {
  const head = new TextDecoder().decode(bytes)
  return head.trim() === '' || recogniseKind(head, path) === kind
}

/** Null for any file that `nines` does not write, such as a scenario or a list of incidents. */
function recogniseKind(head: string, path: string): FileKind | null {
  const fits = (kind: FileKind): boolean => {
    const sign = KINDS[kind]
    return sign instanceof RegExp ? sign.test(head) : sign(head, path)
  }
  return (Object.keys(KINDS) as FileKind[]).find(fits) ?? null
}

/** `run` for a JSON document of the format `nines.run/1`, and `fit` for that of `calc fit`; null for other files. */
function formatIn(head: string): string | null {
  return /^[{[].*?"(?:format": ?"nines\.|form": ?"(?=history"|fit"))([\w-]+)/s.exec(head)?.[1] ?? null
}

/** The first line of a report in text has a verdict, the first fact of the calculator, or the details of a run. */
const TEXT =
  /^(?:PASS|FAIL|UNKNOWN|DONE|availability|file) {2}|^\w.*(?: · seed | · forecast, | {2}fault tree | by formula, )/
/** A report in Markdown begins with a heading that has a verdict or a table, or with a list of facts. */
const MARKDOWN = /^#{1,3} (?:PASS|FAIL|UNKNOWN)|^#{1,3} .*\n\|---|^(?:- )?\*\*/s
/** Its comments look like headings. */
const YAML = /^(?:(?:#.*|---)?\r?\n)*[a-z][\w-]*:\s/
/** JSON or XML; rows that begin with a number; a table, also below a title; a log of Jepsen; binary data. */
const DATA = [/^\s*[{[<]/, /^\d(?!\d*\. )/m, /^.*([,;\t]).*\n.*\1/, /[,;\t]"?\d.*\n.*[,;\t]"?\d/, /:invoke\b/, /\0/]

/** Prose has no fixed form, so a name that promises prose is enough, unless the file has data. */
function isReport(head: string, path: string): boolean {
  const isProse = /^\.(?:txt|md|markdown)$/i.test(extname(path)) && !DATA.some(sign => sign.test(head))
  return TEXT.test(head) || (!YAML.test(head) && (isProse || MARKDOWN.test(head)))
}
