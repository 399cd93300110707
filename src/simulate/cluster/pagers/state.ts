import type { PagerState, PrometheusPager } from '../../../algorithms/alerts/pager/index.js'
import { alertNamesOf, type Pager } from '../../../scenario/index.js'
import { type DetectionTally, type Incident, openDetection, type PagingTally } from '../../tallies/index.js'
import type { RepairId } from '../faults/waits.js'

declare module '../world/state.js' {
  interface WorldState {
    /** Absent without pagers. */
    readonly pagers?: PagerWatch[]
  }
  interface Tools {
    /** The rules of each pager, bound to its state at their first use. */
    readonly prometheus: (PrometheusPager | undefined)[]
  }
}

export interface PagerWatch {
  /** Null until the service first changes. */
  prometheus: PagerState | null
  /** The failing share and the targets that are down, as Prometheus has been told. */
  share: number
  readonly down: number[]
  /** False until the faults that a trial begins with are in place. Their outages have no known beginning. */
  isCounting: boolean
  /** The current outage, or the last one until it is counted. */
  outage: WatchedOutage | null
  waiting: WaitingRepair[]
  /** The next event of the pager, or -1, and its time. */
  handle: number
  at: number
  readonly detection: DetectionTally
  readonly tally: PagingTally
}

export interface WatchedOutage {
  readonly cause: number
  readonly since: number
  /** Its downtime up to the last change of the share. */
  downtime: number
  changedAt: number
  /** Null until a page is sent for it. */
  noticed: Incident | null
}

export interface WaitingRepair extends RepairId {
  readonly since: number
  /** False if its fault began an outage, or is counted by another victim. */
  isIncident: boolean
}

export const firstWatchOf = (pager: Pager): PagerWatch => ({
  prometheus: null,
  share: 0,
  down: [],
  isCounting: false,
  outage: null,
  waiting: [],
  handle: -1,
  at: 0,
  detection: openDetection(),
  tally: {
    incidents: [],
    rules: alertNamesOf(pager).map(() => ({ pages: 0, inVain: 0 })),
    unrepaired: [],
    closeCalls: 0,
  },
})
