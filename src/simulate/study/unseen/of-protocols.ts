import { ADDRESS_OWNER, protocolFor } from '../../../algorithms/protocols/index.js'
import { type Law, mean, quantile } from '../../../base/laws/index.js'
import {
  hasLeader,
  isProtocol,
  leaderStruck,
  messagesHit,
  needsPeers,
  needsQuorum,
  onlyIsolates,
  presetOf,
  type Service,
} from '../../../scenario/index.js'
import { type ConsequenceBound, type ConsequenceRule, type FaultImpact, throughout } from './consequence.js'
import { failoverBound } from './failover-bound.js'
import { meanExcess } from './rare-draws.js'
import { outlasts, patienceOfMembers, silencesOf, slackOf } from './silences.js'

const serviceOf = ({ plan, place }: FaultImpact): Service => plan.scenario.services[place]
const runsProtocol = (impact: FaultImpact): boolean => isProtocol(serviceOf(impact).redundancy)

/** Whether the fault is on a member of the service, or on a node that may run one of its pods. */
export const onMembers = ({ source, place }: FaultImpact): boolean => source.services.includes(place)

/** The number of ordered pairs of members whose messages the fault affects. */
function linksHit(impact: FaultImpact): number {
  const { members, pods } = serviceOf(impact)
  const hits = messagesHit(impact.effect, impact.plan.nodesOfDomain)
  if (hits === null || !onMembers(impact)) return 0
  // Pods move, so any two of them may be affected.
  if (pods !== undefined) return members.length * members.length
  return members.reduce((sum, a) => sum + members.filter(b => a !== b && hits(a, b)).length, 0)
}

/** A fault that makes members lose each other `times` times. Each time the leader may change. */
function unsettled(impact: FaultImpact, times: number): ConsequenceBound | null {
  if (times === 0) return null
  const chance = Math.min(1, times)
  return { chance, part: 1, after: chance * failoverBound(impact.plan, impact.place), events: times }
}

/** As many changes of leader as fit into a fault. */
function flapping(impact: FaultImpact): number {
  const least = patienceOfMembers(serviceOf(impact))?.least ?? impact.plan.settle[impact.place]
  return 1 + (least > 0 ? impact.length / least : 0)
}

/**
 * Lost or late messages between members can depose a leader, and hinder the next one. That takes a silence on one of the
 * links, so its chance is at most their mean number. Under a partial loss, each silence costs one failover.
 */
export const badLinks: ConsequenceRule = impact => {
  const links = runsProtocol(impact) ? linksHit(impact) : 0
  if (links === 0) return null
  const patience = patienceOfMembers(serviceOf(impact))
  if (patience === null) return unsettled(impact, flapping(impact))
  const silences = links * silencesOf(impact, patience, 2)
  // A delay or a loss of everything is one silence, which may last.
  const { effect, plan, place, length } = impact
  const isPartial = effect.kind === 'loss' && effect.loss < 1
  const bound = unsettled(impact, isPartial ? silences : Math.min(1, silences) * flapping(impact))
  if (bound === null) return null
  const part = isPartial
    ? (silences * failoverBound(plan, place)) / length
    : longerPart(impact, silences, slackOf(patience))
  return { ...bound, chance: Math.min(1, silences), part: Math.min(1, part) }
}

/** Once such a length has passed some time, the rest of it is on average no longer than its mean. */
const LIGHT_TAILED: readonly Law['kind'][] = ['constant', 'uniform', 'exponential']

/**
 * The share of a fault's time that belongs to occurrences which outlast `time`. With a light tail, these last at most
 * `time` and a mean length more, so they have chance × (length + time) / length of all time.
 *
 * With any other distribution, a few occurrences may have nearly all time: of 199 cuts of 10ms and one of 2h, one in 200
 * outlasts a second, and it has 99.97% of the time. For a length L, E[L; L > t] = E[max(0, L − t)] + t × P(L > t). If L
 * is the sum of n steps, its excess over t is at most the sum of their excesses over t / n.
 */
function longerPart(impact: FaultImpact, chance: number, time: number): number {
  const { length, source, effect } = impact
  if (!(length > 0)) return 0
  const ofLightTail = (chance * (length + time)) / length
  const laws = source.repair.map(({ law }) => law).filter(law => mean(law) > 0)
  // Whether a delay causes a silence does not depend on the length of the fault.
  if (effect.kind === 'delay' || laws.every(({ kind }) => LIGHT_TAILED.includes(kind))) return Math.min(1, ofLightTail)
  const excess = laws.reduce((sum, law) => sum + meanExcess(law, time / laws.length), 0)
  return Math.min(1, Math.max(ofLightTail, (excess + time * outlasts(impact, time)) / length))
}

/**
 * Formulas know cuts that split members and clients into closed groups. Across any other cut a protocol may keep a
 * leader that clients cannot reach, or find none, for as long as it lasts.
 */
