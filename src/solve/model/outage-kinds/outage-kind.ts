/** A way in which a service goes down, with equal parts grouped. */
export interface OutageKind {
  /** Readable name: `zone a: power`, `2 of db: crash`. */
  readonly label: string
  /** Equal for the same kind in changed scenarios and other views of time. It is made of names from the file, and tags. */
  readonly key: string
  /** Kinds of the parts that must be down, ascending, without scheduled faults. */
  readonly parts: readonly number[]
  /** The kind of each part whose repair would end it, scheduled faults too; absent if something else ends it. */
  readonly awaits?: readonly number[]
  /** Outages per microsecond. */
  readonly rate: number
  readonly unavailability: number
  /** The share of requests that they fail, which `unavailability` contains; absent for total outages. */
  readonly failing?: number
  /** A length that few of them exceed. */
  readonly longest: number
  /** True if each lasts until there is another leader, which takes a time that only simulation shows. */
  readonly failover: boolean
  /** Of a failover between services: the outage at its root. */
  readonly after?: Pick<OutageKind, 'key' | 'label'>
  /** Of failovers that wait for a crew: its index. */
  readonly crew?: number
  /** True if maintenance alone causes it. */
  readonly planned?: true
}

/** A kind that differs from another in one respect, which `tag` stands for and `words` describe. */
export const variantOf = (kind: OutageKind, tag: string, words: string): OutageKind => ({
  ...kind,
  key: `${kind.key} ${tag}`,
  label: kind.label + words,
})

/** An outage of a service that is in use for a share of time, and fails a share of requests. */
export const partly = (kind: OutageKind, time: number, failing: number): OutageKind => ({
  ...kind,
  rate: time * kind.rate,
  unavailability: time * failing * kind.unavailability,
  failing,
})
