import { mistakeRate, protocolFor, type Silence } from '../../../algorithms/protocols/index.js'
import { type Distribution, mean, quantile, survival } from '../../../base/distributions/index.js'
import {
  classOfDomains,
  type FaultNature,
  hasLeader,
  isProtocol,
  logsRequests,
  mayLead,
  meanLearning,
  natureOf,
  nodesStruck,
  ownersOf,
  presetOf,
  preventionOf,
  processFaultsOn,
  type Scenario,
  type Service,
  standbyOf,
  writtenIndex,
} from '../../../scenario/index.js'
import { type Component, failoverFactor, type Tuning } from '../components/component.js'
import { losesAll } from '../components/fault-effect.js'
import { copiesNeeded, resyncOf } from '../replication/awaited.js'
import { isMemoryless, type Promotions, promotionsOf } from '../replication/promotions.js'
import { type Stall, stallsOfStrikes, withAwaitedReplicas } from '../replication/strikes.js'
import { type Layout, layoutOf } from '../structure/layout.js'
import type { DelaysOf, ManualDowntime } from './delays.js'
import { protocolTerms } from './failover-terms.js'
import { type HandOverDowntime, handOverDistribution, handOversOf, Warned } from './hand-overs.js'
import { faultsOnLeader, faultsOnMembers, type LeaderFault } from './leader-faults.js'
import { downtimeOf, type LeaderLosses, Leadership } from './leadership.js'
import { type Succession, successionOf } from './succession.js'
import type { FailoverTrigger } from './trigger.js'

/**
 * Downtime of a protocol's service that the structure function leaves out. After its leader or primary has stopped, no
 * member serves until the others have detected this and elected another. To first order its share of time is rate ×
 * mean length.
 */
export interface FailoverDowntime {
  /** Losses of the leader per microsecond. */
  readonly rate: number
  /** The lowest and the highest of that rate and those of the members that may lead first. */
  readonly rateRange: RateRange
  /** Mean time from the loss until a leader serves. It is below the sum of the terms if leaders return early. */
  readonly length: number
  /** With the downtime when members return, and with `cutOff`. */
  readonly unavailability: number
  /** Share of time in which the leader has lost only its clients, so that no other member takes over. */
  readonly cutOff: number
  /** Of a standby between services: the share of time in which each is active, in the long run and in other cases. */
  readonly active?: readonly (readonly number[])[]
  /** Of a standby between services: the components whose failures take the active member down. */
  readonly triggers?: readonly FailoverTrigger[]
  /** The parts of a whole failover. */
  readonly terms: readonly { readonly what: string; readonly mean: number }[]
  /** Mean time without a primary when it hands back to a preferred member; 0 if it does not. */
  readonly handBack: number
  /** Absent without warnings. They are part of `rate` and `unavailability`, but not of `length`. */
  readonly handOvers?: HandOverDowntime
  /** Absent if no failover fails. They are part of `length` and `unavailability`, but not of `terms`. */
  readonly manual?: ManualDowntime
  /** Absent unless writes wait for replicas. They are part of `unavailability`, but not of `rate` and `least`. */
  readonly stalls?: readonly Stall[]
  /** The stalls after one fault at a time: their rate, and their share of time. `withStalls` adds them to `stalls`. */
  readonly untilFallBack?: { readonly rate: number; readonly time: number }
  /** Promotions in a microsecond that begin while the former leader is away; absent between services. */
  readonly promotions?: Promotions
  /** The lower of `unavailability` and its mean within the horizon. */
  readonly least: number
  readonly omissions: readonly OmittedCause[]
}

export type RateRange = Readonly<Record<'low' | 'high', number>>

export const rangeAround = (rates: readonly number[]): RateRange => ({
  low: Math.min(...rates),
  high: Math.max(...rates),
})

/** A cause of downtime that no figure contains. */
export interface OmittedCause {
  /**
   * Absent if nothing is known of its outages. `order-of-leaders`: the figure depends on who leads first.
   * `false-suspicion`: further failovers of the usual length. `no-successor`: a wait for a repair, although enough
   * members are up.
   */
  readonly kind?: 'order-of-leaders' | 'false-suspicion' | 'no-successor'
  readonly reason: string
  /** The share of time that it may add at most; infinite if that is not known. */
  readonly most: number
}

/** The estimate, or the reason why there is none. */
export type FailoverEstimate = { readonly estimate: FailoverDowntime } | { readonly why: string }

