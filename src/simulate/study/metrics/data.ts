/** The estimates of lost writes, the RPO, conflicts and stale reads. */

import {
  type Distribution,
  equilibriumSurvival,
  mean,
  quantile,
  survivalQuantile,
} from '../../../base/distributions/index.js'
import { lowerBound, sum } from '../../../base/numerics/index.js'
import { SECOND, yearLength } from '../../../base/units/index.js'
import { type Estimate, isAbout } from '../../../results/index.js'
import { withMarginsOfRates } from '../../../scenario/consistency/index.js'
import {
  type DataSubject,
  hasPrimary,
  type Replication,
  type Restart,
  replicationOf,
  standbyOf,
  writeRateOf,
} from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ReplicationTally } from '../../tallies/index.js'
import { sumOfAmounts } from '../estimates/amounts.js'
import { areBatches, evened, trialCount } from '../estimates/batch.js'
import { asLengths, type Durations, lossWindowsOf, numberOf, pooled, quantilesOf } from '../estimates/durations.js'
import { exactly, quantileOf } from '../estimates/index.js'
import { strikesByChance } from '../estimates/random-faults.js'
import { joined, type StudyTrials, summariesOf } from '../run/study-trials.js'
import {
  boundUnseenLosses,
  isRare,
  type MissedCause,
  whyNoConflict,
  whyNoLoss,
  whyNoStaleRead,
  writesAffectedBy,
} from '../unseen/index.js'
import { isScripted } from './timing-of-faults.js'

/** Null for trials that were stored without them. */
export function talliesOf({ trials }: StudyTrials, s: number): ReplicationTally[] | null {
  const summaries = summariesOf(trials, s)
  const areAll = summaries.every(one => one.replication !== undefined && one.counted?.replicated === one.trials)
  return areAll ? summaries.map(({ replication }) => replication!) : null
}

/** Whether only faults at given times reach the members, so that trials show all that happens. */
function followsScript(plan: Plan, s: number): boolean {
  const { scenario } = plan
  // Lost heartbeats can depose a primary without any fault.
  if (!isScripted(plan) && scenario.network.classes.some(({ loss }) => loss > 0)) return false
  return !sourcesOf(plan, s).some(strikesByChance) && !mayMeetByChance(plan, s)
}

/** Whether chance decides if a fault at a given time finds the service recovered from an earlier one. */
function mayMeetByChance(plan: Plan, s: number): boolean {
  const { services, nodes, restarts = [] } = plan.scenario
  const faults = sourcesOf(plan, s).filter(source => !strikesByChance(source))
  // A fault whose length has no limit can meet any later one, however rarely.
  if (faults.some(({ repair }) => !repair.every(({ law: distribution }) => isBounded(distribution)))) return true
  const times = faults.flatMap(source => source.times).sort((a, b) => a - b)
  const { fallBack, cutOff } = replicationOf(services[s])
  const resync = standbyOf(services[s])?.resync
  const endsAtAnother = (begins: readonly number[], steps: readonly (Distribution | undefined)[]): boolean => {
    const [least, most] = [0, 1 - 1e-9].map(p =>
      sum(steps.map(distribution => (distribution === undefined ? 0 : quantile(distribution, p)))),
    )
    return begins.some(at => times[lowerBound(times, at + Math.max(1, least))] < at + most)
  }
  const isRestartOpen = ({ service, times: [first], down }: Restart): boolean =>
    neededBy(plan.scenario, s).includes(service) && down.kind !== 'constant' && times.at(-1)! > first
  return (
    restarts.some(isRestartOpen) ||
    faults.some(({ times: own, repair, nodes: [n] }) => {
      const steps = repair.map(({ law: distribution }) => distribution)
      const waits = [steps, [...steps, nodes[n]?.boot, resync], [fallBack], [cutOff]]
      return waits.some(distributions => endsAtAnother(own, distributions))
    })
  )
}

const isBounded = (distribution: Distribution): boolean =>
  distribution.kind === 'constant' || quantile(distribution, 1) < Infinity

