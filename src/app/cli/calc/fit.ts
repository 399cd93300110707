import { problem, say } from '../../../base/diagnostics/index.js'
import {
  type FailureList,
  type LifeDataOptions,
  type Refusal,
  readFailureRecords,
  timeSamplesOf,
} from '../../../base/incidents/index.js'
import { fitSample } from '../../../base/statistics/fit/index.js'
import { type Answer, type FitFacts, fitAnswer, fitSummary } from '../../../results/report/index.js'
import { historyOf } from '../../../solve/calculator/history/index.js'
import { type ColorChoice, glyphsFor } from '../appearance.js'
import type { IncidentFlags } from '../commands/incident-options.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { nameOf } from '../input.js'
import { type IncidentCommand, incidentOptionsOf, periodOf, readIncidentText } from './incident-file.js'
import { refuse } from './reading.js'
import { resultOrExit } from './remedies.js'

export interface FitOptions extends IncidentFlags {
  readonly column?: string
  readonly countColumn?: string
  readonly censored?: string
  readonly as?: 'life' | 'repair'
  readonly format: string
}

/** `nines calc fit failures.csv` */
export async function calcFit(
  file: string,
  flags: FitOptions,
  color: ColorChoice,
  environment: Environment,
): Promise<Answer> {
  const command: IncidentCommand = { form: 'fit', flags, color, environment }
  const text = await readIncidentText(file, command)
  const calculate = (tried: IncidentCommand): FitFacts | Refusal => fitOf(text, nameOf(file), tried)
  const facts = resultOrExit({ calculate, summarize: fitSummary }, command)
  // A document has the same bytes in every locale.
  return fitAnswer(facts, glyphsFor(flags.format === 'text' ? environment.env : {}))
}

function fitOf(text: string, name: string, command: IncidentCommand): FitFacts | Refusal {
  const { environment } = command
  const flags = command.flags as FitOptions
  const options: LifeDataOptions = {
    ...incidentOptionsOf(command),
    column: flags.column,
    countColumn: flags.countColumn,
    censored: flags.censored === undefined ? undefined : readCensored(flags.censored, environment),
    kind: flags.as && ({ life: 'up-time', repair: 'repair-time' } as const)[flags.as],
  }
  const records = readFailureRecords(text, name, options)
  if ('code' in records) return records
  if (!('list' in records) && (flags.from ?? flags.to) !== undefined) {
    const help = 'name the column of starts with --start-column, or select rows with --only'
    throw usageError(environment, '--from and --to need the times at which failures start', help)
  }
  const data = 'list' in records ? timeSamplesOf(records, periodOf(records.list, command)) : records
  const samples = data.samples.map(sample => ({ kind: sample.kind, ...fitSample(sample) }))
  if (samples.every(({ total }) => total === 0)) {
    const help = [say`a fit needs a duration above zero, or two failures of one part at different times`]
    return problem('S148', 'error', say`${name} has no times to fit`, { help })
  }
  const record = 'list' in records ? summarizeRecord(records, periodOf(records.list, command)) : null
  return { ...data, file: name, samples, record }
}

/**
 * The figures of `calc history` for the same file. The samples do not give them: they lack the time before the first
 * failure, and have a repair for each of several incidents that overlap.
 */
function summarizeRecord(
  { list, lengths, parts }: FailureList,
  period: Parameters<typeof historyOf>[1],
): FitFacts['record'] {
  if (lengths === 'up-time') return null
  const history = historyOf(list, period)
  if ('code' in history) return null
  const { known, groups, incidents } = history
  const isLog = list.kind === 'states'
  const observed = isLog ? groups.reduce((sum, group) => sum + group.known, 0) : known
  const downtime = isLog ? history.summed : history.downtime
  const outages = isLog || lengths === null ? incidents : history.outages
  const partNames = new Set(
    list.incidents.map(({ row }) => parts.map(at => list.table.rows[row][at]?.trim()).join('\n')),
  )
  // `calc history` takes whole months for a list of outages. Starts alone may be those of a short test.
  const hasPeriod = lengths !== null || period.from !== null || period.to !== null
  const hasMeans =
    hasPeriod && partNames.size === 1 && outages > 0 && downtime < observed && (downtime > 0 || lengths === null)
  return { length: known, means: hasMeans ? { up: (observed - downtime) / outages, down: downtime / outages } : null }
}

function readCensored(text: string, environment: Environment): LifeDataOptions['censored'] {
  const at = text.indexOf('=')
  if (at < 1)
    refuse('this must be a column and its values, such as status=0', { before: ' fit --censored', text }, environment)
  return { column: text.slice(0, at), values: text.slice(at + 1).split(',') }
}
