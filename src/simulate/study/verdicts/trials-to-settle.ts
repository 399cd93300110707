import { exp, log, normalQuantile, pow } from '../../../base/numerics/index.js'
import { moreTrialsNeeded } from '../../../base/statistics/index.js'
import { decide, type Estimate, isAbout } from '../../../results/index.js'
import { type Expectation, yearCountedBy } from '../../../scenario/index.js'
import { metricNamed } from '../../../scenario/variants/index.js'
import { trialCount } from '../estimates/batch.js'
import { exactly } from '../estimates/index.js'
import { subjectOf } from '../estimates/subject.js'
import { measured } from '../metrics/metric-values.js'
import { type RareCauses, rareAmong } from '../metrics/rare.js'
import { commonUnavailability } from '../metrics/unavailability.js'
import type { StudyTrials } from '../run/study-trials.js'
import { boundUnseenFaults, isRare, type MissedCause, trialsToSee } from '../unseen/index.js'
import { selectRareCauses } from './evidence.js'
import type { RunDoubt } from './run-doubt.js'

/** Probability with which the suggested number of trials is enough, as in `moreTrialsNeeded`. */
const power = 0.8
/** Metrics of a service that do not measure its downtime. */
const ofOtherTime: ReadonlySet<string> = new Set(['degraded', 'shards-down'])
/** More trials than this are not practical. */
const mostTrials = 1e9

/** The further trials for an open target with rare causes; undefined if its interval alone tells, null if too many. */
export function trialsForRareFaults(
  study: StudyTrials,
  target: Expectation,
  doubt?: RunDoubt,
): number | null | undefined {
  const rare = selectRareCauses(study, target)
  const settling = rare.length === 0 ? undefined : trialsToSettle(study, target)
  if (settling !== undefined || doubt?.cause === undefined) return settling
  return untilSeen(rare, trialCount(study.trials), assumedTrials => isDecidedIn({ ...study, assumedTrials }, target))
}

export const isDecidedIn = (study: StudyTrials, target: Expectation): boolean =>
  decide({ ...target, unit: metricNamed(target.metric).unit }, { interval: measured(study, target) }).verdict !==
  'unknown'

/** The further trials after which the faults that are still rare leave the verdict alone; null if too many. */
function untilSeen(rare: readonly MissedCause[], done: number, isDecided: (trials: number) => boolean): number | null {
  const counts = rare.map(trialsToSee).filter(count => count <= mostTrials)
  counts.sort((a, b) => a - b)
  let few = -1
  let enough = counts.length
  while (enough - few > 1) {
    const middle = Math.floor((few + enough) / 2)
    if (isDecided(counts[middle] + 1)) enough = middle
    else few = middle
  }
  return enough === counts.length ? null : Math.max(1, counts[enough] - done)
}

/**
 * Number of further trials until a promise of availability is decided. Common outages are taken from the trials, rare
 * ones from the scenario. A kind stops being rare when ten of its outages are expected. Undefined if no rare outage
 * matters; null if the number would be too large.
 */
function trialsToSettle(study: StudyTrials, expectation: Expectation): number | null | undefined {
  const { metric, threshold } = expectation
  if (!Object.hasOwn(asShare, metric)) return undefined
  const { missed, target } = boundUnseenFaults(study.plan, expectation)
  const rare = rareAmong(study, missed, target.kind === 'service' && !ofOtherTime.has(metric) ? target.place : -1)
  const ofTime = isAbout(metric, 'uptime')
  const seen = measured({ ...study, seenOnly: true }, ofTime ? { ...expectation, metric: 'availability' } : expectation)
  if (rare.unavailability === 0 || seen === null) return undefined
  const common = estimateCommonOutages(study, expectation, rare) ?? seen
  const allowed = asShare[metric](threshold, yearCountedBy(study.plan.scenario, expectation))
  return furtherTrials(study, { seen, common, rare }, allowed)
}

/** The unavailability from common outages alone, as observed; null if outages are not recorded by cause. */
function estimateCommonOutages(study: StudyTrials, expectation: Expectation, rare: RareCauses): Estimate | null {
  const { metric, level } = expectation
  const { kind, place } = subjectOf(study.plan.scenario, expectation)
  if (kind === 'service' && !ofOtherTime.has(metric)) return commonUnavailability(study, place, rare, level)
  return kind !== 'workload' && rare.common.length === 0 ? exactly(0, level, 'nothing else takes it down') : null
}

interface Known {
  /** The estimate from all observed outages, including rare ones. */
  readonly seen: Estimate
  readonly common: Estimate
  readonly rare: RareCauses
}

/** The unavailability, or degraded share of time, that corresponds to a threshold. */
const asShare: { readonly [metric: string]: (threshold: number, year: number) => number } = {
  availability: threshold => threshold,
  'request-availability': threshold => threshold,
  degraded: threshold => threshold,
  'shards-down': threshold => threshold,
  nines: threshold => pow(10, -threshold),
  downtime: (threshold, year) => threshold / year,
}

function furtherTrials({ trials }: StudyTrials, { seen, common, rare }: Known, allowed: number): number | null {
  const done = trialCount(trials)
  const z = normalQuantile((1 + common.level) / 2)
  const deviation = common.value > 0 ? (common.value * log(common.high / common.value)) / z : 0

  const untilSeen = done + (moreTrialsNeeded(seen, allowed, done) ?? Number.POSITIVE_INFINITY)

  /** Whether the expected interval after this many trials is on one side of the threshold. */
  function settled(count: number): boolean {
    // While a kind is rare, the observed unavailability depends on whether a single outage of it occurred.
    if (rare.kinds.some(kind => isRare(kind, count)) && count < untilSeen) return false
    let value = common.value
    let variance = (deviation * deviation * done) / count
    let above = common.value > 0 ? 0 : (common.high * done) / count
    for (const kind of rare.kinds) {
      const { share, perTrial, exact } = kind
      // What a fault without a formula does is unknown until it is seen.
      if (isRare(kind, count)) {
        above += share
      } else if (exact) {
        value += share
        // For Poisson arrivals and exponential lengths.
        variance += (2 * share * share) / (perTrial * count)
      }
    }
    if (value === 0) return above < allowed
    const factor = exp(((z + normalQuantile(power)) * Math.sqrt(variance)) / value)
    return value * factor + above < allowed || value / factor > allowed
  }

  let enough = done + 1
  while (!settled(enough)) {
    enough *= 2
    if (enough > mostTrials) return null
  }
  let few = Math.max(done, Math.floor(enough / 2))
  while (enough - few > 1) {
    const middle = Math.floor((few + enough) / 2)
    if (settled(middle)) enough = middle
    else few = middle
  }
  return enough - done
}
