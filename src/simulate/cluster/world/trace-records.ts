/**
 * The records that the simulated world writes into a trace. `--trace` prints kinds and fields as they are, so their
 * names are an interface.
 */
import type { TraceRecord } from '../../kernel/index.js'

/** Nodes and services are named by their ids. The name of a client is empty. */
type OfService = { service: string }
type Arrival = OfService & { from: string; message: string }
/** A process names its service. A detector and a health check do not. */
type Opinion = { service?: string; of: string }
type NoFields = Record<never, never>

/** The fields of each kind of record at the level `story`. */
type TimelineFields = {
  /** `victims`: the nodes that a shock strikes, by name or by number. */
  fault: { step: string; victims?: string }
  'repair-step': { step: string }
  /** A repair waits for a crew or a spare, or gets the spare. */
  waits: { said: string }
  repaired: NoFields
  /** The processes of a node. */
  stopped: NoFields
  started: NoFields
  /** A service. */
  down: NoFields
  up: NoFields
  /** It fails this share of its requests. */
  partial: { share: number }
  suspect: Opinion
  trust: Opinion
  /** A rule of the pager that watches a service. */
  alert: OfService & { alert: string; state: 'pending' | 'firing' | 'resolved' | 'page' }
  /** The progress of an operator's order. */
  operation: OfService & { said: string }
  /** What a supervisor or a controller does to a node. */
  managed: { said: string }
  /**
   * A member of a service with `replication` and a primary, at every change of `state` or `inSet`. A `streaming` one
   * gets each write after `lag`. One that is `behind`, or `copying` for the time of `resync`, has the writes up to the
   * time `since`; that is -1 for the others. `inSet`: whether it is in the in-sync set.
   */
  replica: OfService & { state: 'primary' | 'streaming' | 'behind' | 'copying'; inSet: boolean; since: number }
  /** Such a service, at every change of what its primary does with writes, or of the `copies` that it waits for. */
  writes: OfService & { mode: 'acknowledges' | 'stalls' | 'refuses' | 'absent'; copies: number; acks: number }
  /**
   * It loses the writes that member `of` acknowledged between the times `from` and `to`, during `window` of that time.
   * `writes` is their expected number.
   */
  'writes-lost': OfService & { of: string; writes: number; window: number; from: number; to: number }
  /**
   * Without a primary, a `replica` is `behind` while a coordinator does not reach it. When it is back, it gets the
   * writes of the time `delivered` from hints, and lacks those of the time `missed`.
   */
  hints: OfService & { delivered: number; missed: number }
  /** Members that took writes apart for `window` meet. `keys` is the expected number that both sides wrote. */
  conflicts: OfService & { keys: number; window: number }
}

/** The fields of each kind of record at the level `detail`. */
type DetailFields = {
  send: OfService & { to: string; message: string } & ({ arrives: number } | { lost: 'cut' | 'lost' })
  receive: Arrival
  /** The message waits for a paused process. */
  held: Arrival
  dropped: Arrival & { why: 'down' | 'cut' }
  timer: OfService & { name: string; cadence: boolean }
  synced: OfService & { writes: string }
  status: OfService & { role: string; term: number; serving: boolean; leader: string }
  follows: OfService & { leader: string }
  commit: OfService & { index: number }
  apply: OfService & { index: number; command: string }
  restore: OfService & { index: number }
  leap: { by: number }
}

/** A protocol chooses the names of its notes. The value is JSON text. */
type NoteFields = OfService & { value: string }

export type RecordFields = TimelineFields & DetailFields
export type RecordKind = keyof RecordFields

/** The records of the given kinds, as a union. */
export type WorldRecord<K extends RecordKind = RecordKind> = {
  [Kind in K]: Omit<TraceRecord, 'what' | 'fields'> & { what: Kind; fields: RecordFields[Kind] }
}[K]

type MessageRecord = WorldRecord<'send' | 'receive' | 'held' | 'dropped'>
type NoteRecord = Omit<TraceRecord, 'fields'> & { fields: NoteFields }

/** The kind of a record with its fields, as arguments. */
type Arguments<Fields> = {
  [K in keyof Fields]: keyof Fields[K] extends never ? [what: K] : [what: K, fields: Fields[K]]
}[keyof Fields]

/** The kernel's `Trace`, restricted to the records above. */
export interface WorldTrace {
  readonly story: boolean
  readonly detail: boolean
  record(time: number, level: 'story', source: string, ...record: Arguments<TimelineFields>): void
  record(time: number, level: 'detail', source: string, ...record: Arguments<DetailFields>): void
  record(time: number, level: 'story', source: string, note: string, fields: NoteFields): void
}

/** Tests only the name of a record. A note may have the same name, as `commit` does. */
export const isKind = <K extends RecordKind>(record: TraceRecord, ...kinds: K[]): record is WorldRecord<K> =>
  kinds.includes(record.what as K)

export const isNote = (record: TraceRecord): record is NoteRecord => 'value' in record.fields

export const isMessage = (record: TraceRecord): record is MessageRecord => 'message' in record.fields

/** Returns the other end of a message: the receiver of one that is sent, the sender of one that arrives. */
export const peerOf = ({ what, fields }: MessageRecord): string => (what === 'send' ? fields.to : fields.from)

/** Returns the id of the service that a record names, if its kind has one. */
export const serviceOfRecord = ({ fields }: TraceRecord): string | undefined => (fields as Partial<OfService>).service
