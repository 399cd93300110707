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
  /** Of a group that skips waits: the latest arrival of the messages sent so far to members that run. */
  lastArrival: number
  /** The time of its last change, or the later arrival of the messages that were under way then. */
  changedUntil: number
}

/** Something has changed in a group, so only later heartbeats show that nothing follows from it. */
export function noteChange(ahead: BeatsAhead, now: number): void {
  ahead.changedUntil = Math.max(now, ahead.lastArrival, ahead.changedUntil)
  for (let way = 0; way < ahead.firstGoodAt.length; way++) ahead.firstGoodAt[way] = -1
}
