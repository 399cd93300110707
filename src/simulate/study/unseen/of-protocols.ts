/**
 * Bounds on what one occurrence of a fault does to a service with a protocol, beyond the outages that formulas know.
 * `consequences.ts` assigns these rules to kinds of faults, and `causeOf` in `causes.ts` multiplies by their rates.
 *
 * The comments use these symbols:
 *
 *     L  the mean length of the fault
 *     T  the shortest silence after which a member suspects its leader
 *     S  the slack, which is T less one period of the heartbeats (`slackOf`)
 *     F  the downtime that is assumed for one change of leader (`failoverBound`)
 *
 * Unless they state other figures, the examples have T = 1 s, S = 0.8 s and F = 20 s.
 */
import { ADDRESS_OWNER, protocolFor } from '../../../algorithms/protocols/index.js'
import { type Distribution, mean, quantile } from '../../../base/distributions/index.js'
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
import { expectedSilences, outlasts, silenceLimitOfMembers, slackOf } from './silences.js'

/** The number that stands for the clients as the sender or receiver of a message. */
const CLIENTS = -1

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

/**
 * The bound for a fault that changes the leader n times on average:
 *
 *     chance = min(1, n)    part = 1    after = chance × F    events = n
 *
 * The chance of at least one change is at most their mean number (Markov's inequality). The whole fault counts as
 * downtime, and the last change may begin just as it ends. For example, n = 0.1 gives a chance of 0.1, and 2 s after.
 */
function boundOfLeaderChanges(impact: FaultImpact, changes: number): ConsequenceBound | null {
  if (changes === 0) return null
  const chance = Math.min(1, changes)
  return { chance, part: 1, after: chance * failoverBound(impact.plan, impact.place), events: changes }
}

/**
 * The most changes of leader that fit into a fault, which is 1 + L / T, because each further change needs a silence of
 * its own. For example, a fault of 60 s has at most 61. If the protocol does not declare its timers, the time in which
 * it settles stands for T. That is an assumption, and the result is then not a bound.
 */
function mostLeaderChanges(impact: FaultImpact): number {
  const shortestSilence = silenceLimitOfMembers(serviceOf(impact))?.least ?? impact.plan.settle[impact.place]
  return 1 + (shortestSilence > 0 ? impact.length / shortestSilence : 0)
}

/** A heartbeat counts only if its answer arrives too, so a fault can strike it in either direction. */
const DIRECTIONS = 2

/**
 * Lost or late messages between members can depose a leader, and hinder the next one. That takes a silence on one of
 * the links. With n as the affected links times the mean number of silences on each, the chance is at most min(1, n).
 *
 * Under a partial loss the messages soon arrive again, so each silence costs one failover, and part = n × F / L.
 * For example, a pair has a heartbeat each second and T = 3 s, and loses 0.1% of its messages for an hour. Each of its
 * two links has 0.0144 silences (`expectedSilences`), so n = 0.029. With F = 2 h, the part is 0.058.
 *
 * A delay or a loss of all messages is one silence, which may last. The leader may then change as often as fits into
 * the fault, and every occurrence that outlasts S counts as downtime for its whole length.
 */
export const badLinks: ConsequenceRule = impact => {
  const links = runsProtocol(impact) ? linksHit(impact) : 0
  if (links === 0) return null
  const silenceLimit = silenceLimitOfMembers(serviceOf(impact))
  if (silenceLimit === null) return boundOfLeaderChanges(impact, mostLeaderChanges(impact))
  const { effect, plan, place, length } = impact
  const silences = links * expectedSilences(impact, silenceLimit, DIRECTIONS)
  const chance = Math.min(1, silences)
  const isPartialLoss = effect.kind === 'loss' && effect.loss < 1
  const changes = isPartialLoss ? silences : chance * mostLeaderChanges(impact)
  const bound = boundOfLeaderChanges(impact, changes)
  if (bound === null) return null
  const part = isPartialLoss
    ? (silences * failoverBound(plan, place)) / length
    : shareOfLongOccurrences(impact, silences, slackOf(silenceLimit))
  return { ...bound, chance, part: Math.min(1, part) }
}

