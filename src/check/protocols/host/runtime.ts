import type { AnyProtocol } from '../../../algorithms/protocols/index.js'
import type { ScheduleStep } from '../../../scenario/index.js'

// A member of a Node program is a machine, on which processes begin and end. The host's `crash` is that of the machine.
// What happens only to a process or a connection is a step of the kind `timer` with a reserved name.

/** The search can fire these without their being set. Those of `START_LATE` come first in a schedule. */
export const START_LATE = 'start-late'
export const KILL = 'kill-process'
/** From the first until the second, the process may be killed between two synchronous calls that change files. */
export const ARM_KILL = 'arm-kill'
export const DISARM_KILL = 'disarm-kill'
export const RESET = 'reset-connection'
/** The runtime sets these timers. They start the first process of a late member, and the successor of one that ended. */
export const START = 'start-process'
export const RESTART = 'restart-process'

export type ProcessPhase = 'unstarted' | 'running' | 'ended'

/** A step as the program has seen it. */
export interface StepAccount {
  /** What happened, to follow the name of the member; null if the words of the host say it. */
  event: string | null
  /** False for a step that only the runtime has seen, such as an acknowledgement of TCP. */
  isNoticed: boolean
}

/** The places from `from` to before `to` in one direction of one connection. */
export interface StreamPart {
  readonly stream: string
  readonly from: number
  readonly to: number
}

/** Effects that only the checker offers. */
export interface ExitEffects {
  /** The process is about to exit, so conditions get a last look at it. */
  exits?(): void
  /** The program itself reads a clock, so it may have a timeout that no timer shows. */
  timestamp?(): void
}

/** What the adapter of Node programs offers to the search. `S` is the state of a member. */
export interface Runtime<S = unknown> {
  /** Makes the input `start` leave the machine without a process. */
  startLate(state: S): void
  phaseOf(state: S): ProcessPhase
  isKillArmed(state: S): boolean
  /** Whether it has an open connection to another member. */
  isConnected(state: S): boolean
  /** Whether the program has a function for this request of a simulated client. */
  takes(state: S, kind: 'write' | 'read'): boolean
  /** The number of modules that its last process has evaluated. */
  moduleCount(state: S): number
  lastStep(state: S): StepAccount
  /** What a segment of TCP carries; null for any other message, and for a segment that is never sent again. */
  partOfStream(message: unknown): StreamPart | null
  /** What happens at a timer that the program has not set itself, to follow the name of its member; null for its own. */
  timerEvent(name: string): string | null
  /** The remedy for a program that is not deterministic. */
  readonly determinism: string
  /** What no search can bring about. */
  readonly neverSimulated: readonly string[]
}

/** What a step throws for an error that the program has not caught. It has the name and the stack of that error. */
export class UncaughtException extends Error {}

/** Whether a message is one between the sockets of a Node program, whose fields mean nothing to its author. */
export const isPacket = (message: unknown): boolean =>
  typeof message === 'object' && message !== null && '$socket' in message

/** Undefined unless the protocol is a Node program. */
export const runtimeOf = (protocol: AnyProtocol): Runtime | undefined =>
  (protocol as { readonly runtime?: Runtime }).runtime

type NamedStep = Pick<ScheduleStep, 'kind' | 'text' | 'member'>

export const isTimerStep = ({ kind, text }: NamedStep, ...names: readonly string[]): boolean =>
  kind === 'timer' && names.includes(text ?? '')

/** The members that the first steps of a schedule make start late. */
export function lateMembers(steps: readonly NamedStep[]): number[] {
  const end = steps.findIndex(step => !isTimerStep(step, START_LATE))
  return steps.slice(0, end < 0 ? steps.length : end).map(({ member }) => member)
}

/** A second timer of the same purpose has a number after its name. */
export const isRuntimeTimer = ({ runtimeTimers }: AnyProtocol, name: string): boolean =>
  runtimeTimers !== undefined && (runtimeTimers.includes(name) || runtimeTimers.includes(name.replace(/-\d+$/, '')))
