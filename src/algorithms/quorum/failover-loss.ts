/** The settings of a primary with replicas that decide whether a failover can lose an acknowledged write. */
export interface FailoverRules {
  readonly copies: number
  readonly acks: number
  readonly minAcks: number
  /** Whether a silent replica leaves the in-sync set. */
  readonly fallsBack: boolean
  /**
   * Who takes over if no member is safe: as `stale` says, any member as in Kafka's unclean election, or the winner of
   * the votes of so many members.
   */
  readonly takeOver: 'allow' | 'refuse' | 'any' | { readonly votes: number }
  readonly elect: 'order' | 'newest' | 'oldest' | 'random'
}

/** How a failover can lose an acknowledged write; null if none can, whatever fails. Erasure is left out. */
export function failoverLossOf({ copies, acks, minAcks, fallsBack, takeOver, elect }: FailoverRules): string | null {
  if (copies === 1) return null
  if (acks === 1) return 'the primary does not wait for a replica'
  if (takeOver === 'refuse' || minAcks === copies) return null
  if (takeOver === 'any') return 'an unclean election may choose a replica that is out of sync'
  if (takeOver !== 'allow') {
    return minAcks + takeOver.votes > copies
      ? null
      : `a write may have ${minAcks === 1 ? '1 copy' : `${minAcks} copies`}, and an election needs none of them`
  }
  if (minAcks === 1) return 'the primary may fall back to its own copy, and a replica that is out of sync may take over'
  if (2 * minAcks <= copies)
    return `${minAcks} of ${copies} members may take over without the ${minAcks} that have a write`
  // Every majority has each write, but outside of the in-sync set only `newest` looks for it.
  return fallsBack && elect !== 'newest' ? 'a replica that is out of sync may take over' : null
}
