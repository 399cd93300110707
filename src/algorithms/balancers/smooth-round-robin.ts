/**
 * Smooth weighted round robin. In each step every server gains its weight. The one with the highest sum is chosen, and
 * loses the total of all weights. With weights 5, 1, 1 the order is a a b a c a a, never five in a row. With equal
 * weights it is plain round robin.
 *
 * nginx's algorithm (commit 52327e062). Of equal sums the first server wins.
 */
import type { Backend, Balancer } from './contract.js'

export interface SmoothState {
  /** The sum of each backend, which nginx calls `current_weight`. */
  readonly current: number[]
}

export function initSmooth(backends: number): SmoothState {
  return { current: new Array(backends).fill(0) }
}

/** The next backend among those for which `takesPart` holds, or -1. */
export function pickSmooth(
  state: SmoothState,
  backends: readonly Backend[],
  takesPart: (backend: Backend) => boolean,
): number {
  const { current } = state
  let total = 0
  let best = -1
  for (let i = 0; i < backends.length; i++) {
    if (!takesPart(backends[i])) continue
    total += backends[i].weight
    current[i] += backends[i].weight
    if (best === -1 || current[i] > current[best]) best = i
  }
  if (best !== -1) current[best] -= total
  return best
}

/** Round robin in proportion to the weights, the default of nginx. */
export const roundRobin: Balancer<SmoothState> = {
  name: 'round-robin',
  init: initSmooth,
  pick(state, backends) {
    return pickSmooth(state, backends, isEligible)
  },
}

function isEligible(backend: { readonly eligible: boolean }): boolean {
  return backend.eligible
}
