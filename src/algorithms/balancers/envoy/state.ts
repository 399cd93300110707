import type { Roster } from '../generic/roster.js'
import type { Pools } from './breakers.js'
import type { EdfSchedule } from './deadlines.js'
import type { OutlierState } from './outliers.js'

export interface EnvoyState {
  readonly roster: Roster
  readonly outliers: OutlierState
  readonly pools: Pools
  /** µs at which each host came up last; -1 if it was up at the start. */
  readonly upSince: number[]
  /** µs of the last change of a set of hosts or of weights. */
  changedAt: number
  /** The choices made in panic; absent before the first. */
  panics?: number
  /** The position of plain round robin, for each set of hosts (level, health, zone). */
  readonly turns: Record<string, number>
  /** For each set of hosts: its schedule, null if it needs none, and the change of membership for which it was made. */
  readonly schedules: Record<string, { readonly changes: number; readonly schedule: EdfSchedule | null }>
}
