import type { Interval as Estimate } from '../../base/statistics/index.js'
import type { MonthlyDowntime } from './monthly-downtime.js'

/** Calendar months or years of all trials, and those whose availability was below the objective. */
export interface PeriodsBroken {
  /** Number over all trials. */
  readonly total: number
  /** Number below the objective. */
  readonly broken: number
  /** Unavailability that the objective allows. */
  readonly objective: number
  /** `broken` over `total`. */
  readonly share: Estimate
}

/** The months of a workload by its failed requests, or those of a workload or service by its bad minutes. */
export interface SlaResult {
  /** A minute is bad if at least this share fails in it. Absent where requests are counted. */
  readonly errorShare?: number
  /** The share that its target allows; null without a target. */
  readonly objective: number | null
  /** Share of bad minutes, or of failed requests. */
  readonly unavailability: Estimate
  /** Number of stretches of bad minutes over all trials. Absent where requests are counted. */
  readonly stretches?: number
  /** Null without a target, or if a trial has no whole month. */
  readonly months: PeriodsBroken | null
  /** The same for years. */
  readonly years: PeriodsBroken | null
  /** The distribution over months: of the time in bad minutes, or of the share of failed requests. */
  readonly monthly?: MonthlyDowntime
  /** The share in each whole month of a trial, as the mean of all trials. */
  readonly shareByMonth: readonly number[]
}
