import type { Alarm } from '../world/alarm.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'

declare module '../world/state.js' {
  interface WorldState {
    readonly control: Alarm
    readonly restarts: RestartState[]
    readonly replacements: ReplacementState[]
  }
}

export interface RestartState {
  /** Index of its next time. */
  next: number
  readonly waiting: MemberIndex[]
  turns: Turn[]
}

/** The restart of one member. */
export interface Turn {
  readonly member: MemberIndex
  stage: 'switching' | 'leaving' | 'stopping' | 'down' | 'starting' | 'joining' | 'pausing' | 'done'
  /** The earliest end of the stage. */
  until: number
  /** When the balancer learns that the member leaves; -1 once it has, and while the member switches over. */
  drainAt: number
}

export interface ReplacementState {
  readonly service: ServiceIndex
  /** Cause number of its spares. The next one is that of members that are gone but counted. */
  readonly cause: number
  /** For each member, since when it has not served, or -1. */
  readonly lostAt: number[]
  readonly spares: MemberIndex[]
  readonly gone: MemberIndex[]
  /** The change under way, and when the leader is asked next. */
  change: { readonly lost: MemberIndex; readonly voters: readonly MemberIndex[]; askAt: number } | null
}
