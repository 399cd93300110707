import type { Scenario } from '../../../scenario/index.js'

/**
 * A scenario with everything computed that stays constant during a trial. A plan is immutable, so all trials share it.
 * Every part declares its fields beside the code that computes them.
 */
export interface Plan {
  readonly scenario: Scenario
  /** The services whose balancers remember more than a sample of requests contains. Empty if all are simulated. */
  readonly forgetful: readonly number[]
  /** Absolute times at which measuring begins and ends. */
  readonly from: number
  readonly to: number
  /** All causes that downtime can be charged to, and for each part the number of its first cause. */
  readonly causes: readonly Cause[]
  readonly firstCause: { readonly [part: string]: number }
  /** The numbers of the causes that are maintenance. */
  readonly plannedCauses: ReadonlySet<number>
  /** Groups of connections that keep messages in order, and for each part the number of its first channel. */
  readonly channels: readonly ChannelName[]
  readonly firstChannel: { readonly [part: string]: number }
}

export interface Cause {
  readonly id: string
  readonly label: string
}

/** The kind and the name of the user of a channel. They are part of the names of its random streams. */
export type ChannelName = readonly [kind: string, id: string]
