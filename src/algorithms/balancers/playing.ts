import { SeedTree } from '../../base/random/index.js'
import type { Ending, Policy, Release, Request, ServerConfig } from './contract.js'

/**
 * An event at a proxy or its servers, in the order of events. Times are in µs. For rules that count whole seconds
 * (`fail_timeout`, `slowstart`) they must be times of the clock that the product used, such as µs since 1970. A server
 * is given by its name or by its index from 0.
 */
export type Played =
  /**
   * A request arrives and needs a server. `source` is an IPv4 or IPv6 address, by default 127.0.0.1; `uri` is `/` by
   * default.
   */
  | {
      readonly kind: 'request'
      readonly at: number
      readonly id: number
      readonly key?: string | null
      readonly source?: string
      readonly uri?: string
    }
  /**
   * The server answered, by default with 200; or it refused the connection, broke it, or did not answer in time.
   * Ignored for a request that was already refused.
   */
  | {
      readonly kind: 'ended'
      readonly at: number
      readonly id: number
      readonly outcome?: Ending['outcome']
      readonly status?: number
    }
  /** The client or a time limit removed a waiting request from its queue. */
  | { readonly kind: 'gone'; readonly at: number; readonly id: number }
  /** The process of a server stops. It breaks its connections, and refuses new ones until it is `revived`. */
  | { readonly kind: 'killed' | 'revived'; readonly at: number; readonly server: number | string }
  /** A health check finds a server down or up, or an operator drains it, takes it out of service, or brings it back. */
  | {
      readonly kind: 'up' | 'down' | 'drain' | 'maintenance' | 'ready'
      readonly at: number
      readonly server: number | string
    }
  /** A weight that is set at run time. `50%` refers to the weight in the configuration, as in HAProxy. */
  | { readonly kind: 'weight'; readonly at: number; readonly server: number | string; readonly weight: number | string }

/**
 * The server that received a request. With `waits`, the queue in which it waits: that of the server, or the common one
 * for -1. Without it, -1 means that the request was refused, by the policy or by the last server it was sent to. A
 * request that waits or is repeated has several entries.
 */
export interface PlayedPick {
  readonly at: number
  readonly id: number
  readonly server: number
  readonly waits: boolean
}

interface Asked {
  readonly fields: Omit<Request, 'now' | 'tried'>
  readonly tried: number[]
  /** Its server; -1 while it waits or is between two attempts. */
  server: number
  since: number
}

/**
 * Replays events against a policy and returns every choice, in order. Releases from queues, retries and refusals by
 * stopped servers follow automatically; only answers must be given. Random numbers come from `seed`.
 */
