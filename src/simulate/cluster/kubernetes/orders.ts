/** Orders of operators to Kubernetes. */

import type { Distribution } from '../../../base/distributions/index.js'
import { protectedPods } from '../../../scenario/index.js'
import { release, stop, traceNode } from '../supervisors/life.js'
import type { World } from '../world/world.js'
import { firstBefore, NEVER, setTime } from './min-tree.js'
import { deleteNode } from './node-controller.js'
import { deletePod } from './pods.js'
import { beginProgress, endProgress } from './progress.js'
import { drawWaitEnd, isDue, requeue, requeueWithCluster, tickFrom } from './requeue.js'
import {
  clusterOf,
  type Drain,
  isActive,
  isControlPlaneDown,
  isReady,
  kubeOf,
  type Pod,
  podsOn,
  type SetState,
  slotsOf,
  specOf,
} from './state.js'

/** `kubectl drain` repeats a refused eviction at this interval. */
const evictionRetry = 5_000_000

/** Continues the orders that are due, and those that need an earlier reconciliation of the cluster. */
export function continueOrders(world: World): void {
  const kube = kubeOf(world)
  const next = (from: number) => firstBefore(kube.ordersDueAt, from, Math.max(kube.reconcileAt, world.now + 1))
  for (let o = next(0); o !== null; o = next(o + 1)) {
    continueOrder(world, o)
    setTime(kube.ordersDueAt, o, dueTimeOf(world, o))
  }
}

/** When an order begins next. A drain that is under way is always due, because any pod may end its wait. */
export function dueTimeOf(world: World, o: number): number {
  const { next, drains, waiting } = kubeOf(world).orders[o]
  const { times } = clusterOf(world).orders[o]
  if (drains.length + waiting.length > 0) return 0
  return next < times.length ? world.plan.from + times[next] : NEVER
}

function continueOrder(world: World, o: number): void {
  const { order } = clusterOf(world).orders[o]
  const { orders, sets, hosts } = kubeOf(world)
  const state = orders[o]
  const cause = world.plan.firstCause.kubernetes + o
  const isIdle = state.drains.length + state.waiting.length === 0
  const isDown = isControlPlaneDown(world)
  if (isIdle && !isDown && isDue(world, dueTimeOf(world, o))) {
    state.next++
    requeue(world)
    if (order.kind === 'rollout' || order.kind === 'drain-nodes') beginProgress(world, o)
    if (order.kind === 'rollout')
      changeSet(world, sets[order.set], cause, { revision: ++sets[order.set].latestRevision })
    else if (order.kind === 'scale')
      for (const { set, replicas } of order.sizes) changeSet(world, sets[set], cause, { replicas })
    else if (order.kind === 'delete-node') for (const n of order.nodes) deleteNode(world, hosts[n], cause)
    else for (const n of order.nodes) state.waiting.push(n)
  }
  if (order.kind !== 'drain-nodes') return
  for (const node of state.waiting.splice(0, isDown ? 0 : order.atOnce - state.drains.length)) {
    hosts[node].cordons++
    traceNode(world, node, 'is cordoned')
    state.drains.push({ node, since: world.now, backAt: -1 })
  }
  state.drains = state.drains.filter(drain => !continueDrain(world, drain, order.down, cause))
  if (state.drains.length + state.waiting.length === 0 && kubeOf(world).underWay.includes(o)) endProgress(world, o)
}

export function changeSet(world: World, set: SetState, cause: number, change: Partial<SetState>): void {
  Object.assign(set, change, { cause, orderedBy: cause })
  requeueWithCluster(world, set.index)
}

/** Returns true when the node is back in service. */
function continueDrain(world: World, drain: Drain, down: Distribution, cause: number): boolean {
  const { node, since } = drain
  if (drain.backAt < 0) {
    if (isControlPlaneDown(world)) return false
    const pods = podsOn(world, node)
    for (const pod of pods.filter(isActive)) {
      if (mayEvict(world, pod) && isDue(world, tickFrom(world.now, since, evictionRetry)))
        deletePod(world, pod, cause, 'is evicted')
    }
    if (pods.length + kubeOf(world).hosts[node].terminating.length > 0) return false
    drain.backAt = drawWaitEnd(world, down, node, 'drained')
    if (drain.backAt > world.now) stop(world, node, cause, 0)
  }
  if (!isDue(world, drain.backAt)) return false
  release(world, node, cause)
  kubeOf(world).hosts[node].cordons--
  traceNode(world, node, 'is uncordoned')
  requeue(world)
  return true
}

function mayEvict(world: World, pod: Pod): boolean {
  const spec = specOf(world, pod.set)
  const others = slotsOf(world, pod.set).filter(other => other !== pod && isReady(other))
  const kept = protectedPods(spec, kubeOf(world).sets[pod.set].replicas)
  // A budget that keeps no pod still refuses while no pod at all is ready.
  return spec.budget === null || (others.length >= kept && (others.length > 0 || isReady(pod)))
}
