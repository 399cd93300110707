import { traitsFor } from '../../algorithms/protocols/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import type { ClusterNode, FailureWarning, Scenario, Service } from '../scenario.js'
import { isProtocol } from '../services/service-shape.js'

export const warningsOf = ({ failures }: ClusterNode): FailureWarning[] =>
  failures.flatMap(({ warning }) => warning ?? [])

/** What a service does about a warned member; null if it can do nothing. */
export function reactionOf({ redundancy, members, balancer, sharding, pods }: Service): 'hand-over' | 'drain' | null {
  if (members.length < 2 || pods !== undefined) return null
  if (!isProtocol(redundancy))
    return balancer !== null && sharding === undefined && redundancy.needs < members.length ? 'drain' : null
  const orders = traitsFor(redundancy)?.orders
  return (orders?.warn ?? orders?.transfer) === undefined ? null : 'hand-over'
}

/** The same, and null too if none of its members has a warning. */
export const preventionOf = ({ nodes }: Scenario, service: Service): ReturnType<typeof reactionOf> =>
  service.members.some(n => nodes[n].failures.some(({ warning }) => warning !== undefined)) ? reactionOf(service) : null

/** The time without a primary when a standby hands over; null for other services. */
export const handOverOf = ({ redundancy }: Service): Distribution | null =>
  redundancy.kind === 'standby' ? (redundancy.config.handOver ?? redundancy.config.promotion) : null
