/** Timeouts in queues that grow by chance or by a fault. No formula covers all of those, so the measured latencies are extended. */
import { survival } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import { countUpTo, histogramQuantile } from '../../base/statistics/index.js'
import type { Answers, Latencies, MeasuredWorkload } from './headroom.js'
import { type Holder, slotsHeld, timeoutOf } from './long-work.js'
import { SEEN } from './unseen-stalls.js'

/** Simulations lack an event of which they expect so many with a chance of e⁻⁴, which is 2%. */
export const MOST_MISSED = 4

/** The highest of many latencies varies by about a tenth between runs. */
const MARGIN_ON_HIGHEST = 1.25

/** The work alone explains the highest latency if it reaches that in such a share of all runs. */
const PLAUSIBLE = 0.02

/** An answer after the timeout came from a further attempt. */
function countTimeouts(timeout: number, { latency, errors }: Answers): number {
  const late = latency.max > timeout ? latency.count - countUpTo(latency, Math.floor(timeout)) : 0
  return late + sum(errors.map(({ kind, count }) => (kind === 'timeout' || kind === 'expired' ? count : 0)))
}

/** Timeouts that come from a queue have answers just before them. Those of a lost message or a dead member have none. */
const queueReaches = (timeout: number, answers: Answers): boolean =>
  countTimeouts(timeout, answers) > 0 &&
  countUpTo(answers.latency, Math.floor(timeout)) > countUpTo(answers.latency, Math.floor((7 / 8) * timeout))

/**
 * At c slots with the utilization ρ, the tail of the waits falls c (1 − ρ) times as fast as that of the work (M/M/c).
 * Where that is faster, long latencies are those of long work, for which there are formulas.
 */
function isExplainedByWork(holder: Holder, load: number, count: number, excess: number): boolean {
  const { works, rate, slots, serving } = holder
  const longer = sum(works.map(work => work.rate * survival(work.length, excess * work.speed))) / rate
  return slots - (load * slotsHeld(holder)) / serving >= 1 && count * longer >= PLAUSIBLE
}

/**
 * The tail of a queue's waits is taken as exponential, which it is for work with a light tail. Stalls cover other work.
 * If one of n latencies exceeds the median by x, then n^(1 − t / x) of them exceed it by t. Answers after the timeout are left out.
 */
function missedBeyond(
  { simulations, histogram }: MeasuredWorkload,
  timeout: number,
  holder: Holder,
  load: number,
): number {
  const count = countUpTo(histogram, Math.floor(Math.min(timeout, histogram.max)))
  if (count === 0) return 0
  const [median, highest] = [count / 2, count - 0.5].map(rank => histogramQuantile(histogram, rank / histogram.count))
  if (highest <= median || isExplainedByWork(holder, load, count, highest - median)) return 0
  if (simulations.filter(one => queueReaches(timeout, one)).length >= Math.min(SEEN, simulations.length)) return 0
  return pow(count, 1 - (timeout - median) / (MARGIN_ON_HIGHEST * (highest - median)))
}

/** How often the queues of a holder may outlast its timeout in as many simulations, beyond what these have shown. */
export function missedInQueues(holder: Holder, load: number, { workloads }: Latencies): number {
  const counts = workloads.flatMap(measured => {
    const times = new Set([holder.timeout, Math.max(holder.timeout, timeoutOf(measured.workload))])
    return [...times].map(time => missedBeyond(measured, time, holder, load))
  })
  return Math.min(MOST_MISSED, sum(counts))
}
