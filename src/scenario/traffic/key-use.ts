import type { Service } from '../scenario.js'
import { keepsLog } from '../services/keeps-log.js'
import { followsReplication } from '../services/replication.js'
import { isProtocol } from '../services/service-shape.js'

const BY_KEY = ['hash', 'hash-modulo', 'ring', 'ketama', 'rendezvous', 'jump', 'maglev', 'bounded-loads']
/** The rules of HAProxy, nginx, Envoy and gRPC that hash a part of the request. */
const RULES_BY_KEY = /hash|^(source|uri|key|url_param|maglev)$/

interface ProductRules {
  readonly balance?: { readonly by: string }
  readonly policy?: { readonly by: string }
  readonly method?: string
}

/** Whether the balancer of a service chooses a member by the key of a request. */
export function hashesKeys({ balancer }: Service): boolean {
  if (balancer === null) return false
  const use = balancer.config
  if ('policy' in use) return BY_KEY.includes(use.policy)
  const { balance, policy, method } = use.config as ProductRules
  return BY_KEY.includes(use.name) || RULES_BY_KEY.test(balance?.by ?? policy?.by ?? method ?? '')
}

/** Whether the members of a service may keep something for a key. */
export const keepsKeys = ({ cache, sharding, replication, redundancy }: Service): boolean =>
  (cache ?? sharding ?? replication) !== undefined || isProtocol(redundancy)

/** Whether a key that a fetch stores reaches all members. With shards, each member keeps only those that it missed. */
export const copiesCache = (service: Service): boolean =>
  service.cache !== undefined && service.sharding === undefined && (followsReplication(service) || keepsLog(service))