/** Once such a length has passed some time, the rest of it is on average no longer than its mean. */
const LIGHT_TAILED: readonly Distribution['kind'][] = ['constant', 'uniform', 'exponential']

/**
 * The share of a fault's time that belongs to occurrences which outlast `time`. With a light tail, these last at most
 * `time` and a mean length more, so they have chance × (length + time) / length of all time. For example,
 * an exponential length of 0.2 s outlasts 0.8 s with the chance e⁻⁴ = 0.018, which gives a share of 0.092.
 *
 * With any other distribution, a few occurrences may have nearly all time: of 199 cuts of 10ms and one of 2h, one in 200
 * outlasts a second, and it has 99.97% of the time. For a length L, E[L; L > t] = E[max(0, L − t)] + t × P(L > t). If L
 * is the sum of n steps, its excess over t is at most the sum of their excesses over t / n.
 */
function shareOfLongOccurrences(impact: FaultImpact, chance: number, time: number): number {
  const { length, source, effect } = impact
  if (!(length > 0)) return 0
  const ofLightTail = (chance * (length + time)) / length
  const distributions = source.repair
    .map(({ law: distribution }) => distribution)
    .filter(distribution => mean(distribution) > 0)
  // Whether a delay causes a silence does not depend on the length of the fault.
  if (effect.kind === 'delay' || distributions.every(({ kind }) => LIGHT_TAILED.includes(kind)))
    return Math.min(1, ofLightTail)
  const excess = distributions.reduce(
    (sum, distribution) => sum + meanExcess(distribution, time / distributions.length),
    0,
  )
  return Math.min(1, Math.max(ofLightTail, (excess + time * outlasts(impact, time)) / length))
}

/**
 * Formulas know the cuts that split members and clients into closed groups, so those need no bound here. Across any
 * other cut a service may keep a leader that clients cannot reach, or find none, for as long as the cut lasts.
 *
 * For example, take the members a, b and c. A cut of a from both others leaves the closed groups {a} and {b, c}. A cut
 * between a and b alone does not, because both still reach c. A protocol then gets the bound of `badLinks`.
 */
export const unevenCut: ConsequenceRule = impact => {
  const hits = messagesHit(impact.effect, impact.plan.nodesOfDomain)
  if (hits === null || !needsPeers(impact.plan.scenario, impact.place) || !onMembers(impact)) return null
  const { members, sharding } = serviceOf(impact)
  if (!runsProtocol(impact) && onlyIsolates(members, hits)) return null
  if (sharding !== undefined) return throughout
  // Each row has a 1 for every member that its own member reaches. In the second example they are 101, 011 and 111.
  const rows = members.map(from => members.map(to => (from === to || !hits(from, to) ? 1 : 0)).join(''))
  const holdsOnEveryLink = (holds: (a: number, b: number) => boolean): boolean =>
    members.every((_, a) => members.every((_, b) => rows[a][b] === '0' || holds(a, b)))
  const areGroupsClosed = holdsOnEveryLink((a, b) => rows[a] === rows[b])
  if (!areGroupsClosed) return runsProtocol(impact) ? badLinks(impact) : throughout
  const isCutFromClients = (m: number): boolean => hits(CLIENTS, members[m]) || hits(members[m], CLIENTS)
  const doClientsReachWholeGroups = holdsOnEveryLink((a, b) => isCutFromClients(a) === isCutFromClients(b))
  return doClientsReachWholeGroups ? null : throughout
}

/** A loss of all messages is a cut. */
export const messageLoss: ConsequenceRule = impact =>
  impact.effect.kind === 'loss' && impact.effect.loss === 1 ? unevenCut(impact) : badLinks(impact)

/**
 * Members that are paused, or wait for their disks, cannot vote, lead or follow. That counts as an outage, unless it
 * ends before a heartbeat is missed. With p as the chance that the fault outlasts S:
 *
 *     chance = p    part = p × (L + S) / L    events = p × (1 + L / T)    after = min(1, events) × F
 *
 * For example, exponential stalls with L = 0.2 s have p = 0.018, a part of 0.092, 0.022 events, and 0.44 s after.
 * Stalls of exactly 0.7 s have p = 0, and no consequence.
 */