function sourcesOf({ scenario, sources }: Plan, s: number): Plan['sources'] {
  const holders = neededBy(scenario, s)
  return sources.filter(({ services }) => services.some(one => holders.includes(one)))
}

/** Whether a time that decides the size of a loss is random. A single trial does not show how it varies. */
function hasRandomTimes(plan: Plan, s: number): boolean {
  const { lag, fallBack, cutOff } = replicationOf(plan.scenario.services[s])
  const lengths = sourcesOf(plan, s).flatMap(({ repair }) => repair.map(({ law: distribution }) => distribution))
  return [lag, fallBack, cutOff, ...lengths].some(
    distribution => distribution !== undefined && distribution.kind !== 'constant',
  )
}

/** Why a metric of data is zero whatever fails; null if it need not be. */
export function whyNone(plan: Plan, metric: string, s: number): string | null {
  if (isAbout(metric, 'conflicts')) return whyNoConflict(plan.scenario.services[s])
  return (isAbout(metric, 'stale-reads') ? whyNoStaleRead : whyNoLoss)(plan, s)
}

/** The lost writes of a trial. Without a rate of writes, there is taken to be one a second. */
export const lostIn = (replication: Replication, { lost, losses }: ReplicationTally): number =>
  writeRateOf(replication) > 0 ? lost : sum(losses.map(({ window }) => window)) / SECOND

interface Counts {
  readonly trials: readonly number[]
  /** The single events, where they are known. */
  readonly events?: readonly number[]
  readonly metric: string
  /** The requests that they are among, unless these are the acknowledged writes. */
  readonly among?: number
  /** Whether single requests can add to them without any fault. */
  readonly byChance: boolean
  /** The mean sizes of what the faults of the scenario may add. */
  readonly sizes: readonly number[]
}

/** The sum over all trials. Where it comes from rates, its interval has the margins of those. */
function totalOf(study: StudyTrials, s: number, counts: Counts, level: number): Estimate {
  const found = sumOfTrials(study, s, counts, level)
  if (study.seenOnly === true) return found
  const tallies = talliesOf(study, s)!
  const { metric } = counts
  // Stale reads may follow from rates although the rest is counted. They are not whole then.
  const isWhole = !isAbout(metric, 'stale-reads') || counts.trials.every(Number.isInteger)
  if ((isWhole && tallies.every(({ counted }) => counted)) || whyNone(study.plan, metric, s) !== null) return found
  const all = counts.among ?? sum(tallies.map(({ acknowledged }) => acknowledged))
  const { low, high, because } = withMarginsOfRates(study.plan.scenario, s, metric, [found.low, found.high], all)
  return because === '' ? found : { ...found, low, high, method: `from rates, widened for ${because}` }
}

function sumOfTrials(study: StudyTrials, s: number, counts: Counts, level: number): Estimate {
  const { metric, byChance, sizes } = counts
  const trials = evened(study.trials, counts.trials)
  const events = areBatches(study.trials) ? [] : (counts.events ?? [])
  const all = sum(counts.trials)
  const most = largestOf(trials)
  const why = whyNone(study.plan, metric, s)
  if (all === 0 && why !== null) return exactly(0, level, why)
  const range = most - trials.reduce((least, one) => Math.min(least, one), most)
  const showsRange = trials.length > 1 || all === 0 || !hasRandomTimes(study.plan, s)
  const isScript = showsRange && followsScript(study.plan, s) && (!byChance || isScripted(study.plan))
  if (isScript && range === 0) return exactly(all, level, 'all trials of the script show the same')
  if (isScript) return sumOfAmounts({ trials, events: null, next: range }, level)
  const areAll = all > 0 && Math.abs(sum(events) - all) <= 1e-9 * all
  const seen = areAll ? largestOf(events) : trials.length > 1 && range > 0 ? range : most
  const next = Math.max(seen, largestOf(sizes), all === 0 ? 1 : 0)
  return sumOfAmounts({ trials, events: areAll ? events : trials.length > 1 ? null : trials, next }, level)
}

