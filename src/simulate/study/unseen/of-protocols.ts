import { protocolFor } from '../../../algorithms/protocols/index.js'
import { mean, quantile } from '../../../base/laws/index.js'
import { hasLeader, leaderStruck, messagesHit, needsQuorum, presetOf, type Service } from '../../../scenario/index.js'
import { type Harm, type Rule, type Strike, throughout } from './harm.js'
import { outlasts, patienceOfMembers, silencesOf, slackOf } from './silences.js'

const serviceOf = ({ plan, place }: Strike): Service => plan.scenario.services[place]
const runsProtocol = (strike: Strike): boolean => serviceOf(strike).redundancy.kind !== 'k-of-n'

/** Whether the fault is on a member of the service, or on a node that may run one of its pods. */
export const onMembers = ({ source, place }: Strike): boolean => source.services.includes(place)

/** The number of ordered pairs of members whose messages the fault affects. */
function linksHit(strike: Strike): number {
  const { members, pods } = serviceOf(strike)
  const hits = messagesHit(strike.effect, strike.plan.nodesOfDomain)
  if (hits === null || !onMembers(strike)) return 0
  // Pods move, so any two of them may be affected.
  if (pods !== undefined) return members.length * members.length
  return members.reduce((sum, a) => sum + members.filter(b => a !== b && hits(a, b)).length, 0)
}

/** A fault that makes members lose each other `times` times. Each time they may take as long as to settle. */
function unsettled(strike: Strike, times: number): Harm | null {
  if (times === 0) return null
  const settle = strike.plan.settle[strike.place]
  const chance = Math.min(1, times)
  return { chance, part: 1, after: chance * settle, events: times }
}

/** As many changes of leader as fit into a fault. */
function flapping(strike: Strike): number {
  const least = patienceOfMembers(serviceOf(strike))?.least ?? strike.plan.settle[strike.place]
  return 1 + (least > 0 ? strike.length / least : 0)
}

/** Lost or late messages between members can depose a leader, and hinder the next one. */
export const badLinks: Rule = strike => {
  const links = runsProtocol(strike) ? linksHit(strike) : 0
  if (links === 0) return null
  const patience = patienceOfMembers(serviceOf(strike))
  if (patience === null) return unsettled(strike, flapping(strike))
  const silences = links * silencesOf(strike, patience, 2)
  // A delay or a loss of everything is one silence, which may last.
  const { effect, plan, place, length } = strike
  const isPartial = effect.kind === 'loss' && effect.loss < 1
  const harm = unsettled(strike, isPartial ? silences : Math.min(1, silences) * flapping(strike))
  if (harm === null) return null
  const part = isPartial ? (silences * plan.settle[place]) / length : longerPart(strike, silences, slackOf(patience))
  return { ...harm, chance: Math.min(1, silences), part: Math.min(1, part) }
}

/** Only occurrences that outlast `time` do harm, and they are longer than the others. */
const longerPart = ({ length }: Strike, chance: number, time: number): number =>
  length > 0 ? Math.min(1, (chance * (length + time)) / length) : 0

/**
 * Formulas know cuts that split members and clients into closed groups. Across any other cut a protocol may keep a
 * leader that clients cannot reach, or find none, for as long as it lasts.
 */
export const unevenCut: Rule = strike => {
  const hits = messagesHit(strike.effect, strike.plan.nodesOfDomain)
  if (hits === null || !runsProtocol(strike) || !onMembers(strike)) return null
  const { members } = serviceOf(strike)
  const reached = (a: number): string => members.map(b => (a === b || !hits(a, b) ? 1 : 0)).join('')
  const fromClients = (a: number): boolean => hits(-1, a) || hits(a, -1)
  const rows = members.map(reached)
  const inGroup = (a: number, b: number): boolean => rows[a] === rows[b]
  const everyPair = (holds: (a: number, b: number) => boolean): boolean =>
    members.every((_, a) => members.every((_, b) => rows[a][b] === '0' || holds(a, b)))
  if (!everyPair(inGroup)) return badLinks(strike)
  return everyPair((a, b) => fromClients(members[a]) === fromClients(members[b])) ? null : throughout
}

/** Loss of everything is a cut. */
export const lossy: Rule = strike =>
  strike.effect.kind === 'loss' && strike.effect.loss === 1 ? unevenCut(strike) : badLinks(strike)

