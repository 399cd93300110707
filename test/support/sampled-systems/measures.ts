/** What a generated system is asked. Each measure is a figure of which less is better. */
import { percent } from './units.js'

export interface Measure {
  readonly name: string
  /** The target that allows this much, in the unit of a result. */
  target(allowed: number): string
  /** No target can allow this much. */
  readonly limit: number
  /** Targets that define the measure, and are the same in all runs. */
  readonly besides?: readonly string[]
}

/** In microseconds. The upper end of a latency is endless where too few requests lie beyond its quantile. */
const A_DAY = 86_400e6

export const FAILURES: Measure = {
  name: 'failures',
  target: allowed => `request-availability(users) >= ${percent(1 - allowed)}`,
  limit: 1,
}

/** Without a target on failures, the quantile would be endless where many requests fail. Half of them may. */
export const latency = (quantile: string): Measure => ({
  name: 'latency',
  target: allowed => `latency(users, ${quantile}) <= ${Math.round(allowed)}us`,
  limit: A_DAY,
  besides: [FAILURES.target(0.5)],
})

export const minutes = (errorShare: string): Measure => ({
  name: 'minutes',
  target: allowed => `good-minutes(users, ${errorShare}) >= ${percent(1 - allowed)}`,
  limit: 1,
})

/** A month is broken if more than `budget` of its requests fail. */
export const months = (budget: number): Measure => ({
  name: 'months',
  target: allowed => `months-broken(users) <= ${percent(allowed)}`,
  limit: 1,
  besides: [FAILURES.target(budget)],
})

export const anyMeasure = ({ pick }): Measure =>
  pick(FAILURES, FAILURES, FAILURES, latency(pick('p90', 'p99', 'p99.9')), minutes(pick('1%', '5%')))
