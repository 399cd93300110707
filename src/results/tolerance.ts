/** Any `count` parts of one kind may be down together. A failover may take time, and capacity is not considered. */
export interface Tolerance {
  /** `node`, or a kind of domain. */
  readonly kind: string
  /** How many of them. */
  readonly count: number
}
