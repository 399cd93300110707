/** When controllers reconcile next. Each reconciliation must requeue what it still waits for. */
import type { Law } from '../../../base/laws/index.js'
import { sample } from '../../../base/random/index.js'
import { hasCome, wake } from '../world/alarm.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { kubeOf } from './state.js'

/** Asks to reconcile a set, or with -1 everything. By default it is what is being reconciled. */
export function requeue(world: World, set = kubeOf(world).focus, time = world.now): void {
  const kube = kubeOf(world)
  const scope = set < 0 ? kube : kube.sets[set]
  scope.reconcileAt = Math.min(scope.reconcileAt, time)
  wake(world, kube.alarm, time)
}

/** Returns whether a set or everything is due to be reconciled, and then clears its waits. */
export function beginReconcile(world: World, scope: { reconcileAt: number }): boolean {
  if (!hasCome(world, kubeOf(world).alarm, scope.reconcileAt)) return false
  scope.reconcileAt = Number.MAX_SAFE_INTEGER
  return true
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
export const drawWaitEnd = (world: World, law: Law, n: NodeIndex, purpose: string): number =>
  world.now + Math.round(sample(law, world.streams.of('kubernetes', world.endpointName(n), purpose)))
