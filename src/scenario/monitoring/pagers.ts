import type { PagerConfig, PagerOffsets } from '../../algorithms/alerts/pager/index.js'

/** A detector whose alert rules watch a service. Among the subjects of metrics, pagers follow the groups of detectors. */
export interface Pager {
  readonly id: string
  /** Index into `services`. */
  readonly service: number
  readonly config: PagerConfig
  /** From the start of measuring. Each trial draws those that are absent. */
  readonly offsets: Partial<PagerOffsets>
  /** The longest time for which a change of the service affects the pages. */
  readonly memory: number
  /** Shorter outages need not page. */
  readonly minOutage: number
  /** The selectors of the series that its rules read. */
  readonly mapping: readonly { readonly role: SeriesRole; readonly selector: string; readonly isInferred: boolean }[]
  /** Alerts that would page, and cannot be evaluated. */
  readonly leftOut: readonly { readonly name: string; readonly reason: string }[]
  /** The names of the alerts that do not page. */
  readonly tickets: readonly string[]
}

export type SeriesRole = 'errors' | 'good' | 'total' | 'up'

/**
 * A repair that waits for a page. Its phase `detect` holds the delays of a failure that has the service to itself. Only
 * formulas and `start: steady` use that distribution.
 */
export interface PageWait {
  /** Index into `Scenario.pagers`. */
  readonly pager: number
  /** Bounds on that delay. `most` is null if the failure may never page by itself. */
  readonly least: number
  readonly most: number | null
  /** Whether it fails requests by itself. */
  readonly isOutage: boolean
}
