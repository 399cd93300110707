import { record } from '../../base/statistics/index.js'
import type { DetectionTally } from './detection.js'

/**
 * What became of an outage, or of a failure that waits for a page.
 *
 * - `paged`: a page came while it lasted.
 * - `during`: it began while a rule that had paged still fired.
 * - `ended`: it was over before any page, and `brief` if it was also too short to count.
 * - `never`: it lasted to the end of the trial, and no rule was going to page.
 * - `open`: it lasted to the end of the trial, and might still have paged.
 */
export type PageOutcome = 'paged' | 'during' | 'ended' | 'brief' | 'never' | 'open'

/** The incidents with one cause, outcome and rule. */
export interface IncidentTally {
  readonly cause: number
  readonly outcome: PageOutcome
  /** Counts the alerting rules; -1 without a page. */
  readonly rule: number
  count: number
  /** The sum and the maximum of the times until the page, or else of their lengths. */
  time: number
  longest: number
  /** The downtime within those times. */
  downtime: number
}

export interface PagingTally {
  readonly incidents: IncidentTally[]
  /** For each alerting rule: its pages, and those at which nothing was wrong. */
  readonly rules: { pages: number; inVain: number }[]
  /** The causes whose repairs waited at the end for a page that no rule was going to send. */
  readonly unrepaired: number[]
  /** Outages that ended so soon after their page that other times of scrapes and evaluations might have missed them. */
  closeCalls: number
}

export type Incident = Pick<IncidentTally, 'cause' | 'outcome' | 'rule' | 'time' | 'downtime'>

export function countIncident(detection: DetectionTally, { incidents }: PagingTally, incident: Incident): void {
  const { cause, outcome, rule, time, downtime } = incident
  let tally = incidents.find(one => one.cause === cause && one.outcome === outcome && one.rule === rule)
  if (tally === undefined)
    incidents.push((tally = { cause, outcome, rule, count: 0, time: 0, longest: 0, downtime: 0 }))
  tally.count++
  tally.time += time
  tally.longest = Math.max(tally.longest, time)
  tally.downtime += Math.round(downtime)
  if (rule >= 0) record(detection.detection, time)
  else if (outcome === 'open') detection.open++
  else if (outcome !== 'brief') detection.undetected++
}
