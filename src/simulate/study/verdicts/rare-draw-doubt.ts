/** The doubt about long durations that the trials have not drawn. `metrics/long-draws.ts` has the rule. */
import { log10, pow } from '../../../base/numerics/index.js'
import { type Estimate, INFINITE_LATENCY, type MetricName } from '../../../results/index.js'
import { yearCountedBy } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { findLongDraws, type LongDraws, WITH_LONG_DRAWS } from '../metrics/long-draws.js'
import { measured } from '../metrics/metric-values.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { boundUnseenFaults, FOREVER, type MissedCause, rangeWith, unknownEffect } from '../unseen/index.js'
import { findUnseenWaits, type UnseenShare } from './request-waits.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'

/** These grow with the share of the time, or of the requests, that fails. */
const OF_SHARES: readonly string[] = [
  'availability',
  'nines',
  'downtime',
  'degraded',
  'shards-down',
  'months-broken',
  'years-broken',
  'good-minutes',
  'request-availability',
  'latency',
] satisfies MetricName[]

/** These change with the number or the lengths of outages. An interval from ranks holds for any tail of its lengths. */
const OF_OUTAGES: readonly string[] = [
  'outages',
  'mean-outage',
  'mean-up',
  'longest-outage',
  'outage-length',
  'failover',
] satisfies MetricName[]

export function rareDrawDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { metric, level } = target
  if (!OF_SHARES.includes(metric) && !OF_OUTAGES.includes(metric)) return null
  // A failover does not wait for the repair of the member that it replaces.
  const draws = findLongDraws(study, target, level).filter(one => metric !== 'failover' || one.drawnFor !== 'repair')
  const unseen = chooseLargerBound(draws, findUnseenWaits(study, target))
  if (unseen.length === 0) return null
  const bounds = OF_SHARES.includes(metric)
    ? widenedByShare(study, target, before, Math.min(1, totalShare(unseen)))
    : widenedByOutages(study, target, before, draws)
  if (bounds.low === before.low && bounds.high === before.high) return null
  const { label, lacking = `rare values of ${label}` } = unseen.reduce((most, one) =>
    one.share > most.share ? one : most,
  )
  const method = `${before.method}; ${WITH_LONG_DRAWS}`
  return { ...bounds, method, kind: 'heavy-tail', why: `the trials may lack ${lacking}` }
}

const totalShare = (unseen: readonly UnseenShare[]): number => total(unseen, ({ share }) => share)

/** The two bounds on requests are about the same draws. */
const chooseLargerBound = (a: readonly UnseenShare[], b: readonly UnseenShare[]): readonly UnseenShare[] =>
  totalShare(a) >= totalShare(b) ? a : b

function widenedByOutages(study: StudyTrials, target: AskedMetric, before: Estimate, draws: LongDraws[]): Estimate {
  const trials = trialCount(study.trials)
  const asCause = ({ label, share, rate, longest }: LongDraws): MissedCause => ({
    ...unknownEffect,
    label,
    share,
    rate,
    longest: Math.min(FOREVER, longest),
    cutOff: false,
    perTrial: 0,
    growth: 0,
  })
  const summaries = summariesOf(study.trials, subjectOf(study.plan.scenario, target).place)
  const { low, high } = rangeWith(boundUnseenFaults(study.plan, target), draws.map(asCause), {
    ...before,
    trials,
    counted: true,
    events: () => total(summaries, ({ outages }) => outages) / trials,
    at: quantile => measured(study, { ...target, quantile }),
  })
  return { ...before, low, high }
}

/** The bounds of a metric if everything may fail for a further `share` of the time. */
export function widenedByShare(study: StudyTrials, target: AskedMetric, before: Estimate, share: number): Estimate {
  const { low, high } = before
  if (target.metric === 'downtime')
    return { ...before, high: high + share * yearCountedBy(study.plan.scenario, target) }
  if (target.metric === 'nines') return { ...before, low: Math.max(0, -log10(pow(10, -low) + share)) }
  // A wait spoils a minute once it fails `errorShare` of its requests.
  if (target.metric !== 'latency') return { ...before, high: Math.min(1, high + share / (target.errorShare ?? 1)) }
  // These requests may be the slowest of all, which moves the quantile up by their share.
  if (target.quantile === 1) return before
  const later = target.quantile + share < 1 ? measured(study, { ...target, quantile: target.quantile + share }) : null
  return { ...before, high: Math.max(high, later?.high ?? INFINITE_LATENCY) }
}
