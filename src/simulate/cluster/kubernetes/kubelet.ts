/** What happens to one pod: its start, its probes, its eviction and its termination. */
import { isLive, isMachineUp } from '../fleet/nodes.js'
import { blockingFaults } from '../services/component-service.js'
import { stop, traceNode } from '../supervisors/life.js'
import { settingsOf } from '../supervisors/state.js'
import type { World } from '../world/world.js'
import { deletePod, removePod, schedulePod } from './pods.js'
import { probePod } from './probes.js'
import { isDue } from './requeue.js'
import { hostOf, isLost, type KubeNode, type Pod, specOf } from './state.js'

/** A container gets this long after SIGTERM, even if its preStop hook used up the grace period. */
const leastGrace = 2_000_000

export function syncPod(world: World, pod: Pod): void {
  const host = hostOf(world, pod)
  if (host === undefined) return pod.deletedAt < 0 ? schedulePod(world, pod) : removePod(world, pod)
  noteCause(world, pod)
  if (isDue(world, host.collectAt)) {
    deletePod(world, pod, host.cause)
    return removePod(world, pod)
  }
  const { toleration, kind } = specOf(world, pod.set)
  if (host.taintedAt >= 0 && isDue(world, host.taintedAt + toleration))
    deletePod(world, pod, host.cause, kind === 'stateful-set' ? 'is evicted, and stays Terminating' : 'is evicted')
  if (pod.deletedAt < 0 && !isLost(world, host) && !isMachineUp(world, pod.node)) {
    // Its address exists from now on, and its supervisor launches the container.
    world.state.nodes[pod.node].haltedBy = pod.cause
    world.hooks.machineChanged?.(world, pod.node)
  }
  if (isLive(world, host.node)) probePod(world, pod)
  reportReadiness(world, pod, host)
  if (pod.deletedAt >= 0) terminate(world, pod, host)
}

/** Without the control plane a kubelet keeps the pods that it runs. After a boot it cannot learn which those were. */
export function syncPodAlone(world: World, pod: Pod): void {
  const host = hostOf(world, pod)
  if (host === undefined) return
  noteCause(world, pod)
  if (isLive(world, host.node)) probePod(world, pod)
  if (pod.deletedAt >= 0 && !isLost(world, host) && world.state.nodes[pod.node].running) terminate(world, pod, host)
}

export function noteCause(world: World, pod: Pod): void {
  const { serving, running } = world.state.nodes[pod.node]
  if (!serving || !running) pod.cause = blockingFaults(world, pod.node)[0] ?? pod.cause
}

/** A silent node reports nothing, so its pods stay ready until the node controller notices. */
function reportReadiness(world: World, pod: Pod, host: KubeNode): void {
  const was = pod.readyAt >= 0
  const is = isLost(world, host) ? was && host.ready : pod.readiness.passes
  if (is === was) return
  pod.readyAt = is ? world.now : -1
  if (pod.deletedAt < 0) traceNode(world, pod.node, is ? 'is ready' : 'is not ready')
}

function terminate(world: World, pod: Pod, host: KubeNode): void {
  const { kind, preStop } = specOf(world, pod.set)
  if (isLost(world, host)) {
    // Only the node can confirm the end of the pod. A StatefulSet needs its name, but other sets go on without it.
    if (kind === 'stateful-set') return
    host.terminating.push({ set: pod.set, revision: pod.revision })
    removePod(world, pod)
  } else if (!world.state.nodes[pod.node].running) {
    removePod(world, pod)
  } else if (!pod.signalled && isDue(world, pod.deletedAt + preStop)) {
    pod.signalled = true
    stop(world, pod.node, pod.deletedBy, Math.max(leastGrace, settingsOf(world, pod.node).grace - preStop))
  }
}
