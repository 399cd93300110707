/** When controllers reconcile next. Each reconciliation must requeue what it still waits for. */
import type { Distribution } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { hasCome, wake } from '../world/alarm.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { firstBefore, NEVER, setTime, timeAt } from './min-tree.js'
import { kubeOf } from './state.js'

/** The time of a set that waits for the next reconciliation of the cluster. It is beyond any trial, so it sets no alarm. */
export const WITH_CLUSTER = NEVER - 1

/** Asks to reconcile a set, or with -1 the cluster. By default it is what is being reconciled. */
export function requeue(world: World, set = kubeOf(world).focus, time = world.now): void {
  const kube = kubeOf(world)
  if (set < 0) kube.reconcileAt = Math.min(kube.reconcileAt, time)
  else if (time < timeAt(kube.setsDueAt, set)) setTime(kube.setsDueAt, set, time)
  wake(world, kube.alarm, time)
}

/** Lets the next reconciliation of the cluster include a set that a change outside it affects. */
export const requeueWithCluster = (world: World, set: number): void => requeue(world, set, WITH_CLUSTER)

/** Returns whether a set, or with -1 the cluster, is due to be reconciled, and then clears its waits. */
export function beginReconcile(world: World, set: number): boolean {
  const kube = kubeOf(world)
  if (!hasCome(world, kube.alarm, set < 0 ? kube.reconcileAt : timeAt(kube.setsDueAt, set))) return false
  if (set < 0) kube.reconcileAt = NEVER
  else setTime(kube.setsDueAt, set, NEVER)
  return true
}

/** The first set from `from` on that is due or needs an earlier alarm. With the cluster it is any set that waits. */
export function nextSet(world: World, from: number, withCluster: boolean): number | null {
  const { alarm, setsDueAt } = kubeOf(world)
  const beforeAlarm = alarm.handle < 0 ? world.plan.to + 1 : Math.max(alarm.at, world.now + 1)
  return firstBefore(setsDueAt, from, withCluster ? NEVER : beforeAlarm)
}

/** Whether a time is set and has come. The controller reconciles again when it does. */
export function isDue(world: World, time: number): boolean {
  if (time <= world.now) return time >= 0
  requeue(world, kubeOf(world).focus, time)
  return false
}

/** Returns the first tick of a cadence that is not before `time`. */
export const tickFrom = (time: number, phase: number, period: number): number =>
  phase + Math.ceil((time - phase) / period) * period

/** Draws the end of a wait that begins now. */
export const drawWaitEnd = (world: World, distribution: Distribution, n: NodeIndex, purpose: string): number =>
  world.now + Math.round(sample(distribution, world.streams.of('kubernetes', world.endpointName(n), purpose)))