/**
 * An assumption, not a bound: the true time and rate of failovers are between half and twice their first-order
 * estimate. The factor is a heuristic. `reports/measured/solve-agreement.md` compares the estimates with simulations,
 * in which they were up to 7% too short, so it is a wide margin on the measured differences.
 */
export const ASSUMED_FAILOVER_ERROR = 2

/**
 * First-order estimate: one stop at a time, all others healthy, no simultaneous candidates. Null for services without a
 * protocol.
 */
export function failoverOf(
  scenario: Scenario,
  layout: Layout,
  components: readonly Component[],
  s: number,
  tuning: Tuning,
  delaysOf: DelaysOf,
): FailoverEstimate | null {
  const service = scenario.services[s]
  if (!hasLeader(service)) return null
  const why = disturbing(scenario, layout, service)
  if (why !== '') return { why }
  if (presetOf(service) !== null && processFaultsOn(scenario, service.members).length > 0)
    return { why: 'a process that ends is not replaced in the same time as a lost machine' }
  const isWarned = preventionOf(scenario, service) !== null
  const learning = meanLearning(standbyOf(service))
  if (isWarned && (presetOf(service) !== null || learning > 0))
    return { why: 'there is no formula for its hand-overs after warnings' }
  const prompt = termsOf(scenario, layout, service)
  if (typeof prompt === 'string') return { why: prompt }
  const terms = [...lateTimers(scenario, service), ...prompt]
  const factor = failoverFactor(tuning, service.id)
  const whole = factor * terms.reduce((sum, term) => sum + term.mean, 0)
  const rest = factor * prompt.slice(1).reduce((sum, term) => sum + term.mean, 0)
  const silence = silenceOf(service)
  const handOver = handOverDistribution(service, rest, factor)
  const written = writtenIndex(scenario, s)
  const rules = withAwaitedReplicas(successionOf(service), scenario.services[written])
  const succession = withHandOver(
    faster(withRequests(rules, scenario, written), factor),
    service,
    mean(handOver) + factor * learning,
  )
  const strikes = [...faultsOnMembers(service, succession.candidates, components), ...faultsOnLeader(scenario, written)]
  const warned = isWarned ? new Warned(scenario, service, succession, handOver, strikes) : null
  const leaderFaults = warned?.faults ?? strikes
  const period = factor * silence.period
  const timing = { notice: whole - rest, rest, period, delaysOf, stallOf: stallsOfStrikes(service) }
  const leadership = new Leadership(succession, timing, leaderFaults)
  const isUnknown = unknownLeader(succession, leaderFaults)
  const { usual, other, least, omissions } = weighed(leadership, isUnknown, scenario.horizon)
  const handBack = new Set(succession.ranks).size > 1 ? succession.handBack : 0
  // The longest that one unexpected change of leader is taken to cost, with the hand-over back.
  const changeTime = ASSUMED_FAILOVER_ERROR * (whole + handBack)
  const resync = copiesNeeded(service) > 1 ? resyncOf(service) : 0
  const partialCuts = leaderFaults.flatMap(({ kind, label, share, rate }): OmittedCause[] => {
    // The whole cut may be downtime, and the leader may change when it begins and again when it ends. For example, a
    // cut of 1 h in 1,000 h with a `changeTime` of 36 s and no resync adds at most 0.001 + 2 × 0.00001 = 0.102%.
    return kind === 'partial'
      ? [{ reason: `${label} cuts some links only`, most: share + 2 * rate * changeTime + rate * resync }]
      : []
  })
  const falseSuspicionRate = falseSuspicionsOf(scenario, service)
  const firstLeaders = isUnknown || succession.next === 'any' ? leadership.each : leadership.each.slice(0, 1)
  return {
    estimate: {
      rate: usual.rate + usual.warned + usual.alarms,
      rateRange: rangeAround([usual, other, ...firstLeaders].map(({ rate, warned, alarms }) => rate + warned + alarms)),
      length: usual.rate === 0 ? whole : usual.failovers / usual.rate,
      unavailability: Math.min(1, downtimeOf(usual)),
      cutOff: Math.min(1, usual.cutOff),
      terms: [...prompt, ...lateTimers(scenario, service)],
      handBack,
      ...(warned !== null && { handOvers: handOversOf(usual, mean(handOver), handBack > 0) }),
      ...(service.replication !== undefined && {
        untilFallBack: { rate: usual.stalls, time: usual.stallTime },
        promotions: {
          ...promotionsOf(
            { scenario, service, succession, timing, faults: leaderFaults },
            [usual, other, ...(isUnknown ? leadership.each : [])],
            leadership.each,
          ),
          mistaken: falseSuspicionRate * changeTime,
        },
      }),
      least: warned?.least(least, usual) ?? least,
      omissions: [
        ...(warned?.omissions(longestNotice(strikes, whole - rest, delaysOf) + rest) ?? []),
        ...partialCuts,
        ...ofOldest(service, leaderFaults, whole),
        ...omissions,
        {
          kind: 'false-suspicion',
          reason: 'lost or late heartbeats look like crashes',
          most: falseSuspicionRate * changeTime,
        },
      ],
    },
  }
}

