import { mistakeRate, type Quiet } from '../../../algorithms/protocols/index.js'
import {
  firstQuorums,
  followsReplication,
  hasLeader,
  isProtocol,
  type Monitor,
  type Scenario,
  type Service,
  type Workload,
} from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import {
  type BeatModel,
  type BeatReliability,
  type KnownReliabilities,
  reliabilitiesOf,
  type SilenceCheck,
  shortest,
} from '../network/beat-model.js'
import { classBetween } from '../network/links.js'
import { linksAmong } from '../network/links-among.js'
import { listeningOf } from '../services/listening.js'
import { configOf, protocolOf } from '../services/protocols.js'
import type { Watch } from '../watches/plan.js'
import type { ServiceIndex, WorkloadIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import { finalBeatsOf, finalBeatsOfLinks, usualFinalBeats } from './final-beats.js'
import { expectedStepDowns } from './step-downs.js'

/**
 * Processes that exchange heartbeats and leap over quiet time together: the members of a service that runs a protocol,
 * or the nodes of a watch.
 */
export interface LeapGroup {
  readonly id: string
  /** Name in reports. */
  readonly label: string
  readonly kind: 'service' | 'watch'
  /** Index of the service or watch. */
  readonly index: number
  /** Channel of its messages. */
  readonly channel: number
  /** The nodes of its members, ascending, and the fault sources that affect any of them. */
  readonly nodes: readonly number[]
  readonly sources: readonly number[]
  /** Heartbeat interval in microseconds, and the shortest interval that a receiver's clock can measure. */
  readonly period: number
  readonly shortest: number
  /**
   * How suspicions without a fault, caused by loss and jitter, are treated. `certain`: they are impossible.
   * `neglected`: so few are expected in the whole study that they are ignored. `drawn`: the times at which one may
   * occur are drawn ahead. `simulated`: the group never leaps, for the reason `why`.
   */
  readonly treatment: 'certain' | 'neglected' | 'drawn' | 'simulated'
  readonly why: string
  /** Expected number of ignored suspicions in a trial. */
  readonly neglected: number
  /** For each link class between members, its heartbeat model where outcomes are drawn ahead; otherwise null. */
  readonly models: readonly (BeatModel | null)[]
  /**
   * Number of heartbeat intervals that are simulated between the end of a leap and the next fault or other boundary. So
   * the heartbeats missed just before the boundary have their exact distribution.
   */
  readonly finalBeats: number
  /**
   * For each link class, the most by which the delays of two heartbeats differ, unless one is over a period late.
   */
  readonly spreads: readonly number[]
  /** Of a group that may stand still as a whole (`standstill.ts`): the quiet time before it does. */
  readonly settles?: number
  /** What its protocol lets it skip in addition to the heartbeats of a settled leader. */
  readonly skips?: 'waits' | 'elections' | 'timers'
  /** Whether it skips the time between its changes, so that it must be told of each. */
  readonly notesChanges?: boolean
}

/**
 * Maximum factor by which a study is assumed to extend the number of trials of its scenario. More trials must be
 * requested by hand.
 */
const maxTrialsFactor = 100
/** Suspicions are ignored when fewer than this number are expected in a whole study. */
const negligible = 1e-6
/** The same for the planned trials of a group that cannot draw its suspicions ahead. */
const negligibleInStandstill = 0.01
/** Minimum average number of heartbeat intervals between two requests for a group to leap. */
const minQuietIntervals = 10

type Compiled = Pick<Plan, 'scenario' | 'domainsOfNode' | 'sources' | 'watches'>

/** Returns the groups of a plan: services that run a protocol, in their order, then watches. */
export function groupsOf(plan: Compiled): LeapGroup[] {
  const groups: LeapGroup[] = []
  const known: KnownReliabilities = new Map()
  for (const [s, service] of plan.scenario.services.entries()) {
    if (isProtocol(service.redundancy)) groups.push(ofService(plan, known, s, service))
  }
  for (const [w, watch] of plan.watches.entries()) groups.push(ofWatch(plan, known, w, watch))
  return groups
}

function ofService(plan: Compiled, known: KnownReliabilities, s: ServiceIndex, service: Service): LeapGroup {
  const { members, id } = service
  const nodes = [...members].sort((a, b) => a - b)
  const named = { id, label: id, kind: 'service' as const, index: s, channel: s, nodes }
  const quiet = protocolOf(service).quiet?.(configOf(service))
  const silenceCheck = quiet === undefined ? silenceCheckOf(service) : null
  if (protocolOf(service).advance === undefined && (quiet ?? silenceCheck) !== null) {
    const treated = withoutModels('simulated', 'its protocol has no `advance`', 0, plan.scenario)
    return { ...alwaysSimulated(plan, named, true), ...treated }
  }
  if (quiet !== undefined) return withRequests(plan, s, withStandstill(plan, named, quiet))
  if (silenceCheck === null) return alwaysSimulated(plan, named, hasLeader(service))
  const { skips } = protocolOf(service)
  const beating = finish(plan, known, silenceCheck, members, named)
  // Standing still would postpone the suspicions that are drawn ahead.
  const settles = skips === 'timers' && beating.treatment !== 'drawn' ? 4 * beating.period : undefined
  const group = { ...beating, skips, settles, notesChanges: skips === 'waits' || settles !== undefined }
  return withStepDowns(plan, service, withRequests(plan, s, group))
}

function withStandstill(plan: Compiled, named: Named, { period, settles, silences }: Quiet): LeapGroup {
  const { scenario } = plan
  const links = linksAmong(plan, named.nodes)
  const rate = silences.reduce((sum, one) => sum + Math.max(0, ...links.map(link => mistakeRate(one, link))), 0)
  const expected = rate * (scenario.warmup + scenario.horizon)
  const treated =
    expected * scenario.trials > negligibleInStandstill
      ? withoutModels('simulated', 'lost or late messages may start a failover', 0, scenario)
      : withoutModels(expected === 0 ? 'certain' : 'neglected', '', expected, scenario)
  return { ...alwaysSimulated(plan, named, true), ...treated, period, shortest: period, settles, notesChanges: true }
}

function ofWatch(plan: Compiled, known: KnownReliabilities, w: WorkloadIndex, watch: Watch): LeapGroup {
  const { members, observers, id, monitor } = watch
  return finish(plan, known, silenceCheckOfMonitor(monitor), observers, {
    id: watch.service < 0 ? id : `${id}/health`,
    label: watch.service < 0 ? id : `health checks of ${id}`,
    kind: 'watch',
    index: w,
    channel: plan.scenario.services.length + w,
    nodes: [...members].sort((a, b) => a - b),
  })
}

/**
 * Returns how the members of a service detect missing heartbeats: with a failure detector or with an election timer.
 */
function silenceCheckOf(service: Service): SilenceCheck | null {
  const { redundancy } = service
  if (!isProtocol(redundancy)) throw new Error('a service without a protocol has no heartbeats')
  if ('monitor' in redundancy) return silenceCheckOfMonitor(redundancy.monitor)
  const listening = listeningOf(service)
  return listening === null ? null : { kind: 'timer', least: listening.least, period: listening.period }
}

/** Returns the group of a protocol that does not declare its timers. Such a group is always simulated. */
function alwaysSimulated(plan: Compiled, named: Named, isLed: boolean): LeapGroup {
  const rest = { ...named, sources: sourcesOn(plan.sources, named.nodes), period: 0, shortest: 0 }
  const spreads = plan.scenario.network.classes.map(() => 0)
  return {
    ...rest,
    ...withoutModels(
      'simulated',
      isLed ? 'its protocol does not declare its timers' : 'it has no leader',
      0,
      plan.scenario,
    ),
    spreads,
  }
}

/**
 * Accounts for a leader that steps down because replies are missing. This is either rare enough to ignore, or the group
 * is simulated.
 */
function withStepDowns({ scenario, domainsOfNode }: Compiled, service: Service, group: LeapGroup): LeapGroup {
  const listening = listeningOf(service)
  const commit = firstQuorums(service)?.commit
  if (commit === undefined || listening === null || listening.leaderPatience === 0) return group
  if (group.treatment === 'simulated') return group
  const { nodes } = group
  const drift = Math.max(0, ...nodes.map(n => scenario.nodes[n].clock.drift))
  const counts = countLinks({ scenario, domainsOfNode }, nodes, nodes)
  const classes = scenario.network.classes.filter((_, c) => counts[c] > 0)
  const rounds = (scenario.warmup + scenario.horizon) / listening.period
  const expected = expectedStepDowns(classes, nodes.length, commit, listening, drift, rounds)
  if (expected === 0) return group
  if (expected * scenario.trials * maxTrialsFactor > negligible) {
    const why = 'its leader may step down because replies are lost or late'
    return { ...group, ...withoutModels('simulated', why, 0, scenario) }
  }
  const treatment = group.treatment === 'certain' ? 'neglected' : group.treatment
  return { ...group, treatment, neglected: group.neglected + expected }
}

/** Marks a group as simulated when its requests leave no quiet time to leap over. */
function withRequests({ scenario }: Compiled, s: ServiceIndex, group: LeapGroup): LeapGroup {
  // The trials of sampled traffic have no requests.
  if (scenario.traffic !== undefined) return group
  // With `replication`, requests pass the protocol by. Only calls from its own nodes share its links.
  const { services, workloads } = scenario
  const isAmong = ({ service, caller }: Workload): boolean =>
    service === s && caller !== undefined && services[caller].members.some(n => group.nodes.includes(n))
  if (followsReplication(services[s]) && !workloads.some(isAmong)) return group
  if (workloads.some(({ service, caller }) => service === s && caller !== undefined)) {
    return {
      ...group,
      ...withoutModels('simulated', 'other services call it at times that are not known in advance', 0, scenario),
    }
  }
  const rate = scenario.workloads.reduce(
    (sum, { service, rate, orders }) => (service === s && orders !== undefined ? sum + rate : sum),
    0,
  )
  if (group.treatment === 'simulated' || 1e6 > rate * minQuietIntervals * group.period) return group
  return { ...group, ...withoutModels('simulated', 'its requests leave no quiet time between them', 0, scenario) }
}

const silenceCheckOfMonitor = ({ detector, heartbeat }: Monitor): SilenceCheck => ({
  kind: 'detector',
  detector,
  period: heartbeat,
})

type Named = Pick<LeapGroup, 'id' | 'label' | 'kind' | 'index' | 'channel' | 'nodes'>

function finish(
  plan: Compiled,
  known: KnownReliabilities,
  silenceCheck: SilenceCheck,
  listeners: readonly number[],
  named: Named,
): LeapGroup {
  const { scenario } = plan
  const drift = Math.max(0, ...named.nodes.map(n => scenario.nodes[n].clock.drift))
  const { period } = silenceCheck
  const rest = {
    ...named,
    sources: sourcesOn(plan.sources, named.nodes),
    period,
    shortest: shortest(period, drift),
  }
  const counts = countLinks(plan, named.nodes, listeners)
  const reliabilities = reliabilitiesOf(scenario.network.classes, counts, silenceCheck, drift, known)
  const unknown = reliabilities.find(ofClass => ofClass !== null && ofClass.why !== '')
  const spreads = reliabilities.map(ofClass => ofClass?.spread ?? 0)
  if (unknown) return { ...rest, ...withoutModels('simulated', unknown.why, 0, scenario), spreads }
  const expected = expectedSuspicions(reliabilities, counts, (scenario.warmup + scenario.horizon) / silenceCheck.period)
  if (expected * scenario.trials * maxTrialsFactor <= negligible) {
    const links = scenario.network.classes.filter((_, c) => counts[c] > 0)
    const treated = withoutModels(expected === 0 ? 'certain' : 'neglected', '', expected, scenario)
    return { ...rest, ...treated, finalBeats: finalBeatsOfLinks(links, silenceCheck), spreads }
  }
  const models = reliabilities.map(ofClass => ofClass?.model ?? null)
  return {
    ...rest,
    treatment: 'drawn',
    why: '',
    neglected: 0,
    models,
    finalBeats: Math.max(...models.map(finalBeatsOf)),
    spreads,
  }
}

/** Counts, for each link class, the links from one of `nodes` to another listener. */
function countLinks(
  plan: Pick<Plan, 'scenario' | 'domainsOfNode'>,
  nodes: readonly number[],
  listeners: readonly number[],
): number[] {
  const counts = plan.scenario.network.classes.map(() => 0)
  for (const to of listeners) for (const from of nodes) if (from !== to) counts[classBetween(plan, from, to)]++
  return counts
}

function withoutModels(
  treatment: 'certain' | 'neglected' | 'simulated',
  why: string,
  neglected: number,
  scenario: Scenario,
): Pick<LeapGroup, 'treatment' | 'why' | 'neglected' | 'models' | 'finalBeats'> {
  return { treatment, why, neglected, models: scenario.network.classes.map(() => null), finalBeats: usualFinalBeats }
}

function expectedSuspicions(
  reliabilities: readonly (BeatReliability | null)[],
  counts: readonly number[],
  beats: number,
): number {
  let expected = 0
  for (const [c, ofClass] of reliabilities.entries()) expected += counts[c] * (ofClass?.rate ?? 0) * beats
  return expected
}

/** A plan has many groups, so its sources are sorted by node once. */
const sourcesByNode = new WeakMap<readonly Source[], number[][]>()

/** The sources that affect any of these nodes, ascending. */
export function sourcesOn(sources: readonly Source[], nodes: readonly number[]): number[] {
  if (nodes.length === 0) return []
  let byNode = sourcesByNode.get(sources)
  if (byNode === undefined) {
    byNode = []
    for (const [s, source] of sources.entries()) for (const n of source.nodes) (byNode[n] ??= []).push(s)
    sourcesByNode.set(sources, byNode)
  }
  return [...new Set(nodes.flatMap(n => byNode[n] ?? []))].sort((a, b) => a - b)
}
