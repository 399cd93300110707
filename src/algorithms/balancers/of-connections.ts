/** What the policies do with connections in place of requests. Such a balancer sees only their openings and closings. */
import type { EnvoyConfig } from './envoy/config.js'
import type { HaproxyConfig } from './haproxy/config.js'
import { mostAtOnce } from './haproxy/limits.js'
import type { NginxConfig } from './nginx/config.js'
import { adoptedPolicies } from './policies.js'

/** These choose by turn, by chance, by a hash or by a count. A new policy is refused until it is listed. */
// biome-ignore format: a name on each line would fill a page
const WITHOUT_ANSWERS: readonly string[] = [
  'round-robin', 'smooth-weighted', 'random', 'weighted-random', 'least-connections', 'least-request',
  'join-shortest-queue', 'join-idle-queue', 'hash', 'hash-modulo', 'ring', 'ketama', 'rendezvous', 'jump', 'maglev',
  'bounded-loads', 'zone-aware', 'subset', 'haproxy', 'nginx', 'envoy',
]

/** Why a policy cannot balance connections, and the option behind that, if leaving one out is enough. */
export interface ConnectionObstacle {
  readonly kind: 'reads-answers' | 'picks-each-call' | 'queues'
  readonly option: string | null
}

/** Null if the policy can balance connections. */
export function obstacleToConnections(name: string, config: object): ConnectionObstacle | null {
  if (name === 'grpc') return { kind: 'picks-each-call', option: null }
  const own = adoptedPolicies.get(name)
  if (own !== undefined) return own.readsAnswers ? { kind: 'reads-answers', option: null } : null
  if (!WITHOUT_ANSWERS.includes(name)) return { kind: 'reads-answers', option: null }
  if (name === 'haproxy') {
    const limited = (config as HaproxyConfig).servers.find(server => mostAtOnce(server) > 0)
    return limited === undefined ? null : { kind: 'queues', option: limited.maxconn ? 'maxconn' : 'minconn' }
  }
  if (name !== 'envoy') return null
  const { outliers, breakers } = config as EnvoyConfig
  if (outliers !== undefined) return { kind: 'reads-answers', option: 'outliers' }
  return breakers === undefined ? null : { kind: 'queues', option: 'breakers' }
}

/**
 * How evenly a policy is known to place connections. `fewest` keeps them even. `in-turn` opens them evenly, but they
 * drift apart as they close at random. `other` may be as uneven as independent draws.
 */
export function placementBy(name: string, config: object): 'fewest' | 'in-turn' | 'other' {
  const rule = ruleInside(name, config)
  if (['least-connections', 'join-shortest-queue', 'leastconn', 'least-conn'].includes(rule)) return 'fewest'
  return ['round-robin', 'smooth-weighted', 'subset', 'roundrobin', 'static-rr'].includes(rule) ? 'in-turn' : 'other'
}

function ruleInside(name: string, config: object): string {
  if (name === 'haproxy') return (config as HaproxyConfig).balance.by
  if (name === 'nginx') return (config as NginxConfig).method
  return name === 'envoy' ? (config as EnvoyConfig).policy.by : name
}
