/**
 * A quorum system as data: the family of all sets of members that are enough. Members are numbers. A set that contains
 * a quorum is a quorum too.
 */
export type Quorum = Majority | Count | Weighted | Grid | Joint

/**
 * More than half of `of`. If `of` is empty, every set is a quorum, like in the missing half of a joint configuration.
 */
export interface Majority {
  readonly kind: 'majority'
  readonly of: readonly number[]
}

/** Any `needed` of `of` (Flexible Paxos, Howard, Malkhi & Spiegelman 2016). */
export interface Count {
  readonly kind: 'count'
  readonly of: readonly number[]
  readonly needed: number
}

/**
 * Members whose weights sum to at least `needed` (Gifford 1979). Weights are whole numbers. A member of weight 0 has no
 * vote.
 */
export interface Weighted {
  readonly kind: 'weighted'
  readonly of: readonly number[]
  readonly weights: readonly number[]
  readonly needed: number
}

/**
 * A rectangle of members. `row` requires one whole row and `column` one whole column. Every row intersects every
 * column.
 */
export interface Grid {
  readonly kind: 'grid'
  readonly rows: readonly (readonly number[])[]
  readonly takes: 'row' | 'column' | 'row-and-column'
}

/** A quorum of each system (joint consensus, Raft section 6). */
export interface Joint {
  readonly kind: 'joint'
  readonly of: readonly Quorum[]
}
