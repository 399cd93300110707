import type { HeldConnections } from '../../../scenario/index.js'
import type { WorkloadIndex } from '../world/indices.js'

/** The connections of one workload. */
export interface ConnectionTable {
  readonly all: Connection[]
  /** The index of the connection whose turn it is. */
  next: number
}

/** A place for one connection at a time. Attempts have ascending numbers, which tell on which of those each one was. */
export interface Connection {
  /** Its place in the table. */
  readonly index: number
  /** `opening`: no process has accepted it yet. `lost`: its process has ended, and the client has not heard of it. */
  stage: 'closed' | 'opening' | 'open' | 'lost'
  /** The policy's number for it, which is that of its first attempt; 0 while the place has had no connection. */
  id: number
  /** -1 while it is closed, and between two tries of the balancer. */
  member: number
  /** The number of the first attempt that went to this member. */
  pickedFor: number
  /** The members that the balancer has tried for it, and the time before which it makes no further try. */
  readonly tried: number[]
  repeatsAt: number
  /** The first attempt from this time on replaces it, so its lifetime needs no event. */
  endsAt: number
  /** While it is `lost`, the cause that ended its process; otherwise -1. */
  lostBy: number
  /** With `deadAfter`: the event at which the client gives up on a silent member, or -1. */
  giveUp: number
  /** What a policy hashes. It stands for the address of a client, so later connections in this place have the same. */
  key: number
  /** A policy finds the zone of the client by these two, as for a request. */
  readonly workload: WorkloadIndex
  readonly call: null
}

export function firstConnections({ count }: HeldConnections, workload: WorkloadIndex): ConnectionTable {
  const unused = (_: unknown, index: number): Connection => ({
    index,
    stage: 'closed',
    id: 0,
    member: -1,
    pickedFor: 0,
    tried: [],
    repeatsAt: 0,
    endsAt: Number.MAX_SAFE_INTEGER,
    lostBy: -1,
    giveUp: -1,
    key: 0,
    workload,
    call: null,
  })
  return { all: Array.from({ length: count }, unused), next: 0 }
}
