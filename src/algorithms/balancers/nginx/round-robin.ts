import type { NginxConfig } from './config.js'
import { give, groupOf, isSingle, mayHave, type NginxOpen, type NginxState } from './state.js'

/**
 * Smooth weighted round robin (`ngx_http_upstream_get_peer`, ngx_http_upstream_round_robin.c). Every available peer
 * gains its effective weight. The one with the highest sum is chosen, and loses the total of these weights. A failure
 * reduces the effective weight, and each turn restores one unit.
 */
export function byRoundRobin(config: NginxConfig, state: NginxState, open: NginxOpen, second: number): number {
  if (isSingle(state)) return single(config, state, open)
  const candidates = candidatesOf(config, state, open, second)
  const best = smoothest(state, candidates)
  if (best !== -1) return give(config, state, open, best, second)
  return toBackups(config, state, open) ? byRoundRobin(config, state, open, second) : -1
}

/** The peers of its group that a request may use. */
function candidatesOf(config: NginxConfig, state: NginxState, open: NginxOpen, second: number): number[] {
  const found: number[] = []
  for (let i = 0; i < config.servers.length; i++)
    if ((config.servers[i].backup ?? false) === open.backups && mayHave(config, state, open, i, second)) found.push(i)
  return found
}

/** The peer with the highest sum after each has gained its weight; the first if equal. */
export function smoothest(state: NginxState, candidates: readonly number[], first = -1): number {
  let best = first
  let total = 0
  for (const i of candidates) {
    const peer = state.peers[i]
    peer.currentWeight += peer.effectiveWeight
    total += peer.effectiveWeight
    if (peer.effectiveWeight < peer.weight) peer.effectiveWeight++
    if (best === -1 || peer.currentWeight > state.peers[best].currentWeight) best = i
  }
  if (best !== -1) state.peers[best].currentWeight -= total
  return best
}

/** If no primary is available, the request may try every backup, once for each request. */
export function toBackups(config: NginxConfig, state: NginxState, open: NginxOpen): boolean {
  if (open.backups || groupOf(config, state, true).length === 0) return false
  open.backups = true
  open.tried = []
  return true
}

function single(config: NginxConfig, state: NginxState, open: NginxOpen): number {
  const i = state.members?.[0] ?? 0
  const { maxConns = 0 } = config.servers[i]
  const { down, away, weight, conns } = state.peers[i]
  if (down || away || weight === 0 || (maxConns > 0 && conns >= maxConns)) return -1
  open.current = i
  return i
}

/**
 * `least_conn` (ngx_http_upstream_least_conn_module.c): the fewest connections for the configured weight, compared
 * without division. Equal peers take turns by smooth round robin.
 */
export function byLeastConnections(config: NginxConfig, state: NginxState, open: NginxOpen, second: number): number {
  if (isSingle(state)) return single(config, state, open)
  const candidates = candidatesOf(config, state, open, second)
  const load = (a: number, b: number) => state.peers[a].conns * state.peers[b].weight
  let best = -1
  for (const i of candidates) if (best === -1 || load(i, best) < load(best, i)) best = i
  if (best === -1) return toBackups(config, state, open) ? byLeastConnections(config, state, open, second) : -1
  const least = best
  const tied = candidates.filter(i => load(i, least) === load(least, i))
  return give(config, state, open, tied.length > 1 ? smoothest(state, tied, least) : least, second)
}
