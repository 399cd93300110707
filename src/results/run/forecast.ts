import type { Note } from './result.js'

/**
 * The expected cost and precision of a run, computed before it runs. It does not depend on the wall clock: the
 * command line converts events to time by a short measured probe.
 */
export interface Forecast {
  /** Number of trials of the run. */
  readonly trials: number
  /** Length of a trial. */
  readonly horizon: number
  /** Expected events in one trial. */
  readonly eventsPerTrial: number
  /** Expected outages in one trial of the service that the forecast is about. */
  readonly outagesPerTrial: number
  /** Expected events of the whole run. */
  readonly events: number
  /** Share of the simulated time that is skipped, averaged over the groups; null without groups. */
  readonly leapt: number | null
  /** Expected relative half-width of that service's unavailability at 95%; null if unknown. */
  readonly relativeHalfWidth: number | null
  /**
   * Trials until every service named in a target reaches the requested precision; null without a precision, or if
   * unknown.
   */
  readonly trialsForPrecision: number | null
  /** How the figures were obtained, and what they leave out. */
  readonly method: string
  /** Notes on what is left out, and on what cannot be skipped. */
  readonly notes: readonly Note[]
}
