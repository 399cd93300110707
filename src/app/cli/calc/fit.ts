import { problem, say } from '../../../base/diagnostics/index.js'
import { type LifeDataOptions, type Refusal, readFailureRecords, timeSamplesOf } from '../../../base/incidents/index.js'
import { fitSample } from '../../../base/statistics/fit/index.js'
import { type Answer, type FitFacts, fitAnswer, fitSummary } from '../../../results/report/index.js'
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
  return { ...data, file: name, samples }
}

function readCensored(text: string, environment: Environment): LifeDataOptions['censored'] {
  const at = text.indexOf('=')
  if (at < 1)
    refuse('this must be a column and its values, such as status=0', { before: ' fit --censored', text }, environment)
  return { column: text.slice(0, at), values: text.slice(at + 1).split(',') }
}
