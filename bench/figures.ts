import { heartbeats, hold, queueing, type Run } from './models.js'
import type { Tables } from './tables.js'

/** One line of the table. */
export interface Figure {
  name: string
  /** As the other side knows it. */
  model: 'hold' | 'mixture' | 'mm1' | 'heartbeats'
  pending: number
  /** Events before the first measurement. */
  warmUp: number
  /** Least ratio to C++ that we want. */
  target: number
  simpy: boolean
  make(tables: Tables): Run
}

function holds(targets: number[]): Figure[] {
  return [100, 10_000, 1_000_000].map((pending, i) => ({
    name: `hold 10^${Math.round(2 * (i + 1))}`,
    model: 'hold' as const,
    pending,
    warmUp: Math.max(2_000_000, 2 * pending),
    target: targets[i],
    simpy: pending <= 10_000,
    make: tables => hold(pending, tables.hold),
  }))
}

const rest = { pending: 0, warmUp: 2_000_000, simpy: true }

export const FIGURES: Figure[] = [
  ...holds([0.8, 1.1, 0.7]),
  {
    ...rest,
    name: 'mixture 10^4',
    model: 'mixture',
    pending: 10_000,
    target: 0.9,
    make: tables => hold(10_000, tables.mixture),
  },
  { ...rest, name: 'M/M/1', model: 'mm1', target: 0.4, make: queueing },
  { ...rest, name: 'heartbeats of 50', model: 'heartbeats', target: 0.9, make: heartbeats },
]
