import { SECOND } from '../../../base/units/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { maySample } from './fidelity.js'

/** Trials that are about to run, so that a program can say how long they will take. */
export interface PlannedWork {
  readonly trials: number
  /** The events of all of them, and whether that is an estimate or a bound. */
  readonly events: number
  readonly bound: 'about' | 'least' | 'most'
  /** The trials that follow at most before the usual number is reached, if these leave a target inconclusive. */
  readonly later?: number
  /** Whether earlier trials have left the question open. */
  readonly isFurther?: boolean
  /** Whether sampled traffic would save most of the work. */
  readonly maySample?: boolean
  /** Present if these are the short simulations of a sample of requests, which follow the trials. */
  readonly isSample?: true
}

/** The work after the trials of a study. */
export type Stage = 'side-runs' | 'sample' | 'result'

/** With fewer requests in a trial, a sample saves little. */
const MANY_REQUESTS = 1e6

/** The mean number of requests that clients make in a trial. */
export const countRequests = ({ workloads, horizon }: Scenario): number =>
  (workloads.reduce((all, { rate, caller }) => all + (caller === undefined ? rate : 0), 0) * horizon) / SECOND

export const gainsBySampling = (scenario: Scenario): boolean =>
  countRequests(scenario) >= MANY_REQUESTS && maySample(scenario)
