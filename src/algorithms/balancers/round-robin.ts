import type { Balancer } from './contract.js'
import { initSmooth, pickSmooth, type SmoothState } from './smooth-round-robin.js'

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
