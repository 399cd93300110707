import { type Distribution, mean } from '../../base/distributions/index.js'
import type { Hours } from '../../base/units/index.js'

/** People who repair. Each does one job at a time. Of the jobs that are ready, the one that failed first goes first. */
export interface Crew {
  readonly id: string
  readonly count: number
  /** When a job may begin; absent for always. Time 0 is the start of measuring. A job goes on past closing time. */
  readonly hours?: Hours
  /** Time from taking a job until work begins, during which the person is occupied; absent for none. */
  readonly response?: Distribution
  /** Present if it takes jobs at any time, and responds by the hour. `response` is then that at a random time. */
  readonly onCall?: { readonly hours: Hours; readonly within: Distribution; readonly outside: Distribution }
}

/** The responses of a crew on call with the lower and the higher mean. Bounds use them, because the hour is not known. */
export function responsesOf({ within, outside }: NonNullable<Crew['onCall']>): {
  faster: Distribution
  slower: Distribution
} {
  return mean(within) <= mean(outside) ? { faster: within, slower: outside } : { faster: outside, slower: within }
}

/** The spare parts of one group of nodes. Each failure orders one, and each repair takes one. */
export interface SpareStock {
  /** The name of the group. */
  readonly id: string
  /** The number of spares while none is on order. */
  readonly count: number
  /** Time from an order to its delivery. Deliveries are independent. */
  readonly restock: Distribution
}

/** What a repair waits for: indices into `Scenario.crews` and `Scenario.spares`, each absent for nothing. */
export interface RepairNeeds {
  readonly crew?: number
  readonly spares?: number
}

export const mayWait = ({ crew, spares }: RepairNeeds): boolean => crew !== undefined || spares !== undefined
