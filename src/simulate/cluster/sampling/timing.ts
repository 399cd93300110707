import { healthCheckNamed, type Options, policyNamed } from '../../../algorithms/balancers/index.js'
import { mean } from '../../../base/distributions/index.js'
import {
  type BalancerUse,
  type CheckUse,
  horizonOf,
  longestRequest,
  refillTime,
  type Scenario,
  type Service,
  type Workload,
} from '../../../scenario/index.js'

/** How long the state of a service and of its callers lasts, in microseconds. */
export interface StateTiming {
  /** Time until a balancer has detected the state of its members. */
  readonly detect: number
  /** Time until earlier requests have ended, and the balancer has forgotten their outcomes. */
  readonly traffic: number
  /** Time without a change after which a configuration counts as settled. */
  readonly quiet: number
  /** The least time for which the last of several changes is simulated. */
  readonly afterChange: number
}

/** Allowance for round trips and other short times. */
const slack = 100_000

/**
 * The sum of these times, though they overlap: two detections, because a member may return at the worst moment; all
 * attempts of a client, its waits and the refill of its retry budget; a full queue; the memory of the balancer; the warm-up of a member.
 */
export function timingOf(scenario: Scenario, s: number): StateTiming {
  const service = scenario.services[s]
  const { balancer, warmUp } = service
  const callers = scenario.workloads.filter(workload => workload.service === s)
  const detect = balancer === null ? 0 : detectionTime(balancer)
  const attempts = greatest(callers.map(caller => longestRequest(caller) + refillTime(caller)))
  const memory = balancer === null ? 0 : (balancer.connectTimeout ?? 0) + memoryOf(balancer)
  const traffic = Math.ceil(attempts + queueOf(service, callers) + memory + slack)
  const quiet = scenario.traffic?.quiet ?? Math.ceil(2 * detect + traffic + (warmUp?.window ?? 0))
  // One detection is enough for an active check, whose duration has a bound. That of a heartbeat detector is only typical.
  const spare = balancer?.check === undefined ? 0 : checkDuration(balancer.check)
  const afterChange = scenario.traffic?.quiet ?? Math.ceil(quiet - spare)
  return { detect: Math.ceil(2 * detect), traffic, quiet, afterChange }
}

const greatest = (values: readonly number[]): number => values.reduce((most, value) => Math.max(most, value), 0)

/** Time to work off a full queue. */
function queueOf({ queue, concurrency, work: ofMembers = [] }: Service, callers: readonly Workload[]): number {
  const work = greatest(
    callers.map(({ serviceTime, classes = [] }) =>
      greatest(
        [serviceTime, ...classes.flatMap(c => c.serviceTime ?? []), ...ofMembers.flatMap(own => own ?? [])].map(mean),
      ),
    ),
  )
  return Number.isFinite(work) ? (work * (queue + concurrency)) / concurrency : 0
}

function detectionTime({ monitor, check }: BalancerUse): number {
  const beats = monitor === null ? 0 : horizonOf(monitor) + monitor.heartbeat
  return beats + (check === undefined ? 0 : checkDuration(check))
}

/**
 * The longest time until an active check changes its verdict. Each of the checks in a row may wait for the sum of all
 * intervals, and then for its timeout. The timeout need not be among the options: HAProxy's is `inter` by default.
 */
function checkDuration({ name, config }: CheckUse): number {
  const described = healthCheckNamed(name)
  if (described === null) return 0
  const { options } = described.description
  const counts = Object.entries(options).map(([of, option]) => {
    const value = config[of]
    return 'unit' in option && option.unit === '1' && typeof value === 'number' ? value : 1
  })
  const { timeout: _, ...intervals } = options
  const spread = Number(config['spread'] ?? 0) / 100
  return (timesIn(intervals, config) * (1 + spread) + described.check.patience(config).answer) * greatest(counts)
}

/** The sum of all times in the configuration of a policy, except maxima. Some of them are lengths of its memory. */
function memoryOf({ config }: BalancerUse): number {
  if ('policy' in config) return 0
  const described = policyNamed(config.name)
  return described === null ? 0 : timesIn(described.description.options, config.config)
}

function timesIn(options: Options, values: { readonly [name: string]: unknown }): number {
  let sum = 0
  for (const [name, option] of Object.entries(options)) {
    const value = values[name]
    if (value === undefined || value === null || /^max/i.test(name)) continue
    if (typeof value === 'number' && 'unit' in option) {
      if (option.unit === 'µs') sum += value
      else if (option.unit === 's') sum += value * 1e6
    } else if (typeof value === 'object') {
      const inside = value as { readonly [name: string]: unknown }
      if (option.type === 'group') sum += timesIn(option.options, inside)
      else if (option.type === 'one-of') {
        const chosen = option.cases[String(inside[option.tag])]
        if (chosen !== undefined) sum += timesIn(chosen.options, inside)
      }
    }
  }
  return sum
}
