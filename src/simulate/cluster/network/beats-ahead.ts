/** Outcomes of a group's heartbeats that are drawn ahead. */
export interface BeatsAhead {
  /**
   * For each directed pair of members (`to * members + from`, as in a watch): the number of mild heartbeats in a row so
   * far.
   */
  readonly run: number[]
  /**
   * For each directed pair: after how many heartbeats suspicion becomes possible, counted from the next one; 0 while not
   * drawn.
   */
  readonly left: number[]
  /**
   * For each directed pair: the arrival of the first good heartbeat since suspicion was last possible, or since a fault
   * last affected the link; -1 while there is none. Before that arrival, a suspicion may be pending. Empty where the
   * group never leaps.
   */
  readonly firstGoodAt: number[]
}
