/**
 * Estimates for SLAs on requests: the share of months or years that miss an objective, and the share of bad minutes.
 * Periods get a Clopper–Pearson interval at an effective sample size, because those of one trial are correlated. Bad
 * minutes get the interval of an unavailability. A minute is bad if at least `errorShare` of its requests fail.
 */
import { log, sum } from '../../../base/numerics/index.js'
import { clopperPearson, type Share, unavailabilityInterval } from '../../../base/statistics/index.js'
import { MINUTE } from '../../../base/units/index.js'
import type { Estimate } from '../../../results/index.js'
import type { SlaObjective } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { WindowCounts } from '../../tallies/index.js'
import { sizeOf, type TrialCounter, totalsBy, type WindowsOrBatch } from './batch.js'
import { byPeriod } from './by-period.js'
import { type Periods, periodsOf } from './periods.js'
import { manyTrials } from './trials.js'

const minutesAt = ({ minutes }: WindowCounts, errorShare: number): WindowCounts['minutes'][number] =>
  minutes.find(one => one.errorShare === errorShare)!

/** The bad minutes of a trial among its whole minutes, and the number of their stretches. */
export function badMinutesOf(
  { scenario }: Plan,
  counts: WindowsOrBatch,
  errorShare: number,
): Share & { readonly runs: number } {
  const { bad, runs } = minutesAt(counts, errorShare)
  return { numerator: sum(bad), denominator: sizeOf(counts) * Math.floor(scenario.horizon / MINUTE), runs }
}

/** Returns a function that gives the failed requests of each whole period of a trial, or its bad minutes. */
export function sharesByPeriod(
  plan: Plan,
  period: 'months' | 'years',
  errorShare?: number,
): (counts: WindowCounts) => Share[] {
  const add = byPeriod(plan, period)
  const ends = plan[period]
  return counts => {
    const totals =
      errorShare === undefined ? add(counts.total) : ends.slice(1).map((end, p) => (end - ends[p]) / MINUTE)
    const bad = add(errorShare === undefined ? counts.failed : minutesAt(counts, errorShare).bad)
    return bad.map((numerator, p) => ({ numerator, denominator: totals[p] }))
  }
}

/** The share as a number. A period without requests has no failures. */
export const ratioOf = ({ numerator, denominator }: Share): number => (numerator === 0 ? 0 : numerator / denominator)

/** Returns a function that says which periods of a trial miss one of the objectives. */
export function brokenBy(
  plan: Plan,
  period: 'months' | 'years',
  objectives: readonly SlaObjective[],
): (counts: WindowCounts) => boolean[] {
  const sharesOf = objectives.map(({ errorShare }) => sharesByPeriod(plan, period, errorShare))
  return counts => {
    const shares = sharesOf.map(of => of(counts))
    return plan[period].slice(1).map((_, p) => objectives.some(({ allowed }, o) => ratioOf(shares[o][p]) > allowed))
  }
}

/** Counts the periods of a trial that miss one of the objectives, all its periods, and the neighbours that differ. */
export function missedPeriods(
  plan: Plan,
  period: 'months' | 'years',
  objectives: readonly SlaObjective[],
): TrialCounter<WindowsOrBatch> {
  const brokenIn = brokenBy(plan, period, objectives)
  const add = (counts: number[], one: WindowsOrBatch): void => {
    const all = brokenIn(one)
    counts[0] += all.filter(Boolean).length
    counts[1] += all.length
    counts[2] += all.filter((broken, p) => p > 0 && broken !== all[p - 1]).length
  }
  return { key: [period, ...objectives.map(one => `${one.errorShare} ${one.allowed}`)].join(), size: 3, add }
}

/**
 * The share q of periods that miss an objective; null if there is no period. With many trials, `periodsOf` allows for
 * correlation from the variance between them.
 *
 * With few trials, the periods are modelled as a two-state Markov chain. If they were independent, E = 2 q (1 - q)
 * times the number of neighbouring pairs would differ. If only S < E differ, the lag-one correlation is ρ = 1 - S / E,
 * and n periods are worth n (1 - ρ) / (1 + ρ) = n S / (2 E - S) independent ones, but at least one for each trial. For
 * example, 120 months with half of the expected switches are worth 40.
 */
export function periodsMissed(
  trials: readonly WindowsOrBatch[],
  counter: TrialCounter<WindowsOrBatch>,
  level: number,
): Periods | null {
  const found = periodsOf(trials, counter, level)
  if (found === null || trials.length >= manyTrials) return found
  const { total, broken, share } = found
  const pairs = total - trials.length
  const [, , switches] = totalsBy(counter, trials)
  const switchesIfIndependent = 2 * share.value * (1 - share.value) * pairs
  if (switches >= switchesIfIndependent) return found
  const effectiveSize = Math.max(trials.length, Math.floor((total * switches) / (2 * switchesIfIndependent - switches)))
  const [hitsRoundedDown, hitsRoundedUp] = [Math.floor, Math.ceil].map(round => round((broken * effectiveSize) / total))
  const [{ low }, { high }] = [hitsRoundedDown, hitsRoundedUp].map(hits => clopperPearson(hits, effectiveSize, level))
  const method = `${share.method}, worth ${effectiveSize} independent ones`
  return { total, broken, share: { ...share, low: Math.min(low, share.low), high: Math.max(high, share.high), method } }
}

/**
 * The share of bad minutes. A run of consecutive bad minutes counts as one outage. Trials that agree by chance show no
 * variance, so the upper end allows for at least -ln α more bad minutes, with α = (1 - level) / 2: the Poisson bound
 * for a count of zero. The lower end lies at least as far below the estimate as that bound lies above it, on the log
 * scale.
 */
export function badMinuteShare(trials: readonly ReturnType<typeof badMinutesOf>[], level: number): Estimate | null {
  const minutes = sum(trials.map(trial => trial.denominator))
  if (minutes === 0) return null
  if (trials.every(trial => trial.numerator === 0)) return clopperPearson(0, minutes, level)
  const downtimes = trials.map(one => ({ downtime: one.numerator, measured: one.denominator, outages: one.runs }))
  const seen = unavailabilityInterval({ trials: downtimes }, level)
  const unseenShare = -log((1 - level) / 2) / minutes
  const low = Math.min(seen.low, (seen.value * seen.value) / (seen.value + unseenShare))
  return { ...seen, low, high: Math.min(1, Math.max(seen.high, seen.value + unseenShare)) }
}
