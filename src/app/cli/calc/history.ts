import { type Refusal, readIncidents } from '../../../base/incidents/index.js'
import { type HistoryFacts, historyAnswer, historySummary } from '../../../results/report/calc/history/index.js'
import type { Answer } from '../../../results/report/index.js'
import { historyOf } from '../../../solve/calculator/history/index.js'
import type { ColorChoice } from '../appearance.js'
import type { IncidentFlags } from '../commands/incident-options.js'
import type { Environment } from '../environment.js'
import { nameOf } from '../input.js'
import { type IncidentCommand, incidentOptionsOf, periodOf, readIncidentText } from './incident-file.js'
import { readBudget } from './reading.js'
import { resultOrExit } from './remedies.js'

export interface HistoryOptions extends IncidentFlags {
  readonly target?: string
}

/** `nines calc history incidents.csv --target 99.9%` */
export async function calcHistory(
  file: string,
  flags: HistoryOptions,
  color: ColorChoice,
  environment: Environment,
): Promise<Answer> {
  const command = { form: 'history', flags, color, environment }
  const { target } = flags
  const allowed = target === undefined ? null : readBudget({ before: ' history --target', text: target }, environment)
  const text = await readIncidentText(file, command)
  const calculate = (tried: IncidentCommand): HistoryFacts | Refusal => {
    const list = readIncidents(text, nameOf(file), incidentOptionsOf(tried))
    if ('code' in list) return list
    const period = periodOf(list, tried)
    const history = historyOf(list, period)
    if ('code' in history) return history
    return { list, history, allowed, asked: { from: period.from !== null, to: period.to !== null } }
  }
  return historyAnswer(resultOrExit({ calculate, summarize: historySummary }, command))
}
