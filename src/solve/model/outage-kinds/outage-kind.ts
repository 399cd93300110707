/** A way in which a service goes down, with equal parts grouped. */
export interface OutageKind {
  /** Readable name: `zone a: power`, `2 of db: crash`. */
  readonly label: string
  /** Kinds of the parts that must be down, ascending, without scheduled faults. */
  readonly parts: readonly number[]
  /** Outages per microsecond. */
  readonly rate: number
  readonly unavailability: number
  /** The share of requests that they fail, which `unavailability` contains; absent for total outages. */
  readonly failing?: number
  /** A length that few of them exceed. */
  readonly longest: number
  /** True if each lasts until there is another leader, which takes a time that only simulation shows. */
  readonly failover: boolean
  /** Of failovers that wait for a crew: its index. */
  readonly crew?: number
  /** True if maintenance alone causes it. */
  readonly planned?: true
}
