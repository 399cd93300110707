import type { HealthTally, HealthWatch } from '../../tallies/index.js'

/** State and measurements of a balancer's health checks. */
export interface HealthState {
  tally: HealthTally
  readonly members: CheckState[]
}

export interface CheckState {
  /** State of the health check's rule for this member. */
  readonly machine: object
  /**
   * Number of the current or last check; when it began, or -1 between two checks; and whether its connection was
   * established.
   */
  serial: number
  began: number
  connected: boolean
  /** Handle of the event that ends this check without an answer, or begins the next check; -1 without one. */
  handle: number
  /**
   * Set where the timeout of a check depends on other members: when the last check was due, and when the current one
   * times out. The first is also set where a request can bring a check forward.
   */
  due?: number
  silentUntil?: number
  /** With sampled traffic: when the first check was left out, or -1 while checks are made. */
  idleSince?: number
  /** Whether an operator has taken the member out of service, so that it is not checked. */
  paused: boolean
  readonly watch: HealthWatch
}
