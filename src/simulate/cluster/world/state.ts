/**
 * The state that changes during a run, except the event queue and the random streams. It is plain JSON-safe data. A
 * handle or index of -1 means "none". Every part declares its fields beside the code that changes them.
 */
export interface WorldState {
  /** The number of calls of `beginLook`. */
  looks: number
  readonly trial: number
  /** Changes when measuring begins and when it ends. */
  stage: 'warm-up' | 'measuring' | 'closed'
}

/** Objects that parts use and that are not part of the state, such as caches. A restored world creates them again. */
// biome-ignore lint/suspicious/noEmptyInterface: parts add their fields to it
export interface Tools {}
