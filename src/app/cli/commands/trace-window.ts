import { printDuration } from '../../../base/units/index.js'
import { renderSpaceTime } from '../../../results/report/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { type ColorChoice, glyphsFor, paintFor } from '../appearance.js'
import type { Environment } from '../environment.js'
import type { TrafficMode } from '../experiments.js'
import { usageError } from '../failure.js'
import { emit } from '../output.js'

/** The options of `nines trace` as written on the command line. */
export interface TraceCommandOptions {
  readonly color: ColorChoice
  readonly variant?: string
  readonly trial?: number
  /** Of the run in which the worst outage is looked for. */
  readonly trials?: number
  readonly precision?: number
  readonly workers?: number
  readonly outage?: 'worst' | number
  /** Microseconds from the start of measuring. */
  readonly from?: number
  readonly to?: number
  readonly seed?: string
  readonly service?: string
  readonly fidelity?: Scenario['fidelity']
  readonly traffic?: TrafficMode
  readonly timeOnly?: boolean
  readonly format: 'text' | 'json' | 'html' | 'svg' | 'perfetto' | 'openmetrics'
  /** Of series: the date of the first sample as written, and microseconds between samples. */
  readonly start?: string
  readonly step?: number
  readonly details?: boolean
  readonly light?: boolean
  readonly output?: string
}

/** The interval of a trial to trace. */
export interface TracedInterval {
  readonly from: number
  readonly to: number
}

/** The interval asked for. An interval outside the trial ends the command. */
export function stretchOf(
  { from, to }: TraceCommandOptions,
  scenario: Scenario,
  environment: Environment,
): TracedInterval {
  if (from === undefined || to === undefined) {
    const [given, other] = from === undefined ? ['--to', '--from'] : ['--from', '--to']
    throw usageError(environment, `${given} needs ${other}`)
  }
  const { warmup, horizon } = scenario
  if (to < from) throw usageError(environment, `--to is before --from: --from ${shown(from)} --to ${shown(to)}`)
  const lasts = `the trial lasts from ${shown(-warmup)}, when its warm-up begins, to its horizon of ${shown(horizon)}`
  if (from < -warmup) throw usageError(environment, `--from ${shown(from)} is before the start of the trial`, lasts)
  if (to > horizon) throw usageError(environment, `--to ${shown(to)} is after the end of the trial`, lasts)
  return { from, to }
}

const shown = printDuration

/** Prints what the members of a service did between two times of a trial. */
export async function traceStretch(
  file: string,
  scenario: Scenario,
  options: TraceCommandOptions,
  environment: Environment,
  heading = '',
): Promise<void> {
  const stretch = stretchOf(options, scenario, environment)
  const { traceWindow } = await environment.experiments()
  const { seed, trial, service, fidelity, traffic, timeOnly } = options
  const told = await traceWindow(scenario, {
    seed,
    trial: trial ?? 1,
    service,
    file,
    fidelity,
    traffic,
    timeOnly,
    ...stretch,
  })
  const toFile = options.output !== undefined && options.output !== '-'
  const look = {
    paint: paintFor(toFile ? 'never' : options.color, environment.stdout, environment.env),
    glyphs: glyphsFor(environment.env),
  }
  const text =
    options.format === 'json'
      ? (await import('../../../results/json/index.js')).writeSpaceTime(told)
      : heading + renderSpaceTime(told, look)
  await emit(environment, text, options.output ?? null)
}
