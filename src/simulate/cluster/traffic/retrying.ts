import type { Retry } from '../../../algorithms/balancers/index.js'

/** The result of an attempt. */
export interface Attempt {
  readonly answered: boolean
  /** Whether the deadline of the request has passed. */
  readonly late: boolean
  /** Number of retries that the client has left. */
  readonly retries: number
  /** The balancer's decision, or null when it leaves retries to the clients. */
  readonly balancer: Retry | null
}

/** The next step: the balancer repeats the attempt after a delay, the client retries, or the request is over. */
export type RetryDecision =
  | { readonly kind: 'over' }
  | { readonly kind: 'client-retries' }
  | { readonly kind: 'balancer-repeats'; readonly delay: number }

export function afterAttempt({ answered, late, retries, balancer }: Attempt): RetryDecision {
  if (answered || late) return { kind: 'over' }
  if (balancer?.again === true) return { kind: 'balancer-repeats', delay: balancer.delay }
  return retries > 0 ? { kind: 'client-retries' } : { kind: 'over' }
}
