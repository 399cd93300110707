import type { Ending } from '../../../algorithms/balancers/index.js'

/** Codes of answers, as numbers in the event that carries an answer. */
export const OK = 0
/** A hard dependency of the service is down. */
export const DEPENDENCY = 1
/** The queue is full. The member answers with an error. */
export const FULL = 2
/** The answer is the reply of a process, which is the payload. */
export const OF_PROCESS = 3
export const REFUSED = 4
/** The deadline of the request passed before the member began to work on it. */
export const EXPIRED = 5
/** A call to another service failed or timed out. The payload describes the failure. */
export const CALL_FAILED = 6
export const CALL_LATE = 7
/** No process listens, so the kernel refuses the connection. */
export const CLOSED = 8
/** The process ended while the request was open. */
export const RESET = 9
/** A running member answers with an error. */
export const ERROR = 10
/** The shard of the request lacks the replicas that it needs. */
export const SHARD = 11
/** With `replication`: enough replicas have answered. */
export const REPLICATED = 12
/** The member is not the primary. */
export const NO_PRIMARY = 13
/** With `replication`: the member has too few replicas. */
export const TOO_FEW = 14
/** A majority of the members does not serve. */
export const NO_QUORUM = 15

/** Whether the kernel answers in place of a process. */
export const isOfKernel = (code: number): boolean => code === CLOSED || code === RESET

/** Names of errors, by code. */
const errors: readonly string[] = [
  '',
  'dependency',
  'queue-full',
  '',
  'refused',
  'expired',
  'call',
  'call',
  'refused',
  'reset',
  'error',
  'shard',
  '',
  'no-primary',
  'too-few-replicas',
  'no-quorum',
]
/** The status of an error, unless its service has an `error-status`. */
const UNAVAILABLE = 503
/** HTTP statuses, by code; 0 where no process answers. */
const statuses: readonly number[] = [200, 503, 503, 0, 0, 504, 503, 503, 0, 0, 503, 503, 200, 503, 503, 503]

export const errorOf = (code: number): string => errors[code]

/** Returns an answer as the balancer sees it. `latency` is in microseconds. */
export function endingOf(code: number, latency: number, errorStatus = UNAVAILABLE): Ending {
  const status = statuses[code] === UNAVAILABLE ? errorStatus : statuses[code]
  if (status > 0 || code === OF_PROCESS) return { outcome: 'ok', status, latency }
  return { outcome: code === RESET ? 'reset' : 'refused', status, latency }
}

/**
 * Returns the ending of an attempt that its caller cancelled. It is not an error of the server. Proxies log it with
 * status 499.
 */
export const cancelled = (latency: number): Ending => ({ outcome: 'ok', status: 499, latency })

/** Returns the ending of an attempt without an answer, before or after its connection was established. */
export function silenceOf(connected: boolean, latency: number): Ending {
  return { outcome: 'timeout', status: connected ? 504 : 0, latency }
}
