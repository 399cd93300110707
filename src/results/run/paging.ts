/** What a detector of alert rules did in all trials together. Times are in µs. */
export interface PagingResult {
  /** Id of the service that it watches. */
  readonly service: string
  /** The series that its rules read. */
  readonly series: readonly PagerSeries[]
  /** The requests per second that the counters count. */
  readonly rate: number
  /** Whether they are counted in front of the service, or by itself. */
  readonly counters: 'outside' | 'inside'
  /** The downtime in a month that the service's target allows; null without a target. */
  readonly budget: number | null
  /** The alerts that page, in the order of their files. */
  readonly rules: readonly PagingRule[]
  /** The causes of outages, and of other failures whose repair waits for a page. The most frequent is first. */
  readonly causes: readonly PagedCause[]
  /** The alerts that would page, and cannot be evaluated. */
  readonly leftOut: readonly LeftOutAlert[]
  /** The names of the alerts that do not page. */
  readonly tickets: readonly string[]
}

export interface PagerSeries {
  /** `errors`, `good`, `total` or `up`. */
  readonly role: string
  /** Its selector in PromQL. */
  readonly selector: string
  /** False if the scenario names it. */
  readonly inferred: boolean
}

export interface LeftOutAlert {
  /** Name of the alert. */
  readonly name: string
  /** Why it cannot be evaluated. */
  readonly reason: string
}

/** The outages and failures that were noticed by a page. */
export interface PagedIncidents {
  /** Their number, with those that began while a rule that had paged still fired. */
  readonly paged: number
  /** The mean time from their beginning to the page; 0 if there were none. */
  readonly meanDelay: number
  /** The longest such time. */
  readonly longestDelay: number
  /** The mean downtime before the page. */
  readonly meanDowntime: number
}

export interface PagingRule extends PagedIncidents {
  /** Name of the alert. Equal names are numbered. */
  readonly name: string
  /** The notifications in which it was the first new alert. */
  readonly pages: number
  /** Those at which nothing was wrong any more. */
  readonly inVain: number
}

export interface PagedCause extends PagedIncidents {
  /** Its name. Equal nodes and domains are one cause. */
  readonly label: string
  /** Of those that were paged, the ones that began while a rule that had paged still fired. */
  readonly duringPage: number
  /** Those that ended without a page, or lasted to the end of their trial with no page in sight. */
  readonly unpaged: number
  /** The downtime of all those. */
  readonly unpagedDowntime: number
  /** Those that ended without a page within `min-outage`. */
  readonly brief: number
  /** Those that might still have paged when their trial ended. */
  readonly open: number
}
