/** `nines run --against`: reads a record of outages before the run, and holds the result against it afterwards. */
import { formatDuration, formatRounded, SECOND } from '../../base/units/index.js'
import { type Note, type OutageRecord, operand, type RunResult, shellCommand } from '../../results/index.js'
import { leadService } from '../../scenario/index.js'
import { UnfitPeriodError, withRecord } from '../library/record/index.js'
import type { ColorChoice } from './appearance.js'
import type { HistoryOptions } from './calc/history.js'
import { readIncidentText } from './calc/incident-file.js'
import type { Environment } from './environment.js'
import { workersOf } from './executing.js'
import { usageError } from './failure.js'
import type { RunnableFile } from './load.js'
import { readRecord } from './record-file.js'
import { requireSameHours } from './recorded-hours.js'

interface AgainstOptions {
  readonly color: ColorChoice
  readonly service?: string
  readonly workers?: number
}

/** Adds the record to a result. An interrupted run gets none, and says that it is incomplete. */
export type RecordJudge = (result: RunResult, stop: { readonly requested: boolean }) => Promise<RunResult>

export async function recordJudgeOf(
  file: string,
  loaded: RunnableFile,
  options: AgainstOptions,
  environment: Environment,
): Promise<RecordJudge> {
  const service = options.service ?? loaded.scenario.services.at(leadService(loaded.scenario))?.id
  if (service === undefined)
    throw usageError(environment, `${loaded.file} has no service`, '--against needs the service whose outages it lists')
  // A plain list is counted within the hours of the service.
  const hours = loaded.scenario.services.find(({ id }) => id === service)?.hours?.text ?? null
  const flags: HistoryOptions = hours === null ? {} : { hours: [hours] }
  const command = { form: 'history', flags, color: options.color, environment }
  const text = await readIncidentText(file, command)
  const past = readRecord(text, file, '--against', command)
  requireSameHours(past.hours, hours, file, environment)
  const workers = workersOf(environment, options.workers)
  return async (result, stop) => {
    if (result.trials.incomplete) return result
    try {
      const judged = await withRecord(result, loaded, past, { service, workers, stop })
      if (judged === null) return { ...result, trials: { ...result.trials, incomplete: true, stopped: 'interrupted' } }
      const flags = ['--against', operand(file), ...(options.service === undefined ? [] : ['--service', service])]
      // The JSON of a record has its period in whole seconds.
      const notes = past.unknown > SECOND ? [...judged.notes, unknownTimeNote(past, service)] : judged.notes
      return { ...judged, notes, reproduce: `${judged.reproduce} ${shellCommand(flags)}` }
    } catch (error) {
      if (!(error instanceof UnfitPeriodError)) throw error
      const message = `${loaded.file} cannot be simulated for the ${formatDuration(past.known)} of \`${file}\`: ${error.message}`
      throw usageError(environment, message, 'use a record that is as long as the horizon')
    }
  }
}

const unknownTimeNote = ({ file, known, unknown }: OutageRecord, service: string): Note => ({
  code: 'R570',
  severity: 'warning',
  message: `${file} has no data for ${formatRounded(unknown)}, so only its other ${formatRounded(known)} are compared with the model`,
  services: [service],
})
