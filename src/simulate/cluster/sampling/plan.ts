import { sum } from '../../../base/numerics/index.js'
import { HOUR, SECOND } from '../../../base/units/index.js'
import { cycleOfPhases, logsRequests, longestRequest, samplesWindows } from '../../../scenario/index.js'
import type { Plan } from '../world/plan.js'
import { LoadProfile } from './load-profile.js'
import { timingOf } from './timing.js'

declare module '../world/plan.js' {
  interface Plan {
    /** Null unless requests arrive only in windows of time. */
    readonly sampling: SamplingPlan | null
  }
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
  /** The longest time that a request can be open. */
  readonly longestOpen: number
  /** Requests arrive for this long before they count, so that queues and policies are in their usual state. */
  readonly leadIn: number
  /** Time after a change until it has no further effect, unless queues remain. */
  readonly quiet: number
  /** The same, from the moment at which the balancers know the state of every member. */
  readonly aftermath: number
  /** Length of a window in steady time, and the number of them that are spread evenly over a trial. */
  readonly window: number
  readonly windows: number
  /** Number of changes of each kind that a trial simulates. */
  readonly quota: number
  /** Maximum number of requests until an overload counts as settled. */
  readonly most: number
  /** A name for each cause, which is the same for the equal parts of a group. */
  readonly kinds: readonly string[]
}

const REQUESTS_IN_WINDOW = 1000
/** At low rates a window has fewer requests, because health checks and heartbeats take most of the work. */
const LONGEST_WINDOW = HOUR
/** This many requests divided by `floor` put the Poisson bound on unseen failures at a quarter of `floor`. */
const REQUESTS_FOR_FLOOR = 15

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
  const quiet = bounded(asked ?? Math.max(...timings.map(timing => timing.quiet)))
  const leadIn = bounded(Math.min(quiet, Math.max(...timings.map(one => one.traffic))))
  const window = bounded(
    Math.max(leadIn, Math.min(LONGEST_WINDOW, REQUESTS_IN_WINDOW / rate), ...workloads.map(cycleOfPhases)),
  )
  const steady = Math.min(requests, REQUESTS_FOR_FLOOR / floor) / trials
  const changes = Math.min(1 / (precision * precision), requests / (rate * (leadIn + quiet))) / trials
  return {
    load,
    peaks: load.peaks,
    services,
    needingHeartbeats: services.filter(
      s => logsRequests(scenario.services[s]) || workloads.some(w => w.service === s && w.caller !== undefined),
    ),
    longestOpen: bounded(Math.min(quiet, Math.max(...workloads.map(longestRequest)))),
    leadIn,
    quiet,
    aftermath: bounded(asked ?? Math.max(...timings.map(one => one.quiet - one.detect))),
    window,
    windows: steady / Math.max(REQUESTS_IN_WINDOW, rate * window),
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
