/** Ends a study early. */
export interface Stop {
  /** Set it to end the study after the running trials. */
  readonly requested: boolean
  /** True to drop the running trials too. */
  readonly dropsTrials?: boolean
  /**
   * Wraps work that lets the event loop turn often. A program can listen for signals in that time alone, because a
   * listener would keep them from ending other work.
   */
  readonly during?: <T>(work: () => Promise<T>) => Promise<T>
}

export const mustDrop = ({ requested, dropsTrials }: Stop): boolean => requested && dropsTrials === true

export const whileStoppable = <T>(stop: Stop, work: () => Promise<T>): Promise<T> => stop.during?.(work) ?? work()
