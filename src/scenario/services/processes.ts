import { constant, type Distribution } from '../../base/distributions/index.js'
import type { Timetable } from '../faults/calendar.js'

/** How the processes of a node start and end. Durations are in microseconds. */
export interface ProcessSettings {
  /** Time from a restart until the process serves. */
  readonly start: Distribution
  /** Time from the request to stop until the process exits. It is killed after `grace`. */
  readonly shutdown: Distribution
  readonly grace: number
  readonly supervisor: Supervisor | null
}

/** Restarts a process that died. Successive delays grow by `factor`, from `delay` to `maxDelay`. */
export interface Supervisor {
  /** Whether one restart without a delay comes first. */
  readonly firstAtOnce: boolean
  readonly delay: number
  readonly factor: number
  readonly maxDelay: number
  /** The delays begin again when a process has run for this long. */
  readonly resetAfter: number
  /** The supervisor gives up after `burst` starts within `interval`. */
  readonly startLimit: { readonly burst: number; readonly interval: number } | null
  /** A process that hangs for this long is killed. */
  readonly watchdog: number | null
}

export const usualProcess: ProcessSettings = {
  start: constant(0),
  shutdown: constant(1_000_000),
  grace: 90_000_000,
  supervisor: null,
}

interface Aimed<K> {
  readonly kind: K
  readonly nodes: readonly number[]
  readonly leaderOf?: number
}

/** A fault of all processes of a node, whose kernel lives on. In a crash loop they die `after` each start. */
export type ProcessEffect =
  | Aimed<'kill-process'>
  | Aimed<'stop-process'>
  | Aimed<'hang-process'>
  | (Aimed<'crash-loop'> & { readonly after: number })

export type ProcessFailure = Exclude<ProcessEffect['kind'], 'crash-loop'>

/** Whether this kind of fault strikes processes and leaves their machine up. */
export const strikesProcess = (kind: string): kind is ProcessEffect['kind'] =>
  kind === 'kill-process' || kind === 'stop-process' || kind === 'hang-process' || kind === 'crash-loop'

/** A rolling restart of members of a service, by their places in it. */
export interface Restart extends Timetable {
  readonly id: string
  readonly service: number
  readonly members: readonly number[]
  readonly atOnce: number
  /** Whether the balancer is told that a member leaves and is back. Absent if the file does not say; it is then told. */
  readonly drain?: boolean
  readonly preStop: number
  readonly endpointLag: Distribution
  readonly down: Distribution
  readonly pause: number
}

/** A voter that is lost for `after` is replaced by a spare. Unless it is removed, it still counts towards quorums. */
export interface Replacement {
  readonly after: number
  readonly remove: boolean
}