export const unevenCut: ConsequenceRule = impact => {
  const hits = messagesHit(impact.effect, impact.plan.nodesOfDomain)
  if (hits === null || !needsPeers(impact.plan.scenario, impact.place) || !onMembers(impact)) return null
  const { members, sharding } = serviceOf(impact)
  if (!runsProtocol(impact) && onlyIsolates(members, hits)) return null
  if (sharding !== undefined) return throughout
  const reached = (a: number): string => members.map(b => (a === b || !hits(a, b) ? 1 : 0)).join('')
  const fromClients = (a: number): boolean => hits(-1, a) || hits(a, -1)
  const rows = members.map(reached)
  const inGroup = (a: number, b: number): boolean => rows[a] === rows[b]
  const everyPair = (holds: (a: number, b: number) => boolean): boolean =>
    members.every((_, a) => members.every((_, b) => rows[a][b] === '0' || holds(a, b)))
  if (!everyPair(inGroup)) return runsProtocol(impact) ? badLinks(impact) : throughout
  return everyPair((a, b) => fromClients(members[a]) === fromClients(members[b])) ? null : throughout
}

/** Loss of everything is a cut. */
export const lossy: ConsequenceRule = impact =>
  impact.effect.kind === 'loss' && impact.effect.loss === 1 ? unevenCut(impact) : badLinks(impact)

/**
 * Members that are paused, or wait for their disks, cannot vote, lead or follow. That counts as an outage, unless it ends
 * before a heartbeat is missed.
 */
export const heldUp: ConsequenceRule = impact => {
  if (!runsProtocol(impact) || !onMembers(impact)) return null
  const patience = patienceOfMembers(serviceOf(impact))
  const slack = patience === null ? 0 : slackOf(patience)
  const chance = outlasts(impact, slack)
  const bound = unsettled(impact, chance * flapping(impact))
  return bound && { ...bound, chance, part: longerPart(impact, chance, slack), ofLeader: true }
}

/** An election takes a few syncs in a row. */
const SYNCS = 4

/** Slowness reaches a protocol through its disks. It counts as a stall, unless an election still fits between timeouts. */
export const slowMembers: ConsequenceRule = impact => {
  if (!onMembers(impact) || impact.effect.kind !== 'slow' || impact.effect.factor <= 1) return null
  const service = serviceOf(impact)
  if (!runsProtocol(impact)) return null
  const { nodes } = impact.plan.scenario
  const sync = service.members.reduce((most, n) => Math.max(most, quantile(nodes[n].disk.sync, 0.999)), 0)
  const patience = patienceOfMembers(service)
  const slack = patience === null ? impact.plan.settle[impact.place] / 100 : slackOf(patience)
  return SYNCS * sync * impact.effect.factor <= slack ? null : heldUp(impact)
}

/** A product may not watch the process that fails, and then keeps its leader. */
export const unwatchedProcess: ConsequenceRule = impact => {
  const service = serviceOf(impact)
  if (!onMembers(impact) || presetOf(service) === null || service.pods !== undefined) return null
  const { redundancy } = service
  // Redis loads after the restart, and each master of a cluster can take the service down.
  const isCluster = redundancy.kind === 'redis-cluster'
  const isProlonged = isCluster || (redundancy.kind === 'redis-sentinel' && redundancy.config.load !== undefined)
  const after = isProlonged ? failoverBound(impact.plan, impact.place) : 0
  return { ...throughout, after, ofLeader: leaderStruck(impact.effect) < 0 && !isCluster }
}

/** A node that returns and preempts takes the address before the other has heard of it. */
export const preempting: ConsequenceRule = impact => {
  const { redundancy } = serviceOf(impact)
  if (!onMembers(impact) || redundancy.kind !== 'keepalived') return null
  if (!redundancy.config.preempt && !redundancy.config.priorities.includes(ADDRESS_OWNER)) return null
  const longest = Math.max(...impact.plan.scenario.network.classes.map(({ latency }) => quantile(latency, 0.99)))
  return { ...throughout, longest, ofLeader: true }
}

/** Only protocols of users read the wall clock. A step is never taken back, so nothing bounds its effect. */
export const steppedClock: ConsequenceRule = impact =>
  onMembers(impact) && serviceOf(impact).redundancy.kind === 'own' ? { ...throughout, after: Infinity } : null

/** Whether a leader that has lost the others may go on answering while they choose the next one. */
function mayServeAlone(impact: FaultImpact): boolean {
  const service = serviceOf(impact)
  const { redundancy, members } = service
  if (!isProtocol(redundancy) || !hasLeader(service) || members.length < 2) return false
  if (redundancy.kind === 'own' || !needsQuorum(service)) return true
  if (protocolFor(redundancy)?.aloneUntil === undefined) return true
  const config: { readonly fencing?: unknown; readonly reads?: unknown; readonly ways?: unknown } =
    redundancy.config as object
  const drifts = members.some(n => impact.plan.scenario.nodes[n].clock.drift > 0)
  return config.fencing === false || (config.reads === 'lease' && (drifts || config.ways === 'etcd'))
}

/** The same rule, for services that can have two leaders. */
export const ifUnfenced =
  (rule: ConsequenceRule): ConsequenceRule =>
  impact =>
    mayServeAlone(impact) ? rule(impact) : null
