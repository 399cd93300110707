/** How many requests the members of a service can work on, and keep waiting. Its balancer may allow fewer than they have room for. */
import type { Service } from '../scenario.js'
import { hasLeader } from '../services/keeps-log.js'
import { policyTraits } from './policy-traits.js'

const countServing = (service: Service): number =>
  hasLeader(service) ? 1 : (service.pods?.replicas ?? service.members.length)

function limitOfBalancer(service: Service): { readonly perServer: number; readonly queues: boolean } {
  const limit = service.balancer && policyTraits(service.balancer).limit
  return { perServer: limit?.perServer(countServing(service)) ?? Infinity, queues: limit?.queues ?? false }
}

/** The requests that the most limited member works on at once. */
export const usableSlots = (service: Service): number =>
  Math.min(service.concurrency, limitOfBalancer(service).perServer)

/** The same for all members that serve at one time. */
export const servingSlots = (service: Service): number => usableSlots(service) * countServing(service)

/** The most requests that wait for one member. If they reach the limit of a proxy first, only their timeouts end its queue. */
export function longestQueue(service: Service): number {
  const { perServer, queues } = limitOfBalancer(service)
  return queues && perServer <= service.concurrency + service.queue ? Infinity : service.queue
}
