import type { ServerConfig } from '../contract.js'
import type { GrpcOutlierConfig } from './outliers.js'

/** gRPC's client-side policies (proposals A42, A48, A50, A58). Times in µs. */
export interface GrpcConfig {
  readonly servers: readonly ServerConfig[]
  readonly policy: GrpcPolicy
  readonly outliers?: GrpcOutlierConfig
}

export type GrpcPolicy =
  | { readonly by: 'pick_first' | 'round_robin' }
  /** The number of servers drawn with replacement, 2 to 10; 2 by default. */
  | { readonly by: 'least_request'; readonly choices?: number }
  | { readonly by: 'ring_hash'; readonly minimum?: number; readonly maximum?: number }
  | {
      readonly by: 'weighted_round_robin'
      /** Reports are ignored for this time after the first; 10 s. */
      readonly blackout?: number
      /** A report expires after this time; 3 min. */
      readonly expiration?: number
      /** The interval at which weights are updated; 1 s. */
      readonly update?: number
      readonly errorPenalty?: number
    }
