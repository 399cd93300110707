/** Creates, places, deletes and removes pods, and passes the faults of nodes on to them. */
import { constraintsOf } from '../../../scenario/index.js'
import { hangsOf, remove } from '../faults/effects.js'
import { releaseDeferred, releaseStalled, stopNode } from '../fleet/nodes.js'
import { markDisturbed, removeHold, traceNode } from '../supervisors/life.js'
import { lifeOf } from '../supervisors/state.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { requeue } from './requeue.js'
import { bindVolume, hostFor, hostWithoutLosses } from './scheduler.js'
import { isActive, isLost, kubeOf, type Pod, specOf } from './state.js'

export function createPod(world: World, pod: Pod, revision = kubeOf(world).sets[pod.set].revision): void {
  const { stall, cause: ofSet } = kubeOf(world).sets[pod.set]
  const brokenBy = stall === null || stall.revision === revision ? -1 : stall.cause
  const cause = brokenBy < 0 ? ofSet : brokenBy
  Object.assign(pod, { exists: true, revision, cause, brokenBy, createdAt: world.now, deletedAt: -1 })
  if (brokenBy >= 0) lifeOf(world, pod.node).neverListens = true
  for (const s of hangsOf(world, pod.node)) remove(world.state.nodes[pod.node].pauses, s)
  drawPhases(world, pod)
  traceNode(world, pod.node, 'is created')
  requeue(world)
}

export function drawPhases(world: World, { node, set, readiness, liveness, startup }: Pod): void {
  const stream = world.streams.of('kubernetes', world.endpointName(node), 'probes')
  readiness.phase = stream.unit()
  liveness.phase = stream.unit()
  if (specOf(world, set).startup !== undefined) startup.phase = stream.unit()
}

/** Begins the termination of a pod. */
export function deletePod(world: World, pod: Pod, cause: number, text = 'is deleted'): void {
  if (!isActive(pod)) return
  pod.deletedAt = world.now
  pod.deletedBy = cause
  pod.cause = cause
  kubeOf(world).sets[pod.set].cause = cause
  traceNode(world, pod.node, text)
  markDisturbed(world, pod.node, cause)
  requeue(world, pod.set)
}

/** Frees the slot of a deleted pod. Its address answers nothing from then on. */
export function removePod(world: World, pod: Pod): void {
  stopNode(world, pod.node)
  if (pod.brokenBy >= 0) delete lifeOf(world, pod.node).neverListens
  if (pod.signalled) removeHold(world, pod.node, pod.deletedBy)
  Object.assign(pod, { exists: false, brokenBy: -1, awaitsControlPlane: false, readyAt: -1, signalled: false })
  bind(world, pod, -1)
  // A pending pod of another set may fit now.
  requeue(world, -1)
}

/** Gives a pending pod a node, if it fits on one. */
export function schedulePod(world: World, pod: Pod): void {
  const host = hostFor(world, pod)
  if (host !== undefined) {
    traceNode(world, pod.node, `is placed on ${world.endpointName(host)}`)
    bindVolume(world, pod, host)
    bind(world, pod, host)
  } else if (constraintsOf(specOf(world, pod.set)).length > 0) {
    // It waits for a lost node, whatever ended the pod before it.
    const awaited = hostWithoutLosses(world, pod)
    if (awaited !== undefined && isLost(world, awaited)) pod.cause = awaited.cause
  }
}

function bind(world: World, pod: Pod, host: NodeIndex): void {
  const { hosts } = kubeOf(world)
  const node = world.state.nodes[pod.node]
  if (node.host >= 0) remove(hosts[node.host].pods, pod.node)
  node.host = host
  hosts[host]?.pods.push(pod.node)
  hosts[host]?.pods.sort((a, b) => a - b)
  world.tools.faultsWithPods.clear()
  followHost(world, pod)
}

/** Gives a pod the pauses, slowness and disk stalls of its node, beside its own. */
export function followHost(world: World, { node: n }: Pod): void {
  const { nodes, sources } = world.state
  for (const kind of ['pauses', 'slows', 'stalls'] as const) {
    const own = nodes[n][kind].filter(s => sources[s].victims.includes(n))
    nodes[n][kind].splice(0, Infinity, ...new Set([...own, ...(nodes[nodes[n].host]?.[kind] ?? [])]))
  }
  world.hooks.nodeChanged?.(world, n)
  releaseDeferred(world, n)
  releaseStalled(world, n)
}
