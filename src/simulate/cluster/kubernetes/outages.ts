/** What the downtime of pods is charged to, and the steps of their failovers. */

import type { FailoverStep } from '../../../algorithms/protocols/index.js'
import type { ChargePhase } from '../../../base/units/index.js'
import { isProtocol } from '../../../scenario/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import { blockersOf, isMachineUp } from '../fleet/nodes.js'
import { chargeFor, phaseOf } from '../services/charges.js'
import { blockingFaults } from '../services/component-service.js'
import { beginFailover, cutFailoverShort, endFailover } from '../services/decisions.js'
import { enterStep } from '../services/failover-steps.js'
import type { ServiceState } from '../services/state.js'
import type { NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { controlPlaneFaults } from './control-plane.js'
import { earliestTaint } from './node-controller.js'
import {
  hostOf,
  hostsWithOldPods,
  isActive,
  isLost,
  isReady,
  kubeOf,
  type Pod,
  podAt,
  type SetState,
  slotsOf,
  specOf,
} from './state.js'

/** Adds the causes for which a pod has no container. An unused slot has none. */
export function findBlockers(world: World, n: NodeIndex, by: number[]): void {
  const pod = podAt(world, n)
  if (pod?.awaitsControlPlane) by.push(...controlPlaneFaults(world))
  if (pod === undefined || isMachineUp(world, n)) return
  const { host, unlisted } = world.state.nodes[n]
  if (!pod.exists && unlisted && (specOf(world, pod.set).kind !== 'stateful-set' || pod.deletedAt < 0)) return
  const ofHost = host < 0 ? [] : blockersOf(world, host)
  by.push(...(ofHost.length > 0 ? ofHost : [pod.cause]))
}

export function chargePods(world: World, s: ServiceIndex, found: ChargeSets[]): void {
  const { set } = world.plan.scenario.services[s].pods!
  for (const pod of slotsOf(world, set)) {
    if (!pod.exists || world.state.nodes[pod.node].serving) continue
    const causes = pod.brokenBy < 0 ? blockingFaults(world, pod.node) : [pod.brokenBy]
    found.push([
      (causes.length > 0 ? causes : [pod.cause]).map(cause => ({ cause, phase: phaseFor(world, pod, cause) })),
    ])
  }
  if (found.length === 0) found.push(withoutPods(world, kubeOf(world).sets[set]))
}

/** A rollout that ends all old pods first may wait for lost nodes. Without them, or without it, there would be pods. */
function withoutPods(world: World, set: SetState): ChargeSets {
  const hosts = specOf(world, set.index).rolling === null ? hostsWithOldPods(world, set) : []
  const stalling = [...new Set(controlPlaneFaults(world))].filter(cause => cause !== set.cause)
  if (hosts.length === 0)
    return [[{ cause: set.cause, phase: 'restore' }], ...stalling.map(cause => [chargeFor(world, cause)])]
  const lost = [...new Set(hosts.map(({ cause }) => cause))].map(cause => ({ cause, phase: phaseOf(world, cause) }))
  const ordered = [{ cause: set.orderedBy, phase: 'restore' as const }]
  return lost.some(({ cause }) => cause === set.orderedBy) ? [ordered] : [lost, ordered]
}

function phaseFor(world: World, pod: Pod, cause: number): ChargePhase {
  const host = hostOf(world, pod)
  if (host === undefined || pod.awaitsControlPlane || pod.brokenBy >= 0) return phaseOf(world, cause)
  if (isLost(world, host)) {
    if (host.ready) return 'detect'
    const isTainted = host.taintedAt >= 0 || world.now < earliestTaint(world, host)
    const willMove = isTainted && specOf(world, pod.set).kind !== 'stateful-set'
    return willMove || host.deleteAt >= 0 || host.collectAt >= 0 ? 'decide' : phaseOf(world, cause)
  }
  const { holds, pauses } = world.state.nodes[pod.node]
  return holds.includes(cause) || pauses.includes(cause) ? phaseOf(world, cause) : 'restore'
}

/**
 * Measures failovers of a service without a protocol. One begins when a node with a listed pod is lost. It ends when no
 * such pod is listed and the service is up. It does not count if the node came back and no pod has moved.
 */
export function followFailover(world: World, s: ServiceIndex): void {
  const { pods, redundancy } = world.plan.scenario.services[s]
  if (pods === undefined || isProtocol(redundancy)) return
  const state = world.state.services[s]
  const slots = slotsOf(world, pods.set)
  const step = stepOf(world, slots, redundancy.needs, state.servingMembers >= redundancy.needs)
  if (step === 'detect' && state.failoverSince < 0) {
    beginFailover(world, state)
    state.lostHosts = slots.flatMap(pod =>
      pod.exists && isLost(world, hostOf(world, pod)) ? [hostOf(world, pod)!.node] : [],
    )
  }
  if (step !== null) return enterStep(world, state, step)
  if (state.failoverSince >= 0 && !hasLeftHosts(world, slots, state)) cutFailoverShort(world, state)
  endFailover(world, state)
}

/** Whether a service does without a lost node: that is still lost, or a new pod runs elsewhere. */
function hasLeftHosts(world: World, slots: readonly Pod[], { lostHosts = [], failoverSince }: ServiceState): boolean {
  const { nodes } = world.state
  const hasMoved = ({ exists, createdAt, node }: Pod): boolean =>
    exists && createdAt >= failoverSince && nodes[node].serving && !lostHosts.includes(nodes[node].host)
  return lostHosts.some(n => !nodes[n].serving) || slots.some(hasMoved)
}

function stepOf(world: World, slots: readonly Pod[], needs: number, isUp: boolean): FailoverStep | null {
  const { nodes } = world.state
  const dead = slots.filter(({ node }) => !nodes[node].unlisted && !nodes[node].serving)
  if (dead.some(pod => isReady(pod) && isLost(world, hostOf(world, pod)))) return 'detect'
  if (isUp) return dead.length > 0 ? 'learn' : null
  const placed = slots.filter(pod => isActive(pod) && nodes[nodes[pod.node].host]?.serving)
  if (placed.length < needs) return 'agree'
  return placed.filter(pod => isReady(pod) && nodes[pod.node].running).length < needs ? 'promote' : 'learn'
}
