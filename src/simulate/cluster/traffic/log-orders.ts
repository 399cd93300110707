import { type Plain, type Reply, type Session, traitsFor } from '../../../algorithms/protocols/index.js'
import type { Service } from '../../../scenario/index.js'
import type { MemberIndex } from '../world/indices.js'

/** A client's message to a member of a service with a replicated log. */
export type Order =
  | { readonly kind: 'read' }
  | { readonly kind: 'write'; readonly session?: Session }
  /** Opens a session, so that a repeated write is carried out once. */
  | { readonly kind: 'open' }

/** Returns the operation that opens a session, or null when the protocol has no sessions. */
export function openingOf({ redundancy }: Service): Plain | null {
  return traitsFor(redundancy)?.opensSession ?? null
}

export function describeOrder(order: Order, serial: number): string {
  return order.kind === 'open' ? 'open a session' : `${order.kind} #${serial}`
}

export function describeReply(reply: Reply, memberName: (member: MemberIndex) => string): string {
  switch (reply.kind) {
    case 'done':
      return 'done'
    case 'redirect':
      return reply.redirect < 0 ? 'no leader' : `redirect to ${memberName(reply.redirect)}`
    case 'refused':
      return `refused: ${reply.why}`
    default:
      return reply.kind
  }
}
