import type { Distribution } from '../base/distributions/index.js'
import type { SolvedService } from './solve/solve.js'

/**
 * What the picture of a scenario and the table of its assumptions are made from. It is not a versioned format, because
 * it is derived from the scenario for every output. Times are in µs.
 */
export interface SystemView {
  readonly name: string
  /** Id of the main service; empty without services. */
  readonly subject: string
  /** Parents come before their children. */
  readonly domains: readonly SystemDomain[]
  readonly nodes: readonly SystemNode[]
  readonly services: readonly SystemService[]
  readonly workloads: readonly SystemWorkload[]
  /** For workloads and calls: the maximum number of retries, and their back-off and budget in words. */
  readonly retries?: readonly {
    readonly id: string
    readonly most: number
    readonly waits: string
    readonly budget: string
  }[]
  /** The people who repair, and the spares of groups of nodes; each absent if there are none. */
  readonly crews?: readonly {
    readonly id: string
    readonly count: number
    readonly hours?: string
    readonly response?: Distribution
    /** Outside these hours it has this response. */
    readonly onCall?: { readonly hours: string; readonly response: Distribution }
  }[]
  readonly spares?: readonly { readonly id: string; readonly count: number; readonly restock: Distribution }[]
  readonly faults: readonly SystemFault[]
  /** The distinct lists of failure modes. Parts that fail in the same ways share one. */
  readonly profiles: readonly (readonly SystemFailure[])[]
}

/** A domain, a node or a pod. */
export interface SystemPart {
  readonly id: string
  /** Index into `profiles`. */
  readonly profile: number
}

export interface SystemDomain extends SystemPart {
  /** region, zone, rack or the author's own word. */
  readonly kind: string
  /** Index of the enclosing domain, or -1. */
  readonly parent: number
}

export interface SystemNode extends SystemPart {
  readonly group: string
  /** Index of its innermost domain, or -1. */
  readonly domain: number
  /** Its role at the start, such as `primary`, or its speed if that is unusual. */
  readonly note?: string
  /** The pods that it runs at the start. */
  readonly pods: readonly SystemPod[]
}

export interface SystemPod extends SystemPart {
  /** Id of its Deployment, ReplicaSet or StatefulSet. */
  readonly group: string
}

export interface SystemService {
  readonly id: string
  /** When it is available: `needs 2 of 4 nodes`, `Raft, 3 members`. */
  readonly rule: string
  /** Its balancer, the controller of its pods, the errors of its members, and the faults that fail its requests. */
  readonly details: readonly string[]
  /** The unavailability that its strictest target allows; null without a target. */
  readonly target: number | null
  /** Indices of its members, or of the nodes that may run its pods. */
  readonly nodes: readonly number[]
  /** Ids of the sets of pods that are its members; absent without any. */
  readonly podSets?: readonly string[]
  /** Present if it is rented. */
  readonly isProvider?: true
  /** How many of its member services may be down; absent if it has none. */
  readonly spareMembers?: number
  /** Indices of the nodes of a primary and its only replica. */
  readonly copies?: readonly [from: number, to: number]
  readonly links: readonly SystemLink[]
  /** Ids of the nodes and domains whose failure alone takes it down. */
  readonly singlePoints: readonly string[]
}

/** A dependency on a service, calls to it, or its being a member. */
export interface SystemLink {
  /** Index into `services`. */
  readonly to: number
  readonly kind: 'hard' | 'partial' | 'soft' | 'call' | 'optional call' | 'fallback' | 'member'
  /** Of a `partial` dependency: the share of the requests that need it. */
  readonly share?: number
}

export interface SystemWorkload {
  readonly id: string
  /** Index into `services`. */
  readonly service: number
  /** Its size: `120/s`, `50 clients`. */
  readonly load: string
}

/** One way in which a part fails. */
export interface SystemFailure {
  /** The last part of the id of its cause. */
  readonly name: string
  /** The kind of fault, as the scenario names it. */
  readonly effect: string
  /** How strong it is, where that varies: `8 times`, `of 5%`. */
  readonly amount: string
  readonly lifetime: Distribution
  /** The share of failures that a monitor announces, how long before, and the mean time between its false alarms. */
  readonly warning?: { readonly share: number; readonly lead: Distribution; readonly falseEvery?: number }
  /** The successive steps that take any time, including the boot. `text` replaces a distribution that is only an estimate. */
  readonly repair: readonly { readonly step: string; readonly law: Distribution; readonly text?: string }[]
  /** What the repair waits for: indices into `crews` and `spares`. */
  readonly crew?: number
  readonly spares?: number
}

/** An entry of `faults`. */
export interface SystemFault extends Pick<SystemFailure, 'effect' | 'amount' | 'crew'> {
  readonly id: string
  /** Ids of what it strikes. It has either nodes, or a domain, or a service, or the sides of links. */
  readonly nodes: readonly string[]
  readonly domains: readonly string[]
  readonly leaderOf: string | null
  /** The service of which it fails a share of requests. */
  readonly service?: string
  /** The phases of its repair that take any time; absent without `repair`. */
  readonly repair?: SystemFailure['repair']
  readonly sides: readonly (readonly string[])[]
  readonly isOneWay: boolean
  /** Its scheduled times, or the time from the end of one to the next. */
  readonly when: readonly number[] | Distribution
  /** The first times and the period, if its times recur. */
  readonly recurs?: { readonly first: readonly number[]; readonly every: number }
  /** The hours in which it may begin, as the scenario has them. */
  readonly hours?: string
  /** The time from the damage until it is noticed, which is when the fault begins. */
  readonly noticed?: Distribution
  /** Present if it is maintenance. */
  readonly planned?: true
  /** The share of its occurrences that happen, if it is below 1. */
  readonly probability?: number
  /** For a shock: the number of its victims, or the probability of each node. */
  readonly hits?: { readonly count: number } | { readonly probability: number }
  /** Null for a fault that takes no time. */
  readonly duration: Distribution | null
}

/** The part of a solved service that colours the picture. */
export type SolvedCauses = Pick<SolvedService, 'id' | 'leftOut' | 'causes'>
