import type { Ending } from '../contract.js'
import type { EnvoyOutlierConfig } from './config.js'

interface Tally {
  success: number
  total: number
}

/** The state of one host. Times in µs. */
export interface OutlierHost {
  consecutive5xx: number
  consecutiveGateway: number
  consecutiveLocal: number
  /** Answers in the current interval and in the previous one. */
  now: Tally
  last: Tally
  /** Connections, if they are counted separately. */
  localNow: Tally
  localLast: Tally
  ejected: boolean
  ejectedAt: number
  /** The duration of an ejection, in multiples of the base time. */
  backoff: number
  /** -1 before the first ejection. */
  returnedAt: number
  /** Set while service discovery does not list the host. */
  removed?: true
}

export interface OutlierState {
  readonly hosts: OutlierHost[]
  /** When the current interval ends; -1 before the first event. */
  due: number
  ejections: number
}

function newHost(): OutlierHost {
  const fresh = (): Tally => ({ success: 0, total: 0 })
  return {
    consecutive5xx: 0,
    consecutiveGateway: 0,
    consecutiveLocal: 0,
    now: fresh(),
    last: fresh(),
    localNow: fresh(),
    localLast: fresh(),
    ejected: false,
    ejectedAt: 0,
    backoff: 0,
    returnedAt: -1,
  }
}

export function newOutliers(hosts: number): OutlierState {
  return { hosts: Array.from({ length: hosts }, newHost), due: -1, ejections: 0 }
}

/** A host that is added begins without a history, and one that is removed takes its ejection with it. */
export function setMembership(state: OutlierState, i: number, isMember: boolean): void {
  state.hosts[i] = newHost()
  if (!isMember) state.hosts[i].removed = true
}

/**
 * Records the end of a request, as the router reports it. Answers count by their status. Without a status, a timeout
 * counts as 504 and any other failure as 503. With separate counts these are failures of the connection only
 * (`putResultNoLocalExternalSplit`, `putResultWithLocalExternalSplit`, outlier_detection_impl.cc).
 *
 * @returns whether a host was ejected.
 */
export function recordEnding(
  config: EnvoyOutlierConfig,
  state: OutlierState,
  i: number,
  { outcome, status }: Ending,
  now: number,
): boolean {
  if (state.hosts[i].removed === true) return false
  const { splitLocalOrigin = false, consecutiveLocalOrigin = 5 } = config
  if (!splitLocalOrigin)
    return putCode(config, state, i, outcome === 'ok' ? status : outcome === 'timeout' ? 504 : 503, now)
  const host = state.hosts[i]
  host.localNow.total++
  if (outcome === 'ok') {
    host.localNow.success++
    host.consecutiveLocal = 0
    return putCode(config, state, i, status, now)
  }
  if (++host.consecutiveLocal !== consecutiveLocalOrigin) return false
  host.consecutiveLocal = 0
  return eject(config, state, i, now)
}

/** `DetectorHostMonitorImpl::putHttpResponseCode`. */
function putCode(config: EnvoyOutlierConfig, state: OutlierState, i: number, status: number, now: number): boolean {
  const host = state.hosts[i]
  host.now.total++
  if (status < 500) {
    host.now.success++
    host.consecutive5xx = 0
    host.consecutiveGateway = 0
    return false
  }
  const { consecutive5xx = 5, consecutiveGateway = 0 } = config
  let ejected = false
  if (status >= 502 && status <= 504) {
    if (++host.consecutiveGateway === consecutiveGateway) {
      ejected = eject(config, state, i, now)
      host.consecutiveGateway = 0
    }
  } else {
    host.consecutiveGateway = 0
  }
  if (++host.consecutive5xx === consecutive5xx) {
    ejected = eject(config, state, i, now) || ejected
    host.consecutive5xx = 0
  }
  return ejected
}

/** `DetectorImpl::ejectHost`: ejects a host if the maximum percentage is not exceeded, or if no host is ejected. */
function eject(config: EnvoyOutlierConfig, state: OutlierState, i: number, now: number): boolean {
  const host = state.hosts[i]
  if (host.ejected) return false
  const out = state.hosts.filter(({ ejected }) => ejected).length
  const members = state.hosts.filter(({ removed }) => removed !== true).length
  const within = (100 * (out + 1)) / members <= Math.min(100, config.maxEjected ?? 10)
  if (!within && !((config.alwaysEjectOne ?? false) && out === 0)) return false
  state.ejections++
  host.ejected = true
  host.ejectedAt = now
  const base = config.baseEjection ?? 30e6
  if (host.backoff * base < mostTime(config) + base) host.backoff++
  return true
}