const largestOf = (values: readonly number[]): number => values.reduce((most, one) => Math.max(most, one), 0)

/** The causes that these trials should have met often enough. Their bounds on rates may be far too high. */
function commonAmong(study: StudyTrials, causes: readonly MissedCause[]): MissedCause[] {
  if (study.seenOnly === true) return []
  return causes.filter(cause => !cause.cutOff && !isRare(cause, study.assumedTrials ?? trialCount(study.trials)))
}

function sizesOf(study: StudyTrials, s: number): number[] {
  const service = study.plan.scenario.services[s]
  // The question is then which faults stay rare, and one more loss weighs little among so many trials.
  if (study.assumedTrials !== undefined) return []
  return commonAmong(study, boundUnseenLosses(study.plan, s)).map(
    cause => writesAffectedBy(cause, service) / cause.rate,
  )
}

const divided = (estimate: Estimate, by: number): Estimate => ({
  ...estimate,
  value: estimate.value / by,
  low: estimate.low / by,
  high: estimate.high / by,
})

const yearsOf = ({ plan: { scenario }, trials }: StudyTrials): number =>
  (trialCount(trials) * scenario.horizon) / yearLength(scenario.calendar)

/** The share of the mean lag that is too rare for so many failovers. A heavy tail has most of its mean there. */
function shareOfRareLags({ acks, lag }: Replication, failovers: number): number {
  if (acks > 1 || !(failovers > 0) || lag.kind === 'constant' || mean(lag) === Infinity) return 0
  return equilibriumSurvival(lag, survivalQuantile(lag, 1 / (failovers + 1)))
}

function lostToLongerLags({ plan, trials, seenOnly }: StudyTrials, s: number): number {
  if (seenOnly === true) return 0
  const replication = replicationOf(plan.scenario.services[s])
  const windows = asLengths(pooled(summariesOf(trials, s).map(lossWindowsOf)))
  const count = sum(windows.map(one => (one.length > 0 ? one.count : 0)))
  const share = shareOfRareLags(replication, count)
  return share && (count * share * mean(replication.lag) * (writeRateOf(replication) || 1)) / SECOND
}

/** Acknowledged writes that are lost in a year. */
export function lostWrites(study: StudyTrials, s: number, level: number): Estimate | null {
  const tallies = talliesOf(study, s)
  if (tallies === null) return null
  const service = study.plan.scenario.services[s]
  const hasRate = writeRateOf(replicationOf(service)) > 0
  const counts: Counts = {
    trials: tallies.map(tally => lostIn(replicationOf(service), tally)),
    events: joined(tallies, ({ losses }) => losses.map(({ writes, window }) => (hasRate ? writes : window / SECOND))),
    metric: 'lost-writes',
    byChance: !hasPrimary(service) && tallies[0].counted === true,
    sizes: sizesOf(study, s),
  }
  const total = totalOf(study, s, counts, level)
  const found = divided({ ...total, high: total.high + lostToLongerLags(study, s) }, yearsOf(study))
  return hasRate || found.high === 0
    ? found
    : { ...found, method: `${found.method}; at one write a second`, basis: 'assumed-rate' }
}

/** Keys in conflict in a year. */
export function conflicts(study: StudyTrials, s: number, level: number): Estimate | null {
  const tallies = talliesOf(study, s)
  if (tallies === null) return null
  const counts: Counts = {
    trials: tallies.map(tally => tally.conflicts),
    metric: 'conflicts',
    byChance: tallies[0].counted === true,
    sizes: sizesOf(study, s),
  }
  return divided(totalOf(study, s, counts, level), yearsOf(study))
}

/** The answered and the stale reads of some workloads in a trial. */
export function readsIn({ reads }: ReplicationTally, loads: DataSubject['loads']): { answered: number; stale: number } {
  const own = loads.flatMap(load => reads[load] ?? [])
  return { answered: sum(own.map(one => one.answered)), stale: sum(own.map(one => one.stale)) }
}

