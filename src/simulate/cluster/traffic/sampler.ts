import type { RequestTally } from '../../tallies/index.js'
import type { World } from '../world/world.js'
import type { RequestState } from './state.js'

declare module '../world/state.js' {
  interface Tools {
    /** Null unless requests arrive only in windows of time. */
    readonly sampler: Sampler | null
  }
}

/** What requests and balancers need to know of sampled traffic. */
export interface Sampler {
  noteArrival(): void
  /** A fault has failed this request. */
  noteFailure(request: RequestState): void
  /** The tally of a request that began in a window; otherwise null. */
  tallyOf(request: RequestState): RequestTally | null
  /** Whether no request arrives and nothing changes, so that balancers need no checks and no clock. */
  isIdle(): boolean
}

/** The tally that counts a request. */
export const tallyOf = ({ tools: { sampler }, state }: World, request: RequestState): RequestTally =>
  (sampler === null ? null : sampler.tallyOf(request)) ?? state.workloads[request.workload].tally
