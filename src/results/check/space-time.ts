import type { ScenarioSummary } from '../run/result.js'
import type { ServiceLayout } from '../run/service-layout.js'

/**
 * What the members of a service did in an interval of one trial, as `nines trace --from --to` prints it. Times are in
 * µs from the start of measuring, and negative in the warm-up. A lane is an index into `lanes`.
 */
export interface SpaceTime {
  /** Name and version of this format. */
  readonly format: 'nines.space-time/1'
  /** Version of nines. */
  readonly version: string
  /** The simulated scenario. */
  readonly scenario: ScenarioSummary
  /** Number of the trial. */
  readonly trial: number
  /** Id of the service. */
  readonly service: string
  /** Readable kind: `raft of 3`. */
  readonly kind: string
  /** The same as data; absent for a service without members. */
  readonly layout?: ServiceLayout
  /** The protocol's name for its rounds: term, ballot, epoch, view; empty without a protocol. */
  readonly round: string
  /** Beginning of the interval. */
  readonly from: number
  /** End of the interval. */
  readonly to: number
  /** The members in order. The clients come last if any of them acts. */
  readonly lanes: readonly Lane[]
  /** Whether the service is up at the beginning of the interval. */
  readonly up: boolean
  /** Faults that are active at the beginning of the interval. */
  readonly faults: readonly { readonly label: string; readonly since: number }[]
  /** What happened, in order. */
  readonly moments: readonly Moment[]
  /** End of the recorded part: `to`, unless too much happened. */
  readonly told: number
  /** The command that reproduces this result. */
  readonly reproduce: string
}

export interface Lane {
  /** Id of the node; empty for clients. */
  readonly id: string
  /** Whether the lane belongs to a member or to the clients. */
  readonly kind: 'member' | 'clients'
  /** State of a member at the beginning of the interval; null for clients, and while the member does not run. */
  readonly first: { readonly role: string; readonly round: number; readonly serving: boolean } | null
}

export type Moment = Sent | Arrived | Happened

/** A message is sent. Its fate is recorded; `under way` means that it arrives after the recorded part. */
export interface Sent {
  /** Always `send`. */
  readonly kind: 'send'
  /** Time of sending. */
  readonly at: number
  /** Lane of the sender. */
  readonly lane: number
  /** Lane of the receiver. */
  readonly to: number
  /** Number of the message, which its arrival repeats. */
  readonly message: number
  /** Content of the message. */
  readonly text: string
  /** Fate of the message. */
  readonly fate: 'arrives' | 'lost' | 'cut' | 'down' | 'held' | 'under way'
  /** Time of arrival; null unless it arrives in the recorded part. */
  readonly arrives: number | null
}

/** A message is received (`receive`), waits for a paused receiver (`held`), or is dropped (`dropped`). */
export interface Arrived {
  /** What happens to the message at its receiver. */
  readonly kind: 'receive' | 'held' | 'dropped'
  /** Time of the event. */
  readonly at: number
  /** Lane of the receiver. */
  readonly lane: number
  /** Lane of the sender. */
  readonly from: number
  /** Number of the message; null if it was sent before the interval. */
  readonly message: number | null
  /** Content of the message. */
  readonly text: string
  /** Why a message was dropped: the receiver was down, or the connection was cut at its arrival; otherwise null. */
  readonly why: 'down' | 'cut' | null
}

/** Any other event: of a member, or with lane -1 of a fault, the service itself, a dependency or another node. */
export interface Happened {
  /** Kind of event. */
  readonly kind: PolicyEvent
  /** Time of the event. */
  readonly at: number
  /** Lane of the member, or -1. */
  readonly lane: number
  /** Readable text. */
  readonly text: string
}

export const events = [
  'timer',
  'status',
  'synced',
  'commit',
  'apply',
  'suspect',
  'trust',
  'note',
  'stop',
  'start',
  'fault',
  'repair',
  'down',
  'up',
] as const
export type PolicyEvent = (typeof events)[number]
