/** Finds the record of outages among the files of an import. */
import type { SourceText } from '../../../base/diagnostics/index.js'
import type { OutageRecord } from '../../../results/index.js'
import { isConfiguration } from '../../../scenario/import/index.js'
import { looksLikeScenario } from '../../../scenario/index.js'
import { historyIn, type IncidentCommand } from '../calc/incident-file.js'
import { usageError } from '../failure.js'

export interface SortedSources {
  readonly configurations: readonly SourceText[]
  readonly record: OutageRecord | null
}

/** For a record that cannot be read, prints why and ends the command. */
export async function recordAmong(sources: readonly SourceText[], command: IncidentCommand): Promise<SortedSources> {
  const records = sources.filter(mayBeRecord)
  if (records.length === 0) return { configurations: sources, record: null }
  const { readRecord } = await import('../record-file.js')
  const [record, second] = records.map(({ text, file }) => readRecord(text, file, '--import', command))
  if (second !== undefined) {
    const message = `\`${record.file}\` and \`${second.file}\` are both records of incidents`
    throw usageError(command.environment, message, 'join their rows in one file')
  }
  return { configurations: sources.filter(source => !records.includes(source)), record }
}

const TABLE_FILE = /\.(?:[ct]sv|jsonl|ndjson)$/i
/** A date in digits or with the name of a month, a time of day, or a time that counts from 1970. */
const TIME = /\d[-/.]\d\d?[-/.]\d|\d,? [A-Z][a-z]+,? \d{4}|[A-Z][a-z]+ \d\d?,? \d{4}|\b\d\d?:\d\d\b|\b\d{10}(\d{3})?\b/
/** The first lines of a table of plain numbers. */
const NUMBERS = /^.*[,;\t].*\n[ \t"]*\d[\d.]*"?[,;\t]/
/** A key of YAML, or a mark of a template. Such a file gets the refusal of the other readers, which says more. */
const OF_CONFIGURATION = /^(?:[\w.-]+:[ \t]*$|[ \t]*(?:\{\{|\{%|<%))/m

/** An item of a list in YAML with the start of an outage. The reader of lists says what to do with such a file. */
const YAML_INCIDENT = /^[ \t-]*(?:start|begin|from|created|opened|date)\w*:[ \t]+["']?\d{4}-\d\d-\d\d/im

/** The reader of lists decides whether it is one. Other files are kept from it, because its refusal would mislead. */
function mayBeRecord(source: SourceText): boolean {
  const { text, file } = source
  if (TABLE_FILE.test(file) || historyIn(text) !== null) return true
  const head = text.slice(0, 64 * 1024)
  if (OF_CONFIGURATION.test(head) && !YAML_INCIDENT.test(head)) return false
  if (!(TIME.test(head) || NUMBERS.test(head))) return false
  return !isConfiguration(source) && !looksLikeScenario(text)
}
