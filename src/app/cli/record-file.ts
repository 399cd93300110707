/**
 * Reads the record of `run --against` and `init --import`: a list of incidents, or the JSON of `calc history`. Both
 * commands turn a list into the JSON of `calc history` first, so both kinds of file give the same answer.
 */
import { say } from '../../base/diagnostics/index.js'
import type { OutageRecord } from '../../results/index.js'
import { parseOutageRecord } from '../../results/json/index.js'
import { answerForList } from './calc/history.js'
import { historyIn, type IncidentCommand } from './calc/incident-file.js'
import { usageError } from './failure.js'
import { nameOf } from './input.js'

/** For a file that cannot be used, prints why and ends the command. */
export function readRecord(text: string, file: string, flag: string, command: IncidentCommand): OutageRecord {
  const help = say`only ${'nines calc history'} has options for reading a list; with ${'-o record.json'} it writes a file for ${flag}`
  const document = historyIn(text) ?? answerForList([{ text, file: nameOf(file) }], command, null, [help]).document
  const record = parseOutageRecord(document, file)
  if (typeof record !== 'string') return record
  const again = 'write it again, as in nines calc history incidents.csv -o record.json'
  throw usageError(command.environment, `\`${file}\` lacks a valid \`${record}\``, again)
}
