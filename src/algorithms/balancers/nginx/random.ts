import type { Stream } from '../../../base/random/index.js'
import type { NginxConfig } from './config.js'
import { byRoundRobin } from './round-robin.js'
import { give, groupOf, isSingle, mayHave, type NginxOpen, type NginxState } from './state.js'

/** The number of unsuccessful draws after which a request uses round robin. */
export const mostMisses = 20

/**
 * `random` (ngx_http_upstream_random_module.c): draws by weight among all primaries, and again if the result is not
 * available.
 */
export function byRandom(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  second: number,
  stream: Stream,
): number {
  while (!(open.misses > mostMisses || isSingle(state) || open.backups)) {
    const i = draw(config, state, stream)
    if (mayHave(config, state, open, i, second)) return give(config, state, open, i, second)
    open.misses++
  }
  return byRoundRobin(config, state, open, second)
}

/**
 * `random two`: draws two different available peers, and takes the second unless it has more connections for its
 * weight.
 */
export function byRandomTwo(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  second: number,
  stream: Stream,
): number {
  let earlier = -1
  while (!(open.misses > mostMisses || isSingle(state) || open.backups)) {
    const i = draw(config, state, stream)
    if (i === earlier || !mayHave(config, state, open, i, second)) {
      open.misses++
      continue
    }
    if (earlier === -1) {
      earlier = i
      continue
    }
    const a = state.peers[i]
    const b = state.peers[earlier]
    return give(config, state, open, a.conns * b.weight > b.conns * a.weight ? earlier : i, second)
  }
  return byRoundRobin(config, state, open, second)
}

/** Weights of the configuration. Peers that are down are drawn as well, without success. */
function draw(config: NginxConfig, state: NginxState, stream: Stream): number {
  const primaries = groupOf(config, state, false)
  let left = stream.below(primaries.reduce((sum, i) => sum + config.servers[i].weight, 0))
  for (const i of primaries) {
    left -= config.servers[i].weight
    if (left < 0) return i
  }
  throw new Error('weights are positive whole numbers')
}
