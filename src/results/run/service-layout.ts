/** What the `kind` of a service says in words. */
export interface ServiceLayout {
  /** The members that must be up; absent with a protocol. */
  readonly needs?: number
  /** The name of the protocol or product. */
  readonly protocol?: string
  /** The members, or the replicas of each shard. */
  readonly count: number
  /** Present if the members are services. */
  readonly ofServices?: true
  /** The number of shards, if it has any. */
  readonly shards?: number
}
