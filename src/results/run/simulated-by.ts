/** The share of one version in a result whose trials come from parts or from a file of `--resume`. */
export interface SimulatedBy {
  /** Version of nines. */
  readonly version: string
  /** Number of trials that it simulated, over all variants. */
  readonly trials: number
}
