/** Trials with side runs, until there are enough, and what can be estimated from them. */
import { sum } from '../../../base/numerics/index.js'
import { positiveMeanInterval, relativeHalfWidth } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import type { ForcedEvent, Plan } from '../../cluster/index.js'
import { outageKindsOf } from '../unseen/index.js'
import type { ForcedFigure, ForcedTask, ForcedTrials } from './task.js'

/** The results of the tasks, in order. */
export type ForcedSample = readonly ForcedTrials[]

export interface ForcedSampling {
  /** Runs tasks, on any threads. */
  run(tasks: readonly ForcedTask[]): Promise<readonly ForcedTrials[]>
  /** Asked each time that the sample has grown by half. */
  isEnough(sample: ForcedSample): boolean
  /** By default `MOST_WORK`. */
  readonly mostWork?: number
}

/** Work is counted, so that every machine gives the same result. This much takes about five seconds. */
export const MOST_WORK = 6_000_000
const WORK_OF_TASK = 50_000
const FEWEST_TRIALS = 40
const FEWEST_SIDE_RUNS = 1000

export const totalOf = (sample: ForcedSample, of: 'sideRuns' | 'incomplete' | 'work'): number =>
  sum(sample.map(part => part[of]))

export const valuesOf = (sample: ForcedSample, figure: ForcedFigure): number[] =>
  sample.flatMap(({ figures }) => figures[figure])

/** @param plan one for which `obstacleToForcing` is null */
export async function sampleByForcing(
  plan: Plan,
  topEvent: ForcedEvent,
  sampling: ForcedSampling,
): Promise<ForcedSample> {
  const { run, isEnough, mostWork = MOST_WORK } = sampling
  const kinds = outageKindsOf(plan)
  const partOf = plan.causes.map(({ id }) => kinds.partKind(id) ?? -1)
  const sample: ForcedTrials[] = []
  for (let done = 0, more = 1, size = 1; more > 0;) {
    const tasks: ForcedTask[] = []
    for (let at = 0; at < more; at += size)
      tasks.push({ kind: 'forced', topEvent, first: done + at + 1, count: Math.min(size, more - at), partOf })
    sample.push(...(await run(tasks)))
    done += more
    const work = totalOf(sample, 'work')
    const sideRuns = totalOf(sample, 'sideRuns')
    const isSmall = done < FEWEST_TRIALS || sideRuns < FEWEST_SIDE_RUNS
    if (totalOf(sample, 'incomplete') > 0 || (!isSmall && isEnough(sample))) break
    // Side runs that cannot skip their heartbeats may be too slow ever to be enough.
    if (work > mostWork / 50 && sideRuns * mostWork < FEWEST_SIDE_RUNS * work) break
    const affordable = Math.floor(((mostWork - work) * done) / work)
    // A sample with fewer trials would be discarded.
    if (work > mostWork / 10 && done + affordable < FEWEST_TRIALS) break
    more = affordable < done / 10 ? 0 : Math.min(affordable, isSmall ? done : Math.ceil(done / 2))
    size = Math.ceil((WORK_OF_TASK * done) / work)
  }
  return sample
}

/** The mean of a figure in one horizon, times a factor; null if no side run had any. */
export function estimateOf(sample: ForcedSample, figure: ForcedFigure, factor: number, level: number): Estimate | null {
  const found = positiveMeanInterval(valuesOf(sample, figure), level)
  if (found === null) return null
  const method = `importance sampling, ${totalOf(sample, 'sideRuns')} runs`
  return { value: found.value * factor, low: found.low * factor, high: found.high * factor, level, method }
}

/** With more than this share in one trial, or a wider interval, heavier weights are likely to be missing. */
const HEAVIEST = 0.1
const WIDEST = 0.25

/** Says why the interval of a figure cannot be trusted; null if it can. */
export function whyUntrusted(sample: ForcedSample, figure: ForcedFigure): string | null {
  const values = valuesOf(sample, figure)
  const isSmall = values.length < FEWEST_TRIALS || totalOf(sample, 'sideRuns') < FEWEST_SIDE_RUNS / 2
  if (isSmall || totalOf(sample, 'incomplete') > 0) return 'its runs with forced failures take too many events'
  const found = positiveMeanInterval(values)
  if (found === null) return 'no run with forced failures found any'
  const heaviest = values.reduce((most, value) => Math.max(most, value), 0)
  const isEven = heaviest <= HEAVIEST * sum(values) && relativeHalfWidth(found) <= WIDEST
  return isEven ? null : 'the weights of its runs with forced failures are too uneven'
}
