import {
  type Distribution,
  equilibriumSurvival,
  mean,
  survival,
  survivalQuantile,
  variance,
} from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { moments } from '../../../base/statistics/index.js'
import { awaitsRepair } from '../../../base/units/index.js'
import { hasPrimary } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import type { OutageRecord } from '../../tallies/index.js'
import { areBatches, evened, type ServiceOrBatch, trialCount } from '../estimates/batch.js'
import { asLengths, failoversOf, numberOf, pooled, timeOf } from '../estimates/durations.js'
import { modeOf } from '../estimates/needed-services.js'
import type { MetricSubject } from '../estimates/subject.js'
import { joined, type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { enoughOutages } from '../unseen/index.js'
import { sourcesOfPart } from './determined.js'

/** With a smaller squared coefficient of variation, intervals covered their level at every number of outages. */
const heavySpread = 3
/**
 * The downtime beyond the longest outage that a run can expect, in standard errors of its estimate. Above this value,
 * intervals at 95% covered less than about 94%. For one node with `mtbf: 60d` and `start: steady`, in trials of a year:
 *
 * | `mttr`                           | trials | seeds | covered | warned |
 * | -------------------------------- | -----: | ----: | ------: | ------ |
 * | exponential                      |     20 |   300 |     97% | none   |
 * | lognormal, `cv: 2.5`             |     20 | 1,000 |     93% | all    |
 * | lognormal, `cv: 2.5`             |    400 |   600 |     94% | none   |
 * | lognormal, `median: 5m, p99: 1d` |     20 |   300 |     78% | all    |
 * | lognormal, `median: 5m, p99: 1d` |    400 |   200 |     89% | all    |
 */
const mostUnseen = 0.25
/** Failovers that vary widely need to be worth this many of equal length. */
const enoughFailovers = 100

/** The upper end of failovers with a heavy tail is so many times that of their interval. It is a heuristic. */
const factorOfFailovers = 2

export interface HeavyTail {
  /** The times that have it. */
  readonly what: string
  /** The true downtime may be so many times what the trials suggest. */
  readonly factor: number
}

/**
 * The heavy tail that makes the interval of a service too narrow at this number of outages; null if none does. Repairs
 * are judged by their distributions: a sample may miss a tail, and short and long exponential repairs together look
 * like one.
 */
export function heavyTailOf({ plan, trials }: StudyTrials, s: number): HeavyTail | null {
  const summaries = summariesOf(trials, s)
  return heavyRepairs(plan, s, summaries) ?? heavyFailovers(summaries)
}

/** The same for a node or a domain. Its outages are not recorded one by one, so their expected number stands in. */
export function heavyTailOfPart({ plan, trials }: StudyTrials, part: MetricSubject): HeavyTail | null {
  const { horizon } = plan.scenario
  const waits = sourcesOfPart(plan, part).flatMap((source): [string, Waits][] => {
    const heavy = heavyRepairOf(plan, source)
    if (heavy === null) return []
    const { lifetime, times, probability = 1 } = source
    const length = Math.min(horizon, sum(heavy.steps.map(mean)))
    const perTrial =
      lifetime === null ? times.filter(time => time < horizon).length : horizon / (mean(lifetime) + length)
    const count = perTrial * probability * trialCount(trials)
    // The interval already has the mean downtime of a rare fault by formula.
    if (count === 0 || (lifetime !== null && count < enoughOutages)) return []
    return [[heavy.label, { steps: heavy.steps, count, downtime: count * length }]]
  })
  const seen = total(trials, t => (part.kind === 'node' ? t.nodes : t.domains)[part.place].downtime)
  const expected = total(waits, ([, { downtime }]) => downtime)
  return heaviestOf(waits, 0, Math.max(seen, expected))
}

/** The outages that waited for repairs of one kind. */
interface Waits {
  readonly steps: readonly Distribution[]
  count: number
  downtime: number
}

function heavyRepairs(plan: Plan, s: number, summaries: readonly ServiceOrBatch[]): HeavyTail | null {
  const heavy = heavyCauses(plan, summaries)
  if (heavy.size === 0) return null
  // A failover is charged to the fault before it, and does not wait for its repair.
  const failsOver = neededBy(plan.scenario, s).some(needed => {
    const { redundancy, pods, standby } = plan.scenario.services[needed]
    return hasPrimary({ redundancy, standby }) || pods !== undefined
  })
  const waits = new Map<string, Waits>()
  const ownOf = (charges: OutageRecord['charges']): OutageRecord['charges'] =>
    failsOver && charges.every(({ phase }) => !awaitsRepair(phase))
      ? []
      : charges.filter(({ cause }) => heavy.has(cause))
  const waitsOf = (cause: number): Waits => {
    const { label, steps } = heavy.get(cause)!
    return waits.get(label) ?? waits.set(label, { steps, count: 0, downtime: 0 }).get(label)!
  }
  /** Adds the charges of heavy causes, and returns the other downtime. */
  const charge = (charges: OutageRecord['charges'], own: OutageRecord['charges']): number => {
    for (const { cause, downtime } of own) waitsOf(cause).downtime += downtime
    return total(charges, ({ downtime }) => downtime) - total(own, ({ downtime }) => downtime)
  }
  let squaresOfOthers = 0
  if (areBatches(summaries)) {
    const rests = summaries.map(({ charges, causes }) => {
      const own = charges.flatMap(one => ownOf([one]))
      for (const { cause, shared } of causes) if (own.some(one => one.cause === cause)) waitsOf(cause).count += shared
      return charge(charges, own)
    })
    squaresOfOthers = rests.length * moments(evened(summaries, rests))!.variance
  } else {
    for (const { charges } of summaries.flatMap(({ records }) => records)) {
      const own = ownOf(charges)
      for (const one of new Set(own.map(({ cause }) => waitsOf(cause)))) one.count++
      const rest = charge(charges, own)
      squaresOfOthers += rest * rest
    }
  }
  return heaviestOf(
    [...waits],
    squaresOfOthers,
    total(summaries, t => t.downtime),
  )
}

function heaviestOf(waits: readonly [string, Waits][], squaresOfOthers: number, downtime: number): HeavyTail | null {
  const tails = waits.map(([label, one]) => ({ label, ...tailOf(one) })).sort((a, b) => b.unseen - a.unseen)
  const error = Math.sqrt(squaresOfOthers + total(tails, ({ squares }) => squares))
  if (!(total(tails, ({ unseen }) => unseen) > mostUnseen * error)) return null
  return { what: tails[0].label, factor: 1 + total(tails, ({ lacking }) => lacking) / downtime }
}

interface HeavyRepair {
  /** Equal parts have the same one. */
  readonly label: string
  readonly steps: readonly Distribution[]
}

/** The causes with downtime whose repairs vary widely. */
function heavyCauses(plan: Plan, summaries: readonly ServiceOrBatch[]): Map<number, HeavyRepair> {
  const occurred = new Set(joined(summaries, ({ causes }) => causes.map(({ cause }) => cause)))
  return new Map(
    [...occurred].flatMap(cause => {
      const heavy = cause in plan.sources ? heavyRepairOf(plan, plan.sources[cause]) : null
      return heavy === null ? [] : [[cause, heavy] as const]
    }),
  )
}

/** Whether the sum of these times varies too widely for an interval over trials. */
export function isHeavyTailed(steps: readonly Distribution[]): boolean {
  const length = sum(steps.map(mean))
  return !(Number.isFinite(length) && sum(steps.map(variance)) <= heavySpread * length * length)
}

function heavyRepairOf({ scenario }: Plan, source: Plan['sources'][number]): HeavyRepair | null {
  const { repair, node, domain, id } = source
  const steps = [
    ...repair.map(({ law: distribution }) => distribution),
    ...(node >= 0 ? [scenario.nodes[node].boot] : []),
  ]
  if (!isHeavyTailed(steps)) return null
  const owner = node >= 0 ? scenario.nodes[node].group : scenario.domains[domain]?.kind
  const label = owner === undefined ? `the lengths of ${id}` : `the repair times of ${owner} (${modeOf(source)})`
  return { label, steps }
}

/**
 * The expected downtime beyond the longest of `count` repairs, and the sum of the squares of the repairs up to that
 * length. Both are scaled to the downtime that was seen. Steps other than the most variable one count as constant.
 *
 * If a share b of all repair time lies beyond that length and the trials had none of it, they are `lacking` b / (1 − b)
 * times their downtime. Outages that need several repairs at once have a lighter tail.
 */
function tailOf({ steps, count, downtime }: Waits): Record<'unseen' | 'lacking' | 'squares', number> {
  const length = sum(steps.map(mean))
  if (!Number.isFinite(length)) return { unseen: Number.MAX_VALUE, lacking: Infinity, squares: 0 }
  const distribution = steps.reduce((most, step) => (variance(step) > variance(most) ? step : most))
  const rest = length - mean(distribution)
  const longest = survivalQuantile(distribution, 1 / Math.max(2, count))
  const beyond = mean(distribution) * equilibriumSurvival(distribution, longest)
  const square = cappedSquare(distribution, longest) + rest * (2 * mean(distribution) + rest)
  const scale = downtime / length
  return {
    unseen: scale * beyond,
    lacking: (downtime * beyond) / (length - beyond),
    squares: (scale * scale * square) / count,
  }
}

/** E[min(X, cap)²], by the midpoint rule on a geometric grid that reaches down to a millionth of `cap`. */
function cappedSquare(distribution: Distribution, cap: number): number {
  let square = 0
  for (let i = 0, high = cap; i < 62; i++, high *= 0.8) {
    const low = 0.8 * high
    square += (high * high - low * low) * survival(distribution, (low + high) / 2)
  }
  return square
}

/** The scenario has no distribution of failovers, so their lengths are judged as they were seen. */
function heavyFailovers(summaries: readonly ServiceOrBatch[]): HeavyTail | null {
  const all = pooled(summaries.map(failoversOf))
  const count = numberOf(all)
  const time = timeOf(all)
  if (count < 2 || time === 0 || time < total(summaries, t => t.downtime) / 2) return null
  const deviations = asLengths(all).map(one => ({ count: one.count, by: (one.length * count) / time - 1 }))
  const cv2 = total(deviations, one => one.count * one.by * one.by) / (count - 1)
  const isHeavy = cv2 > heavySpread && count / (1 + cv2) < enoughFailovers
  return isHeavy ? { what: 'the lengths of failovers', factor: factorOfFailovers } : null
}
