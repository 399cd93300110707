/** Outages of the control plane. Pods serve on and kubelets restart containers, but no controller acts. */
import { mean } from '../../../base/distributions/index.js'
import { isMachineUp } from '../fleet/nodes.js'
import { servicesOn } from '../fleet/placement.js'
import { blockingFaults } from '../services/component-service.js'
import type { World } from '../world/world.js'
import { isDue, requeueWithCluster, tickFrom } from './requeue.js'
import { fitsOnLiveHost } from './scheduler.js'
import { clusterOf, hostOf, isControlPlaneDown, isLost, type KubeNode, kubeOf, type Pod, specOf } from './state.js'

/** The controller manager exits if it cannot renew its lease for this long. */
const renewDeadline = 10_000_000

export function watchControlPlane(world: World): void {
  const { controlPlane } = clusterOf(world)
  if (controlPlane === undefined) return
  const kube = kubeOf(world)
  const isDown = controlPlane.nodes.filter(n => world.state.nodes[n].serving).length < controlPlane.needs
  if (isDown === isControlPlaneDown(world)) return
  if (!isDown && world.now - kube.downSince > renewDeadline) restartControllers(world)
  kube.downSince = isDown ? world.now : -1
  for (const set of kube.sets.keys()) requeueWithCluster(world, set)
  if (world.trace.story)
    world.trace.record(world.now, 'story', 'the control plane', 'managed', { said: isDown ? 'is down' : 'is back' })
}

/** The grace periods and tolerations of lost nodes are timers in the controller's memory, so they begin again. */
function restartControllers(world: World): void {
  const { hosts, phase } = kubeOf(world)
  const { gracePeriod, monitorPeriod } = clusterOf(world)
  for (const host of Object.values(hosts)) {
    if (host.ready && isLost(world, host)) host.noticedAt = tickFrom(world.now + gracePeriod, phase, monitorPeriod)
    if (host.taintedAt >= 0) host.taintedAt = world.now
  }
}

/** The faults that keep the control plane down. */
export const controlPlaneFaults = (world: World): number[] =>
  isControlPlaneDown(world) ? clusterOf(world).controlPlane!.nodes.flatMap(n => blockingFaults(world, n)) : []

/** Whether the control plane would have done something for a pod by now. Its outage then shares the blame. */
export function awaitsControlPlane(world: World, pod: Pod): boolean {
  const host = hostOf(world, pod)
  if (host === undefined) return fitsOnLiveHost(world, pod)
  if (isLost(world, host)) return isOverdue(world, pod, host)
  const { running, unlisted } = world.state.nodes[pod.node]
  return running ? unlisted && pod.readiness.passes : pod.deletedAt >= 0 || !isMachineUp(world, pod.node)
}

/** A pod on a lost node should have left the endpoints of a service that has enough others, or have been replaced. */
function isOverdue(world: World, pod: Pod, host: KubeNode): boolean {
  const { gracePeriod, deleteLostNode } = clusterOf(world)
  const { kind, toleration } = specOf(world, pod.set)
  const { nodes, sources, services } = world.state
  const noticed = (sources[blockingFaults(world, host.node)[0]]?.since ?? 0) + gracePeriod
  if (!nodes[pod.node].unlisted && servicesOn(world, pod.node).every(s => services[s].ownUp))
    return isDue(world, noticed)
  const wait = kind !== 'stateful-set' ? toleration : deleteLostNode === null ? Infinity : mean(deleteLostNode)
  return wait < Infinity && isDue(world, noticed + Math.round(wait)) && fitsOnLiveHost(world, pod)
}