/** The share of answered reads that missed an acknowledged write; null if none was answered. */
export function staleReads(study: StudyTrials, { service: s, loads }: DataSubject, level: number): Estimate | null {
  const tallies = talliesOf(study, s) ?? []
  const reads = tallies.map(tally => readsIn(tally, loads))
  const answered = sum(reads.map(one => one.answered))
  if (answered === 0) return null
  const counts: Counts = {
    trials: reads.map(one => one.stale),
    metric: 'stale-reads',
    among: answered,
    byChance: tallies[0].counted === true,
    sizes: [],
  }
  const share = divided(totalOf(study, s, counts, level), answered)
  return { ...share, high: Math.min(1, share.high) }
}

/** A quantile of the time whose writes a failover lost; null without a failover. */
export function dataLoss(study: StudyTrials, s: number, p: number, level: number): Estimate | null {
  const { plan } = study
  const trials = talliesOf(study, s) === null ? [] : summariesOf(study.trials, s).map(lossWindowsOf)
  const losses = pooled(trials)
  // Of batches, equal lengths occur once.
  const all = asLengths(losses).map(({ length }) => length)
  if (all.length === 0) return null
  const most = largestOf(all)
  const why = whyNoLoss(plan, s)
  const isScript = followsScript(plan, s) && (trials.length > 1 || most === 0 || !hasRandomTimes(plan, s))
  if (most === 0 && why !== null) return exactly(0, level, why)
  const found = quantileOf(trials, p, level)
  const highest = Math.max(most, withLongerLag(plan, s, all, p))
  if (found === null) {
    // Too few failovers bound the quantile only from below. No loss is longer than its trial.
    const low = lowerEnd(trials, p, level)
    const [value] = quantilesOf(losses, [p])
    const method = `${numberOf(losses)} failovers, too few for an upper end`
    return isScript
      ? {
          value,
          low: highest === most && all.every(one => one === most) ? most : low,
          high: highest,
          level,
          method: `${numberOf(losses)} failovers of the script`,
        }
      : { value, low, high: Math.max(most, plan.scenario.horizon), level, method, basis: 'no-upper-end' }
  }
  if (p < 1) return found
  if (isScript || study.seenOnly === true) return { ...found, high: Math.max(found.high, highest) }
  // A loss that trials should have met, and did not, can still happen.
  const windows = commonAmong(study, boundUnseenLosses(plan, s)).map(({ share, rate }) => share / rate)
  // No bound covers faults at given times that meet by chance.
  if (mayMeetByChance(plan, s)) windows.push(plan.scenario.horizon)
  return { ...found, high: Math.max(highest, largestOf(windows), 1) }
}

/** The shortest loss that was seen, had its lag been at this quantile. Few failovers do not draw such a lag. */
function withLongerLag({ scenario }: Plan, s: number, windows: readonly number[], p: number): number {
  const { acks, lag } = replicationOf(scenario.services[s])
  const least = windows.reduce((found, one) => (one > 0 ? Math.min(found, one) : found), Infinity)
  if (acks > 1 || least === Infinity) return 0
  const long = quantile(lag, p)
  // Losses that all fit within the longest lag have no other part.
  const other = p === 1 && largestOf(windows) <= long ? 0 : Math.max(0, least - quantile(lag, 0))
  return Math.min(scenario.horizon, other + long)
}

/** The lower end of the highest quantile up to `p` that has an interval. */
function lowerEnd(trials: readonly Durations[], p: number, level: number): number {
  for (let below = 2 * p - 1; below > 0; below = 2 * below - 1) {
    const found = quantileOf(trials, below, level)
    if (found !== null) return found.low
  }
  return quantileOf(trials, Math.min(p, 0.5), level)?.low ?? 0
}

export const hasNoUpperEnd = (estimate: Estimate | null): boolean => estimate?.basis === 'no-upper-end'
