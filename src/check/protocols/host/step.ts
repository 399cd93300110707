import type { Plain, Reply } from '../../../algorithms/protocols/index.js'
import type { ClientOperation, ScheduleStep, StepKind } from '../../../scenario/index.js'

/** A message that was sent. */
export interface Envelope {
  readonly from: number
  readonly to: number
  readonly message: unknown
  readonly at: number
  /** Index of the step that sent it; -1 for the start. */
  readonly origin: number
  /** Tells apart the messages of that step. */
  readonly ordinal: number
  deliveries: number
  /** Its description, and the same without numbers. Both are made when first needed. */
  text: string | null
  shape: string | null
}

/** A step as it is executed. All steps have the same fields, which keeps the host's code monomorphic. */
export interface Step {
  at: number
  /** Its index in the run that executed it. */
  index: number
  readonly kind: StepKind
  readonly member: number
  peer: number
  text: string
  value: number
  session: number
  /** Null for a plain write or read of `KEY`, and for steps of other kinds. */
  operation: ClientOperation | null
  members: readonly number[]
  draws: readonly number[]
  envelope: Envelope | null
}

const none: readonly number[] = []

/** The index of a step that was not executed yet. */
const NEW = -2

export function stepOf(kind: StepKind, member: number, details: Partial<ScheduleStep> = {}): Step {
  const { at = 0, peer = -1, text = '', value = 0, session = 0, operation = null, members = none } = details
  return { at, index: NEW, kind, member, peer, text, value, session, operation, members, draws: none, envelope: null }
}

export function receiving(envelope: Envelope): Step {
  const { to: member, from: peer } = envelope
  return {
    at: 0,
    index: NEW,
    kind: 'receive',
    member,
    peer,
    text: '',
    value: 0,
    session: 0,
    operation: null,
    members: none,
    draws: none,
    envelope,
  }
}

/** What properties are computed from, apart from the status of members. */
export type Observation = { readonly member: number } & (
  | {
      readonly kind: 'asked'
      readonly id: number
      readonly what: 'write' | 'read' | 'order'
      readonly value: number
      readonly operation: ClientOperation | null
    }
  | { readonly kind: 'replied'; readonly id: number; readonly reply: Plain }
  /** `command` is a client's value, 0 for a no-op, or the text of anything else. `count` and `after` are of the machine before. */
  | {
      readonly kind: 'applied'
      readonly index: number
      readonly command: number | string
      /** The keys that a command of a stated workload writes. */
      readonly keys?: readonly string[]
      readonly count: number
      readonly after: number
    }
)

export interface Violation {
  readonly property: string
  readonly message: string
  readonly help?: string
  /** Present if a condition of the module broke the contract, and not its protocol. */
  readonly isOfCondition?: true
}

/** The property that a protocol breaks when it throws or misuses its host. It is always checked. */
export const CONTRACT = 'contract'

/** The property that a Node program breaks with an error that would end its process. It is always checked. */
export const UNCAUGHT_EXCEPTION = 'uncaught-exception'

/** The property that a built-in protocol breaks when a member's state is inconsistent. Like `contract`, it cannot be deselected. */
export const STATE_INVARIANT = 'state-invariant'

/** The answer of an adapter to a kind of request that its binding does not take. */
export const unsupported = (name: string): Reply => ({
  kind: 'refused',
  why: `the binding has no function \`${name}\``,
  isUnsupported: true,
})

export const isUnsupported = (reply: Reply | null): boolean => reply?.kind === 'refused' && reply.isUnsupported === true

/** The key that clients write and read. */
export const KEY = 'x'
