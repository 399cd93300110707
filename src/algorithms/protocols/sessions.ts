import type { Plain, Session } from './contract.js'

/**
 * Sessions of clients, so that a repeated request is carried out only once (Ongaro's thesis, section 6.3). They are
 * part of the replicated state: members that applied the same entries hold the same sessions, and drop the same ones.
 */
export interface Sessions {
  /** Least recently used first. */
  open: SessionEntry[]
}

export interface SessionEntry {
  readonly client: number
  /** The last request that was carried out, and its result; 0 before the first. */
  readonly sequence: number
  readonly index: number
  readonly result: Plain
}

/**
 * State of a request by its session. `new`: not carried out yet. `repeat`: carried out before, with its answer.
 * `stale`: older than the last request, whose answer the client has. `unknown`: the session is not open.
 */
export type Seen =
  { readonly kind: 'new' | 'stale' | 'unknown' } | { readonly kind: 'repeat'; readonly entry: SessionEntry }

export function newSessions(): Sessions {
  return { open: [] }
}

/**
 * Opens a session, named by the index of the entry that opens it. Above `most` sessions the least recently used one is
 * closed.
 */
export function openSession(sessions: Sessions, index: number, most: number): number {
  sessions.open.push({ client: index, sequence: 0, index, result: null })
  while (sessions.open.length > most) sessions.open.shift()
  return index
}

export function seen(sessions: Sessions, { client, sequence }: Session): Seen {
  const entry = sessions.open.find(one => one.client === client)
  if (entry === undefined) return { kind: 'unknown' }
  if (sequence > entry.sequence) return { kind: 'new' }
  return sequence === entry.sequence && sequence > 0 ? { kind: 'repeat', entry } : { kind: 'stale' }
}

/** Stores the answer to a request. Does nothing for a session that is not open. */
export function remember(sessions: Sessions, { client, sequence }: Session, index: number, result: Plain): void {
  const place = sessions.open.findIndex(one => one.client === client)
  if (place < 0) return
  sessions.open.splice(place, 1)
  sessions.open.push({ client, sequence, index, result })
}
