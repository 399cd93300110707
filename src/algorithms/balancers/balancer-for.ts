import type { Balancer } from './contract.js'
import { leastConnections } from './least-connections.js'
import { rendezvousHash } from './rendezvous-hash.js'
import type { SmoothState } from './smooth-round-robin.js'
import { roundRobin } from './smooth-round-robin.js'

/** Any eligible backend, with probability in proportion to its weight. Each choice takes one draw. */
const randomChoice: Balancer<Record<string, never>> = {
  name: 'random',
  init: () => ({}),
  pick(_state, backends, _key, stream) {
    let total = 0
    for (const backend of backends) if (backend.eligible) total += backend.weight
    if (total === 0) return -1
    let left = stream.below(total)
    for (let i = 0; i < backends.length; i++) {
      if (!backends[i].eligible) continue
      left -= backends[i].weight
      if (left < 0) return i
    }
    throw new Error('weights are positive whole numbers')
  },
}

export type BalancerPolicy = 'round-robin' | 'least-connections' | 'random' | 'hash'

export interface BalancerConfig {
  readonly policy: BalancerPolicy
  /** The weights of the servers, in order; absent if all are 1. A server of weight 0 receives no requests. */
  readonly weights?: readonly number[]
}

export type BalancerState = SmoothState | Record<string, never>

const balancers = {
  'round-robin': roundRobin,
  'least-connections': leastConnections,
  random: randomChoice,
  hash: rendezvousHash,
}

/** The names of the four plain policies. */
export const balancerPolicies: readonly BalancerPolicy[] = ['round-robin', 'least-connections', 'random', 'hash']

/** The rule for a configuration. */
export function balancerFor(config: BalancerConfig): Balancer<BalancerState> {
  return balancers[config.policy] as Balancer<BalancerState>
}
