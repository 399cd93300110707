/** The prices of a scenario, applied to its nodes and their placement. Amounts are in `currency`. */
export interface Costs {
  readonly currency: string
  /** Cost of all nodes and pods in a month, like the next two. */
  readonly nodes: number
  /** Transfers between zones. */
  readonly transfers: number
  readonly other: number
  /** Price of one failure of a node or domain, or of one random fault. */
  readonly perIncident: number
  /** Price of an hour of downtime, for each service. */
  readonly perOutageHour: readonly number[]
  /** Present if the file gives that price without naming a service. */
  readonly isOfMainService?: true
}
