/** The plan for a curve whose limit `curve-limit.ts` searches. */
import { isSampled, type VariantRun } from './variant-run.js'
import type { PointOfRange, ReadVariants, Variant } from './variants.js'

export interface SearchedRange {
  /** Whether it begins with the two ends alone, because each point has requests and is costly. */
  readonly beginsAtEnds: boolean
  /** The trials of a point before its first look. They double from one look to the next. */
  readonly firstTrials: number
  readonly between: (low: number, high: number) => PointOfRange<VariantRun> | null
}

/** One trial has so many requests that a few decide most points. */
const FIRST_WITH_REQUESTS = 3

/** Null without a target that is measured. */
export function searchedRange(
  runs: readonly VariantRun[],
  trials: number,
  between: NonNullable<ReadVariants['between']>,
  runOf: (variant: Variant) => VariantRun,
): SearchedRange | null {
  if (!runs.every(({ targets }) => targets.some(({ isMeasured }) => isMeasured))) return null
  const beginsAtEnds = runs.some(({ simulated }) => simulated.workloads.length > 0)
  return {
    beginsAtEnds,
    firstTrials: beginsAtEnds && !runs.some(isSampled) ? Math.min(trials, FIRST_WITH_REQUESTS) : trials,
    between: (low, high) => {
      const point = between(low, high)
      return point && { ...point, variant: runOf(point.variant) }
    },
  }
}

/** Look k of a point has 1 / (k (k + 1)) of the risk of error. Those shares add up to 1. */
export function errorShareOfPoint({ firstTrials }: SearchedRange, trials: number): number {
  let look = 1
  for (let reached = firstTrials; reached < trials; reached *= 2) look++
  return 1 / (look * (look + 1))
}
