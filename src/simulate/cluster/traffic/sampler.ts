import type { MemberIndex, ServiceIndex } from '../world/indices.js'

declare module '../world/state.js' {
  interface Tools {
    /** Null unless traffic is sampled. */
    readonly sampler: Sampler | null
  }
}

/** What balancers need to know of sampled traffic, so that they rest while nothing happens. */
export interface Sampler {
  hasRequests(): boolean
  /** For how long autoscalers have been able to measure requests; -1 where they follow the formula. */
  measuredFor(): number
  /** Whether a health check of this member could find something new. */
  needsCheck(s: ServiceIndex, m: MemberIndex): boolean
}
