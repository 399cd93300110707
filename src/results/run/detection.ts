import type { QuantileTable } from '../../base/statistics/index.js'
import type { PagingResult } from './paging.js'

export interface DetectionResult {
  /** Id in the file. */
  readonly id: string
  /** Time from a crash to its suspicion. */
  readonly detection: QuantileTable | null
  /** Crashes that ended before they were suspected. */
  readonly undetected: number
  /** Suspicions of nodes that were up. */
  readonly falseSuspicions: number
  /** Time in which observers suspected nodes that were up, summed over pairs and trials. */
  readonly falseSuspicionTime: number
  /** Number of pairs of an observer and a node that it watches. */
  readonly pairs: number
  /** Only of alert rules. Above, a crash is then an incident, a suspicion a page, and a false one a page in vain. */
  readonly paging?: PagingResult
}
