/** What the failures of one component add to the downtime of a standby between services. */
export interface FailoverTrigger {
  readonly component: number
  /** Outages that end with the repair, before a failover does: their rate and their share of time. */
  readonly repaired: { readonly rate: number; readonly unavailability: number }
  /** The share of time of the outages that end with a failover. */
  readonly failedOver: number
}
