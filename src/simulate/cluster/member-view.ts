import type { Status } from '../../algorithms/protocols/index.js'
import { isProtocol } from '../../scenario/index.js'
import { holdsWrites } from './data/stalls.js'
import { hasFault } from './faults/state.js'
import { isPaused } from './fleet/nodes.js'
import { nodesOf } from './fleet/placement.js'
import { hostOf, isLost, podAt } from './kubernetes/state.js'
import { isCut } from './network/cuts.js'
import { blockingFaults } from './services/component-service.js'
import { membersOfShardsDown } from './services/sharded-service.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from './world/indices.js'
import type { World } from './world/world.js'

/** What a picture shows of a member. */
export interface MemberPicture {
  readonly run: 'up' | 'down' | 'paused' | 'starting' | 'not ready' | 'stopping' | 'empty'
  /** Of a pod: its state in the words of Kubernetes, and its node. */
  readonly phase?: string
  readonly status: Status | null
  readonly suspectedBy: readonly string[]
  readonly cutFrom: readonly string[]
  readonly cutOff: boolean
  /** Tokens of its writes that are not synced, oldest first. */
  readonly unsynced: readonly number[]
}

/** Reads the state of a member between two events, and changes nothing. */
export function viewOfMember(world: World, s: ServiceIndex, m: MemberIndex): MemberPicture {
  const { nodes, processes, pools } = world.state
  const first = world.plan.firstProcess[s]
  const node = nodesOf(world, s)[m]
  const peers = first < 0 ? [] : nodesOf(world, s)
  const process = first < 0 ? null : processes[first + m]
  const isApart = (other: number): boolean => other !== node && (isCut(world, node, other) || isCut(world, other, node))
  const named = (some: readonly number[]): string[] => some.map(n => world.endpointName(n))
  const run = runOf(world, node)
  const isMarkedDown = run !== 'empty' && !nodes[node].unlisted && pools[s]?.members[m]?.eligible === false
  const apart = peers.filter(isApart)
  const suspecting = peers.filter((n, i) => i !== m && nodes[n].running && processes[first + i].peers?.[m].suspected)
  return {
    run,
    ...(podAt(world, node) !== undefined && { phase: phaseOfPod(world, node, run) }),
    status: process?.status ?? null,
    suspectedBy: [...named(suspecting), ...(isMarkedDown ? ['the balancer'] : [])],
    cutFrom: [...named(apart), ...(isApart(-1) ? ['clients'] : [])],
    cutOff: isApart(-1) || (apart.length > 0 && 2 * apart.length >= peers.length),
    unsynced: process?.unsynced.map(({ token }) => token) ?? [],
  }
}

function runOf(world: World, node: NodeIndex): MemberPicture['run'] {
  const { host, running, bootHandle, closingBy, unlisted } = world.state.nodes[node]
  const pod = podAt(world, node)
  if (pod !== undefined) {
    // The removal of a pod that has ended leaves no record, so the pod counts as removed from its end on.
    if (!pod.exists || (pod.deletedAt >= 0 && !running && !isLost(world, hostOf(world, pod)))) return 'empty'
    // The launch of a container leaves no record either.
    if (host < 0 || (!running && pod.createdAt === world.now)) return 'starting'
  }
  if (!running) return bootHandle >= 0 ? 'starting' : 'down'
  if (isPaused(world, node)) return 'paused'
  return closingBy >= 0 ? 'stopping' : unlisted ? 'not ready' : 'up'
}

function phaseOfPod(world: World, node: NodeIndex, run: MemberPicture['run']): string {
  const pod = podAt(world, node)!
  const host = hostOf(world, pod)
  if (run === 'empty') return ''
  if (host === undefined) return 'Pending'
  const on = ` · on ${world.endpointName(host.node)}`
  if (pod.deletedAt >= 0) return `Terminating${on}`
  const readiness = pod.readyAt >= 0 ? 'Ready' : 'not Ready'
  if (isLost(world, host))
    return `${pod.readyAt >= 0 ? 'still Ready' : readiness} · ${world.endpointName(host.node)} is lost`
  if (run === 'not ready' && pod.readyAt >= 0) return `Ready, no endpoint yet${on}`
  if (run === 'up' || run === 'not ready') return readiness + on
  return (run === 'down' ? 'no container' : run === 'paused' ? 'hangs' : run) + on
}

/** What a picture shows of a node of Kubernetes. */
export function viewOfHost(world: World, node: NodeIndex): Required<Pick<MemberPicture, 'run' | 'phase'>> {
  const { ready, collectAt } = world.state.kube!.hosts[node]
  const run = runOf(world, node)
  if (collectAt >= 0) return { run, phase: `deleted · ${run}` }
  if (!ready) return { run, phase: `NotReady · ${run}` }
  return { run, phase: world.state.nodes[node].serving ? 'Ready' : `still Ready · ${run === 'up' ? 'cut off' : run}` }
}

/**
 * The members whose loss keeps a service down now. It is empty if the service has enough members without them, as when
 * only a dependency is down. Faults that the downtime is not charged to do not count.
 */
export function blamedMembers(world: World, s: ServiceIndex): MemberIndex[] {
  const { nodes, sources, services } = world.state
  if (services[s].ownUp && !holdsWrites(world, s)) return []
  const { redundancy, pods, sharding } = world.plan.scenario.services[s]
  const charged = services[s].charges.flatMap(set => set.map(({ cause }) => cause))
  const isStruck = (n: NodeIndex): boolean =>
    blockingFaults(world, n).some(cause => charged.includes(cause)) ||
    charged.some(cause => cause < sources.length && hasFault(sources[cause]) && sources[cause].victims.includes(n))
  const members = nodesOf(world, s)
  const among = (test: (n: NodeIndex) => boolean): MemberIndex[] => [...members.keys()].filter(m => test(members[m]))
  if (isProtocol(redundancy)) return among(isStruck)
  if (pods !== undefined) return among(n => podAt(world, n)!.exists && !nodes[n].serving)
  const lost = among(n => !nodes[n].serving && isStruck(n))
  if (sharding !== undefined) return membersOfShardsDown(world, s, lost)
  return members.length - lost.length < redundancy.needs ? lost : []
}