/** The oldest member may be the next to fail every time. Other leaders fail at most twice as often as any member. */
function ofOldest({ redundancy, members }: Service, faults: readonly LeaderFault[], length: number): OmittedCause[] {
  if (redundancy.kind !== 'standby' || redundancy.config.elect !== 'oldest' || members.length <= ASSUMED_FAILOVER_ERROR)
    return []
  const rate = faults.reduce((sum, fault) => sum + (isMemoryless(fault) ? 0 : fault.rate), 0)
  return rate === 0 ? [] : [{ reason: 'its oldest member leads, and its members age', most: rate * length }]
}

/** A member that has missed writes cannot win the election that it causes. */
function withRequests(succession: Succession, { workloads, services }: Scenario, s: number): Succession {
  const hasWrites = logsRequests(services[s]) && workloads.some(({ service }) => service === s)
  const isBehind = succession.rejoin === 'quick-election' && hasWrites
  return isBehind ? { ...succession, rejoin: 'election' } : succession
}

/** The longest mean time until the promotion begins after a strike, with the failovers that fail. */
function longestNotice(strikes: readonly LeaderFault[], notice: number, delaysOf: DelaysOf): number {
  const means = strikes.map(({ component, within }) =>
    delaysOf(component).reduce((sum, { chance, time }) => sum + chance * within(notice + time), 0),
  )
  return Math.max(notice, ...means)
}

/** A failback is a hand-over. */
function withHandOver(succession: Succession, { redundancy }: Service, length: number): Succession {
  const hasOwnTime = redundancy.kind === 'standby' && redundancy.config.handOver !== undefined
  return hasOwnTime ? { ...succession, handBack: length } : succession
}

function faster(succession: Succession, factor: number): Succession {
  const { handBack, restart } = succession
  return {
    ...succession,
    handBack: factor * handBack,
    restart: restart && { ...restart, downtime: factor * restart.downtime },
  }
}

/** Whether the chain does not know which member leads. Where a preferred one takes the lead back, it does. */
export function unknownLeader({ next, rejoin, ranks }: Succession, leaderFaults: readonly LeaderFault[]): boolean {
  if (next === 'unknown') return true
  // A warned leader chooses its heir, so the members do not lead in turn.
  if (next === 'any' && leaderFaults.some(({ warning }) => warning !== undefined)) return true
  if (ranks.length > 1 && new Set(ranks).size === ranks.length) return false
  return leaderFaults.some(({ kind }) => kind === 'partial' || (kind === 'isolate' && rejoin === 'unknown'))
}

/** The losses in the long run, or those of the best leader if it is not known who leads. */
function weighed(
  leadership: Leadership,
  isUnknown: boolean,
  horizon: number,
): {
  readonly usual: LeaderLosses
  readonly other: LeaderLosses
  readonly least: number
  readonly omissions: OmittedCause[]
} {
  const sorted = [...leadership.each].sort((a, b) => downtimeOf(a) - downtimeOf(b))
  const [usual, other] = isUnknown
    ? [sorted[0], sorted[sorted.length - 1]]
    : [leadership.over(Infinity), leadership.over(horizon)]
  const reason = isUnknown
    ? 'its members stop at different rates, and do not lead in turn'
    : 'its first leader fails more often than later ones'
  const excess = downtimeOf(other) + other.stallTime - downtimeOf(usual) - usual.stallTime
  return {
    usual,
    other,
    least: Math.min(downtimeOf(usual), downtimeOf(other)),
    omissions: excess > 0 ? [{ kind: 'order-of-leaders', reason, most: ASSUMED_FAILOVER_ERROR * excess }] : [],
  }
}

/** The nodes of a service without the observers and stores that a preset adds. */
export function leadingNodes(service: Service): readonly number[] {
  return presetOf(service) === null ? service.members : service.members.filter((_, m) => mayLead(service, m))
}

