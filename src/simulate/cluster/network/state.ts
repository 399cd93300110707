import type { Stream } from '../../../base/random/index.js'
import type { LinkClass } from '../../../scenario/index.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { LinkFault } from './link-faults.js'

declare module '../world/state.js' {
  interface WorldState {
    /** Active network faults, in the order in which they began. */
    readonly networkFaults: SourceIndex[]
    /** Arrival time of the last message of each link, by `linkIndex`. */
    readonly lastArrival: { [link: number]: LastArrival }
  }
  interface Tools {
    readonly links: Map<number, LinkState>
    /** Network faults in which each pod is on the side of its node. Cleared when a pod moves. */
    readonly faultsWithPods: Map<SourceIndex, LinkFault>
  }
}

/** A directed link between two endpoints within a channel. */
export interface LinkState {
  /** The result of `linkIndex`. */
  readonly index: number
  readonly from: NodeIndex
  readonly to: NodeIndex
  /** Whether its class never loses, duplicates or reorders a message. */
  readonly reliable: boolean
  /** The latency if it is constant, or -1. */
  readonly latency: number
  /** Its entry in `lastArrival`, or null before the first use. */
  last: LastArrival | null
  /** Index of its link class. */
  readonly number: number
  readonly class: LinkClass
  readonly stream: Stream
  /** Decides the outcome of heartbeats where it is drawn ahead. Created at its first use. */
  beats: Stream | null
}

/** An object, so that a link can refer to it and V8 can write the time in place. */
export interface LastArrival {
  at: number
}
