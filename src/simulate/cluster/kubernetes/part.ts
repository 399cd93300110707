/**
 * Kubernetes reconciles what changed. Each set and order has the time at which it is due, in a segment tree. A change
 * of the cluster, such as a lost node, also reconciles the sets that wait for something. So whatever disturbs a set
 * from outside must requeue it.
 */
import { isMachineUp, stopNode } from '../fleet/nodes.js'
import { servicesOn } from '../fleet/placement.js'
import { markDirty } from '../services/dirty.js'
import { assertSame } from '../world/assert-same.js'
import { RECONCILE } from '../world/events.js'
import type { NodeIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { autoscale } from './autoscaler.js'
import { followBadReleases, noteBadRelease } from './bad-releases.js'
import { awaitsControlPlane, watchControlPlane } from './control-plane.js'
import { setListed, updateEndpoints } from './endpoints.js'
import { noteCause, syncPod, syncPodAlone } from './kubelet.js'
import { earliestTime, minTreeOf, NEVER, setTime, timeAt } from './min-tree.js'
import { watchNodes } from './node-controller.js'
import { continueOrders, dueTimeOf } from './orders.js'
import { chargePods, findBlockers, followFailover } from './outages.js'
import { drawPhases, followHost } from './pods.js'
import { resetProbes } from './probes.js'
import { followProgress } from './progress.js'
import { beginReconcile, nextSet, requeue, requeueWithCluster, WITH_CLUSTER } from './requeue.js'
import { bindVolume } from './scheduler.js'
import { controlSet, isInDesiredState } from './sets.js'
import {
  clusterOf,
  firstKube,
  isControlPlaneDown,
  isHost,
  isManaged,
  isOfControlPlane,
  kubeOf,
  podAt,
  podsOn,
  type SetState,
  slotsOf,
} from './state.js'

/**
 * Pods and their controllers. After a change the controllers compare what is with what should be, as in Kubernetes.
 * They share one standing event, so a quiet cluster costs nothing.
 */
export const kubernetes: Part = {
  name: 'kubernetes',
  isUsed: ({ scenario }) => scenario.kubernetes !== undefined,
  causes: ({ scenario }) => [
    ...(scenario.kubernetes?.orders ?? []).map(({ id }) => ({ id: `operations/${id}`, label: id })),
    ...(scenario.kubernetes?.sets ?? []).map(({ id }) => ({ id: `autoscaler/${id}`, label: `${id}: autoscaler` })),
  ],
  state: plan => ({ kube: firstKube(plan) }),
  events: { [RECONCILE]: reconcile },
  hooks: {
    start,
    nodeStopped(world, n) {
      if (isHost(world, n)) for (const pod of podsOn(world, n)) stopNode(world, pod.node)
      onContainerChanged(world, n)
    },
    machineChanged: onContainerChanged,
    launchChanged: onContainerChanged,
    nodeChanged(world, n) {
      if (isManaged(world, n)) requeue(world, podAt(world, n)?.set ?? -1)
    },
    servingChanged(world, n) {
      const pod = podAt(world, n)
      if (pod !== undefined) requeueWithCluster(world, pod.set)
      if (isHost(world, n)) for (const { set } of podsOn(world, n)) requeueWithCluster(world, set)
    },
    faultApplied(world, source, active, nodes) {
      if (world.state.kube === null) return
      noteBadRelease(world, source, active)
      if (nodes.some(n => isOfControlPlane(world, n))) requeue(world, -1)
      for (const n of nodes.filter(victim => isHost(world, victim))) {
        for (const pod of podsOn(world, n)) followHost(world, pod)
        requeue(world)
      }
    },
    findBlockers,
    chargePods,
    findBoundaries(world, { nodes, isSettled }, at) {
      const { kube } = world.state
      if (kube === null || !nodes.some(n => isManaged(world, n))) return
      if (isSettled) at.push(earliestTime(kube.ordersDueAt))
      else if (kube.alarm.handle >= 0) at.push(kube.alarm.at)
    },
  },
  check,
}

function check(world: World): void {
  const { kube, nodes } = world.state
  if (kube === null) return
  for (const { node, exists } of kube.pods) {
    const mayRun = exists && nodes[nodes[node].host]?.running === true
    assertSame(`whether ${world.endpointName(node)} runs without a node`, isMachineUp(world, node) && !mayRun, false)
  }
  for (const { node, pods } of Object.values(kube.hosts)) {
    const bound = kube.pods.map(pod => pod.node).filter(n => nodes[n].host === node)
    assertSame(`the list of the pods on ${world.endpointName(node)}`, pods.join(), bound.join())
  }
  for (const o of kube.orders.keys())
    assertSame(`whether order ${o} is late`, timeAt(kube.ordersDueAt, o) > dueTimeOf(world, o), false)
  const times = kube.sets.map(({ index }) => timeAt(kube.setsDueAt, index))
  assertSame('the tree of the times of sets', kube.setsDueAt.join(), minTreeOf(times).join())
  for (const set of kube.sets) {
    const isForgotten = times[set.index] === NEVER && !isInDesiredState(world, set)
    assertSame(`whether set ${set.index} needs work and waits for nothing`, isForgotten, false)
  }
}

function start(world: World): void {
  const { kube, nodes } = world.state
  if (kube === null) return
  const { monitorPeriod, leaseRenewal } = clusterOf(world)
  kube.phase = Math.floor(world.streams.of('node-controller').unit() * monitorPeriod)
  for (const host of Object.values(kube.hosts)) {
    host.phase = Math.floor(
      world.streams.of('kubernetes', world.endpointName(host.node), 'lease').unit() * leaseRenewal,
    )
  }
  for (const pod of kube.pods) {
    if (pod.exists) {
      drawPhases(world, pod)
      const { home } = world.plan.scenario.nodes[pod.node].pod!
      nodes[pod.node].host = home
      kube.hosts[home]?.pods.push(pod.node)
      bindVolume(world, pod, home)
    } else {
      resetProbes(pod)
      setListed(world, pod, false)
    }
  }
}

function onContainerChanged(world: World, n: NodeIndex): void {
  const pod = podAt(world, n)
  if (pod === undefined) return
  noteCause(world, pod)
  resetProbes(pod)
  requeue(world, pod.set)
}

function reconcile(world: World): void {
  const kube = kubeOf(world)
  kube.alarm.handle = -1
  const withCluster = beginReconcile(world, -1)
  if (withCluster) watchControlPlane(world)
  if (withCluster && !isControlPlaneDown(world)) watchNodes(world)
  for (let set = nextSet(world, 0, withCluster); set !== null; set = nextSet(world, set + 1, withCluster)) {
    kube.focus = set
    if (beginReconcile(world, set) || withCluster) reconcileSet(world, kube.sets[set])
  }
  kube.focus = -1
  continueOrders(world)
}

function reconcileSet(world: World, set: SetState): void {
  const slots = slotsOf(world, set.index)
  const isDown = isControlPlaneDown(world)
  for (const pod of slots) {
    if (!pod.exists) continue
    if (isDown) syncPodAlone(world, pod)
    pod.awaitsControlPlane = isDown && awaitsControlPlane(world, pod)
    if (!isDown) syncPod(world, pod)
  }
  autoscale(world, set)
  if (!isDown) {
    followBadReleases(world, set)
    controlSet(world, set)
  }
  updateEndpoints(world, set.index)
  if (kubeOf(world).underWay.length > 0) followProgress(world, set)
  for (const s of servicesOn(world, slots[0].node)) {
    followFailover(world, s)
    markDirty(world, s)
  }
  const { setsDueAt } = kubeOf(world)
  if (timeAt(setsDueAt, set.index) < WITH_CLUSTER) return
  setTime(setsDueAt, set.index, isInDesiredState(world, set) ? NEVER : WITH_CLUSTER)
}
