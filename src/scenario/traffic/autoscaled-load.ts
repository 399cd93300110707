/** The load that an autoscaler measures, by formula. Trials of sampled traffic have no requests that it could measure. */
import { coefficientOfVariation, mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { formatDuration, grouped, SECOND } from '../../base/units/index.js'
import type { Scenario, Workload } from '../scenario.js'
import { isAutoscaled } from '../services/controllers.js'
import type { PodSet } from '../services/kubernetes.js'
import { usualProcess } from '../services/processes.js'
import { whyFaultsMoveLoad } from './autoscaled-faults.js'
import { calledBy, timeAt } from './fallbacks.js'
import { peakRate } from './retries.js'

/** The time for which one request of workload `w` occupies all slots of a pod of a set, with all its calls. */
export function busySlotsPerRequest(scenario: Scenario, set: number, w: number): number {
  const workload = scenario.workloads[w]
  const { pods, concurrency, calls } = scenario.services[workload.service]
  const own = pods?.set === set ? timeAt(scenario, workload, 'slot') / concurrency : 0
  const onward = calls?.stages.flat() ?? []
  return own + sum(onward.map(call => call.share * call.requests * busySlotsPerRequest(scenario, set, call.workload)))
}

/** A lead-in with more requests would make a sample take minutes. */
const MOST_IN_LEAD_IN = 500_000

/** The sets whose autoscalers the formula cannot foresee, with the reasons. */
function unforeseenIn(scenario: Scenario): { readonly spec: PodSet; readonly why: string }[] {
  return (scenario.kubernetes?.sets ?? []).flatMap((spec, set) => {
    const why = isAutoscaled(scenario, set) ? whyUnforeseen(scenario, set) : null
    return why === null ? [] : [{ spec, why }]
  })
}

/**
 * The time after which an autoscaler has the pods that its load calls for, whatever it began with. It removes pods after its
 * `window`. A step up measures for a period and waits for the new pods. Pods that are full hide the rest of the load, so a
 * step adds only as many as bring full pods to the target, and at most doubles them.
 */
function reactionTime({ nodes }: Scenario, { autoscaler, slots, readiness }: PodSet): number {
  const { min, max, target, period, window } = autoscaler!
  const untilReady = readiness === null ? 0 : readiness.initialDelay + readiness.period * readiness.successes
  const step = period + mean((nodes[slots[0]].process ?? usualProcess).start) + untilReady
  let steps = 1
  for (let pods = Math.max(1, min); pods < max; pods = Math.max(pods + 1, Math.min(2 * pods, pods / target))) steps++
  return Math.ceil(period + Math.max(window + step, steps * step))
}

/** The lead-in that autoscalers need where they must measure simulated requests; 0 if the formula will do for all. */
export const autoscalerMemory = (scenario: Scenario): number =>
  Math.max(0, ...unforeseenIn(scenario).map(({ spec }) => reactionTime(scenario, spec)))

/** The autoscalers that must measure more requests than a sample can afford, with the reasons. */
export function unsampledAutoscalers(scenario: Scenario): { readonly of: string; readonly why: string }[] {
  const peak = sum(scenario.workloads.map(one => (one.caller === undefined ? peakRate(one) : 0))) / SECOND
  return unforeseenIn(scenario).flatMap(({ spec, why }) => {
    const time = reactionTime(scenario, spec)
    if (peak * time <= MOST_IN_LEAD_IN) return []
    const cost = `more than ${grouped(MOST_IN_LEAD_IN)} requests arrive in the ${formatDuration(time)} that it takes to settle`
    return [{ of: spec.id, why: `its autoscaler ${why}, and ${cost}` }]
  })
}

function whyUnforeseen(scenario: Scenario, set: number): string | null {
  const { workloads, services } = scenario
  const isOnSet = (s: number): boolean => services[s].pods?.set === set
  const reaches = ({ service }: Workload): boolean => calledBy(scenario, service).some(isOnSet)
  const leading = workloads.filter(reaches)
  if (leading.some(({ arrivals }) => arrivals?.kind === 'phases')) return 'reacts to random bursts'

  // Calls that hold a slot of a pod count for its load too.
  const asking = workloads.filter(({ service }) => isOnSet(service))
  const held = asking.flatMap(({ service }) => (services[service].calls?.blocking ? calledBy(scenario, service) : []))
  const isUneven = (s: number): boolean => {
    const { cache, of, calls } = services[s]
    const isOdd = calls?.stages.some(stage =>
      stage.some(call => call.isFallback || call.each || (held.includes(s) && (stage.length > 1 || call.requests > 1))),
    )
    return cache !== undefined || of !== undefined || isOdd === true
  }
  if (
    [...leading.map(({ service }) => service), ...held].some(isUneven) ||
    leading.some(({ hedge }) => hedge !== undefined)
  )
    return 'measures a load that depends on caches, fallbacks or parallel calls'
  if (isNoisy(scenario, set, asking)) return 'has so few requests in a period that chance moves it'
  const work = workloads.map((_, w) => busySlotsPerRequest(scenario, set, w))
  return whyFaultsMoveLoad(scenario, set, work)
}

/**
 * The work of n requests whose lengths have the coefficient of variation c has the relative deviation √((1 + c²) / n).
 * It matters from the load on at which the fewest pods reach the target, and must there be within half the tolerance.
 */
function isNoisy(scenario: Scenario, set: number, asking: readonly Workload[]): boolean {
  const { min, target, tolerance, period } = scenario.kubernetes!.sets[set].autoscaler!
  const slots = Math.min(...asking.map(({ service }) => scenario.services[service].concurrency))
  const longest = Math.max(...asking.map(one => timeAt(scenario, one, 'slot')))
  const requests = (Math.max(1, min) * target * slots * period) / longest
  const variation = Math.max(...asking.map(({ serviceTime }) => coefficientOfVariation(serviceTime)))
  return !((1 + variation * variation) / requests <= (tolerance / 2) * (tolerance / 2))
}
