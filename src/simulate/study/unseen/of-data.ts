/**
 * Upper bounds on the ways in which a service loses writes. The `share` of such a cause is the share of time whose
 * writes are lost, and `longest` is a long loss.
 *
 * Most bounds are a rate of losses times the window of writes that each loses (`boundLossCause`). That is a union bound,
 * because windows may overlap. In the comments, λ is the rate of a fault and u is its share of the time.
 */
import { mean, quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { keyClassesOf, keysWrittenByBoth, writesOverlap } from '../../../scenario/consistency/index.js'
import {
  areErasedOnlyTogether,
  hasPrimary,
  refusesStale,
  replicationOf,
  type Service,
  whyFailoversKeepWrites,
  writeRateOf,
} from '../../../scenario/index.js'
import {
  atLeast,
  neededBy,
  resyncOf,
  type ShareAndRate,
  timeWithoutReplicas,
} from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { causes } from './causes.js'
import { failoverBound } from './failover-bound.js'
import { faultProcessesOf } from './fault-timings.js'
import { type MemberFault, memberFaultsOf } from './member-faults.js'
import { boundUnseenCause, FOREVER, type MissedCause, remembered } from './missed.js'
import { lossesBeforeReconnection } from './of-reconnections.js'
import { lossesToLateReplicas } from './of-replicas.js'
import { lateOperations } from './operations.js'
import { maySuspectWrongly } from './silences.js'
import { startUpShare } from './start.js'

type View = 'trials' | 'longRun'

const lists = remembered<readonly MissedCause[]>()

/** The quantile that stands for the longest lag or fall-back. It is a heuristic: a margin without derivation. */
const LONG_QUANTILE = 0.999

function mayErase({ scenario, sources }: Plan, s: number): boolean {
  const holders = scenario.services[s].of === undefined ? [s] : neededBy(scenario, s)
  return sources.some(({ erases, services }) => erases && services.some(one => holders.includes(one)))
}

/** Whether a member can run on while the others do not hear from it. */
const mayFallSilent = (plan: Plan, s: number): boolean =>
  memberFaultsOf(plan, s).some(({ nature }) => nature !== 'stop' && nature !== 'erase') ||
  plan.scenario.network.classes.some(({ loss }) => loss > 0)

/** Why service `s` cannot lose an acknowledged write; null if it can. */
export const whyNoLoss = (plan: Plan, s: number): string | null =>
  mayErase(plan, s) ? null : whyIntactMembersKeepWrites(plan, s)

function whyIntactMembersKeepWrites(plan: Plan, s: number): string | null {
  const service = plan.scenario.services[s]
  if (!hasPrimary(service)) return mayBeSkewed(plan, s) ? null : whyNoConflict(service)
  const { acks, lag, fallBack } = replicationOf(service)
  const isPrompt = acks === 1 && quantile(lag, 1) === 0 && fallBack === undefined && service.of === undefined
  const isClean = isPrompt && refusesStale(service) && !mayFallSilent(plan, s) && !maySuspectWrongly(plan, s)
  const ofLag = isClean ? 'each write leaves at once, and no member that has missed one takes over' : null
  return whyFailoversKeepWrites(service) ?? ofLag
}

export function whyNoConflict(service: Service): string | null {
  if (hasPrimary(service)) return 'only the primary takes writes'
  return writesOverlap(replicationOf(service)) ? 'any two writes meet at a replica, which orders them' : null
}

/** Why no read of service `s` can be stale; null if one can. */
export function whyNoStaleRead(plan: Plan, s: number): string | null {
  const service = plan.scenario.services[s]
  const { copies, minAcks, readFrom } = replicationOf(service)
  if (mayErase(plan, s)) return null
  if (readFrom === 'primary') {
    return whyNoLoss(plan, s) !== null && !mayFallSilent(plan, s)
      ? 'reads go to the primary, which has every write'
      : null
  }
  const mayLose = hasPrimary(service) ? whyNoLoss(plan, s) === null : mayBeSkewed(plan, s)
  if (mayLose || (readFrom === 'replicas' ? 1 : readFrom) + minAcks <= copies) return null
  return 'each read asks a member that acknowledged the last write'
}

const mayBeSkewed = ({ scenario, sources }: Plan, s: number): boolean =>
  scenario.services[s].members.some(n => scenario.nodes[n].clock.drift > 0) ||
  sources.some(({ effect, services }) => effect.kind === 'clock-step' && services.includes(s))

/** The causes of lost writes, and without a primary of conflicts. The largest is first. */
export const boundUnseenLosses = (plan: Plan, s: number): readonly MissedCause[] =>
  lists(plan, `losses ${s}`, () => {
    const service = plan.scenario.services[s]
    if (service.replication === undefined) return []
    if (whyNoLoss(plan, s) !== null || !(hasPrimary(service) || writeRateOf(replicationOf(service)) > 0)) return []
    return (hasPrimary(service) ? withPrimary : withoutPrimary)(plan, s).sort((a, b) => b.share - a.share)
  })

/** Whether a service with a backup can lose writes other than by a restore. */
export function mayLoseBesideBackup(plan: Plan, s: number): boolean {
  const { replication, storage } = plan.scenario.services[s]
  if (replication === undefined) return false
  return !areErasedOnlyTogether(plan.scenario, storage!.holders) || whyIntactMembersKeepWrites(plan, s) === null
}

export const failoverLossesBesideBackup = (plan: Plan, s: number): readonly MissedCause[] =>
  mayLoseBesideBackup(plan, s) ? boundUnseenLosses(plan, s) : []

/** The causes of stale reads beyond those of the lag. The `share` is that of the reads. */
export const boundUnseenStaleReads = (plan: Plan, s: number): readonly MissedCause[] =>
  lists(plan, `stale ${s}`, () => {
    if (whyNoStaleRead(plan, s) !== null) return []
    const service = plan.scenario.services[s]
    if (replicationOf(service).readFrom === 'primary')
      return [...boundUnseenLosses(plan, s), ...causes.twoLeaders(plan, s)]
    const after = hasPrimary(service) ? timeWithoutReplicas(service) : timeForAllKeys(service)
    return [...memberFaultsOf(plan, s).flatMap(fault => ofEach(plan, fault, Infinity, after)), ...ofClockSteps(plan, s)]
  })

/** The writes in a microsecond that a cause loses. Without a rate of writes, there is taken to be one a second. */
export function writesAffectedBy({ share }: MissedCause, service: Service): number {
  return (share * (writeRateOf(service.backup ?? replicationOf(service)) || 1)) / SECOND
}

const EQUAL_AT_FIRST =
  'trials begin with equal replicas, and are short beside the time for which these differ; use a longer horizon'

/** A smaller share of a window that trials lack is not named as the reason. It still counts in the bound. */
const NOTABLE_SHORTFALL = 0.01

/**
 * Occurrences at these rates, each of which affects the writes of `window`. That is at most rate × window of all
 * writes, since windows may overlap. For example, a window of 1 h once in 1,000 h affects 0.1% of them.
 *
 * @param hasTimes false if such a window may have begun before a trial, which then lacks that part
 */
function boundLossCause(
  { scenario: { horizon, start } }: Plan,
  label: string,
  rateIn: (view: View) => number,
  { window, longest, hasTimes }: { readonly window: number; readonly longest: number; readonly hasTimes: boolean },
): MissedCause[] {
  const longRunWindow = Math.min(window, FOREVER)
  const shortfall = hasTimes ? 0 : startUpShare(longRunWindow, horizon)
  const trialWindow = Math.min(horizon, longRunWindow * (1 - shortfall))
  const figuresOf = (rate: number, length: number): ShareAndRate => ({ rate, share: Math.min(1, rate * length) })
  const trials = figuresOf(rateIn('trials'), trialWindow)
  const longRun = figuresOf(rateIn('longRun'), longRunWindow)
  const begun = trials.rate * horizon
  const figures = { trials, longRun, begun, ended: longest < horizon ? begun : 0, longest }
  const reason = !hasTimes && (start === 'steady' || shortfall > NOTABLE_SHORTFALL) && { leftOut: EQUAL_AT_FIRST }
  return boundUnseenCause({ label, events: 1, exact: false, parts: [], assumed: 0, ...figures, ...reason })
}

const withPrimary = (plan: Plan, s: number): MissedCause[] => [
  ...ofSingleFaults(plan, s),
  ...ofOverlaps(plan, s),
  ...lossesToLateReplicas(plan, s),
  ...lossesBeforeReconnection(plan, s),
  ...lateOperations(plan, [s], 'downtime'),
]

/** Each occurrence affects the writes of its length and of the time `after` it, up to `most`. */
function ofEach(plan: Plan, fault: MemberFault, most: number, after = 0): MissedCause[] {
  if (fault.isScheduled && fault.trials.rate > 0) return []
  const { rate, share } = fault.longRun
  const window = Math.min(most, (rate > 0 ? share / rate : fault.longest) + after)
  const longest = Math.min(most, fault.longest + after)
  return boundLossCause(plan, fault.label, view => fault.count * fault[view].rate, {
    window,
    longest,
    hasTimes: fault.hasTimes,
  })
}

/**
 * If a write waits for no replica, a failover loses the writes of the lag. A primary that is cut off also loses those
 * that it takes until it steps down. For example, 10 failovers a year with a mean lag of 2 s lose the writes of 20 s a
 * year.
 */
function ofSingleFaults(plan: Plan, s: number): MissedCause[] {
  const { acks, minAcks, lag, preset } = replicationOf(plan.scenario.services[s])
  const faults = memberFaultsOf(plan, s)
  // MySQL waits for no replica as soon as it has too few. With two copies that leaves none to take over, but with
  // more, one that lags may be left.
  const waitsForReplica = acks === 2 || (acks > 2 && preset !== 'mysql')
  const meanLag = waitsForReplica ? 0 : Math.min(FOREVER, mean(lag))
  const longLag = waitsForReplica ? 0 : quantile(lag, LONG_QUANTILE)
  const lags = causes
    .failovers(plan, s)
    .map(cause => ({ ...cause, share: cause.rate * meanLag, longest: longLag, exact: false }))
  // An erasure of one member is among the failovers. One of several may take every copy of a write. As a heuristic, it
  // is given the writes of its own length.
  const erasures = faults.filter(({ nature, members }) => nature === 'erase' && members >= Math.max(2, minAcks))
  const cuts = minAcks > 1 ? [] : faults.filter(({ nature }) => nature === 'cut')
  return [
    ...lags,
    ...erasures.flatMap(fault => ofEach(plan, fault, Infinity)),
    ...cuts.flatMap(fault => ofEach(plan, fault, failoverBound(plan, s))),
    ...(whyFailoversKeepWrites(plan.scenario.services[s]) === null ? causes.twoLeaders(plan, s) : []),
  ]
}

/** The time in which there are as many writes as keys. A missed write is read about so long, until the next replaces it. */
function timeForAllKeys(service: Service): number {
  const replication = replicationOf(service)
  const counts = replication.load.map(({ keys }) => (keys === undefined ? 1 : 'count' in keys ? keys.count : FOREVER))
  return Math.min(FOREVER, (sum(counts) * SECOND) / writeRateOf(replication))
}

/**
 * Conflicts grow with the square of a fault's length, and the mean square of an exponential length is twice the square
 * of its mean. For lengths that vary more, this factor is a heuristic and may be too low.
 */
const MEAN_SQUARE_FACTOR = 2

/** Members that are apart lose a write of each key that both wrote. Those that stop keep their disks. */
function withoutPrimary(plan: Plan, s: number): MissedCause[] {
  const replication = replicationOf(plan.scenario.services[s])
  const { acks, copies, lag, load } = replication
  const faults = memberFaultsOf(plan, s)
  const mayBothSidesWrite = 2 * acks <= copies
  // Where only one side writes, its writes can conflict only with those that were still on their way, for one lag.
  const separations = [
    ...faults.flatMap(fault =>
      ofEach(plan, fault, mayBothSidesWrite && fault.nature !== 'stop' ? Infinity : mean(lag)),
    ),
    ...(mayBothSidesWrite ? ofOverlaps(plan, s) : []),
  ]
  const classes = keyClassesOf(load)
  const inConflict = (cause: MissedCause): MissedCause => {
    const window = Math.min(FOREVER, cause.share / cause.rate)
    // Each side has at most all writes.
    const keys = window > 0 ? MEAN_SQUARE_FACTOR * keysWrittenByBoth(classes, window, window) : 0
    return { ...cause, share: Math.min(cause.share, (cause.rate * keys * SECOND) / writeRateOf(replication)) }
  }
  const erasures = faults.filter(({ nature }) => nature === 'erase').flatMap(fault => ofEach(plan, fault, Infinity))
  return [...separations.map(inConflict), ...erasures, ...ofClockSteps(plan, s)]
}

/** Without a primary the clocks order the writes, and a step is never taken back. */
function ofClockSteps(plan: Plan, s: number): MissedCause[] {
  if (hasPrimary(plan.scenario.services[s])) return []
  const size = { window: plan.scenario.horizon, longest: plan.scenario.horizon, hasTimes: true }
  return faultProcessesOf(plan)
    .filter(({ source }) => source.effect.kind === 'clock-step' && source.services.includes(s))
    .flatMap(timed => boundLossCause(plan, timed.source.label, view => timed[view].rate, size))
}

/** The most further faults that are counted during a first one. More at once are far rarer. */
const MOST_FURTHER = 4
const FURTHER = ['', 'another fault', 'two more faults', 'three more faults', 'four more faults']

/**
 * A member falls behind during one fault, further faults take the members that have the writes, and it takes over. All
 * writes since the first fault are lost. A member that is in sync is preferred, so one copy is enough while it is up.
 * The rate is the share of time for which a member is behind, u + λ resync, times the rate of the further faults.
 * Each such loss has the writes of the first fault's age and of the resync.
 *
 * For example, each member of a pair is down for an exponential 1 h in 1,000 h, and has no resync. One is behind for
 * 0.002 of the time, so the other fails meanwhile at 2e-6 an hour. Each loss has 1 h of writes, which is 2e-6 of all.
 */
function ofOverlaps(plan: Plan, s: number): MissedCause[] {
  const service = plan.scenario.services[s]
  const { copies, minAcks, fallBack } = replicationOf(service)
  const faults = memberFaultsOf(plan, s)
  const skipsStaleMembers = refusesStale(service) || whyFailoversKeepWrites(service) !== null
  // A member that has stopped passes for in sync until the fall-back.
  const unnoticedTime = fallBack === undefined ? 0 : quantile(fallBack, LONG_QUANTILE)
  const longestWindow = skipsStaleMembers && !mayErase(plan, s) && !mayFallSilent(plan, s) ? unnoticedTime : Infinity
  if (longestWindow === 0) return []
  // The members that must all be away before one without the writes takes over.
  const needed = minAcks > 1 ? minAcks : copies
  const resync = resyncOf(service)
  const isWide = ({ members, nature }: MemberFault): boolean => members > 1 || nature === 'cut'
  return faults.flatMap(first => {
    const shareBehind = (view: View): number => first.count * Math.min(1, first[view].share + first[view].rate * resync)
    const window = Math.min(longestWindow, first.age + resync)
    const longest = Math.min(longestWindow, first.longest + resync)
    const size = { window, longest, hasTimes: first.hasTimes }
    const withFurther = (among: readonly MemberFault[], count: number, label: string): MissedCause[] => {
      // Two faults at given times meet in every trial or in none.
      const others = among.filter(other => !(first.isScheduled && other.isScheduled && other.trials.rate > 0))
      const groups = (view: View) =>
        others.map(other => ({ chance: other[view], count: other.count - (other === first ? 1 : 0) }))
      const rateIn = (view: View): number => shareBehind(view) * Math.max(0, atLeast(count, groups(view)).rate)
      return boundLossCause(plan, `${first.label} with ${label}`, rateIn, size)
    }
    // A cut may part any number of members, and so may one wide fault among the further ones. The terms for "at least k"
    // overlap, but each has its own rate, so the higher ones still count when trials have seen the lower ones.
    const leastFurther = first.nature === 'cut' ? 1 : Math.min(MOST_FURTHER, Math.max(1, needed - first.members))
    const counts = FURTHER.map((_, count) => count).filter(
      count => count === leastFurther || (count > leastFurther && count < copies),
    )
    return [
      ...counts.flatMap(count => withFurther(faults, count, FURTHER[count])),
      ...(leastFurther > 1 ? withFurther(faults.filter(isWide), 1, 'a fault of several members') : []),
    ]
  })
}
