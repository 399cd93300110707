import type { PromRule } from '../expression.js'
import type { Labels } from '../labels.js'

/** A series that Prometheus scrapes from the service. */
export interface ScrapedSeries {
  readonly labels: Labels
  /** The requests that a counter counts, or the number of the target whose `up` it is. */
  readonly of: 'errors' | 'good' | 'total' | number
}

export interface PagerConfig {
  /** The alerts that page, and the recording rules that they need. */
  readonly rules: readonly PromRule[]
  readonly series: readonly ScrapedSeries[]
  /** Requests per second. */
  readonly rate: number
  /** `inside`: the service counts its own requests, so it cannot be scraped while all of them fail. */
  readonly counters: 'outside' | 'inside'
  readonly scrapeInterval: number
  readonly evaluationInterval: number
  readonly groupWait: number
  readonly groupInterval: number
}

/** A time of a scrape, and one at which all rules are evaluated. */
export interface PagerOffsets {
  readonly scrape: number
  readonly evaluation: number
}
