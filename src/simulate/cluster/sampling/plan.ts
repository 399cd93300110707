import { sum } from '../../../base/numerics/index.js'
import {
  autoscalerMemory,
  breakerMemories,
  logsRequests,
  longestRequest,
  type Scenario,
} from '../../../scenario/index.js'
import type { Plan } from '../world/plan.js'
import { nameCauses } from './kinds.js'
import { calmTimingOf, longWorkMemory, type StateTiming, timingOf } from './timing.js'

declare module '../world/plan.js' {
  interface Plan {
    /** Null unless traffic is sampled. */
    readonly sampling: SamplingPlan | null
  }
}

export interface RequestTimes {
  /** The longest time that a request is open. */
  readonly longestOpen: number
  /** After requests have arrived for this long, queues and policies are in their usual state. */
  readonly leadIn: number
}

/** Times are in whole microseconds. */
export interface SamplingPlan {
  /** The services that get requests, and whether each service is among them. */
  readonly services: readonly number[]
  readonly isCalled: readonly boolean[]
  /** For each service, about the share of the clients' requests that reach it. */
  readonly reach: readonly number[]
  /** Those among them that cannot answer while their heartbeats are skipped. */
  readonly needingHeartbeats: readonly number[]
  /** For each service, the time until its balancer knows of a change. */
  readonly detections: readonly number[]
  /** The times that allow for every timeout and a full queue. */
  readonly full: RequestTimes
  /** The times that suffice while no request waits or fails. They are `full` itself if they would save little. */
  readonly brief: RequestTimes
  /** Time after a change until it has no further effect, unless queues remain. */
  readonly quiet: number
  /** Marks with less time between them are one change: a balancer has not noticed the first, or requests still feel it. */
  readonly gap: number
  /** The time in which requests to a log open as many sessions as an election leaves behind; 0 without a log. */
  readonly forSessions: number
  /** Whether autoscalers measure the requests of a task, and not the load by formula. */
  readonly measuresLoad: boolean
  /** A name for each cause, which is the same for parts that are alike. */
  readonly kinds: readonly string[]
}

/** Brief times are used only if their lead-in is at most this share of the full one. */
const WORTHWHILE = 1 / 2

export function samplingOf(plan: Plan): SamplingPlan | null {
  const { scenario } = plan
  const { workloads, horizon, traffic } = scenario
  if (traffic === undefined || workloads.length === 0) return null
  const services = [...new Set(workloads.flatMap(({ service }) => withMembers(scenario, service)))]
  const timings = new Map(services.map(s => [s, timingOf(scenario, s)]))
  const bounded = (time: number): number => Math.max(1, Math.ceil(Math.min(time, horizon)))
  const ofAutoscalers = autoscalerMemory(scenario)
  const ofLongWork = longWorkMemory(scenario)
  const memory = Math.max(...breakerMemories(scenario)) + ofAutoscalers
  const longest = (pick: (timing: StateTiming) => number): number =>
    Math.max(ofLongWork, Math.max(...[...timings.values()].map(pick)) + memory)
  const quiet = bounded(traffic.quiet ?? longest(one => one.quiet))
  const full = {
    longestOpen: bounded(Math.min(quiet, Math.max(...workloads.map(longestRequest)))),
    leadIn: Math.min(quiet, bounded(longest(one => one.traffic))),
  }
  const calm = ofAutoscalers > 0 ? null : calmTimingOf(scenario)
  const brief =
    calm === null || calm.traffic > WORTHWHILE * full.leadIn || calm.traffic < ofLongWork
      ? full
      : { longestOpen: Math.min(full.longestOpen, bounded(calm.usual)), leadIn: bounded(calm.traffic) }
  // Requests reset the timers of a log, so a task has other elections than its trial. None may be split between two tasks.
  const elections = services.map(s => (logsRequests(scenario.services[s]) ? Math.ceil(plan.settle[s] / 4) : 0))
  return {
    services,
    isCalled: scenario.services.map((_, s) => timings.has(s)),
    reach: scenario.services.map((_, s) => shareReaching(scenario, s)),
    needingHeartbeats: services.filter(
      s => logsRequests(scenario.services[s]) || workloads.some(w => w.service === s && w.caller !== undefined),
    ),
    detections: scenario.services.map((_, s) => timings.get(s)?.detect ?? 0),
    full,
    brief,
    quiet,
    gap:
      traffic.quiet === null
        ? bounded(
            Math.max(
              full.leadIn,
              longest(one => one.detect / 2),
              ...elections,
            ),
          )
        : quiet,
    forSessions: Math.min(2 * full.longestOpen, Math.max(...elections)),
    measuresLoad: ofAutoscalers > 0,
    kinds: nameCauses(plan, services),
  }
}

/** A member of a service of services has no workload of its own, and may get all requests. */
function shareReaching({ workloads }: Scenario, s: number): number {
  const own = sum(workloads.map(({ service, rate }) => (service === s ? rate : 0)))
  const ofClients = sum(workloads.map(({ caller, rate }) => (caller === undefined ? rate : 0)))
  return Math.min(1, own / ofClients || 1)
}

const withMembers = (scenario: Scenario, s: number): number[] => [
  s,
  ...(scenario.services[s].of ?? []).flatMap(member => withMembers(scenario, member)),
]
