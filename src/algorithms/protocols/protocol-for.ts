import { builtIn } from './built-in.js'
import type { AnyBuiltInProtocol } from './built-in-protocol.js'
import type { Protocol } from './contract.js'
import { ownProtocol, traitsOfOwn } from './own-protocol.js'
import { type NoteTexts, type TraceTexts, usualNotes } from './trace-texts.js'
import type { Traits } from './traits.js'

/** What a service runs, as a scenario states it. `name` is that of a user's protocol. */
interface Redundancy {
  readonly kind: string
  readonly name?: string
}

/** A protocol for callers that know neither its configuration nor its state. */
export type AnyProtocol = Protocol<unknown, unknown, unknown>

const known: { readonly [kind: string]: AnyBuiltInProtocol | undefined } = builtIn

/** Null for a service without a protocol, and for a user's protocol that was not loaded. */
export function protocolFor({ kind, name = '' }: Redundancy): AnyProtocol | null {
  if (kind === 'own') return (ownProtocol(name)?.protocol as AnyProtocol | undefined) ?? null
  return known[kind]?.protocol ?? null
}

/** Null for a service without a protocol. */
export function traitsFor({ kind, name = '' }: Redundancy): Traits<unknown> | null {
  return kind === 'own' ? traitsOfOwn(name) : (known[kind]?.traits ?? null)
}

/** The texts of a service's protocol. A user's protocol may wrap a built-in one, so it has the note texts of them all. */
export function traceTextsFor({ kind }: Redundancy): TraceTexts & { readonly notes: NoteTexts } {
  // A standby rewords the usual notes, which a user's protocol means in the usual way.
  const described = kind === 'own' ? Object.values(known).filter(one => one !== known['standby']) : [known[kind]]
  const notes = Object.assign({}, usualNotes, ...described.map(one => one?.trace?.notes))
  return { ...known[kind]?.trace, notes }
}

/** The test of the invariants of one process's state; null for a protocol that states none, such as a user's. */
export function stateInvariantsFor({ kind }: Redundancy): NonNullable<AnyBuiltInProtocol['brokenInvariant']> | null {
  return known[kind]?.brokenInvariant ?? null
}
