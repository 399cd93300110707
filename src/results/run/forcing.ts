import type { Interval as Estimate } from '../../base/statistics/index.js'
import type { EqualCauses } from './equal-causes.js'
import type { PhaseTimes } from './phase-times.js'

/** What importance sampling has found of a service. Times are the expected ones in the service's `measured`. */
export interface ForcingResult {
  /** Copies of a trial that ran from a first fault until all was repaired, with further faults forced. */
  readonly sideRuns: number
  /** Outages in a year. */
  readonly outagesPerYear: Estimate
  /** Mean downtime of an outage. */
  readonly meanOutage: number
  /** Expected downtime of all trials together. It need not be whole. */
  readonly downtime: number
  /** The same by phase. */
  readonly phases: PhaseTimes
  /** The same by cause, largest first. */
  readonly causes: readonly ForcedCause[]
  /** Which of `causes` are one cause in a report. */
  readonly equalCauses: readonly EqualCauses[]
  /** Kinds of outages that too few side runs had. The upper ends of the confidence intervals include them. */
  readonly unreached: readonly UnreachedKind[]
}

export interface ForcedCause {
  /** As in the causes of a service. */
  readonly id: string
  /** Readable name. */
  readonly label: string
  /** Downtime that it is expected to cause. */
  readonly downtime: number
}

export interface UnreachedKind {
  /** Readable name: `zone a: power`. */
  readonly label: string
  /** The most that it adds, by formula. */
  readonly unavailability: number
}
