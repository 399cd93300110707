import type { Phrase } from '../../../base/diagnostics/index.js'
import { type IncidentFile, type Refusal, readIncidentFiles } from '../../../base/incidents/index.js'
import { type HistoryFacts, historyAnswer, historySummary } from '../../../results/report/calc/history/index.js'
import type { Answer } from '../../../results/report/index.js'
import { chanceOfMeeting, historyOf } from '../../../solve/calculator/history/index.js'
import type { ColorChoice } from '../appearance.js'
import type { IncidentFlags } from '../commands/incident-options.js'
import type { Environment } from '../environment.js'
import { nameOf } from '../input.js'
import { type IncidentCommand, incidentOptionsOf, periodOf, readIncidentText } from './incident-file.js'
import { readBudget } from './reading.js'
import { resultOrExit } from './remedies.js'
import { readServiceHours } from './service-hours.js'

export interface HistoryOptions extends IncidentFlags {
  readonly target?: string
  readonly hours?: readonly string[]
}

/** `nines calc history incidents.csv --target 99.9%` */
export async function calcHistory(
  names: readonly string[],
  flags: HistoryOptions,
  color: ColorChoice,
  environment: Environment,
): Promise<Answer> {
  const command = { form: 'history', flags, color, environment }
  const { target } = flags
  const allowed = target === undefined ? null : readBudget({ before: ' history --target', text: target }, environment)
  const files: IncidentFile[] = []
  for (const name of names) files.push({ text: await readIncidentText(name, command), file: nameOf(name) })
  return answerForList(files, command, allowed)
}

/**
 * For a refusal, prints it and ends the command.
 *
 * @param help stands before the options that would read a refused list
 */
export function answerForList(
  files: readonly IncidentFile[],
  command: IncidentCommand & { readonly flags: HistoryOptions },
  allowed: number | null,
  help: readonly Phrase[] = [],
): Answer {
  const { flags } = command
  const calculate = (tried: IncidentCommand): HistoryFacts | Refusal => {
    const list = readIncidentFiles(files, incidentOptionsOf(tried))
    if ('code' in list) return { ...list, help: [...list.help, ...help] }
    const period = periodOf(list, tried)
    const hours = (flags.hours ?? []).map(written => readServiceHours(written, list.zone, tried.environment))
    const history = historyOf(list, { ...period, hours })
    if ('code' in history) return { ...history, help: [...history.help, ...help] }
    const asked = { from: period.from !== null, to: period.to !== null }
    const { forecast } = history
    const meeting = allowed === null || typeof forecast === 'string' ? null : chanceOfMeeting(forecast, allowed)
    return { list, history, allowed, meeting, asked, hours, hasPlanned: flags.planned !== undefined }
  }
  return historyAnswer(resultOrExit({ calculate, summarize: historySummary }, command))
}
