/** The estimate of a metric, with bounds for its true value; null for no bound. */
export interface BoundedEstimate {
  readonly observed: number
  readonly low: number
  readonly high: number | null
  /** What lies between the bounds, as a plural noun; empty if they are equal. */
  readonly because: string
}
