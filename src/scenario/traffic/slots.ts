/** How many requests the members of a service can work on, and keep waiting. Its balancer may allow fewer than they have room for. */
import { sum } from '../../base/numerics/index.js'
import type { Service } from '../scenario.js'
import { hasLeader } from '../services/keeps-log.js'
import { policyTraits } from './policy-traits.js'

export const concurrencyOf = ({ concurrency, slots }: Service, m: number): number => slots?.[m] ?? concurrency

export const countServing = (service: Service): number =>
  hasLeader(service) ? 1 : (service.pods?.replicas ?? service.members.length)

function limitOfBalancer(service: Service): { readonly perServer: number; readonly queues: boolean } {
  const limit = service.balancer && policyTraits(service.balancer).limit
  return { perServer: limit?.perServer(countServing(service)) ?? Infinity, queues: limit?.queues ?? false }
}

/** Each instance of a balancer has the whole limit. */
const allowedSlots = (service: Service): number =>
  limitOfBalancer(service).perServer * (service.balancer?.instances ?? 1)

/** The requests that the most limited member works on at once. */
export const usableSlots = (service: Service): number => Math.min(service.concurrency, allowedSlots(service))

/** The same for all members that serve at one time. A policy may give the smallest as many requests as the others, so each counts as that. */
export const servingSlots = (service: Service): number => usableSlots(service) * countServing(service)

/** By this factor the service has more slots, if its policy makes use of the larger members. */
export function gainByLargerMembers(service: Service): number {
  if (service.slots === undefined) return 1
  const usable = service.slots.map(slots => Math.min(slots, allowedSlots(service)))
  return sum(usable) / (usable.length * usableSlots(service))
}

/** The most requests that wait for one member. If they reach the limit of a proxy first, only their timeouts end its queue. */
export function longestQueue(service: Service): number {
  const { perServer, queues } = limitOfBalancer(service)
  return queues && perServer <= Math.max(service.concurrency, ...(service.slots ?? [])) + service.queue
    ? Infinity
    : service.queue
}
