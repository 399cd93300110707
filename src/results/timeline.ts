import type { Moment, Sent } from './space-time.js'

export type Stretch = readonly [from: number, to: number]

/**
 * What pictures of a run are drawn from. Times are in µs from the start of measuring. It is not a versioned format,
 * because a page always carries the code that reads it.
 */
export interface Timeline {
  readonly title: string
  readonly service: string
  /** 0 for the story of a check, which is drawn step by step. */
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
  /** What is shown first. */
  readonly focus: Stretch
  readonly lanes: readonly TimelineLane[]
  /** Number of members without a lane. */
  readonly hidden: number
  readonly events: readonly TimelineEvent[]
  /** In order of events. The first change of a lane has its whole state. */
  readonly changes: readonly LaneChange[]
  /** With `--from` and `--to` this command records another stretch. Empty for a story. */
  readonly command: string
}

export interface TimelineLane {
  readonly name: string
  readonly kind: 'service' | 'member' | 'clients'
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
}

export interface LaneChange extends Partial<LaneState> {
  /** Index of the event from which it holds; -1 from the beginning. */
  readonly event: number
  readonly lane: number
}

/** Lanes of services have `run` alone. Members have the fields from `role` on while they run a protocol. */
export interface LaneState {
  /** `empty`: a slot without a pod. */
  readonly run: 'up' | 'down' | 'paused' | 'starting' | 'not ready' | 'stopping' | 'empty'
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
}
