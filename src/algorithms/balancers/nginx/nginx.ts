import type { Stream } from '../../../base/random/index.js'
import {
  type Choice,
  type Ending,
  noReleases,
  type Policy,
  type PolicyEvent,
  type Request,
  type Retry,
  refused,
} from '../contract.js'
import type { NginxConfig } from './config.js'
import { byAddress, byKey, byRing } from './hash.js'
import { byRandom, byRandomTwo } from './random.js'
import { byLeastConnections, byRoundRobin } from './round-robin.js'
import { give, groupOf, initState, isSingle, mayHave, type NginxOpen, type NginxState, setMembership } from './state.js'

/**
 * An `upstream` of nginx 1.22, with one worker or a shared `zone`. It has no health checks: a server counts as
 * unavailable after failed requests (`max_fails`, `fail_timeout`). Requests never wait. `up` and `down` work like
 * `down` in the configuration.
 */
export const nginx: Policy<NginxConfig, NginxState> = {
  name: 'nginx',
  init: initState,
  pick,
  keep,
  tell,
  retry,
  connected,
}

function pick(config: NginxConfig, state: NginxState, request: Request, stream: Stream): Choice {
  const open = openRequest(config, state, request)
  const server = choose(config, state, open, Math.floor(request.now / 1e6), request, stream)
  return server === -1 ? refused : { server, wait: false }
}

/**
 * A draining server keeps its users. nginx looks for the cookie's server among the primaries, and among the backups only
 * when no primary is left (`ngx_http_upstream_get_rr_peer_by_sid`).
 */
function keep(config: NginxConfig, state: NginxState, request: Request, server: number): Choice | null {
  const open = openRequest(config, state, request)
  const second = Math.floor(request.now / 1e6)
  const isUsable = (i: number): boolean => mayHave(config, state, open, i, second)
  if (config.servers[server].backup && !open.backups && groupOf(config, state, false).some(isUsable)) return null
  if (!mayHave(config, state, open, server, second, true)) return null
  return { server: give(config, state, open, server, second), wait: false }
}

function openRequest(config: NginxConfig, state: NginxState, { id, now }: Request): NginxOpen {
  let open = state.open[id]
  if (open === undefined) {
    open = { backups: false, tried: [], current: -1, tries: triesOf(config, state), misses: 0, hash: 0, rehash: 0 }
    if (config.nextTimeout) open.since = now
    state.open[id] = open
  }
  return open
}

const isDrawn = ({ backup, weight }: NginxConfig['servers'][number]): boolean => backup !== true && weight > 0

function choose(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  second: number,
  request: Request,
  stream: Stream,
): number {
  // Hashes and draws need a primary with a weight. The configuration may have none, or service discovery may have removed them all.
  const hasNoPrimary = state.members?.every(i => config.servers[i].backup === true)
  const canDraw =
    config.method === 'least-conn' ||
    (state.members?.some(i => isDrawn(config.servers[i])) ?? config.servers.some(isDrawn))
  if (hasNoPrimary || !canDraw) return byRoundRobin(config, state, open, second)
  switch (config.method) {
    case 'round-robin':
      return byRoundRobin(config, state, open, second)
    case 'least-conn':
      return byLeastConnections(config, state, open, second)
    case 'random':
      return byRandom(config, state, open, second, stream)
    case 'random-two':
      return byRandomTwo(config, state, open, second, stream)
    case 'ip-hash':
      return byAddress(config, state, open, second, request)
    case 'hash':
      return byKey(config, state, open, second, request)
    case 'hash-consistent':
      return byRing(config, state, open, second, request)
  }
}

/** One attempt for every server that is not `down`, backups included, and at most `proxy_next_upstream_tries`. */
function triesOf(config: NginxConfig, state: NginxState): number {
  const all =
    state.members?.reduce((count, i) => (config.servers[i].down === true ? count : count + 1), 0) ??
    config.servers.reduce((count, { down }) => (down === true ? count : count + 1), 0)
  const { nextTries = 0 } = config
  return nextTries > 0 ? Math.min(all, nextTries) : all
}

