/**
 * A latency is that of the answered requests, so a short timeout or queue improves it. If no target counts the failed
 * ones, they count as slower than any answer. If a share f fails, the quantile p of all requests is the quantile
 * p / (1 - f) of the answers. For example, with 0.5% failed, p99 is about p99.5 of the answers. With 2% it is infinite.
 */
import { countsFailed, type Estimate, INFINITE_LATENCY } from '../../../results/index.js'
import { type Expectation, hasUncountedFailures } from '../../../scenario/index.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { isOfInterval, type RunEvidence } from './evidence.js'

/** The share of the requests that fail, if some do and they belong to this latency; otherwise null. */
export function estimateUncountedFailures(study: StudyTrials, target: Expectation): Estimate | null {
  if (!countsFailed(target.metric) || study.trials.length === 0) return null
  const { scenario } = study.plan
  if (!hasUncountedFailures(scenario)(scenario.workloads.find(({ id }) => id === target.subject)!)) return null
  const failed = measured({ ...study, seenOnly: true }, { ...target, metric: 'request-availability', quantile: 0 })
  return failed !== null && failed.value > 0 ? failed : null
}

/** The ends of the interval of the latency use the ends of the interval of the failed share. */
export function evidenceAmongFailed(
  { quantile }: Expectation,
  failed: Estimate,
  ofAnswers: (quantile: number) => RunEvidence,
): RunEvidence {
  const never = { ...failed, value: INFINITE_LATENCY, low: INFINITE_LATENCY, high: INFINITE_LATENCY }
  const infinite: RunEvidence = {
    interval: never,
    doubts: [{ ...never, kind: 'rare-fault', why: 'the failed requests may reach this percentile' }],
  }
  const [lowest, middle, highest] = [failed.low, failed.value, failed.high].map(share =>
    quantile + share < 1 ? ofAnswers(quantile / (1 - share)) : infinite,
  )
  // Too few answers may lie beyond a high quantile. That of the target still bounds it from below.
  const below = lowest.interval === null ? ofAnswers(quantile) : lowest
  if (below.interval === null) return below
  const above = highest.interval === null ? infinite : highest
  const { value, method } = middle.interval ?? below.interval
  const lowOf = (ofInterval: boolean): number => below.doubts.findLast(one => !ofInterval || isOfInterval(one))!.low
  return {
    interval: { ...above.interval!, value, method, low: below.interval.low },
    doubts: above.doubts.map(doubt => ({ ...doubt, value, method, low: lowOf(isOfInterval(doubt)) })),
  }
}
