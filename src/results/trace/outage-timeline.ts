import type { CauseShare, PhaseTimes, ScenarioSummary } from '../run/result.js'
import type { ServiceHoursCounted } from '../run/service-hours.js'
import type { TraceLine } from './trace-line.js'

/**
 * One outage from its first fault to its end, as `nines trace` prints it. Times are in µs from the start of measuring.
 */
export interface OutageStory {
  /** Name and version of this format. */
  readonly format: 'nines.trace/1'
  /** The simulated scenario. */
  readonly scenario: ScenarioSummary
  /** Number of the trial. */
  readonly trial: number
  /** Id of the service that was down. */
  readonly service: string
  /** Number of the outage in the trial, from 1 in order of start. */
  readonly outage: number
  /** Number of outages in the trial. */
  readonly outages: number
  /** Present if the service has `hours`. The start and the length of the outage are then those within them. */
  readonly hours?: ServiceHoursCounted
  /** Start of the outage. */
  readonly start: number
  /** Length of the outage. */
  readonly length: number
  /** Whether it was still open at the horizon. */
  readonly censored: boolean
  /** What the service waited for. */
  readonly phases: PhaseTimes
  /** Causes by their downtime, largest first. */
  readonly causes: readonly CauseShare[]
  /** The service, and the dependencies through which it was down. Absent in results of earlier versions. */
  readonly culprits?: readonly Culprit[]
  /** Events in order of time. They may begin before `start`, because an earlier fault can be part of the cause. */
  readonly lines: readonly TraceLine[]
  /** Number of lines beyond the limit, which were left out. */
  readonly omitted: number
  /** The command that reproduces this result. */
  readonly reproduce: string
}

/** A service whose outage was needed for the outage that is traced. */
export interface Culprit {
  /** Id of the service. */
  readonly service: string
  /** Id of the service that depends on it; null for the traced service. */
  readonly neededBy: string | null
  /** Ids of the nodes whose loss took it down. It is empty if the service lost only a dependency, or its leader without a fault. */
  readonly nodes: readonly string[]
}
