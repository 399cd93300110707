import type { Choice, PolicyEvent, Release } from '../contract.js'
import { noReleases, refused } from '../contract.js'
import type { EnvoyBreakers } from './config.js'

/** The connections to each host, each with one request at a time, and the queue of requests for a connection. */
export interface Pools {
  readonly open: number[]
  readonly idle: number[]
  readonly waiting: number[][]
}

export function newPools(hosts: readonly unknown[]): Pools {
  return { open: hosts.map(() => 0), idle: hosts.map(() => 0), waiting: hosts.map(() => []) }
}

const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0)

function requestsOf({ open, idle }: Pools): number {
  return sum(open) - sum(idle)
}

/**
 * Decides about a request for a host (`ConnPoolImplBase::newStreamImpl`, conn_pool_base.cc). It takes an idle
 * connection if there is one. Otherwise it must find room in the queue. A connection is then opened if the limit
 * allows it, or if the host has none. Requests beyond `requests` are refused (`canCreateStream`).
 */
export function connect(breakers: EnvoyBreakers, pools: Pools, host: number): Choice {
  const { connections = 1024, pending = 1024, requests = 1024 } = breakers
  if (pools.idle[host] > 0) return requestsOf(pools) < requests ? { server: host, wait: false } : refused
  if (sum(pools.waiting.map(({ length }) => length)) >= pending) return refused
  if (sum(pools.open) < connections || pools.open[host] === 0) {
    return requestsOf(pools) < requests ? { server: host, wait: false } : refused
  }
  return { server: host, wait: true }
}

export function wait(pools: Pools, host: number, id: number): void {
  pools.waiting[host].push(id)
}

/** Records an event. A free connection takes the next request of its queue. */
export function countConnections(breakers: EnvoyBreakers, pools: Pools, event: PolicyEvent): readonly Release[] {
  switch (event.kind) {
    case 'sent':
      take(pools, event.server)
      return noReleases
    case 'gone':
      for (const queue of pools.waiting) {
        const at = queue.indexOf(event.id)
        if (at >= 0) queue.splice(at, 1)
      }
      return noReleases
    case 'ended': {
      const { server, ending } = event
      // A connection remains open after an answer, and is closed after a reset, a refusal or a timeout.
      if (ending.outcome === 'ok') pools.idle[server]++
      else pools.open[server]--
      return serve(breakers, pools, server)
    }
    case 'down':
      // The idle connections to a removed host are closed, and no longer count towards the limit.
      if (event.membership === true) {
        pools.open[event.server] -= pools.idle[event.server]
        pools.idle[event.server] = 0
      }
      return noReleases
    default:
      return noReleases
  }
}

function take(pools: Pools, host: number): void {
  if (pools.idle[host] > 0) pools.idle[host]--
  else pools.open[host]++
}

/** `onUpstreamReady`, `onConnectionEvent`: a host serves only requests that wait for this host. */
function serve({ connections = 1024 }: EnvoyBreakers, pools: Pools, host: number): readonly Release[] {
  const queue = pools.waiting[host]
  if (queue.length === 0) return noReleases
  if (pools.idle[host] === 0 && sum(pools.open) >= connections && pools.open[host] > 0) return noReleases
  take(pools, host)
  return [{ id: queue.shift() as number, server: host }]
}
