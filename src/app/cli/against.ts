/** `nines run --against`: reads a record of outages before the run, and holds the result against it afterwards. */

import { say } from '../../base/diagnostics/index.js'
import { readIncidents, UTC } from '../../base/incidents/index.js'
import { formatDuration, type Hours, YEAR } from '../../base/units/index.js'
import { type IncidentHistory, operand, type RunResult, shellCommand } from '../../results/index.js'
import { leadService, type Scenario } from '../../scenario/index.js'
import { historyOf } from '../../solve/calculator/history/index.js'
import { type PastOutages, UnfitPeriodError, withRecord } from '../library/record/index.js'
import type { ColorChoice } from './appearance.js'
import { type IncidentCommand, incidentOptionsOf, orExit, readIncidentText } from './calc/incident-file.js'
import type { Environment } from './environment.js'
import { workersOf } from './executing.js'
import { usageError } from './failure.js'
import { nameOf } from './input.js'
import type { RunnableFile } from './load.js'
import { hoursInWeek, requireSameHours } from './recorded-hours.js'

interface AgainstOptions {
  readonly color: ColorChoice
  readonly service?: string
  readonly workers?: number
}

/** Adds the record to a result. An interrupted run gets none, and says that it is incomplete. */
export type RecordJudge = (result: RunResult, stop: { readonly requested: boolean }) => Promise<RunResult>

/** As in `calc history`. */
const LONGEST_RECORD = 100 * YEAR

export async function recordJudgeOf(
  file: string,
  loaded: RunnableFile,
  options: AgainstOptions,
  environment: Environment,
): Promise<RecordJudge> {
  const service = options.service ?? recordedService(loaded.scenario)
  if (service === undefined)
    throw usageError(environment, `${loaded.file} has no service`, '--against needs the service whose outages it lists')
  const command = { form: 'history', flags: {}, color: options.color, environment }
  const text = await readIncidentText(file, command)
  const hours = hoursInWeek(loaded.scenario, service)
  const past = fromHistory(text, file, hours, environment) ?? fromList(text, file, hours, command)
  const workers = workersOf(environment, options.workers)
  return async (result, stop) => {
    if (result.trials.incomplete) return result
    try {
      const judged = await withRecord(result, loaded, past, { service, workers, stop })
      if (judged === null) return { ...result, trials: { ...result.trials, incomplete: true, stopped: 'interrupted' } }
      const flags = ['--against', operand(file), ...(options.service === undefined ? [] : ['--service', service])]
      return { ...judged, reproduce: `${judged.reproduce} ${shellCommand(flags)}` }
    } catch (error) {
      if (!(error instanceof UnfitPeriodError)) throw error
      const message = `${loaded.file} cannot be simulated for the ${formatDuration(past.length)} of \`${file}\`: ${error.message}`
      throw usageError(environment, message, 'use a record that is as long as the horizon')
    }
  }
}

/** The service of the first target that has one, or else the one that a report leads with. */
function recordedService(scenario: Scenario): string | undefined {
  const { services, workloads, expectations } = scenario
  const targeted = expectations.flatMap(({ subject }) => {
    const workload = workloads.find(({ id }) => id === subject)
    return services.find(({ id }) => id === subject) ?? (workload === undefined ? [] : services[workload.service])
  })
  return (targeted.at(0) ?? services[leadService(scenario)])?.id
}

/** The command that writes the JSON of a list, in which its user can state a period and columns. */
const historyCommand = (file: string): string =>
  shellCommand(['nines', 'calc', 'history', operand(file), '-o', 'record.json'])

function fromList(text: string, file: string, hours: Hours | null, command: IncidentCommand): PastOutages {
  const list = readIncidents(text, nameOf(file), incidentOptionsOf(command))
  const history =
    'code' in list ? list : historyOf(list, { from: null, to: null, ...(hours && { hours: [{ hours, zone: UTC }] }) })
  const help = say`only ${'nines calc history'} has options for reading a list; with ${'-o record.json'} it writes a file for ${'--against'}`
  const { known, outages, downtime, shortestOutage } = orExit<IncidentHistory>(
    'code' in history ? { ...history, help: [...history.help, help] } : history,
    command,
  )
  return { file, length: known, outages, downtime, shortest: shortestOutage, unplanned: false }
}

/** Null unless the text is the JSON of `calc history`. */
function fromHistory(text: string, file: string, own: Hours | null, environment: Environment): PastOutages | null {
  const document = jsonIn(text)
  if (document?.form !== 'history') return null
  const { known, outages, downtime, shortestOutage = null, serviceTime } = document
  const isAmount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0
  const isWhole = isAmount(known) && isAmount(outages) && isAmount(downtime)
  if (!isWhole || known === 0 || known > LONGEST_RECORD || downtime > known) {
    const message = `\`${file}\` lacks a valid \`known\`, \`outages\` or \`downtime\``
    throw usageError(environment, message, `write it again, as in ${historyCommand('incidents.csv')}`)
  }
  const { hours, plannedRows } = (serviceTime ?? {}) as { readonly hours?: unknown; readonly plannedRows?: unknown }
  requireSameHours(hours, own, file, environment)
  const shortest = isAmount(shortestOutage) ? shortestOutage : null
  return { file, length: known, outages, downtime, shortest, unplanned: plannedRows !== undefined }
}

function jsonIn(text: string): Record<string, unknown> | null {
  if (!text.trimStart().startsWith('{')) return null
  try {
    return JSON.parse(text)
  } catch {
    // It may be a list with an object in each line.
    return null
  }
}
