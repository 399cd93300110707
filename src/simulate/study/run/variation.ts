import { variantOption } from '../../../results/index.js'
import {
  hasTooManyRequests,
  moduleOptions,
  type Scenario,
  sampledTraffic,
  timeOnly,
  unsampled,
} from '../../../scenario/index.js'

/** Options that are not in the scenario and change the simulation. */
export interface Variation {
  /** By default that of the scenario. */
  readonly fidelity?: Scenario['fidelity']
  /** Whether every request is simulated, or only a sample. */
  readonly traffic?: TrafficMode
  /** True if the run has chosen to sample, and must say so. */
  readonly isUnasked?: boolean
  /** Leaves out requests, which do not change the state of any service. */
  readonly timeOnly?: boolean
}

export type TrafficMode = 'full' | 'sampled'

export interface VariedScenario {
  readonly scenario: Scenario
  /** The command-line options that make this variation of the file's scenario. */
  readonly options: readonly string[]
  readonly timeOnly: boolean
  /** Ids of the workloads without requests, and of the services without health checks. */
  readonly leftOut: {
    readonly workloads: readonly string[]
    readonly checks: readonly string[]
    /** Present if no option asked for it. */
    readonly byItself?: true
    /** Present if requests are sampled although nothing asked for it. */
    readonly isSampledUnasked?: true
  }
}

/**
 * Applies the options to the scenario.
 *
 * @throws RangeError when traffic is to be left out of a scenario with expectations about requests, or cannot be
 * sampled
 */
export function vary(scenario: Scenario, asked: Variation): VariedScenario {
  const fidelity = asked.fidelity ?? scenario.fidelity
  const other = fidelity !== scenario.fidelity
  const isTooLong = hasTooManyRequests(scenario)
  const byItself = isTooLong && !asked.timeOnly && asked.traffic === undefined
  const quiet = asked.timeOnly === true || byItself
  const clients = scenario.workloads.filter(({ caller }) => caller === undefined)
  const mode = scenario.traffic === undefined ? 'full' : 'sampled'
  const traffic = asked.traffic ?? mode
  const varied = withTraffic(other ? { ...scenario, fidelity } : scenario, traffic)
  const checked = scenario.services.filter(
    ({ balancer }) => balancer !== null && (balancer.monitor !== null || balancer.check !== undefined),
  )
  return {
    scenario: quiet ? timeOnly(varied) : varied,
    options: [
      ...variantOption(scenario),
      ...moduleOptions([scenario]),
      ...(other ? ['--fidelity', fidelity] : []),
      ...(traffic !== mode || (isTooLong && !quiet) ? ['--traffic', traffic] : []),
      ...(asked.timeOnly ? ['--time-only'] : []),
    ],
    timeOnly: quiet,
    leftOut: {
      workloads: quiet ? clients.map(({ id }) => id) : [],
      checks: quiet ? checked.map(({ id }) => id) : [],
      ...(byItself && { byItself }),
      ...(asked.isUnasked && { isSampledUnasked: true }),
    },
  }
}

function withTraffic(scenario: Scenario, mode: TrafficMode): Scenario {
  const { traffic, ...rest } = scenario
  if (mode === 'full') return traffic === undefined ? scenario : rest
  if (traffic !== undefined) return scenario
  const [refused] = unsampled(scenario)
  if (refused !== undefined) throw new RangeError(`requests of ${refused.of} cannot be sampled: ${refused.why}`)
  return { ...scenario, traffic: sampledTraffic(scenario) }
}

/** The variation that the options of a result stand for. */
export function variationIn(options: readonly string[]): Variation {
  const chosen = <T extends string>(flag: string, values: readonly T[]): T | undefined =>
    values.find(value => options.some((word, i) => word === flag && options[i + 1] === value))
  return {
    fidelity: chosen('--fidelity', ['leap', 'full']),
    traffic: chosen('--traffic', ['full', 'sampled']),
    timeOnly: options.includes('--time-only'),
  }
}
