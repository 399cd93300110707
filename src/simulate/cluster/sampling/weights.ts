/** From the requests in the windows of a trial to all its requests. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  type BreakerTally,
  type RequestTally,
  summariseRequests,
  WeightedTally,
  type WorkloadSummary,
} from '../../tallies/index.js'
import { firstTally } from '../traffic/first-state.js'
import type { World } from '../world/world.js'
import { pathOf } from './path.js'
import { planOf, stateOf } from './state.js'

/** A span with the requests that all clients are expected to make in it. */
interface LoadedSpan {
  readonly from: number
  readonly to: number
  readonly expected: number
  /** Its own stratum, or that of a neighbour if its own has no requests. */
  readonly stratum: number
  readonly isUnknownOutage: boolean
}

interface Weighing {
  readonly spans: readonly LoadedSpan[]
  /** By stratum: the requests of clients that its counted ones amount to. */
  readonly sizes: readonly number[]
}

/** With fewer requests, dividing by their random number would bias a weight. */
const ENOUGH = 100

function weighingOf(world: World): Weighing {
  const { from: start, scenario } = world.plan
  const { spans, strata } = stateOf(world)
  const { load } = planOf(world)
  const expectedIn = strata.map(() => 0)
  const expectedOf = strata.map(() => 0)
  const timed = spans.map(({ from, stratum, isCounted }, i) => {
    const to = spans[i + 1]?.from ?? world.now
    let expected = 0
    load.walk(from - start, to - start, (rates, a, b) => (expected += (sum(rates) * (b - a)) / SECOND))
    expectedOf[stratum] += expected
    if (isCounted) expectedIn[stratum] += expected
    return { from, to, expected, stratum }
  })
  let known = timed.find(({ stratum }) => expectedIn[stratum] > 0)?.stratum ?? 0
  const loaded = timed.map(span => {
    if (expectedIn[span.stratum] > 0) known = span.stratum
    return { ...span, stratum: known, isUnknownOutage: known !== span.stratum && strata[span.stratum].isOutage }
  })
  // Bursts raise both the requests and the share that fails, so their number does not measure the time.
  const isBursty = scenario.workloads.some(({ arrivals }) => arrivals?.kind === 'phases')
  const sizes = strata.map(({ tallies, load: all, countedLoad }, s) => {
    // A change fails requests at its start, however long its span is. So its occurrences weight it, not its time.
    if (countedLoad > 0 && expectedIn[s] > 0) return (expectedOf[s] * countedLoad) / all
    if (expectedIn[s] < ENOUGH || isBursty) return expectedIn[s]
    return sum(load.workloads.map(w => tallies[w].answered + tallies[w].failed)) || expectedIn[s]
  })
  return { spans: loaded, sizes }
}

/** A span of absolute time, and the share of requests that fail in its stratum. */
interface RequestSpan {
  readonly from: number
  readonly to: number
  readonly share: number
}

/** The failures of workload `w` over the measured time so far, in order and without gaps. */
export function failuresOverTime(world: World, w: number): RequestSpan[] {
  const { strata } = stateOf(world)
  return weighingOf(world).spans.map(({ from, to, stratum }) => {
    const { answered = 0, failed = 0 } = strata[stratum].tallies[w] ?? {}
    return { from, to, share: failed === 0 ? 0 : failed / (answered + failed) }
  })
}

/** The summary of each workload, as if all its requests had been simulated. */
export function weighRequests(world: World): WorkloadSummary[] {
  const { spans, sizes } = weighingOf(world)
  const { strata, counts } = stateOf(world)
  const weights = strata.map(() => 0)
  for (const { stratum, expected } of spans) if (sizes[stratum] > 0) weights[stratum] += expected / sizes[stratum]
  const all = sum(spans.map(({ expected }) => expected))
  const unknown = sum(spans.map(span => (span.isUnknownOutage ? span.expected : 0)))
  return world.plan.scenario.workloads.map((workload, w) => {
    const parts = strata.flatMap((stratum, s) =>
      weights[s] > 0 ? [{ ...stratum, tally: stratum.tallies[w], weight: weights[s] }] : [],
    )
    const summary = weighedSum([{ tally: firstTally(workload, world.plan), weight: 1 }, ...parts])
    // The failures of a span are taken to vary as an exponential time does, beside their Poisson variance.
    const variances = parts.map(
      ({ tally: { failed }, weight, counted }) => weight * weight * failed * (1 + (2 * failed) / counted),
    )
    const sample = {
      ...counts,
      failedInChanges: sum(parts.map(({ isChange, tally, weight }) => (isChange ? weight * tally.failed : 0))),
      weight: parts.reduce((most, { weight }) => Math.max(most, weight - 1), 0),
      unknown: all > 0 ? (unknown * summary.requests) / all : 0,
      variance: sum(variances),
    }
    return { ...summary, sample, ...pathOf(world, w) }
  })
}

/** Counts are rounded, such that reasons and causes add up to the failed requests. */
function weighedSum(parts: readonly { readonly tally: RequestTally; readonly weight: number }[]): WorkloadSummary {
  const blend = new WeightedTally()
  const byCause = new Map<number, number>()
  for (const { tally, weight } of parts) {
    const summary = summariseRequests(tally)
    blend.add(summary, weight)
    for (const { cause, count } of summary.charges ?? []) byCause.set(cause, (byCause.get(cause) ?? 0) + weight * count)
  }
  const totalOf = (pick: (tally: RequestTally) => number | undefined): number =>
    Math.round(sum(parts.map(({ tally, weight }) => weight * (pick(tally) ?? 0))))
  const { errors, latency, classes } = blend.summary(0)
  const reasons = rounded(errors)
  const failed = sum(reasons.map(({ count }) => count))
  const { retrying, breaker } = parts[0].tally
  const cancelled = totalOf(tally => tally.cancelled)
  return {
    requests: latency.count + failed,
    failed,
    errors: reasons,
    latency,
    ...(classes !== undefined && {
      classes: classes.map(one => ({ ...one, answered: one.latency.count, failed: Math.round(one.failed) })),
    }),
    charges: rounded([...byCause].sort(([a], [b]) => a - b).map(([cause, count]) => ({ cause, count }))),
    ...(cancelled > 0 && { cancelled }),
    ...(breaker !== undefined && {
      breaker: {
        opened: totalOf(tally => tally.breaker?.opened),
        rejected: totalOf(tally => tally.breaker?.rejected),
        withoutFault: sumWithoutFault(parts.map(({ tally }) => tally)),
      },
    }),
    ...(retrying !== undefined && {
      retrying: {
        ...retrying,
        retries: totalOf(tally => tally.retrying?.retries),
        denied: totalOf(tally => tally.retrying?.denied),
      },
    }),
  }
}

/** These counts are the evidence on openings by chance, so they are those of the simulated attempts, without weights. */
function sumWithoutFault(tallies: readonly RequestTally[]): BreakerTally['withoutFault'] {
  const totalOf = (field: keyof BreakerTally['withoutFault']): number =>
    sum(tallies.map(({ breaker }) => breaker?.withoutFault[field] ?? 0))
  return { attempts: totalOf('attempts'), failed: totalOf('failed'), opened: totalOf('opened') }
}

/** Rounds counts such that each running total is within a half of the exact one. Zeros are dropped. */
function rounded<T extends { readonly count: number }>(items: readonly T[]): T[] {
  let exact = 0
  return items.flatMap(item => {
    const before = Math.round(exact)
    exact += item.count
    const count = Math.round(exact) - before
    return count > 0 ? [{ ...item, count }] : []
  })
}
