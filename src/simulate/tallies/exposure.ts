/**
 * The configurations that the members of a called service went through in a trial without requests, as plain data.
 * Sampled traffic is weighted by them.
 */
export interface Exposure {
  /** Index of the service. */
  readonly service: number
  /** The configurations as text, in order of their first appearance. */
  readonly configurations: string[]
  /** Start of each interval from the start of measuring, ascending. The first is 0. Intervals may have zero length. */
  readonly times: number[]
  /** The configuration of each interval, as an index into `configurations`. */
  readonly places: number[]
}
