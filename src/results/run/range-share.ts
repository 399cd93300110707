/** How many of the values in the `uncertain` ranges meet a target in the long run. */
export interface RangeShare {
  /** The estimated share. */
  readonly meeting: number
  /** Lower end of its 95% confidence interval. Draws that are undecided count as misses. */
  readonly low: number
  /** Upper end of that interval. Draws that are undecided count as meeting the target. */
  readonly high: number
  /** The path or the name of the input that moves the downtime most; absent if the draws cannot tell. */
  readonly first?: string
  /** Number of sets of values that were drawn. */
  readonly draws: number
  /** Those of them without a figure, because their values do not fit each other or their trials do not end. */
  readonly skipped: number
  /** Number of trials of all draws together; 0 if formulas judged them. */
  readonly trials: number
}