/** The silence that starts a failover. Of a time-out with an unusual distribution, the shortest value is taken. */
function silenceOf(service: Service): Silence {
  const { redundancy, members } = service
  const known = ownersOf(service).detect?.silence?.(1) ?? null
  if (known !== null || !isProtocol(redundancy)) return known as Silence
  const { least, period } = protocolFor(redundancy)!.listening!(redundancy.config)
  return { timeout: { kind: 'constant', value: least }, period, watchers: members.length - 1 }
}

/** How often a member suspects a healthy leader, per microsecond, on the worst link. */
export function falseSuspicionsOf(scenario: Scenario, service: Service, silence = silenceOf(service)): number {
  const { members } = service
  const { timeout, period, watchers } = silence
  const links = [...new Set(linksBetween(scenario, layoutOf(scenario), members))].map(c => scenario.network.classes[c])
  // A late heartbeat holds up the following ones: on a link that keeps the order, and in a sender whose timer is late.
  const delays = [
    ...links.flatMap(({ latency, overtaking }) => (overtaking ? [] : [latency])),
    ...members.flatMap(n => scenario.nodes[n].timerSlack ?? []),
  ]
  const margin = quantile(timeout, 0) - period
  const lateChance = Math.max(0, ...[...new Set(delays)].map(delay => survival(delay, margin + quantile(delay, 0))))
  return Math.max(0, ...links.map(link => mistakeRate(silence, link))) + (watchers * lateChance) / period
}

type Terms = FailoverDowntime['terms']

/** The parts of a whole failover, with its detection first. */
export function termsOf(scenario: Scenario, layout: Layout, service: Service): Terms | string {
  const { members, redundancy } = service
  const { length } = successionOf(service).candidates
  if (members.length < 2) return 'it has a single member'
  if (!isProtocol(redundancy)) return 'it runs no protocol'
  const latency = meanLatency(scenario, layout, members)
  const sync = members.reduce((sum, n) => sum + mean(scenario.nodes[n].disk.sync), 0) / members.length
  return protocolTerms(redundancy, { latency, sync, rivals: Math.max(1, length - 1) })
}

/** A timer detects the stop. */
function lateTimers({ nodes }: Scenario, { members }: Service): Terms {
  const late = members.reduce((sum, n) => sum + mean(nodes[n].timerSlack ?? nothing), 0) / members.length
  return late === 0 ? [] : [{ what: 'late timers', mean: late }]
}

const nothing: Distribution = { kind: 'constant', value: 0 }

function meanLatency(scenario: Scenario, layout: Layout, members: readonly number[]): number {
  const links = linksBetween(scenario, layout, members)
  return links.reduce((sum, c) => sum + mean(scenario.network.classes[c].latency), 0) / links.length
}

/** The link class of every ordered pair of different members. */
function linksBetween(
  { network, domains }: Pick<Scenario, 'network' | 'domains'>,
  { domainsOfNode }: Layout,
  members: readonly number[],
): number[] {
  return members.flatMap(a =>
    members.flatMap(b => {
      if (a === b) return []
      return [classOfDomains({ network, domains }, domainsOfNode[a][0] ?? -1, domainsOfNode[b][0] ?? -1)]
    }),
  )
}

/** With a higher loss, heartbeats cause false suspicions and split votes that the first order does not cover. */
const LOSSY = 0.01

/** Whether a fault can make members take a node that has not stopped for a dead one, though messages pass. */
const disturbs: Readonly<Record<FaultNature, boolean>> = {
  stop: false,
  pause: true,
  slow: true,
  stall: true,
  cut: false,
  disturb: true,
  step: false,
  errors: false,
  release: false,
}

/** Other causes of false suspicions or failed votes. */
function disturbing(scenario: Scenario, layout: Layout, { members }: Service): string {
  const { nodes, domains, faults, network } = scenario
  if (linksBetween({ network, domains }, layout, members).some(c => network.classes[c].loss > LOSSY))
    return 'lost heartbeats may look like crashes'
  for (const n of members) {
    if (nodes[n].failures.some(({ effect }) => disturbs[natureOf(effect)]))
      return `pauses of ${nodes[n].group} may look like crashes`
    if (nodes[n].disk.stallEvery !== null) return `disks of ${nodes[n].group} stall`
  }
  const disturbed = faults.some(
    ({ when, effect }) =>
      when.kind === 'law' &&
      disturbs[natureOf(effect.kind)] &&
      !losesAll(effect) &&
      nodesStruck(scenario, effect, layout.nodesOfDomain).some(n => members.includes(n)),
  )
  return disturbed ? 'some `faults` disturb members without stopping them' : ''
}
