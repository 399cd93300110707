import type { ServerConfig } from '../contract.js'

/** An endpoint. `name` is the text that hashing policies hash, by default its address. */
export interface EnvoyServerConfig extends ServerConfig {
  /** Level 0 (the default) is used first. The next levels are used if too few hosts of the earlier ones are healthy. */
  readonly priority?: number
  readonly zone?: string
  /** Used only if there are too few healthy hosts. */
  readonly degraded?: boolean
  /** Metadata for subsets; `name=value`. */
  readonly metadata?: readonly string[]
}

export interface EnvoyConfig {
  readonly servers: readonly EnvoyServerConfig[]
  readonly policy: EnvoyPolicy
  /** `healthy_panic_threshold`, percent; 50 by default, 0 for never. */
  readonly panicThreshold?: number
  /** In panic, requests fail instead of going to all hosts (`fail_traffic_on_panic`). */
  readonly failOnPanic?: boolean
  /** `overprovisioning_factor`, percent; 140 by default. */
  readonly overprovisioning?: number
  /** The start of round robin, which Envoy draws. */
  readonly seed?: number
  /**
   * The number of times that a retry draws again after a host that it has tried (`host_selection_retry_max_attempts`);
   * 0 without such a predicate.
   */
  readonly reselections?: number
  /** The health of a level is computed by weight instead of by the number of hosts (`weighted_priority_health`). */
  readonly weightedHealth?: boolean
  readonly slowStart?: EnvoySlowStart
  readonly zoneAware?: EnvoyZones
  /**
   * Weights of zones (`locality_weighted_lb_config`), in place of zone-aware routing. A zone without an entry has
   * weight 0.
   */
  readonly localityWeights?: Readonly<Record<string, number>>
  readonly subset?: EnvoySubset
  readonly breakers?: EnvoyBreakers
  readonly outliers?: EnvoyOutlierConfig
}

export type EnvoyPolicy =
  | { readonly by: 'round-robin' | 'random' }
  /**
   * Draws `choices` (2) hosts with replacement, or compares all hosts. `bias` (1) is the exponent of the active
   * requests if weights differ.
   */
  | { readonly by: 'least-request'; readonly choices?: number; readonly scan?: boolean; readonly bias?: number }
  /** `balanceFactor`: the maximum load of a host in percent of its share; 0 (the default) means no limit. */
  | { readonly by: 'ring-hash'; readonly minimum?: number; readonly maximum?: number; readonly balanceFactor?: number }
  | { readonly by: 'maglev'; readonly size?: number; readonly balanceFactor?: number }

export interface EnvoySlowStart {
  /** The duration after coming up, µs. */
  readonly window: number
  /** 1 for a linear increase. */
  readonly aggression?: number
  /** The minimum, in percent of the weight; 10 by default. */
  readonly minimum?: number
}

export interface EnvoyZones {
  /** The zone of this Envoy; empty for the one that each request comes from. */
  readonly here: string
  /** Healthy members of the local cluster, by zone; absent for the clients that the host reports. */
  readonly clients?: Readonly<Record<string, number>>
  /** The minimum number of healthy hosts; with fewer, zones are ignored; 6 by default. */
  readonly minimumHosts?: number
  /** The percentage of requests that are routed by zone; 100 by default. */
  readonly enabled?: number
  /** All requests go to this zone while it has a healthy host (`force_locality_direct_routing`). */
  readonly direct?: boolean
}

/**
 * Hosts with all the metadata of `match` form a cluster of their own. If there are none, the fallback applies
 * (lb_subset_config).
 */
export interface EnvoySubset {
  readonly match: readonly string[]
  /** No host (`NO_FALLBACK`, the default), any host, or hosts with all the metadata of `fallbackMatch`. */
  readonly fallback?: 'none' | 'any' | 'default'
  readonly fallbackMatch?: readonly string[]
}

/** Thresholds of circuit_breaker.proto. A connection carries one request at a time, as in HTTP/1.1. */
export interface EnvoyBreakers {
  /** 1024. */
  readonly connections?: number
  /** The maximum number of requests that wait for a connection; 1024. */
  readonly pending?: number
  /** 1024. */
  readonly requests?: number
}

/** Defaults are those of outlier_detection.proto. Times in µs. */
export interface EnvoyOutlierConfig {
  readonly consecutive5xx?: number
  /** 0 turns this off; enforcement is off by default as well. */
  readonly consecutiveGateway?: number
  readonly interval?: number
  readonly baseEjection?: number
  readonly maxEjection?: number
  /** Percent. */
  readonly maxEjected?: number
  readonly alwaysEjectOne?: boolean
  readonly successRate?: boolean
  readonly successRateHosts?: number
  readonly successRateRequests?: number
  /** Standard deviations times 1000. */
  readonly successRateFactor?: number
  /** Failures to connect, resets and timeouts are counted separately (`split_external_local_origin_errors`). */
  readonly splitLocalOrigin?: boolean
  /** 5; used only with separate counts. */
  readonly consecutiveLocalOrigin?: number
  /** With separate counts, it also applies to connections: on by default. */
  readonly localOriginSuccessRate?: boolean
  /** With separate counts, it also applies to connections: off by default. */
  readonly localOriginFailurePercentage?: boolean
  /** A successful active check ends an ejection (`successful_active_health_check_uneject_host`); true by default. */
  readonly unejectWhenHealthy?: boolean
  /** Off by default. */
  readonly failurePercentage?: boolean
  readonly failureThreshold?: number
  readonly failureHosts?: number
  readonly failureRequests?: number
}
