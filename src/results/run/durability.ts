import type { Interval as Estimate, QuantileTable } from '../../base/statistics/index.js'
import type { Advice } from '../solve/advice.js'
import type { CausingFault } from './equal-causes.js'

/** When the data of a service counts as lost. */
export interface DataLayout {
  /** Number of pieces of data; 1 without `shards`. */
  readonly shards: number
  /** Number of nodes that hold a copy or a block of each. */
  readonly copies: number
  /** A shard is lost when fewer of them are intact. */
  readonly rebuildFrom: number
  /** Present if a rebuild without a block to spare can also lose data to a sector that it cannot read. */
  readonly hasUnreadableSectors?: true
}

/** The chance of a loss by formulas, with bounds for the true one. */
export interface BoundedLoss {
  /** The estimate. */
  readonly value: number
  /** The lower bound, equal to `value` if that is exact. */
  readonly low: number
  /** The upper bound; 1 without one. */
  readonly high: number
}

/** A kind of erasure that completes losses. Others may have come before it. */
export interface ErasureCause {
  /** What erases, and whom. */
  readonly fault: CausingFault
  /** Its share of the losses. */
  readonly share: number
}

/** The loss of data by erasures, by formulas. */
export interface SolvedDurability extends DataLayout {
  /** The chance of a loss in a year from all new. The durability is 1 minus this. */
  readonly loss: BoundedLoss
  /** What lies between its bounds, as a plural noun; empty if they are equal. */
  readonly because: string
  /** An estimate of the mean time to a loss; absent if erasures come at given times, or parts age. */
  readonly meanTimeToLoss?: number
  /** An estimate of the mean share of shards that are lost in that year. */
  readonly shardsLost: number
  /** The largest first. */
  readonly causes: readonly ErasureCause[]
  /** Present if the estimate misses a target. Its probabilities are chances of a loss. */
  readonly advice?: Advice
}

/** The loss of data by erasures, in trials. */
export interface DurabilityResult extends DataLayout {
  /** The chance of a loss in a year from all new; null if no trial began such a year. */
  readonly loss: Estimate | null
  /** Present if `loss` and `causes` come from importance sampling: the number of its side runs. */
  readonly sideRuns?: number
  /** Number of such years in the trials. */
  readonly years: number
  /** Number of them with a loss. */
  readonly yearsWithLoss: number
  /** Number of them that the horizon cut short while data could still be lost. */
  readonly censored: number
  /** Number of losses in all trials, also outside those years. A trial goes on as if a backup had been restored. */
  readonly losses: number
  /** The mean share of the shards that one loss took; 0 without a loss. */
  readonly shardsPerLoss: number
  /** The largest first. */
  readonly causes: readonly ErasureCause[]
  /** What `nines solve` finds; present if a target asks, and there is a formula. It decides no verdict of a run. */
  readonly solved?: SolvedDurability
  /** Present if the service has a `backup`. */
  readonly restores?: RestoresResult
}

/** The restores of a service from its backup, in all trials. */
export interface RestoresResult {
  /** The time between two copies. */
  readonly every: number
  /** The mean time for which damage goes unnoticed, of the fault with the longest; absent without `noticed`. */
  readonly noticed?: number
  /** The time from the restored copy to the loss; null without a restore. */
  readonly rpo: QuantileTable | null
  /** The time from the loss to the end of the restore; null without one. */
  readonly rto: QuantileTable | null
  /** The writes that restores lose in a year; null without a rate of writes. */
  readonly lostWrites: Estimate | null
}
