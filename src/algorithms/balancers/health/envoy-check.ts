import type { HealthCheck } from './contract.js'

/** `health_checks` of a cluster; times in µs. */
export interface EnvoyCheckConfig {
  readonly interval: number
  /** The time limit of the whole check; 1 s by default. Envoy has no default. */
  readonly timeout?: number
  readonly unhealthyThreshold: number
  readonly healthyThreshold: number
  /** The interval while the host is unhealthy; `interval` by default. */
  readonly unhealthyInterval?: number
  /**
   * The interval after the failure that made the host unhealthy, and after the success that made it healthy; by
   * default the intervals above.
   */
  readonly unhealthyEdgeInterval?: number
  readonly healthyEdgeInterval?: number
  /** The maximum random addition to each interval. */
  readonly jitter?: number
  readonly initialJitter?: number
}

export interface EnvoyCheckState {
  healthy: boolean
  /** The maximum random delay of the first check. */
  fresh: boolean
  /** Consecutive results that contradict the present state. */
  against: number
}

/**
 * Envoy's active health checks (`handleSuccess`, `setUnhealthy`, health_checker_impl.cc). A new host is unhealthy, and
 * its first success makes it healthy. One wrong HTTP status (`fatal`) makes a host unhealthy.
 */
export const envoyCheck: HealthCheck<EnvoyCheckConfig, EnvoyCheckState> = {
  name: 'envoy',
  init: () => ({ healthy: false, fresh: true, against: 0 }),
  period: ({ interval }) => interval,
  fall: ({ unhealthyThreshold }) => unhealthyThreshold,
  held: (_config, { healthy }) => healthy,
  first: ({ initialJitter = 0 }, _place, _servers, stream) =>
    initialJitter > 0 ? Math.floor(stream.unit() * initialJitter) : 0,
  patience: ({ timeout = 1e6 }) => ({ connect: timeout, answer: timeout }),
  hear(config, state, { outcome }, stream) {
    const good = outcome === 'ok'
    state.against = good === state.healthy ? 0 : state.against + 1
    const enough = good
      ? state.fresh || state.against >= config.healthyThreshold
      : outcome === 'fatal' || state.against >= config.unhealthyThreshold
    const turns = good !== state.healthy && enough
    state.fresh = false
    if (turns) {
      state.healthy = good
      state.against = 0
    }
    const { interval, jitter = 0, unhealthyInterval = interval } = config
    const steady = good ? interval : unhealthyInterval
    const edge = good ? config.healthyEdgeInterval : config.unhealthyEdgeInterval
    const wait = turns ? (edge ?? steady) : steady
    return {
      change: turns ? (good ? 'up' : 'down') : null,
      wait: wait + (jitter > 0 ? Math.floor(stream.unit() * jitter) : 0),
    }
  },
}
