import { constant, type Distribution, mean, shifted } from '../../base/distributions/index.js'
import type { Fault, FaultEffect, Repair, Scenario } from '../scenario.js'
import { strikesProcess } from '../services/processes.js'

/** The effect of a fault on the nodes or the network while it lasts. */
export type FaultNature =
  /** Nodes or their processes stop, lose unsynced data, and start again when it ends. */
  | 'stop'
  /** Nodes pause and keep their memory. */
  | 'pause'
  /** Nodes are slower. */
  | 'slow'
  /** Disks do not sync. */
  | 'stall'
  /** Nodes run, but the affected messages are lost. */
  | 'cut'
  /** Some of the affected messages are lost, or all are late. */
  | 'disturb'
  /** Clocks jump. */
  | 'step'
  /** A service fails a share of its requests, while nodes and links work. */
  | 'errors'
  /** Pods are replaced by ones that do not serve, as far as their rollout goes. */
  | 'release'

/** The properties of a kind of fault that formulas, studies and warnings need. */
interface FaultKind<E> {
  readonly nature: FaultNature
  /** The nodes that it affects, with repetitions. -1 represents the clients. */
  nodes(effect: E, surroundings: Surroundings): readonly number[]
  /** Returns whether it affects messages from one endpoint to another; null if it affects none. */
  readonly messages: ((effect: E, nodesOfDomain: Surroundings['nodesOfDomain']) => Hits) | null
}

export type Hits = (sender: number, receiver: number) => boolean

interface Surroundings {
  readonly services: Scenario['services']
  readonly nodesOfDomain: readonly (readonly number[])[]
}

type Of<K> = Extract<FaultEffect, { readonly kind: K }>
type Directed = Of<'one-way' | 'loss' | 'delay'>

const named = ({ nodes }: { readonly nodes: readonly number[] }) => nodes
const inside = ({ domain }: { readonly domain: number }, { nodesOfDomain }: Surroundings) => nodesOfDomain[domain]
const atEitherEnd = ({ from, to }: Directed) => [...from, ...to]

function namedOrLeader({ nodes, leaderOf }: Omit<Of<'crash'>, 'kind'>, { services }: Surroundings): readonly number[] {
  return leaderOf === undefined ? nodes : (services[leaderOf]?.members ?? [])
}

function acrossBorder({ domain }: Of<'network'>, nodesOfDomain: Surroundings['nodesOfDomain']): Hits {
  const within = new Set(nodesOfDomain[domain])
  return (a, b) => within.has(a) !== within.has(b)
}

function betweenGroups({ groups }: Of<'partition'>): Hits {
  const groupOf = new Map(groups.flatMap((group, g) => group.map(n => [n, g] as const)))
  return (a, b) => groupOf.has(a) && groupOf.has(b) && groupOf.get(a) !== groupOf.get(b)
}

function inItsDirection(effect: Directed): Hits {
  const { from, to } = effect
  const oneWay: Hits = (a, b) => from.includes(a) && to.includes(b)
  return 'both' in effect && effect.both === true ? (a, b) => oneWay(a, b) || oneWay(b, a) : oneWay
}

/** All kinds of faults. */
const faultKinds: { readonly [K in FaultEffect['kind']]: FaultKind<Of<K>> } = {
  crash: { nature: 'stop', nodes: namedOrLeader, messages: null },
  power: { nature: 'stop', nodes: inside, messages: null },
  network: { nature: 'cut', nodes: inside, messages: acrossBorder },
  pause: { nature: 'pause', nodes: namedOrLeader, messages: null },
  slow: { nature: 'slow', nodes: named, messages: null },
  partition: { nature: 'cut', nodes: ({ groups }) => groups.flat(), messages: betweenGroups },
  'one-way': { nature: 'cut', nodes: atEitherEnd, messages: inItsDirection },
  loss: { nature: 'disturb', nodes: atEitherEnd, messages: inItsDirection },
  delay: { nature: 'disturb', nodes: atEitherEnd, messages: inItsDirection },
  'clock-step': { nature: 'step', nodes: named, messages: null },
  'disk-stall': { nature: 'stall', nodes: named, messages: null },
  'kill-process': { nature: 'stop', nodes: namedOrLeader, messages: null },
  'stop-process': { nature: 'stop', nodes: namedOrLeader, messages: null },
  'hang-process': { nature: 'pause', nodes: namedOrLeader, messages: null },
  'crash-loop': { nature: 'stop', nodes: named, messages: null },
  'bad-release': { nature: 'release', nodes: named, messages: null },
  errors: { nature: 'errors', nodes: () => [], messages: null },
}

