import type { AnyProtocol, Condition, FaultBudget, Plain, Traits } from '../../algorithms/protocols/index.js'
import type { ReplicationModel } from '../../algorithms/protocols/replication/index.js'
import type { StatedWorkload } from './host/workload.js'

export const faultKinds = [
  'crash',
  'pause',
  'loss',
  'delay',
  'duplicate',
  'reorder',
  'partition',
  'slow-disk',
  'disk-stall',
  'clock-drift',
  'clock-step',
  'membership',
  'false-suspicion',
  'reset',
] as const

export type FaultKind = (typeof faultKinds)[number]

/** What a protocol must do for its clients after faults have ended, and how it behaves without faults. */
export interface FaultFreeBehaviour {
  /** It shows a sign of being a store, whether or not it works as one. */
  readonly isStore: boolean
  /** Its state or its disk depends on the values that clients write. */
  readonly keepsValues: boolean
  /** False if it states that it has no reads of written values. */
  readonly offersReads: boolean
  readonly answersWrites: boolean
  readonly answersReads: boolean
  /** True for a module in which no request has changed a state, or has had any other effect than a refusal. */
  readonly ignoresRequests?: boolean
  /** For a store that does not work even without faults: how its author can state that this is intended. */
  readonly help?: string
  /** By member: whether it applied a write. */
  readonly applies: readonly boolean[]
  /** Steps within one `timeout`. A protocol that polls often and waits long needs longer runs. */
  readonly pace: number
  /** The highest term, which is not 1 where terms contain the number of a member. */
  readonly term: number
}

export type NamedConditions = readonly (readonly [name: string, holds: Condition<unknown, unknown>])[]

/** A protocol in one configuration, with what is done to it and what is required of it. Times are in microseconds. */
export interface Subject {
  readonly protocol: AnyProtocol
  readonly config: unknown
  readonly traits: Traits<unknown>
  readonly names: readonly string[]
  readonly budget: FaultBudget
  readonly faults: ReadonlySet<FaultKind>
  readonly properties: ReadonlySet<string>
  readonly invariants: NamedConditions
  /** The conditions that must come to hold after the faults. */
  readonly eventually: NamedConditions
  /** The conditions that some step of some run must make true. */
  readonly sometimes: NamedConditions
  /** Null unless a module states it. Clients then write and read one register. */
  readonly workload: StatedWorkload | null
  /** Whether a property needs the operations of the clients. They would multiply the states of an exhaustive search. */
  readonly keepsHistory: boolean
  /** The invariants of one member's state, which a built-in protocol states; null where none are asserted. */
  readonly brokenInvariant: ((config: unknown, state: unknown) => string | null) | null
  /** The same for a mutant of a built-in protocol, where they only explain a step that throws; else null. */
  readonly mutatedInvariant: Subject['brokenInvariant']
  readonly behaviour: FaultFreeBehaviour
  /** The order that opens a session; null for none. */
  readonly opensSession: Plain
  /** The silence after which members act. Faults last from a fraction of it to several times as long. */
  readonly timeout: number
  /** The lengths of its timers and declared waits, and the longest of them. */
  readonly waits: readonly number[]
  readonly longestWait: number
  /** The time that a message or a sync takes without faults: a power of ten, far below all time-outs. */
  readonly tick: number
  /** The silence after which the host suspects a peer; 0 for a protocol without a failure detector. */
  readonly silence: number
  /** The user's module, whose code is audited; null for a built-in protocol. */
  readonly module: { readonly file: string; readonly url: string } | null
  /** Of a service whose `replication` is checked; null where its own protocol is. */
  readonly model: ReplicationModel | null
}

/** Whether one value is ever decided, so that an answer may be about the value of another client. */
export const decidesOnce = ({ traits }: Subject): boolean => traits.decisions?.many === false

export const servesClients = ({ behaviour }: Subject): boolean =>
  behaviour.isStore || behaviour.keepsValues || behaviour.answersWrites || behaviour.answersReads

/** Whether reads may miss acknowledged writes. Without a workload, an unclaimed `linearizable` can mean that there are no reads. */
export const allowsStaleReads = ({ traits, workload }: Subject): boolean =>
  traits.staleReads === true || (workload !== null && traits.unclaimed?.['linearizable'] !== undefined)

export const isOwnCondition = ({ invariants, eventually }: Subject, name: string): boolean =>
  invariants.some(([own]) => own === name) || eventually.some(([own]) => own === name)

/** A condition of a module replaces a property of weak consistency that has its name. */
export const checksBuiltIn = (subject: Subject, name: string): boolean =>
  subject.properties.has(name) && !isOwnCondition(subject, name)

/** Whether a message can be lost although its receiver is up. */
export const losesMessages = ({ faults }: Subject): boolean => faults.has('loss') || faults.has('partition')

/** A subject without faults and properties, before anything is known of its times. */
export function plainSubject(
  protocol: AnyProtocol,
  config: unknown,
  traits: Traits<unknown>,
  names: readonly string[],
): Subject {
  return {
    protocol,
    config,
    traits,
    names,
    budget: { down: 0, keeps: 'disk', drift: null },
    faults: new Set(),
    properties: new Set(),
    invariants: [],
    eventually: [],
    sometimes: [],
    workload: null,
    keepsHistory: false,
    brokenInvariant: null,
    mutatedInvariant: null,
    behaviour: {
      isStore: false,
      keepsValues: false,
      offersReads: false,
      answersWrites: false,
      answersReads: false,
      applies: [],
      pace: 0,
      term: 0,
    },
    opensSession: traits.opensCheckedSession ?? traits.opensSession,
    timeout: 1,
    waits: [1],
    longestWait: 1,
    tick: 1,
    silence: 0,
    module: null,
    model: null,
  }
}
