import type { Service } from '../scenario.js'
import { keepsLog } from '../services/keeps-log.js'
import { followsReplication } from '../services/replication.js'
import { isProtocol } from '../services/service-shape.js'
import { policyTraits } from './policy-traits.js'

/** Whether the balancer of a service chooses a member by the key of a request. */
export const hashesKeys = ({ balancer }: Service): boolean => balancer !== null && policyTraits(balancer).hashesKeys

/** Whether the requests with one key go to one member, by a hash or by a cookie. */
export const dividesKeys = (service: Service): boolean => hashesKeys(service) || service.balancer?.sticky === true

/** Whether a request goes only to the members that hold its key. With `replication`, any member coordinates it. */
export const routesByShard = ({ sharding, replication, members }: Service): boolean =>
  sharding !== undefined && sharding.replicas < members.length && replication === undefined

/** Whether the members of a service may keep something for a key. */
export const keepsKeys = ({ cache, sharding, replication, redundancy }: Service): boolean =>
  (cache ?? sharding ?? replication) !== undefined || isProtocol(redundancy)

/** Whether a key that a fetch stores reaches all members. With shards, each member keeps only those that it missed. */
export const copiesCache = (service: Service): boolean =>
  service.cache !== undefined && service.sharding === undefined && (followsReplication(service) || keepsLog(service))
