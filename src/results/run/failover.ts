/** The estimated effect of halving a setting. */
export interface Halving {
  /** Mean time by which a failover becomes shorter. */
  readonly gain: number
  /** Failovers a year whose leader has not stopped; absent if the setting has no effect on them. */
  readonly falseFailovers?: { readonly now: number; readonly halved: number }
}

/** A change in place of half a setting, which its product would refuse or change. */
export interface Lowering extends Halving {
  /** The value nearest to the half that the product takes. `halved` of the false failovers is for this value. */
  readonly value: number
  /** Other durations that must be lowered with it, by their names in the scenario. */
  readonly along: { readonly [setting: string]: number }
}

/** The setting on which the length of a step depends most. */
export interface StepOwner {
  /** Its name in the scenario. */
  readonly setting: string
  /** Its value, or the mean of its distribution. */
  readonly value: number
  /** The unit of `value`. */
  readonly unit: 'duration' | 'count'
  /** Whether that is the default of the setting. Absent in results of earlier versions. */
  readonly isDefault?: boolean
  /** Null without an estimate, and if half of a timeout is not longer than the heartbeat interval. With `lowering` or `isLeast`, the product does not take the half. */
  readonly halving: Halving | null
  /** Absent unless the product does not take the half, but another lower value. */
  readonly lowering?: Lowering
  /** True if the product takes no lower value; otherwise absent. */
  readonly isLeast?: boolean
}

/** The mean and some quantiles of a duration. */
export interface Lengths {
  /** The mean. */
  readonly mean: number
  /** The 5th percentile. */
  readonly p5: number
  /** The median. */
  readonly p50: number
  /** The 95th percentile. */
  readonly p95: number
}

/** One step of all failovers of a service. */
export interface StepResult {
  /** `attach`: replicas attach. `learn`: clients learn of the new leader. */
  readonly step: 'detect' | 'agree' | 'promote' | 'attach' | 'learn'
  /** How long the step took. */
  readonly lengths: Lengths
  /** Null if the step takes the time of messages, syncs and fixed periods. */
  readonly owner: StepOwner | null
}

/** The failovers of a service by step. The means of the steps sum to the mean of the whole. */
export interface FailoverSteps {
  /** From the failure until clients are served again. */
  readonly whole: Lengths
  /** In order, without steps that never took time. */
  readonly steps: readonly StepResult[]
}

/** What failovers did to data, summed over all trials. */
export interface FailoverData {
  /** Writes of a former lock holder that the resource accepted after a write of a later one. */
  readonly staleWrites: number
  /** Such writes that fencing rejected. */
  readonly fencedWrites: number
  /** Promotions of a replica that had missed writes. */
  readonly stalePromotions: number
  /** The minimum time whose writes these replicas had missed. */
  readonly lost: number
}

/** The product that a service models. */
export interface PresetResult {
  /** As the scenario names the preset. */
  readonly name: string
  /** The name of the product. */
  readonly product: string
  /** The version that was recorded; null for a preset without recordings. */
  readonly version: string | null
  /** The kinds of faults that strike the service and follow the product's source, but no recording. Absent if none. */
  readonly unrecorded?: readonly string[]
  /** The kinds of faults that strike the service, and that the preset does not model. Absent if none. */
  readonly notModelled?: readonly string[]
}

/** The warnings of a service's members and what it did about them, summed over all trials. */
export interface WarningCounts {
  /** Warnings of real failures. */
  readonly announced: number
  /** Warnings that no failure followed. */
  readonly falseAlarms: number
  /** Changes of the primary or leader because of either, with the failbacks after them. */
  readonly handOvers: number
  /** Times that a serving member was taken out of its balancer. */
  readonly drains: number
}