/** Members that are paused, or wait for their disks, cannot vote, lead or follow. */
export const heldUp: Rule = strike => {
  if (!runsProtocol(strike) || !onMembers(strike)) return null
  const patience = patienceOfMembers(serviceOf(strike))
  const slack = patience === null ? 0 : slackOf(patience)
  const chance = outlasts(strike, slack)
  const harm = unsettled(strike, chance * flapping(strike))
  return harm && { ...harm, chance, part: longerPart(strike, chance, slack), ofLeader: true }
}

/** An election takes a few syncs in a row. */
const SYNCS = 4

/** Slowness reaches a protocol through its disks. */
export const slowMembers: Rule = strike => {
  if (!onMembers(strike) || strike.effect.kind !== 'slow' || strike.effect.factor <= 1) return null
  const service = serviceOf(strike)
  if (!runsProtocol(strike)) return null
  const { nodes } = strike.plan.scenario
  const sync = service.members.reduce((most, n) => Math.max(most, quantile(nodes[n].disk.sync, 0.999)), 0)
  const patience = patienceOfMembers(service)
  const slack = patience === null ? strike.plan.settle[strike.place] / 100 : slackOf(patience)
  return SYNCS * sync * strike.effect.factor <= slack ? null : heldUp(strike)
}

/** A product may not watch the process that fails, and then keeps its leader. */
export const unwatchedProcess: Rule = strike => {
  const service = serviceOf(strike)
  if (!onMembers(strike) || presetOf(service) === null || service.pods !== undefined) return null
  return { ...throughout, ofLeader: leaderStruck(strike.effect) < 0 }
}

/**
 * A standby that refuses stale copies cannot take over while it is down or copies. The service then waits for the
 * repair of the primary.
 */
export const staleStandby: Rule = strike => {
  const { redundancy } = serviceOf(strike)
  if (!onMembers(strike) || redundancy.kind !== 'standby' || redundancy.config.stale !== 'refuse') return null
  const unready = strike.plan.sources.reduce((sum, { lifetime, repair, services, times }) => {
    if (!services.includes(strike.place)) return sum
    const down = repair.reduce((length, { law }) => length + mean(law), 0)
    const rate = lifetime === null ? times.length / strike.plan.scenario.horizon : 1 / (mean(lifetime) + down)
    return rate > 0 ? sum + rate * (down + mean(redundancy.config.resync)) : sum
  }, 0)
  const chance = Math.min(1, unready)
  return chance > 0 ? { chance, part: chance, after: 0, events: chance, ofLeader: true } : null
}

/** A node that returns and preempts takes the address before the other has heard of it. */
export const preempting: Rule = strike => {
  const { redundancy } = serviceOf(strike)
  if (!onMembers(strike) || redundancy.kind !== 'keepalived' || !redundancy.config.preempt) return null
  const longest = Math.max(...strike.plan.scenario.network.classes.map(({ latency }) => quantile(latency, 0.99)))
  return { ...throughout, longest, ofLeader: true }
}

/** Only protocols of users read the wall clock. A step is never taken back, so nothing bounds its effect. */
export const steppedClock: Rule = strike =>
  onMembers(strike) && serviceOf(strike).redundancy.kind === 'own' ? { ...throughout, after: Infinity } : null

/** Whether a leader that has lost the others may go on answering while they choose the next one. */
function mayServeAlone(strike: Strike): boolean {
  const service = serviceOf(strike)
  const { redundancy, members } = service
  if (redundancy.kind === 'k-of-n' || !hasLeader(service) || members.length < 2) return false
  if (redundancy.kind === 'own' || !needsQuorum(service)) return true
  if (protocolFor(redundancy)?.aloneUntil === undefined) return true
  const config: { readonly fencing?: unknown; readonly reads?: unknown; readonly ways?: unknown } =
    redundancy.config as object
  const drifts = members.some(n => strike.plan.scenario.nodes[n].clock.drift > 0)
  return config.fencing === false || (config.reads === 'lease' && (drifts || config.ways === 'etcd'))
}

/** The same rule, for services that can have two leaders. */
export const ifUnfenced =
  (rule: Rule): Rule =>
  strike =>
    mayServeAlone(strike) ? rule(strike) : null