export const stalledMembers: ConsequenceRule = impact => {
  if (!runsProtocol(impact) || !onMembers(impact)) return null
  const silenceLimit = silenceLimitOfMembers(serviceOf(impact))
  const slack = silenceLimit === null ? 0 : slackOf(silenceLimit)
  const chance = outlasts(impact, slack)
  const bound = boundOfLeaderChanges(impact, chance * mostLeaderChanges(impact))
  if (bound === null) return null
  // A pair needs the votes of both members.
  const ofLeader = serviceOf(impact).members.length > 2
  return { ...bound, chance, part: shareOfLongOccurrences(impact, chance, slack), ofLeader }
}

/**
 * An election is taken to need this many disk syncs in a row, each as slow as this quantile. Both are heuristics:
 * margins without derivation. `unseen-bounds.long.test.ts` pins the limit that follows from them, but does not measure
 * elections.
 */
const SYNCS_PER_ELECTION = 4
const SLOW_SYNC_QUANTILE = 0.999

/**
 * A protocol that does not declare its timers is taken to have a slack of its settling time divided by this. That is a
 * tenth of the longest silence that its members tolerate. It is a heuristic: a margin without derivation.
 */
const SLACKS_PER_SETTLING_TIME = 100

/**
 * Slowness reaches a protocol through its disks. It counts as a stall, unless an election still fits into the slack:
 *
 *     4 × the slow sync of the slowest member × the factor of the fault ≤ S
 *
 * For example, syncs of 1 ms may be slowed by a factor of up to 200.
 */
export const slowMembers: ConsequenceRule = impact => {
  const { plan, place, effect } = impact
  if (!onMembers(impact) || effect.kind !== 'slow' || effect.factor <= 1 || !runsProtocol(impact)) return null
  const service = serviceOf(impact)
  const slowSyncOf = (n: number): number => quantile(plan.scenario.nodes[n].disk.sync, SLOW_SYNC_QUANTILE)
  const slowestSync = service.members.reduce((most, n) => Math.max(most, slowSyncOf(n)), 0)
  const electionTime = SYNCS_PER_ELECTION * slowestSync * effect.factor
  const silenceLimit = silenceLimitOfMembers(service)
  const slack = silenceLimit === null ? plan.settle[place] / SLACKS_PER_SETTLING_TIME : slackOf(silenceLimit)
  return electionTime <= slack ? null : stalledMembers(impact)
}

/**
 * A product may not watch the process that fails, and then keeps its leader. So the whole fault counts as downtime. For
 * example, a process of keepalived's service that hangs for 1 h in 1,000 h adds 0.1%, once for all equal members.
 */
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

/** The quantile of a latency that stands for its longest value. It is a heuristic: a margin without derivation. */
const LONG_LATENCY_QUANTILE = 0.99

/**
 * A node of keepalived that returns and preempts takes the address before the other node has heard of it. So both serve
 * for the latency of one message, taken on the slowest class of links.
 */
export const preempting: ConsequenceRule = impact => {
  const { redundancy } = serviceOf(impact)
  if (!onMembers(impact) || redundancy.kind !== 'keepalived') return null
  if (!redundancy.config.preempt && !redundancy.config.priorities.includes(ADDRESS_OWNER)) return null
  const { classes } = impact.plan.scenario.network
  const longest = Math.max(...classes.map(({ latency }) => quantile(latency, LONG_LATENCY_QUANTILE)))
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
  // A protocol that does not say when a lone leader stops serving may never stop it.
  if (protocolFor(redundancy)?.aloneUntil === undefined) return true
  const config: { readonly fencing?: unknown; readonly reads?: unknown; readonly ways?: unknown } =
    redundancy.config as object
  const hasClockDrift = members.some(n => impact.plan.scenario.nodes[n].clock.drift > 0)
  const mayOutliveLease = config.reads === 'lease' && (hasClockDrift || config.ways === 'etcd')
  return config.fencing === false || mayOutliveLease
}

/** Limits a rule to the services that can have two leaders. */
export const ifUnfenced =
  (rule: ConsequenceRule): ConsequenceRule =>
  impact =>
    mayServeAlone(impact) ? rule(impact) : null
