/** When controllers look again. Each look must repeat what it waits for. */
import type { Law } from '../../../base/laws/index.js'
import { sample } from '../../../base/random/index.js'
import { hasCome, wake } from '../world/alarm.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { kubeOf } from './state.js'

/** Asks for a look at a set, or with -1 at everything. By default it is what is being looked at. */
export function again(world: World, set = kubeOf(world).focus, time = world.now): void {
  const kube = kubeOf(world)
  const scope = set < 0 ? kube : kube.sets[set]
  scope.lookAt = Math.min(scope.lookAt, time)
  wake(world, kube.alarm, time)
}

/** Whether a look at a set or at everything is due. Its waits are then forgotten. */
export function beginLook(world: World, scope: { lookAt: number }): boolean {
  if (!hasCome(world, kubeOf(world).alarm, scope.lookAt)) return false
  scope.lookAt = Number.MAX_SAFE_INTEGER
  return true
}

/** Whether a time is set and has come. The controller looks again when it does. */
export function isDue(world: World, time: number): boolean {
  if (time <= world.now) return time >= 0
  again(world, kubeOf(world).focus, time)
  return false
}

/** Returns the first tick of a cadence that is not before `time`. */
export const tickFrom = (time: number, phase: number, period: number): number =>
  phase + Math.ceil((time - phase) / period) * period

/** Draws the end of a wait that begins now. */
export const after = (world: World, law: Law, n: NodeIndex, purpose: string): number =>
  world.now + Math.round(sample(law, world.streams.of('kubernetes', world.endpointName(n), purpose)))
