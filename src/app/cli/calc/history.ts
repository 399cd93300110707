import { historyAnswer } from '../../../results/report/calc/history/index.js'
import type { Answer } from '../../../results/report/index.js'
import { historyOf } from '../../../solve/calculator/history/index.js'
import type { ColorChoice } from '../appearance.js'
import type { IncidentFlags } from '../commands/incident-options.js'
import type { Environment } from '../environment.js'
import { orExit, periodOf, readIncidentFile } from './incident-file.js'
import { readBudget } from './reading.js'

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
  const list = await readIncidentFile(file, command)
  const period = periodOf(list, command)
  const history = orExit(historyOf(list, period), command)
  return historyAnswer({ list, history, allowed, asked: { from: period.from !== null, to: period.to !== null } })
}
