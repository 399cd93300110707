import type { Distribution } from '../../../../base/distributions/index.js'
import type { Stream } from '../../../../base/random/index.js'
import type { FaultCycle } from './ageing-groups.js'

/**
 * The state of a group of fault sources at one moment. Times are in microseconds. Members have the numbers they have in
 * the group.
 */
export interface InitialState {
  /** The active member or -1, its repair step, and the remaining time of that step. */
  active: number
  step: number
  rest: number
  /** The remaining time of a boot or 0, and the fault source before the boot. */
  boot: number
  after: number
  /** The remaining lifetime of each member. */
  readonly left: number[]
}

/** An interval before the start (time 0) in which a fault was active, or the node booted after it. */
export interface DownInterval {
  readonly source: number
  readonly from: number
  /** Infinity when the interval lasts beyond the start. */
  readonly to: number
}

/** A member of a group, with the random stream for this part of its past. */
export interface GroupMember extends FaultCycle {
  readonly stream: Stream
}

/** The boot time of a node, with the random stream for this part of its past. */
export interface BootTimes {
  readonly law: Distribution
  readonly stream: Stream
}
