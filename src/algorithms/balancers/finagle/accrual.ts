import { exp } from '../../../base/numerics/index.js'
import type { Ending } from '../contract.js'
import type { FinagleConfig } from './config.js'

/** The state of failure accrual for one server (FailureAccrualFactory.scala). Times in µs. */
export interface Accrual {
  state: 'alive' | 'dead' | 'probe-open' | 'probe-closed'
  /** When a server that is marked dead may be probed. */
  until: number
  /** Failures in a row. */
  failures: number
  /** How often it was marked dead since it was last revived, for each of the two policies. */
  marked: { rate: number; failures: number }
  /** Moving average of successes, the time of its last update, and the time of its first one. */
  rate: number
  rateAt: number
  since: number
  /** Requests in the latest fifth of the window and in the four before it, and the time at which the latest began. */
  requests: number[]
  requestsAt: number
}

export function newAccrual(): Accrual {
  return {
    state: 'alive',
    until: 0,
    failures: 0,
    marked: { rate: 0, failures: 0 },
    rate: 0,
    rateAt: -1,
    since: -1,
    requests: [0, 0, 0, 0, 0],
    requestsAt: -1,
  }
}

/** Lets servers be probed whose time as dead is over. */
export function wake(accrual: Accrual, now: number): void {
  if (accrual.state === 'dead' && accrual.until <= now) accrual.state = 'probe-open'
}

/** A server that is probed receives one request. */
export function beginProbe(accrual: Accrual): void {
  if (accrual.state === 'probe-open') accrual.state = 'probe-closed'
}

/**
 * Records the end of a request (`didSucceed`, `didFail`). A server is marked dead if its success rate over the window
 * is too low, or after too many failures in a row. `luck`, from 0 to 1, determines the jitter of the time.
 */
export function recordEnding(config: FinagleConfig, accrual: Accrual, ending: Ending, now: number, luck: number): void {
  const ok = ending.outcome === 'ok' && ending.status < 500
  if (accrual.since < 0) accrual.since = now
  if (ok) {
    if (accrual.state === 'probe-closed') Object.assign(accrual, newAccrual(), { since: now })
    accrual.failures = 0
    move(config, accrual, 1, now)
    return
  }
  if (accrual.state !== 'alive' && accrual.state !== 'probe-closed') return
  const lasts = deadFor(config, accrual, now, luck)
  if (lasts === null) {
    if (accrual.state === 'probe-closed') accrual.state = 'probe-open'
    return
  }
  accrual.state = 'dead'
  accrual.until = now + lasts
}

/**
 * `markDeadOnFailure` of the two policies (FailureAccrualPolicy.scala, `orElse`): the longer of their times in µs, or
 * null if the server stays alive. Each policy has its own jitter. Where both apply, the second one uses the lower
 * digits of `luck`.
 */
function deadFor(config: FinagleConfig, accrual: Accrual, now: number, luck: number): number | null {
  const { accrual: kind = 'hybrid', failures = 5, successRate = 0.8, window = 30e6, minimumRequests = 5 } = config
  const rate = move(config, accrual, 0, now)
  accrual.failures++
  const times: number[] = []
  const isSlow = now - accrual.since >= window && rate < successRate
  if (kind !== 'consecutive' && isSlow && recent(accrual) >= minimumRequests) {
    times.push(backoff(config, accrual.marked.rate++, luck))
  }
  if (kind !== 'success-rate' && accrual.failures >= failures) {
    times.push(backoff(config, accrual.marked.failures++, times.length === 0 ? luck : (luck * 65_536) % 1))
  }
  return times.length === 0 ? null : Math.max(...times)
}

/** util/Ema.scala: the weight of older values falls as exp(-t / window). */
function move({ window = 30e6 }: FinagleConfig, accrual: Accrual, success: 0 | 1, now: number): number {
  count(accrual, Math.max(1, Math.floor(window / 5)), now)
  const kept = exp(-Math.max(0, now - accrual.rateAt) / window)
  accrual.rate = accrual.rateAt < 0 ? success : success * (1 - kept) + accrual.rate * kept
  accrual.rateAt = now
  return accrual.rate
}

/**
 * util/WindowedAdder.scala. A slice begins with the first request after the end of the previous slice. With rare
 * requests, five slices therefore cover more than the window.
 */
function count(accrual: Accrual, slice: number, now: number): void {
  if (accrual.requestsAt < 0) accrual.requestsAt = accrual.since
  const over = Math.min(5, Math.floor((now - accrual.requestsAt) / slice))
  if (over > 0) {
    accrual.requests = [...new Array<number>(over).fill(0), ...accrual.requests].slice(0, 5)
    accrual.requestsAt = now
  }
  accrual.requests[0]++
}

const recent = ({ requests }: Accrual): number => requests.reduce((sum, slice) => sum + slice, 0)

/**
 * Equal jitter (Backoff.scala, `equalJittered`): first the minimum; then 2^(n-1) times the minimum, plus up to the
 * same again.
 */
function backoff({ leastDead = 5e6, mostDead = 300e6 }: FinagleConfig, times: number, luck: number): number {
  if (times === 0) return leastDead
  let half = leastDead
  for (let i = 1; i < times && half < mostDead; i++) half *= 2
  return Math.min(mostDead, Math.floor(half + half * luck))
}
