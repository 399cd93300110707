/** The limits with which a proxy keeps requests from its servers, however many slots those have. */
import type { EnvoyConfig } from './envoy/config.js'
import type { HaproxyConfig } from './haproxy/config.js'
import { mostAtOnce } from './haproxy/limits.js'
import type { NginxConfig } from './nginx/config.js'

export interface RequestLimit {
  /** The most requests that the most limited server gets at once. It may be a fraction, and is Infinity without a limit. */
  readonly perServer: number
  /** Whether further requests wait at the proxy. Otherwise it refuses them. */
  readonly queues: boolean
}

/** In the configuration of a server, 0 stands for no limit. */
const leastLimit = (limits: readonly number[]): number =>
  limits.reduce((least, limit) => (limit > 0 ? Math.min(least, limit) : least), Infinity)

/** For the name of a policy, its configuration, and the number of servers that share the requests. */
export function findRequestLimit(name: string, config: object, serving: number): RequestLimit {
  if (name === 'haproxy') {
    // A server may have its `maxconn` only from `fullconn` requests in the whole backend. Those are reached as a queue grows.
    return { perServer: leastLimit((config as HaproxyConfig).servers.map(mostAtOnce)), queues: true }
  }
  if (name === 'nginx') {
    return { perServer: leastLimit((config as NginxConfig).servers.map(({ maxConns = 0 }) => maxConns)), queues: false }
  }
  const breakers = name === 'envoy' ? (config as EnvoyConfig).breakers : undefined
  if (breakers === undefined) return { perServer: Infinity, queues: false }
  // Envoy's limits hold for all hosts together, but it opens one connection to each in any case.
  const { connections = 1024, requests = 1024 } = breakers
  return { perServer: Math.min(Math.max(1, connections / serving), requests / serving), queues: true }
}