export function playPicks<C extends { readonly servers: readonly ServerConfig[] }, S>(
  policy: Policy<C, S>,
  config: C,
  played: readonly Played[],
  seed = 'picks',
): PlayedPick[] {
  const state = policy.init(config)
  const stream = new SeedTree(seed).stream(policy.name)
  const asked = new Map<number, Asked>()
  const dead = new Set<number>()
  const refused = new Set<number>()
  /** Attempts to come and refusals in transit. A connection is refused after all events of the same moment. */
  let later: { readonly at: number; readonly id: number; readonly refused: boolean }[] = []
  const picks: PlayedPick[] = []
  let now = played[0]?.at ?? 0
  for (const one of played) {
    advance(one.at)
    applyEvent(one)
    advance(now)
  }
  return picks

  function advance(to: number): void {
    for (;;) {
      const due = policy.due?.(state) ?? Infinity
      const next = later.reduce((best, one) => (one.at < best.at ? one : best), {
        at: Infinity,
        id: -1,
        refused: false,
      })
      if (Math.min(due, next.at) > to) break
      now = Math.max(now, Math.min(due, next.at))
      if (due <= next.at) {
        settle(policy.tell(config, state, { kind: 'clock', now }))
      } else {
        later = later.filter(one => one !== next)
        if (next.refused) end(next.id, { outcome: 'refused', status: 0, latency: 0 })
        else ask(next.id)
      }
    }
    now = Math.max(now, to)
  }

  function applyEvent(one: Played): void {
    switch (one.kind) {
      case 'request': {
        const { id, key = null, source = '127.0.0.1', uri = '/' } = one
        refused.delete(id)
        asked.set(id, { fields: { id, key, source: addressBytes(source), uri }, tried: [], server: -1, since: now })
        return ask(id)
      }
      case 'ended': {
        const { id, outcome = 'ok', status = outcome === 'ok' ? 200 : 0 } = one
        if (refused.has(id)) return
        return end(id, { outcome, status, latency: now - known(id).since })
      }
      case 'gone':
        if (refused.has(one.id)) return
        return leave(one.id)
      case 'killed': {
        const server = placeOf(config, one.server)
        dead.add(server)
        // Connections end in the order in which they were made.
        const here = [...asked.values()].filter(request => request.server === server).sort((a, b) => a.since - b.since)
        for (const { fields, since } of here) end(fields.id, { outcome: 'reset', status: 0, latency: now - since })
        return
      }
      case 'revived':
        return void dead.delete(placeOf(config, one.server))
      case 'weight': {
        const server = placeOf(config, one.server)
        const weight = weightOf(config.servers[server], one.weight)
        return settle(policy.tell(config, state, { kind: 'weight', server, weight, now }))
      }
      default:
        return settle(policy.tell(config, state, { kind: one.kind, server: placeOf(config, one.server), now }))
    }
  }

  function ask(id: number): void {
    const { fields, tried } = known(id)
    const { server, wait } = policy.pick(config, state, { ...fields, now, tried: [...tried] }, stream)
    picks.push({ at: now, id, server, waits: wait })
    if (wait) return
    if (server === -1) {
      refused.add(id)
      return leave(id)
    }
    policy.tell(config, state, { kind: 'sent', server, id, now })
    arrive(id, server)
  }

  function arrive(id: number, server: number): void {
    const request = known(id)
    // Of requests that reached a server at the same µs, the later one is later in the map, and the sort is stable.
    asked.delete(id)
    asked.set(id, request)
    request.server = server
    request.since = now
    request.tried.push(server)
    if (dead.has(server)) later.push({ at: now, id, refused: true })
  }

  function end(id: number, ending: Ending): void {
    const request = known(id)
    const { fields, tried, server } = request
    if (server === -1) throw new Error(`request ${id} has no server`)
    request.server = -1
    const failed = ending.outcome !== 'ok' || ending.status >= 400
    const told = failed ? policy.retry?.(config, state, { ...fields, now, tried: [...tried] }, ending) : undefined
    const { again, delay } = told ?? { again: false, delay: 0 }
    const event = { kind: 'ended', server, id, now, ending, again } as const
    if (!again) asked.delete(id)
    if (!again && ending.outcome === 'refused') {
      refused.add(id)
      picks.push({ at: now, id, server: -1, waits: false })
    }
    settle(policy.tell(config, state, event))
    if (!again) return
    if (delay > 0) later.push({ at: now + delay, id, refused: false })
    else ask(id)
  }

  function leave(id: number): void {
    asked.delete(id)
    settle(policy.tell(config, state, { kind: 'gone', id, now }))
  }

  function settle(releases: readonly Release[]): void {
    for (const { id, server } of releases) {
      if (server === -1) {
        ask(id)
        continue
      }
      picks.push({ at: now, id, server, waits: false })
      arrive(id, server)
    }
  }

  function known(id: number): Asked {
    const request = asked.get(id)
    if (request === undefined) throw new Error(`request ${id} is not in flight`)
    return request
  }
}

function placeOf({ servers }: { readonly servers: readonly ServerConfig[] }, server: number | string): number {
  const place = typeof server === 'number' ? server : servers.findIndex(({ name }) => name === server)
  if (servers[place] === undefined) throw new Error(`there is no server ${server}`)
  return place
}

/** `server_parse_weight_change_request` (HAProxy, server.c): the maximum is 256. */
function weightOf(server: ServerConfig, told: number | string): number {
  if (typeof told === 'number') return told
  const percent = /^(\d+)%$/.exec(told)
  if (percent === null) throw new Error(`a weight must be a whole number or a percentage, not ${told}`)
  return Math.min(256, Math.floor((server.weight * Number(percent[1])) / 100))
}

/** The bytes of an IPv4 address, or of an IPv6 address without an IPv4 suffix. */
export function addressBytes(address: string): number[] {
  if (!address.includes(':')) return address.split('.').map(Number)
  const [head, tail = []] = address.split('::').map(part => (part === '' ? [] : part.split(':')))
  const gap = Array<string>(8 - head.length - tail.length).fill('0')
  return [...head, ...gap, ...tail].map(word => Number.parseInt(word, 16)).flatMap(word => [word >> 8, word & 255])
}
