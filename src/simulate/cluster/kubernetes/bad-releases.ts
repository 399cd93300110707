/** Rollouts whose containers never listen. Each is a fault, and is undone when that ends. */
import { rollingLimits } from '../../../scenario/index.js'
import { remove } from '../faults/effects.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { changeSet } from './orders.js'
import { createPod, deletePod } from './pods.js'
import { requeue } from './requeue.js'
import { freeSlots, isAvailable } from './sets.js'
import { isActive, kubeOf, type SetState, slotsOf, specOf } from './state.js'

export function noteBadRelease(world: World, source: SourceIndex, active: boolean): void {
  const { effect } = world.plan.sources[source]
  if (effect.kind !== 'bad-release') return
  const { badReleases } = kubeOf(world).sets[effect.set]
  if (active) badReleases.push(source)
  else remove(badReleases, source)
  requeue(world, effect.set)
}

/** Begins or undoes the rollout of a bad release. Bad releases that overlap are one. */
export function followBadReleases(world: World, set: SetState): void {
  const [cause] = set.badReleases
  const { stall } = set
  if (stall !== null && cause === undefined) {
    undo(world, set, stall)
  } else if (stall !== null) {
    keepGoodPods(world, set, Object.assign(stall, { cause }))
  } else if (cause !== undefined) {
    set.stall = { cause, revision: set.revision, kept: set.replicas }
    changeSet(world, set, cause, { revision: ++set.latestRevision })
  }
}

type Stall = NonNullable<SetState['stall']>

function undo(world: World, set: SetState, { cause, revision }: Stall): void {
  set.stall = null
  changeSet(world, set, cause, { revision })
  // A StatefulSet would wait for its bad pods for ever, so the operator deletes them.
  if (specOf(world, set.index).kind === 'stateful-set')
    for (const pod of slotsOf(world, set.index)) if (pod.brokenBy >= 0) deletePod(world, pod, cause)
}

/** The ReplicaSet of the last good revision replaces its own lost pods, up to the size at which the rollout left it. */
function keepGoodPods(world: World, set: SetState, stall: Stall): void {
  const { rolling } = specOf(world, set.index)
  if (rolling === null) return
  const active = slotsOf(world, set.index).filter(isActive)
  const bad = active.filter(({ revision }) => revision === set.revision)
  const least = set.replicas - rollingLimits(rolling, set.replicas).unavailable
  stall.kept = Math.min(stall.kept, least - bad.filter(pod => isAvailable(world, pod)).length)
  const missing = stall.kept - (active.length - bad.length)
  if (missing > 0) for (const pod of freeSlots(world, set).slice(0, missing)) createPod(world, pod, stall.revision)
}
