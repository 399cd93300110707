import type { Effects, Write } from './contract.js'

/**
 * Writes of a process that are not synced yet, and the messages that wait for them. This keeps the order that figure 2
 * of the Raft paper and Lamport's acceptors need: first stable storage, then the answer.
 */
export interface Outbox<M> {
  /** Token of the last write handed to the disk, and of the last one known to be synced. */
  written: number
  synced: number
  deferred: Deferred<M>[]
}

/**
 * Waits until everything up to `token` is synced: a message for `to`, or, with `to` -1, a step of the process itself,
 * named by `kind`.
 */
export interface Deferred<M> {
  token: number
  to: number
  message: M | null
  kind: string
  /** Term or ballot in which it was deferred, so that an outdated step can be recognised. */
  term: number
  index: number
}

/**
 * Maximum number of replies that wait for the disk. Further ones are dropped, as the network might drop them, so that a
 * stalled disk cannot grow the state. The sender of the request repeats it.
 */
export const MOST_WAITING_REPLIES = 256

export function newOutbox<M>(): Outbox<M> {
  return { written: 0, synced: 0, deferred: [] }
}

export function isSynced<M>(box: Outbox<M>): boolean {
  return box.synced === box.written
}

export function persist<M>(box: Outbox<M>, out: Effects<M>, writes: readonly Write[]): void {
  box.written += 1
  out.persist(box.written, writes)
}

/** Sends a reply when everything written so far is synced, because the reply may depend on any of it. */
export function respond<M>(box: Outbox<M>, out: Effects<M>, to: number, message: M): void {
  if (box.synced === box.written) {
    out.send(to, message)
  } else if (box.deferred.length < MOST_WAITING_REPLIES) {
    box.deferred.push({ token: box.written, to, message, kind: 'send', term: 0, index: 0 })
  }
}

/** Defers a step of the process itself until the last write is synced. */
export function deferOwn<M>(box: Outbox<M>, kind: string, term: number, index: number): void {
  box.deferred.push({ token: box.written, to: -1, message: null, kind, term, index })
}

/**
 * The writes up to `token` are synced. Sends the messages that waited for them, and calls `own` for each deferred step
 * of the process, in order. Such a step may defer further ones, behind later tokens.
 */
export function settle<C, S, M>(
  box: Outbox<M>,
  token: number,
  config: C,
  state: S,
  out: Effects<M>,
  own: (config: C, state: S, out: Effects<M>, step: Deferred<M>) => void,
): void {
  box.synced = token
  const { deferred } = box
  let done = 0
  while (done < deferred.length && deferred[done].token <= token) {
    const step = deferred[done]
    done += 1
    if (step.to >= 0) out.send(step.to, step.message as M)
    else own(config, state, out, step)
  }
  if (done > 0) deferred.splice(0, done)
}
