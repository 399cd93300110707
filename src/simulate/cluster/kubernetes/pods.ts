/** Creates, places, deletes and removes pods, and passes the faults of nodes on to them. */
import { type PodCounts, spreadPod } from '../../../scenario/placement/index.js'
import { hangsOf, remove } from '../faults/effects.js'
import { releaseDeferred, releaseStalled, stopNode } from '../fleet/nodes.js'
import { markDisturbed, traceNode } from '../supervisors/life.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { requeue } from './requeue.js'
import { clusterOf, hostOf, isActive, kubeOf, type Pod, specOf } from './state.js'

export function createPod(world: World, pod: Pod): void {
  const { revision, cause } = kubeOf(world).sets[pod.set]
  Object.assign(pod, { exists: true, revision, cause, createdAt: world.now, deletedAt: -1 })
  for (const s of hangsOf(world, pod.node)) remove(world.state.nodes[pod.node].pauses, s)
  drawPhases(world, pod)
  traceNode(world, pod.node, 'is created')
  requeue(world)
}

export function drawPhases(world: World, { node, readiness, liveness }: Pod): void {
  const stream = world.streams.of('kubernetes', world.endpointName(node), 'probes')
  readiness.phase = stream.unit()
  liveness.phase = stream.unit()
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
  if (pod.signalled) remove(world.state.nodes[pod.node].holds, pod.deletedBy)
  Object.assign(pod, { exists: false, readyAt: -1, signalled: false })
  bind(world, pod, -1)
  // A pending pod of another set may fit now.
  requeue(world, -1)
}

/** Gives a pending pod a node, if it fits on one. */
export function schedulePod(world: World, pod: Pod): void {
  const { hosts, pods } = kubeOf(world)
  const spec = specOf(world, pod.set)
  const [all, alike, active, inZone]: PodCounts[] = [{}, {}, {}, {}]
  for (const other of pods) {
    const host = hostOf(world, other)
    if (host === undefined) continue
    all[host.node] = (all[host.node] ?? 0) + 1
    if (other.set !== pod.set) continue
    alike[host.node] = 1
    // Each revision of a Deployment is a ReplicaSet of its own, which is spread by itself.
    if (!isActive(other) || (spec.kind === 'deployment' && other.revision !== pod.revision)) continue
    active[host.node] = (active[host.node] ?? 0) + 1
    inZone[host.zone] = (inZone[host.zone] ?? 0) + 1
  }
  const candidates = spec.hosts
    .filter(n => hosts[n].ready && hosts[n].collectAt < 0 && hosts[n].cordons === 0)
    .filter(n => (all[n] ?? 0) < clusterOf(world).maxPods && !(spec.antiAffinity && alike[n]))
    .map(n => hosts[n])
  const best = spreadPod(candidates, { onNode: active, inZone, ofAllSets: all })
  if (best === undefined) return
  traceNode(world, pod.node, `is placed on ${world.endpointName(best)}`)
  bind(world, pod, best)
}

function bind(world: World, pod: Pod, host: NodeIndex): void {
  world.state.nodes[pod.node].host = host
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