function mostTime({ maxEjection, baseEjection = 30e6 }: EnvoyOutlierConfig): number {
  return maxEjection ?? Math.max(300e6, baseEjection)
}

/** A successful active health check ends an ejection (`successful_active_health_check_uneject_host`). */
export function letIn(state: OutlierState, i: number, now: number): boolean {
  const host = state.hosts[i]
  if (!host.ejected) return false
  host.ejected = false
  host.consecutive5xx = 0
  host.consecutiveGateway = 0
  host.consecutiveLocal = 0
  host.returnedAt = now
  return true
}

export const intervalOf = ({ interval = 10e6 }: EnvoyOutlierConfig): number => interval

/**
 * Ends every interval that is over (`DetectorImpl::onIntervalTimer`).
 *
 * @returns whether any host was ejected or returned.
 */
export function passIntervals(config: EnvoyOutlierConfig, state: OutlierState, now: number): boolean {
  const interval = intervalOf(config)
  if (state.due < 0) state.due = now + interval
  let changed = false
  for (; state.due <= now; state.due += interval) {
    // Sampled traffic leaves millions of intervals without a request. Once all is forgotten, only the last one is ended.
    if (state.due + interval <= now && state.hosts.every(isAtRest))
      state.due += Math.floor((now - state.due) / interval) * interval
    changed = endInterval(config, state, state.due, interval) || changed
  }
  return changed
}

/** Whether the end of an interval would change nothing of a host. */
const isAtRest = ({ ejected, backoff, now, last, localNow, localLast }: OutlierHost): boolean =>
  !ejected && backoff === 0 && now.total + last.total + localNow.total + localLast.total === 0

function endInterval(config: EnvoyOutlierConfig, state: OutlierState, now: number, interval: number): boolean {
  let changed = false
  for (const [i, host] of state.hosts.entries()) {
    const lasts = Math.min((config.baseEjection ?? 30e6) * host.backoff, mostTime(config))
    if (host.ejected && lasts <= now - host.ejectedAt) changed = letIn(state, i, now) || changed
    host.last = host.now
    host.now = { success: 0, total: 0 }
    host.localLast = host.localNow
    host.localNow = { success: 0, total: 0 }
  }
  const { successRate = true, failurePercentage = false } = config
  const { localOriginSuccessRate = true, localOriginFailurePercentage = false } = config
  changed = ejectByRate(config, state, 'last', successRate, failurePercentage, now) || changed
  changed =
    ejectByRate(config, state, 'localLast', localOriginSuccessRate, localOriginFailurePercentage, now) || changed
  for (const host of state.hosts) {
    const quiet = !host.ejected && host.returnedAt >= 0 && now - host.returnedAt >= interval
    if (quiet && host.backoff > 0) host.backoff--
  }
  return changed
}

/** `processSuccessRateEjections`: ejects hosts far below the mean of all, and hosts below a fixed threshold. */
function ejectByRate(
  config: EnvoyOutlierConfig,
  state: OutlierState,
  which: 'last' | 'localLast',
  compared: boolean,
  absolute: boolean,
  now: number,
): boolean {
  const { successRateRequests = 100, failureRequests = 50, successRateHosts = 5, failureHosts = 5 } = config
  const heard = (atLeast: number) =>
    state.hosts.flatMap(({ ejected, [which]: { success, total } }, i) =>
      !ejected && total > 0 && total >= atLeast ? [{ i, rate: (success * 100) / total }] : [],
    )
  const rated = heard(successRateRequests)
  const failing = heard(failureRequests)
  let changed = false
  if (compared && rated.length > 0 && rated.length >= successRateHosts) {
    const line = successRateThreshold(
      rated.map(({ rate }) => rate),
      config.successRateFactor ?? 1900,
    )
    for (const { i, rate } of rated) if (rate < line) changed = eject(config, state, i, now) || changed
  }
  if (absolute && failing.length > 0 && failing.length >= failureHosts) {
    for (const { i, rate } of failing) {
      if (100 - rate >= (config.failureThreshold ?? 85)) changed = eject(config, state, i, now) || changed
    }
  }
  return changed
}

/** The mean minus a multiple of the standard deviation, in thousandths (`successRateEjectionThreshold`). */
export function successRateThreshold(rates: readonly number[], factor: number): number {
  const mean = rates.reduce((sum, rate) => sum + rate, 0) / rates.length
  const variance = rates.reduce((sum, rate) => sum + (rate - mean) * (rate - mean), 0) / rates.length
  return mean - (factor / 1000) * Math.sqrt(variance)
}
