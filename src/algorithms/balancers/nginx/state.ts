import type { NginxConfig, NginxServerConfig } from './config.js'

/** The state of one peer (`ngx_http_upstream_rr_peer_t`). Times are in whole seconds. */
export interface NginxPeer {
  weight: number
  currentWeight: number
  effectiveWeight: number
  conns: number
  fails: number
  accessed: number
  checked: number
  down: boolean
  /** What an operator has done to it. */
  away: 'drain' | 'maintenance' | false
}

/** The state of a request between its attempts. */
export interface NginxOpen {
  /** Whether the request has reached the backups. */
  backups: boolean
  /** Peers that the request has tried. */
  tried: number[]
  /** Its present peer; -1 between two attempts. */
  current: number
  /** Remaining attempts. */
  tries: number
  /** Unsuccessful hashes or draws. After 20 the request uses round robin. */
  misses: number
  hash: number
  rehash: number
  /** µs at which it arrived; set only if that limits its attempts. */
  since?: number
}

export interface NginxState {
  readonly peers: NginxPeer[]
  readonly open: Record<string, NginxOpen>
  /** The servers that service discovery lists, ascending; absent until it first changes them. */
  members?: readonly number[]
}

export function initState(config: NginxConfig): NginxState {
  const peers = config.servers.map(({ weight, down = false }) => {
    const counters = { currentWeight: 0, conns: 0, fails: 0, accessed: 0, checked: 0 }
    return { weight, effectiveWeight: weight, ...counters, down, away: false as const }
  })
  return { peers, open: {} }
}

/** Adds a server to the upstream, without the failures of the one that had its place, or removes it. */
export function setMembership(state: NginxState, i: number, isMember: boolean): void {
  const others = (state.members ?? [...state.peers.keys()]).filter(other => other !== i)
  state.members = isMember ? [...others, i].sort((a, b) => a - b) : others
  const peer = state.peers[i]
  peer.fails = 0
  peer.currentWeight = 0
  peer.effectiveWeight = peer.weight
}

/** The primaries, or the backups. */
export function groupOf(config: NginxConfig, { members }: NginxState, backups: boolean): number[] {
  if (members !== undefined) return members.filter(i => (config.servers[i].backup ?? false) === backups)
  const found: number[] = []
  for (let i = 0; i < config.servers.length; i++) if ((config.servers[i].backup ?? false) === backups) found.push(i)
  return found
}

/** nginx counts no failures of a single server without backups. */
export function isSingle({ peers, members }: NginxState): boolean {
  return (members ?? peers).length === 1
}

/** Whether a request may use this peer: checks `tried`, `down`, failures within `fail_timeout`, and `max_conns`. */
export function mayHave(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  i: number,
  second: number,
  hasCookie = false,
): boolean {
  const { away } = state.peers[i]
  if (away !== false && !(hasCookie && away === 'drain')) return false
  return (open.tried.length === 0 || !open.tried.includes(i)) && isAvailable(config.servers[i], state.peers[i], second)
}

function isAvailable(server: NginxServerConfig, peer: NginxPeer, second: number): boolean {
  const { maxFails = 1, failTimeout = 10, maxConns = 0 } = server
  if (peer.down || peer.weight === 0) return false
  if (maxFails > 0 && peer.fails >= maxFails && second - peer.checked <= failTimeout) return false
  return maxConns === 0 || peer.conns < maxConns
}

/**
 * Assigns a peer to a request. If the peer's `fail_timeout` is over, the request also checks whether it works again.
 */
export function give(config: NginxConfig, state: NginxState, open: NginxOpen, i: number, second: number): number {
  const peer = state.peers[i]
  if (second - peer.checked > (config.servers[i].failTimeout ?? 10)) peer.checked = second
  open.tried.push(i)
  open.current = i
  return i
}
