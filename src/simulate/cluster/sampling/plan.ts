import { sum } from '../../../base/numerics/index.js'
import { HOUR, SECOND } from '../../../base/units/index.js'
import {
  breakerMemories,
  cycleOfPhases,
  logsRequests,
  longestRequest,
  samplesWindows,
} from '../../../scenario/index.js'
import type { Plan } from '../world/plan.js'
import { LoadProfile } from './load-profile.js'
import { calmTimingOf, type StateTiming, timingOf } from './timing.js'

declare module '../world/plan.js' {
  interface Plan {
    /** Null unless requests arrive only in windows of time. */
    readonly sampling: SamplingPlan | null
  }
}

export interface WindowTimes {
  /** The longest time that a request is open. */
  readonly longestOpen: number
  /** Requests arrive for this long before they count, so that queues and policies are in their usual state. */
  readonly leadIn: number
  /** Time until a change has no further effect, from the moment at which the balancers know the state of every member. */
  readonly aftermath: number
  /** Length of a window in steady time. */
  readonly window: number
}

/** Times are in whole microseconds. */
export interface SamplingPlan {
  /** The load of all clients. */
  readonly load: LoadProfile
  readonly peaks: readonly number[]
  /** The services that get requests. */
  readonly services: readonly number[]
  /** Those among them that cannot answer while their heartbeats are skipped. */
  readonly needingHeartbeats: readonly number[]
  /** The times that allow for every timeout and a full queue. */
  readonly full: WindowTimes
  /** The times that suffice while no request meets trouble (see `trouble.ts`); `full` if they would save little. */
  readonly brief: WindowTimes
  /** Time after a change until it has no further effect, unless queues remain. */
  readonly quiet: number
  /** The requests that a trial simulates in windows which are spread evenly over it. */
  readonly steadyRequests: number
  /** The mean number of requests of all clients in a microsecond. */
  readonly rate: number
  /** Number of changes of each kind that a trial simulates. */
  readonly quota: number
  /** Maximum number of requests until an overload counts as settled. */
  readonly most: number
  /** A name for each cause, which is the same for the equal parts of a group. */
  readonly kinds: readonly string[]
}

export const REQUESTS_IN_WINDOW = 1000
/** At low rates a window has fewer requests, because health checks and heartbeats take most of the work. */
const LONGEST_WINDOW = HOUR
/** This many requests divided by `floor` put the Poisson bound on unseen failures at a quarter of `floor`. */
const REQUESTS_FOR_FLOOR = 15
/** Brief times are used only if their lead-in is at most this share of the full one. */
const WORTHWHILE = 1 / 2

export function samplingOf(plan: Plan): SamplingPlan | null {
  const { scenario } = plan
  if (!samplesWindows(scenario)) return null
  const { workloads, trials, horizon } = scenario
  const { precision, floor, requests, quiet: asked } = scenario.traffic!
  const load = new LoadProfile(scenario, null)
  const services = [...new Set(workloads.map(({ service }) => service))]
  const timings = services.map(s => timingOf(scenario, s))
  const rate = sum(load.workloads.map(w => workloads[w].rate)) / SECOND
  const bounded = (time: number): number => Math.max(1, Math.ceil(Math.min(time, horizon)))
  const memory = Math.max(...breakerMemories(scenario))
  const longest = (pick: (timing: StateTiming) => number): number => Math.max(...timings.map(pick)) + memory
  const windowFor = (leadIn: number): number =>
    bounded(Math.max(leadIn, Math.min(LONGEST_WINDOW, REQUESTS_IN_WINDOW / rate), ...workloads.map(cycleOfPhases)))
  const quiet = bounded(asked ?? longest(one => one.quiet))
  const leadIn = Math.min(quiet, bounded(longest(one => one.traffic)))
  const full = {
    longestOpen: bounded(Math.min(quiet, Math.max(...workloads.map(longestRequest)))),
    leadIn,
    aftermath: bounded(asked ?? longest(one => one.quiet - one.detect)),
    window: windowFor(leadIn),
  }
  const calm = calmTimingOf(scenario)
  const brief =
    calm === null || calm.traffic > WORTHWHILE * leadIn
      ? full
      : {
          longestOpen: Math.min(full.longestOpen, bounded(calm.usual)),
          leadIn: bounded(calm.traffic),
          aftermath: bounded(calm.traffic + calm.warmUp),
          window: windowFor(calm.traffic),
        }
  const changes = Math.min(1 / (precision * precision), requests / (rate * (leadIn + quiet))) / trials
  return {
    load,
    peaks: load.peaks,
    services,
    needingHeartbeats: services.filter(
      s => logsRequests(scenario.services[s]) || workloads.some(w => w.service === s && w.caller !== undefined),
    ),
    full,
    brief,
    quiet,
    steadyRequests: Math.min(requests, REQUESTS_FOR_FLOOR / floor) / trials,
    rate,
    quota: Math.max(1, changes),
    most: requests,
    kinds: plan.causes.map(({ id }, cause) => kindOf(plan, cause) ?? id),
  }
}

function kindOf({ sources, scenario: { nodes, domains } }: Plan, cause: number): string | null {
  if (cause >= sources.length) return null
  const { failure, node, domain } = sources[cause]
  const mode = `/${failure}`
  return node >= 0 ? nodes[node].group + mode : domain >= 0 ? domains[domain].kind + mode : null
}
