import { heartbeats, hold, queueing, type Run } from './models.js'
import type { Tables } from './tables.js'

/** One line of the table. */
export interface Figure {
  name: string
  /** As the other side knows it. */
  model: 'hold' | 'mixture' | 'mm1' | 'heartbeats'
  pending: number
  make(tables: Tables): Run
}

/** Events per second of processor time, and their ratio to those of C++ on the same core before and after. */
export interface Round {
  readonly pace: number
  readonly ratio: number
}

export const FIGURES: Figure[] = [
  { name: 'M/M/1 queue, 2 events pending', model: 'mm1', pending: 0, make: queueing },
  ...[100, 10_000, 1_000_000].map(
    (pending): Figure => ({
      name: `${pending.toLocaleString('en')} events pending`,
      model: 'hold',
      pending,
      make: tables => hold(pending, tables.hold),
    }),
  ),
  {
    name: '10,000 pending, due in milliseconds to days',
    model: 'mixture',
    pending: 10_000,
    make: tables => hold(10_000, tables.mixture),
  },
  { name: 'heartbeats among 50 nodes', model: 'heartbeats', pending: 0, make: heartbeats },
]