function tell(config: NginxConfig, state: NginxState, event: PolicyEvent): typeof noReleases {
  switch (event.kind) {
    case 'sent':
      state.peers[event.server].conns++
      break
    case 'ended':
      endAttempt(config, state, event)
      if (!event.again) delete state.open[event.id]
      break
    case 'gone':
      delete state.open[event.id]
      break
    case 'up':
    case 'down':
      state.peers[event.server].down = event.kind === 'down'
      if (event.membership === true) setMembership(state, event.server, event.kind === 'up')
      break
    case 'drain':
    case 'maintenance':
    case 'ready':
      state.peers[event.server].away = event.kind === 'ready' ? false : event.kind
      break
    case 'weight': {
      const peer = state.peers[event.server]
      peer.weight = event.weight
      peer.effectiveWeight = event.weight
      break
    }
  }
  return noReleases
}

/**
 * `ngx_http_upstream_free_round_robin_peer`. A failure reduces the effective weight. An answer clears the failures
 * only of a peer that was being checked: one that was chosen in a later second than its last failure.
 */
function endAttempt(config: NginxConfig, state: NginxState, event: Extract<PolicyEvent, { kind: 'ended' }>): void {
  const { id, server: i, now, ending, again } = event
  const second = Math.floor(now / 1e6)
  const peer = state.peers[i]
  const { maxFails = 1 } = config.servers[i]
  const open = state.open[id]
  peer.conns--
  if (open !== undefined) open.current = -1
  if (isSingle(state)) {
    if (open !== undefined) open.tries = 0
    return
  }
  if (config.stream ? hasNotConnected(ending) : isFailure(ending, again)) {
    peer.fails++
    peer.accessed = second
    peer.checked = second
    if (maxFails > 0) peer.effectiveWeight -= Math.floor(peer.weight / maxFails)
    if (peer.effectiveWeight < 0) peer.effectiveWeight = 0
  } else if (peer.accessed < peer.checked) {
    peer.fails = 0
  }
  if (open !== undefined && open.tries > 0) open.tries--
}

/** `ngx_stream_upstream_notify_round_robin_peer`: an accepted connection clears the failures, as an answer does. */
function connected({ peers }: NginxState, server: number): void {
  const peer = peers[server]
  if (peer.accessed < peer.checked) peer.fails = 0
}

/**
 * Errors and timeouts always count, unless the answer had begun, because nginx passes it on as it arrives. A status
 * counts only if nginx tries the next server for it, and 403 and 404 never count (`ngx_http_upstream_test_next`,
 * `ngx_http_upstream_next`, ngx_http_upstream.c).
 */
function isFailure(ending: Ending, again: boolean): boolean {
  if (ending.outcome !== 'ok') return ending.outcome !== 'reset' || ending.status === 0
  return again && ending.status !== 403 && ending.status !== 404
}

/**
 * A timeout without a status is one of the connection. The stream module blames a server and tries the next one only in
 * `ngx_stream_proxy_next_upstream`, which it calls only before it is connected.
 */
const hasNotConnected = ({ outcome, status }: Ending): boolean =>
  outcome === 'refused' || (outcome === 'timeout' && status === 0)

/** `ngx_http_upstream_next`: tries another server at once, if attempts are left and the kind of failure allows it. */
function retry(config: NginxConfig, state: NginxState, request: Request, ending: Ending): Retry {
  const { nextOn = ['error', 'timeout'], idempotent = true } = config
  const reason = ending.outcome === 'ok' ? ending.status : ending.outcome === 'timeout' ? 'timeout' : 'error'
  const mayRepeat = hasNotConnected(ending) || (idempotent && !config.stream)
  const open = state.open[request.id]
  // The failed attempt is not counted yet. With only one server there is no other to try.
  const left = isSingle(state) || open === undefined ? 0 : open.tries - 1
  const late = open?.since !== undefined && request.now - open.since >= (config.nextTimeout ?? 0)
  const again = left > 0 && !late && nextOn.some(one => one === reason) && mayRepeat
  return { again, delay: 0 }
}
