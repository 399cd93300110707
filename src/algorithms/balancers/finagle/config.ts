import type { GenericConfig } from '../generic/generic-policy.js'

export interface FinagleConfig extends GenericConfig {
  /** The load that is compared: requests in flight (the default), or peak-EWMA latency. */
  readonly load?: 'least-loaded' | 'peak-ewma'
  /** µs; 10 s by default. */
  readonly decay?: number
  /**
   * Number of times that two servers are drawn before any server is taken, healthy or not; 4 by default. With 0 no
   * server is taken.
   */
  readonly maxEffort?: number
  /** Failure accrual: by success rate and by failures in a row (`hybrid`, the default), by one of them, or none. */
  readonly accrual?: 'hybrid' | 'consecutive' | 'success-rate' | 'none'
  /** Failures in a row after which a server is marked dead; 5. */
  readonly failures?: number
  /** Success rate below which a server is marked dead; 0.8. */
  readonly successRate?: number
  /** The window of the success rate, µs; 30 s. */
  readonly window?: number
  /** The minimum number of requests in the window; with fewer, the rate is ignored; 5. */
  readonly minimumRequests?: number
  /** The minimum and maximum time for which a server is marked dead, µs; 5 s, 300 s. */
  readonly leastDead?: number
  readonly mostDead?: number
  readonly aperture?: ApertureConfig
}

/** The part of the servers that a client uses. */
export type ApertureConfig =
  /** All servers (the default). */
  | { readonly by: 'none' }
  /** A slice of the ring of servers, by the client's place among its peers; at least `least` (12) servers. */
  | { readonly by: 'deterministic'; readonly client: number; readonly clients: number; readonly least?: number }
  /**
   * A random set. Its size keeps the load of each server between `low` (0.875) and `high` (1.125), smoothed over 15 s.
   */
  | {
      readonly by: 'random'
      readonly least?: number
      readonly low?: number
      readonly high?: number
      readonly smooth?: number
    }