const kindOf = ({ kind }: FaultEffect) => faultKinds[kind] as FaultKind<FaultEffect>

export const natureOf = (kind: FaultEffect['kind']): FaultNature => faultKinds[kind].nature

/** Whether a fault leaves requests to a member without any answer. The kernel answers for a process that has ended. */
export function silencesMember(kind: FaultEffect['kind']): boolean {
  const nature = natureOf(kind)
  return nature === 'pause' || nature === 'cut' || (nature === 'stop' && !strikesProcess(kind))
}

/** The nodes that a fault affects, as indices with repetitions. -1 represents the clients. */
export function nodesStruck(
  { services }: Pick<Scenario, 'services'>,
  effect: FaultEffect,
  nodesOfDomain: readonly (readonly number[])[],
): readonly number[] {
  return kindOf(effect).nodes(effect, { services, nodesOfDomain })
}

/** The messages that a fault affects, by sender and receiver; null if it affects none. */
export function messagesHit(effect: FaultEffect, nodesOfDomain: readonly (readonly number[])[]): Hits | null {
  return kindOf(effect).messages?.(effect, nodesOfDomain) ?? null
}

/** The domain that a fault affects as a whole, or -1. */
export const domainStruck = (effect: FaultEffect): number => ('domain' in effect ? effect.domain : -1)

/** The service whose current leader a fault affects, or -1. */
export const leaderStruck = (effect: FaultEffect): number => ('leaderOf' in effect ? (effect.leaderOf ?? -1) : -1)

/** The service of which a fault fails requests, or -1. A share of zero fails none. */
export const serviceStruck = (effect: FaultEffect): number =>
  effect.kind === 'errors' && effect.share > 0 ? effect.service : -1

/** The distributions of the steps of a fault, in order. Their sum is its length. */
export const repairSteps = ({ duration, repair }: Pick<Fault, 'duration' | 'repair'>): Distribution[] =>
  repair === undefined ? [duration] : [repair.detect, repair.diagnose, repair.repair, repair.restore]

/** The longest random phase, after the others with their mean lengths. It is exact if at most one phase is random. */
export function lengthOfRepair({ detect, diagnose, repair, restore }: Repair): Distribution {
  const phases = [detect, diagnose, repair, restore]
  const [longest] = phases.filter(({ kind }) => kind !== 'constant').sort((a, b) => mean(b) - mean(a))
  const others = phases.filter(distribution => distribution !== longest).map(mean)
  const rest = others.reduce((sum, length) => (length < Infinity ? sum + length : sum), 0)
  return longest === undefined ? constant(rest) : shifted(longest, rest)
}

/** The kinds of faults that can strike the processes of these nodes and leave their machines up. */
export function processFaultsOn(scenario: Scenario, nodes: readonly number[]): FaultEffect['kind'][] {
  const among = new Set(nodes)
  const own = nodes.flatMap(n => scenario.nodes[n].failures.map(({ effect }) => effect)).filter(strikesProcess)
  const written = scenario.faults.filter(
    ({ effect }) => strikesProcess(effect.kind) && nodesStruck(scenario, effect, []).some(n => among.has(n)),
  )
  return [...new Set([...own, ...written.map(({ effect }) => effect.kind)])]
}
