/** The HorizontalPodAutoscaler. Its metric is the busy share of the pods' concurrency in the last period. */
import { type Autoscaler, concurrencyOf } from '../../../scenario/index.js'
import { memberOn, servicesOn } from '../fleet/placement.js'
import { faultBehindLoad } from '../traffic/symptoms.js'
import type { World } from '../world/world.js'
import { beginRest, endRest, expectBusyShare } from './expected-load.js'
import { changeSet } from './orders.js'
import { isDue, requeue } from './requeue.js'
import {
  clusterOf,
  hostOf,
  isActive,
  isControlPlaneDown,
  isLost,
  isReady,
  type Pod,
  type SetState,
  slotsOf,
  specOf,
} from './state.js'

/** One decision may double the replicas, or raise them to this number. That is the rule without `behavior`. */
const leastLimit = 4

export function autoscale(world: World, set: SetState): void {
  const { id, autoscaler } = specOf(world, set.index)
  if (autoscaler === null) return
  endRest(world, set, autoscaler)
  if (!isDue(world, set.decideAt)) return
  const { now, plan } = world
  const { period, min, max } = autoscaler
  const slots = slotsOf(world, set.index)
  const before = set.busy
  set.busy = slots.map(pod => busyTime(world, pod))
  // The cadence has a random phase. Its first, shorter period decides nothing.
  set.decideAt += now === plan.from ? 1 + Math.floor(world.streams.of('autoscaler', id).unit() * period) : period
  requeue(world)
  const isMeasured = (pod: Pod): boolean => isReady(pod) && !isLost(world, hostOf(world, pod))
  const measuredFor = world.tools.sampler?.measuredFor() ?? Infinity
  const expected = measuredFor < period ? expectBusyShare(world, set, period) : undefined
  const shares = slots.flatMap((pod, i) => (isMeasured(pod) ? [expected ?? (set.busy[i] - before[i]) / period] : []))
  if (now < plan.from + period || set.replicas === 0 || isControlPlaneDown(world)) return
  const pods = { all: slots.filter(isActive).length, silent: slots.filter(isReady).length - shares.length }
  // A size outside the range is corrected first, and that needs no measurement.
  const usesLoad = shares.length > 0 && set.replicas >= min && set.replicas <= max
  const wanted = usesLoad
    ? stabilise(set, now, autoscaler, recommend(autoscaler, shares, pods, set.replicas))
    : set.replicas
  const replicas = Math.max(min, Math.min(max, wanted))
  if (replicas === set.replicas) {
    if (measuredFor < 0) beginRest(world, set, autoscaler)
    return
  }
  const { up, down, fewest, most } = set.scaling!
  set.scaling = {
    ...(replicas > set.replicas ? { up: up + 1, down } : { up, down: down + 1 }),
    fewest: Math.min(fewest, replicas),
    most: Math.max(most, replicas),
  }
  if (world.trace.story) world.trace.record(now, 'story', id, 'managed', { said: `is scaled to ${replicas}` })
  const fault = replicas > set.replicas ? faultBehindStep(world, slots) : null
  changeSet(world, set, plan.firstCause.kubernetes + clusterOf(world).orders.length + set.index, { replicas })
  // New pods inherit this cause, and so do the requests that fail while they start.
  if (fault !== null) set.cause = fault
}

/** The fault to which the autoscaler reacts by adding pods; null if the load has risen by itself. */
function faultBehindStep(world: World, [{ node }]: readonly Pod[]): number | null {
  const faults = servicesOn(world, node).map(s => faultBehindLoad(world, s))
  return faults.find(fault => fault !== null) ?? null
}

/** Records a recommendation. Returns the highest of the window, as far as one decision may go. */
function stabilise(set: SetState, now: number, { window: memory }: Autoscaler, wanted: number): number {
  set.advice = [
    ...set.advice.filter(({ at, replicas }) => at > now - memory && replicas > wanted),
    { at: now, replicas: wanted },
  ]
  return Math.min(set.advice[0].replicas, Math.max(2 * set.replicas, leastLimit))
}

/**
 * Returns the replicas that meet the target. Pods without a measurement damp a change. They
 * count as idle when the load is high. Those on silent nodes count as busy when it is low.
 */
function recommend(
  { target, tolerance }: Autoscaler,
  shares: readonly number[],
  { all, silent }: { readonly all: number; readonly silent: number },
  current: number,
): number {
  const busy = shares.reduce((sum, share) => sum + share, 0)
  // The controller rounds the utilisation down to a whole percentage.
  const ratioOf = (load: number, pods: number): number => Math.floor(percentOf(load / pods)) / percentOf(target)
  const isHigh = ratioOf(busy, shares.length) > 1
  const pods = isHigh ? all : shares.length + silent
  const ratio = ratioOf(isHigh ? busy : busy + silent, pods)
  return Math.abs(1 - ratio) <= tolerance || ratio > 1 !== isHigh ? current : Math.ceil(ratio * pods)
}

/** Without the rounding, 29% would be 28.999999999999996. */
const percentOf = (share: number): number => Math.round(share * 1e8) / 1e6

function busyTime(world: World, { node }: Pod): number {
  return servicesOn(world, node).reduce((sum, s) => {
    const m = memberOn(world, s, node)
    const { meter, working } = world.state.pools[s].members[m]
    const open = working.reduce((time, { began }) => time + world.now - Math.max(began, world.plan.from), 0)
    return sum + (meter.busy + open) / concurrencyOf(world.plan.scenario.services[s], m)
  }, 0)
}

/** Ends the rest of all autoscalers, because requests begin that they are to measure. */
export function wakeAutoscalers(world: World): void {
  for (const set of world.state.kube!.sets) requeue(world, set.index)
}

/** Lets autoscalers go on measuring although `reset` sets the meters of their pods back. */
export function keepingLoads(world: World, reset: () => void): void {
  const sets = world.state.kube?.sets.filter(({ index }) => specOf(world, index).autoscaler !== null) ?? []
  const read = (): number[][] => sets.map(({ index }) => slotsOf(world, index).map(pod => busyTime(world, pod)))
  const before = read()
  reset()
  for (const [i, after] of read().entries())
    sets[i].busy = sets[i].busy.map((busy, p) => busy - before[i][p] + after[p])
}
