/** A step of a recovery that takes no time only because the file does not state one. */
export interface InstantStep {
  /** The text of the target on downtime that rests on it. */
  readonly target: string
  /** The missing key; or the `takeover` by a spare member or the `election` in a majority, which have no key. */
  readonly step: 'promotion' | 'start' | 'boot' | 'takeover' | 'election'
  /** The services, or the groups of nodes or pods, that lack the time. */
  readonly of: readonly string[]
  /** The length at which these steps alone would use the whole error budget, roughly. In microseconds. */
  readonly wholeBudget: number
  /** Present if it is not known how many faults strike the active member, so that the length may be several times off. */
  readonly isRough?: true
}
