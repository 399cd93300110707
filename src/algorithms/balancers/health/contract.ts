import type { Stream } from '../../../base/random/index.js'
import type { Ending } from '../contract.js'
import type { Exclusion } from '../traits.js'

/** The result of a check. `ok` means that it passed. After `fatal` no second failure is needed. */
export interface CheckResult {
  readonly outcome: 'ok' | 'failed' | 'fatal'
  /** µs from the beginning of the check to its result; 0 by default. */
  readonly took?: number
}

/** Time limits of a check, µs: for the connection, and from the beginning of the check for the answer. */
export interface CheckTimeouts {
  readonly connect: number
  readonly answer: number
}

/** The decision after a check: whether the server came up or went down, and µs until the next check begins. */
export interface Verdict {
  readonly change: 'up' | 'down' | null
  readonly wait: number
}

/**
 * The health checks of a product, as a deterministic state machine. The host carries out the checks and reports their
 * results. The state is plain data.
 */
export interface HealthCheck<C, S> {
  readonly name: string
  /** Fail open: if no server is up, requests go to all of them. */
  readonly failsOpen?: true
  init(config: C): S
  /** µs between two checks of a healthy server, without the duration of a check. */
  period(config: C): number
  /** The failed checks in a row after which a healthy server is considered down. */
  fall(config: C): number
  /** Whether the server is considered up. */
  held(config: C, state: S): boolean
  /** µs from the start to the first check of the server at index `place` of `servers`. */
  first(config: C, place: number, servers: number, stream: Stream): number
  /**
   * µs from the start of a server that is considered down to its next check. Absent if a start does not affect the
   * checks.
   */
  started?(config: C): number
  patience(config: C): CheckTimeouts
  /**
   * µs after which a check fails if its server accepts the connection and does not answer, for products where this
   * depends on the checks of other servers. `others` holds the times at which these begin next, or began if they are
   * under way. Null if `patience` applies.
   */
  silence?(config: C, began: number, others: readonly number[]): number | null
  hear(config: C, state: S, result: CheckResult, stream: Stream): Verdict
  /** Whether the product judges a server by its requests too. */
  observes?(config: C): boolean
  /** What failed requests then lead to; null if they never take a server down. */
  exclusion?(config: C): Exclusion | null
  /** Called at the end of each attempt if it does. `wait` is then the longest time to the next check. Null if nothing changes. */
  observe?(config: C, state: S, ending: Ending): Verdict | null
  /** Called when an operator ends maintenance, for products that make no checks during maintenance. */
  resume?(config: C, state: S): void
}
