/** The Service: which pods the balancers know. */

import { isProtocol } from '../../../scenario/index.js'
import { memberOn, servicesOn } from '../fleet/placement.js'
import { refreshServing } from '../network/serving.js'
import { markDisturbed, traceNode } from '../supervisors/life.js'
import { setMembership } from '../traffic/balancer-events.js'
import type { World } from '../world/world.js'
import { drawWaitEnd, isDue, requeue } from './requeue.js'
import { clusterOf, isControlPlaneDown, isReady, kubeOf, type Pod, slotsOf, specOf } from './state.js'

export function updateEndpoints(world: World, set: number): void {
  const slots = slotsOf(world, set)
  // Without any ready pod, kube-proxy uses pods that terminate and still pass their probes.
  const isEmpty = !slots.some(isReady)
  for (const pod of slots) {
    const { node, news } = pod
    const listed = isEmpty ? pod.readyAt >= 0 : isReady(pod)
    if (!isControlPlaneDown(world) && listed !== (news.at(-1)?.listed ?? !world.state.nodes[node].unlisted))
      news.push({ at: drawUpdateArrival(world, set), listed })
    if (news.length === 0 || !isDue(world, news[0].at)) continue
    const joins = news.shift()!.listed
    traceNode(world, node, joins ? 'joins the endpoints' : 'leaves the endpoints')
    markDisturbed(world, node, pod.cause)
    setListed(world, pod, joins)
    requeue(world)
  }
}

/** Balancers receive whole lists. Changes of one moment arrive together, and none overtakes an earlier one. */
function drawUpdateArrival(world: World, set: number): number {
  const { news } = kubeOf(world).sets[set]
  if (news.sentAt < world.now) {
    news.sentAt = world.now
    news.at = Math.max(
      news.at,
      drawWaitEnd(world, clusterOf(world).endpointLag, specOf(world, set).slots[0], 'endpoints'),
    )
  }
  return news.at
}

/** Services with a protocol are headless: their clients address the pods by name. */
export function setListed(world: World, { node, createdAt }: Pod, listed: boolean): void {
  world.state.nodes[node].unlisted = !listed
  refreshServing(world, node)
  for (const s of servicesOn(world, node)) {
    const { balancer, redundancy } = world.plan.scenario.services[s]
    if (balancer === null || isProtocol(redundancy)) continue
    const member = memberOn(world, s, node)
    if (balancer.sticky && listed) world.state.pools[s].members[member].createdAt = createdAt
    setMembership(world, s, member, listed)
  }
}
