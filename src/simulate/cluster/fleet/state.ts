import type { Plain } from '../../../algorithms/protocols/index.js'
import type { ComponentLedger } from '../../tallies/index.js'
import type { SourceIndex } from '../world/indices.js'

declare module '../world/state.js' {
  interface WorldState {
    readonly nodes: NodeState[]
    readonly nodeLedgers: ComponentLedger[]
  }
}

export interface NodeState {
  /** Active fault sources that crashed the node, in the order in which they began. */
  readonly crashes: SourceIndex[]
  readonly pauses: SourceIndex[]
  /** Active fault sources that slow the node down. */
  readonly slows: SourceIndex[]
  readonly stalls: SourceIndex[]
  /** Whether the node has booted and its processes run, or are paused. */
  running: boolean
  /** While the machine is up and its processes are not, the cause that ended them; otherwise -1. */
  haltedBy: number
  /** While its processes shut down, the cause that asked them to; otherwise -1. */
  closingBy: number
  /** Of a slot for a pod: the node that runs the pod, or -1; and whether it is missing from the endpoints. */
  host: number
  unlisted: boolean
  /** Active causes that keep its processes from starting. */
  readonly holds: number[]
  /** While the node boots, the fault source that stopped it; otherwise -1. */
  bootingAfter: SourceIndex
  bootHandle: number
  /** While the node boots, the time at which the boot ends. */
  bootAt: number
  /** Counts stops of the node. An event from before a stop has an older incarnation and is ignored. */
  incarnation: number
  /** Whether the node is running, not paused, and can exchange messages with the clients in both directions. */
  serving: boolean
  /**
   * Microseconds by which faults have stepped the wall clock, and the relative rate error. The wall clock shows
   * `stepped + time + drift * time`.
   */
  stepped: number
  drift: number
  /** When the current or last sync ends, in microseconds with a fraction. */
  thisSync: number
  /** When the next sync ends, which writes everything that waits; 0 while nothing waits. */
  nextSync: number
  /** Events that arrived during a pause, in order. */
  deferred: DeferredEvent[]
  /** Syncs that were due while the disk was stalled, in order. */
  stalled: DeferredEvent[]
}

export interface DeferredEvent {
  readonly kind: number
  readonly target: number
  readonly a: number
  readonly b: number
  readonly payload: Plain | null
}

export function firstNode(): NodeState {
  return {
    crashes: [],
    pauses: [],
    slows: [],
    stalls: [],
    running: false,
    haltedBy: -1,
    closingBy: -1,
    holds: [],
    host: -1,
    unlisted: false,
    bootingAfter: -1,
    bootHandle: -1,
    bootAt: 0,
    incarnation: 0,
    serving: false,
    stepped: 0,
    drift: 0,
    thisSync: 0,
    nextSync: 0,
    deferred: [],
    stalled: [],
  }
}
