import type { Moment, Sent } from '../check/space-time.js'

export type Stretch = readonly [from: number, to: number]

/**
 * What pictures of a run are drawn from. Times are in µs from the start of measuring. It is not a versioned format,
 * because a page always carries the code that reads it.
 */
export interface Timeline {
  /** Absent where the service, the trial and the stretch say it all. */
  readonly title?: string
  readonly service: string
  /** 0 for a counterexample, which is drawn step by step. */
  readonly trial: number
  /** The protocol's name for its rounds; empty without a protocol. */
  readonly round: string
  /** The votes that win an election; null unless members announce votes that all count alike. */
  readonly votesNeeded: number | null
  /** The time that is shown as zero. */
  readonly origin: number
  /** Where faults and roles are recorded. */
  readonly holds: Stretch
  /** Where messages, timers and writes are recorded too. */
  readonly detailed: readonly Stretch[]
  /** The outage that begins at the origin; absent for another stretch. */
  readonly outage?: { readonly length: number; readonly censored: boolean; readonly isPartial?: true }
  /** What is shown first. */
  readonly focus: Stretch
  readonly lanes: readonly TimelineLane[]
  /** Number of members that the limit leaves without a lane. */
  readonly hidden: number
  readonly events: readonly TimelineEvent[]
  /** In order of events. The first change of a lane has its whole state. */
  readonly changes: readonly LaneChange[]
  /** Absent if no acknowledged write is lost. */
  readonly losses?: readonly TimelineLoss[]
  /** With `--from` and `--to` this command records another stretch. Empty for a counterexample. */
  readonly command: string
}

/** Acknowledged writes that were lost. */
export interface TimelineLoss {
  /** The lane of the member that acknowledged them, and when it did. */
  readonly lane: number
  readonly during: Stretch
  /** When they were lost. */
  readonly at: number
  readonly writes: number
}

export interface TimelineLane {
  readonly name: string
  /** `host`: a node of Kubernetes. */
  readonly kind: 'service' | 'member' | 'host' | 'domain' | 'clients'
  /** The lane of the service that it stands under. Absent for the first lane and the clients, and in a counterexample. */
  readonly parent?: number
  /** Whether its loss was needed for downtime within the focus. */
  readonly culprit?: boolean
  /** Of a service: the lanes of its member services and its hard dependencies. */
  readonly needs?: readonly number[]
  /** Of a service of services: the lanes of its members. */
  readonly of?: readonly number[]
  /** Of a service without a protocol: what it needs of its members, as in `needs 2 of 4 nodes`. */
  readonly rule?: string
  /** Of a member: its protocol's name for rounds, where that is not the timeline's. */
  readonly round?: string
}

export interface TimelineEvent {
  readonly at: number
  readonly lane: number
  readonly kind: Moment['kind'] | 'vote' | 'broken'
  /** The content of a message, or what happened. */
  readonly text: string
  /** The lane at the other end of a message, or of the candidate of a vote. */
  readonly peer?: number
  readonly fate?: Sent['fate']
  /** Index of the earlier event that directly led to this one. */
  readonly cause?: number
  /** Whether it belongs to the pings and polls that are always under way, and leads to nothing else. */
  readonly routine?: boolean
  /** In a counterexample, the number of its step. Steps that are not drawn leave gaps. */
  readonly step?: number
}

export interface LaneChange extends Partial<LaneState> {
  /** Index of the event from which it holds; -1 from the beginning. */
  readonly event: number
  readonly lane: number
}

/**
 * Lanes of services have `run` alone, and with faults that fail requests also `phase` and `faults`.
 * Members have the fields from `role` on while they run a protocol.
 */
export interface LaneState {
  /** `empty`: a slot without a pod. `partly down`: a service that fails a share of its requests. */
  readonly run: 'up' | 'down' | 'partly down' | 'paused' | 'starting' | 'not ready' | 'stopping' | 'empty'
  /** Of a pod or its node: the state in the words of Kubernetes. Of a service: the share that it fails. */
  readonly phase?: string
  /** Of a member: whether its loss keeps its service down. */
  readonly blamed?: boolean
  /** Labels of the active faults. */
  readonly faults?: readonly string[]
  readonly suspectedBy?: readonly string[]
  /** Those that it cannot exchange messages with. */
  readonly cutFrom?: readonly string[]
  /** Whether it is cut from half of the members or more, or from the clients. */
  readonly cutOff?: boolean
  readonly role?: string
  readonly round?: number
  readonly serving?: boolean
  /** Name of the member that it follows, or empty. */
  readonly leader?: string
  readonly log?: number
  readonly commit?: number
  /** With `replication`: the state of a member's copy, or how many copies a service's writes get. */
  readonly data?: string
  readonly isAtRisk?: boolean
  /** The time since which a member lacks writes; null while it keeps up. */
  readonly position?: number | null
}
