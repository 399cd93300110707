import type { Ending } from '../contract.js'

/** `outlier_detection_experimental` of proposal A50. Times in µs. Rates are checked only if configured. */
export interface GrpcOutlierConfig {
  /** 10 s. */
  readonly interval?: number
  /** 30 s. */
  readonly baseEjection?: number
  /** 300 s. */
  readonly maxEjection?: number
  /** Percent; 10. */
  readonly maxEjected?: number
  readonly successRate?: boolean
  /** 5. */
  readonly successRateHosts?: number
  /** 100. */
  readonly successRateRequests?: number
  /** Standard deviations times 1000; 1900. */
  readonly successRateFactor?: number
  readonly failurePercentage?: boolean
  /** Percent; 85. */
  readonly failureThreshold?: number
  /** 5. */
  readonly failureHosts?: number
  /** 50. */
  readonly failureRequests?: number
}

/** The state of one address. */
interface Endpoint {
  now: { success: number; failure: number }
  last: { success: number; failure: number }
  /** When it was ejected, µs; -1 if it is not ejected. */
  ejectedAt: number
  multiplier: number
  ejections: number
}

export interface GrpcOutliers {
  readonly endpoints: Endpoint[]
  /** When the current interval ends; -1 before the first event. */
  due: number
}

function newEndpoint(ejections: number): Endpoint {
  return { now: { success: 0, failure: 0 }, last: { success: 0, failure: 0 }, ejectedAt: -1, multiplier: 0, ejections }
}

export function newGrpcOutliers(addresses: readonly unknown[]): GrpcOutliers {
  return { endpoints: addresses.map(() => newEndpoint(0)), due: -1 }
}

/** Gives the place of an address to a new one. Its ejections stay in the total. */
export function forgetAddress({ endpoints }: GrpcOutliers, i: number): void {
  endpoints[i] = newEndpoint(endpoints[i].ejections)
}

/** Records a call. Every outcome except success counts as a failure of its address. */
export function countCall({ endpoints }: GrpcOutliers, i: number, { outcome, status }: Ending): void {
  if (outcome === 'ok' && status < 400) endpoints[i].now.success++
  else endpoints[i].now.failure++
}

export const grpcIntervalOf = ({ interval = 10e6 }: GrpcOutlierConfig): number => interval

/**
 * Ends every interval that is over.
 *
 * @param members the addresses that the resolver lists, by default all; only they count for the limit and the mean
 * @returns whether any server was ejected or returned.
 */
export function passGrpcIntervals(
  config: GrpcOutlierConfig,
  state: GrpcOutliers,
  now: number,
  members?: readonly number[],
): boolean {
  const endpoints = members?.map(i => state.endpoints[i]) ?? state.endpoints
  const interval = grpcIntervalOf(config)
  if (state.due < 0) state.due = now + interval
  let changed = false
  for (; state.due <= now; state.due += interval) {
    // Sampled traffic leaves millions of intervals without a request. Once all is forgotten, only the last one is ended.
    if (state.due + interval <= now && endpoints.every(isAtRest))
      state.due += Math.floor((now - state.due) / interval) * interval
    changed = sweep(config, endpoints, state.due) || changed
  }
  return changed
}

/** Whether a sweep would change nothing of an endpoint. */
const isAtRest = ({ ejectedAt, multiplier, now, last }: Endpoint): boolean =>
  ejectedAt < 0 && multiplier === 0 && now.success + now.failure + last.success + last.failure === 0

/**
 * `intervalTimerAlgorithm` (grpc-go, outlierdetection/balancer.go). The two algorithms run first. Then each healthy
 * server loses one ejection from its count, and servers return whose time is over. A real timer is late, so a time
 * that ends at this very moment counts as over.
 */
function sweep(config: GrpcOutlierConfig, endpoints: readonly Endpoint[], now: number): boolean {
  for (const endpoint of endpoints) {
    endpoint.last = endpoint.now
    endpoint.now = { success: 0, failure: 0 }
  }
  const before = endpoints.map(({ ejectedAt }) => ejectedAt)
  if (config.successRate) ejectBySuccessRate(config, endpoints, now)
  if (config.failurePercentage) ejectByFailures(config, endpoints, now)
  const { baseEjection = 30e6, maxEjection = 300e6 } = config
  for (const endpoint of endpoints) {
    if (endpoint.ejectedAt < 0) {
      if (endpoint.multiplier > 0) endpoint.multiplier--
      continue
    }
    const lasts = Math.min(baseEjection * endpoint.multiplier, Math.max(baseEjection, maxEjection))
    if (now >= endpoint.ejectedAt + lasts) endpoint.ejectedAt = -1
  }
  return endpoints.some(({ ejectedAt }, i) => ejectedAt < 0 !== before[i] < 0)
}

const volume = ({ last }: Endpoint) => last.success + last.failure

/** `successRateAlgorithm`. */
function ejectBySuccessRate(config: GrpcOutlierConfig, endpoints: readonly Endpoint[], now: number): void {
  const { successRateHosts = 5, successRateRequests = 100, successRateFactor = 1900 } = config
  const considered = endpoints.filter(endpoint => volume(endpoint) >= Math.max(1, successRateRequests))
  if (considered.length === 0 || considered.length < successRateHosts) return
  const rateOf = (endpoint: Endpoint) => endpoint.last.success / volume(endpoint)
  const mean = considered.reduce((sum, endpoint) => sum + rateOf(endpoint), 0) / considered.length
  const variance = considered.reduce((sum, one) => sum + (rateOf(one) - mean) * (rateOf(one) - mean), 0)
  const line = mean - Math.sqrt(variance / considered.length) * (successRateFactor / 1000)
  for (const endpoint of considered) {
    if (isFull(config, endpoints)) return
    if (rateOf(endpoint) < line) eject(endpoint, now)
  }
}

/** `failurePercentageAlgorithm`. */
function ejectByFailures(config: GrpcOutlierConfig, endpoints: readonly Endpoint[], now: number): void {
  const { failureHosts = 5, failureRequests = 50, failureThreshold = 85 } = config
  const considered = endpoints.filter(endpoint => volume(endpoint) >= Math.max(1, failureRequests))
  if (considered.length === 0 || considered.length < failureHosts) return
  for (const endpoint of considered) {
    if (isFull(config, endpoints)) return
    if ((100 * endpoint.last.failure) / volume(endpoint) > failureThreshold) eject(endpoint, now)
  }
}

function isFull({ maxEjected = 10 }: GrpcOutlierConfig, endpoints: readonly Endpoint[]): boolean {
  const out = endpoints.filter(({ ejectedAt }) => ejectedAt >= 0).length
  return (100 * out) / endpoints.length >= maxEjected
}

function eject(endpoint: Endpoint, now: number): void {
  endpoint.ejectedAt = now
  endpoint.multiplier++
  endpoint.ejections++
}
