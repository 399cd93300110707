import { sum } from '../numerics/index.js'
import type { Measure } from '../scenario/index.js'
import { SECOND } from '../units/index.js'
import type { Contender } from './contender.js'
import { failuresOf } from './measures.js'

/** Chance leaves the number of arrivals within this many standard deviations. */
const CHANCE = 4
/** Some requests are on their way at any time. */
const USUAL = 0.01

/**
 * The share of requests that still waited when the trials ended; 0 unless it is clearly above the usual. They count
 * neither as failed nor as slow. So a time-out near the horizon hides a server that never answers.
 */
export function unfinishedShare({ scenario, evidence }: Contender, { metric, subject }: Measure): number {
  if (metric !== 'latency' && metric !== 'request-availability') return 0
  const { rate, arrivals, caller } = scenario.workloads.find(({ id }) => id === subject)!
  // Only for these is the number of arrivals known.
  if (caller !== undefined || (arrivals !== undefined && arrivals.kind !== 'regular')) return 0
  const { observations } = evidence(failuresOf(subject))
  const expected = (observations.length * rate * scenario.horizon) / SECOND
  const missing = expected - sum(observations.map(([, requests]) => requests))
  return missing > USUAL * expected + CHANCE * Math.sqrt(expected) ? missing / expected : 0
}
