import type { HistoryEvent } from '../../../src/check/histories/index.js'
import { apply, type Call, type Kind, type Store } from './sequential.js'

export interface Timed {
  readonly call: Call
  /** Positions of events, from 1. */
  readonly start: number
  readonly end: number
  /** The result as JSON; null if any result will do. */
  readonly result: string | null
}

export function timed(events: readonly HistoryEvent[]): Timed[] {
  return events.flatMap((call, i) => {
    const j = events.findIndex((other, at) => at > i && other.process === call.process)
    if (call.type !== 'invoke' || events[j]?.type === 'fail') return []
    const ok = events[j]?.type === 'ok'
    return [
      {
        call: call as Call,
        start: i + 1,
        end: ok ? j + 1 : Infinity,
        result: ok ? JSON.stringify(events[j].value) : null,
      },
    ]
  })
}

export const firstReturn = (left: readonly Timed[]): number => Math.min(...left.map(({ end }) => end))

/** The store after an operation; null if real time or its result forbids that it comes next. */
export function after(kind: Kind, store: Store, left: readonly Timed[], { call, start, result }: Timed): Store | null {
  const next = start < firstReturn(left) ? apply(kind, store, call) : null
  return next !== null && (result === null || result === JSON.stringify(next.value)) ? next.store : null
}

/** Tries every order. Returns the first return that none explains, or Infinity for a linearizable history. */
export function bruteForce(kind: Kind, left: readonly Timed[], store: Store = {}): number {
  let furthest = firstReturn(left)
  for (const operation of left) {
    const next = furthest === Infinity ? null : after(kind, store, left, operation)
    if (next !== null)
      furthest = Math.max(
        furthest,
        bruteForce(
          kind,
          left.filter(other => other !== operation),
          next,
        ),
      )
  }
  return furthest
}
