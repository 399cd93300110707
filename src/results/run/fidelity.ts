/** How much of the simulated time was skipped, and how much was simulated message by message. */
export interface FidelityResult {
  /** `full`: every message was simulated. */
  readonly mode: 'leap' | 'full'
  /** Whether requests were left out, because only time availability was requested. */
  readonly timeOnly: boolean
  /** Simulated time over all trials, warm-up included. */
  readonly simulated: number
  /** Share of the simulated time that was skipped, averaged over the groups; null without groups. */
  readonly leapt: number | null
  /** Simulated time that was not skipped. */
  readonly byMessage: number | null
  /** Number of skips. */
  readonly leaps: number
  /** One entry for each service or detector with heartbeats. */
  readonly groups: readonly GroupFidelity[]
}

/** Processes that exchange heartbeats: a service with a protocol, or a detector and the nodes that it watches. */
export interface GroupFidelity {
  /** Id of the service or detector. */
  readonly id: string
  /** Readable name. */
  readonly label: string
  /**
   * How false suspicions are treated in skipped time. `certain`: they are impossible. `neglected`: the expected number is
   * negligible. `drawn`: they are drawn from their distribution. `simulated`: the group is never skipped.
   */
  readonly treatment: 'certain' | 'neglected' | 'drawn' | 'simulated'
  /** Why the group was simulated all the time, or empty. */
  readonly why: string
  /** Expected number of false suspicions in the whole run that were left out. */
  readonly neglected: number
  /** Share of the simulated time that was skipped. */
  readonly leapt: number
  /** Number of skips. */
  readonly leaps: number
}
