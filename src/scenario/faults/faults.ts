import type { Distribution } from '../../base/distributions/index.js'
import type { Hours } from '../../base/units/index.js'
import type { PageWait } from '../monitoring/pagers.js'
import type { ProcessEffect } from '../services/processes.js'
import type { Timetable } from './calendar.js'

/** A fault in the file, scheduled or random. */
export interface Fault {
  readonly id: string
  readonly when:
    | ({ readonly kind: 'at' } & Omit<Timetable, 'planned'>)
    /**
     * Time from the start, or from the end of the last fault, to the next one. With `hours`, a fault `waits` for the
     * next opening, or else equally many faults are spread over them.
     */
    | { readonly kind: 'law'; readonly law: Distribution; readonly hours?: Hours; readonly waits?: true }
  /** Its downtime is maintenance. */
  readonly planned?: true
  /** With `repair`, a distribution with the mean of all its phases together. `repairSteps` gives the exact ones. */
  readonly duration: Distribution
  /** The phases, where the file has them in place of `for`. */
  readonly repair?: Repair
  /** Present if the repair waits for a page. */
  readonly page?: PageWait
  /** Index into `Scenario.crews` of the crew that its repair waits for. Each victim of a shock is a job of its own. */
  readonly crew?: number
  readonly effect: FaultEffect
  /** With a crash, or with errors of a service without nodes: the data is lost, and is back when the fault ends. */
  readonly erases?: true
  /** With `erases`: the time from the damage until it is noticed. The fault begins then, so `when` includes it. */
  readonly noticed?: Distribution
  /** The share of occurrences that happen, below 1. The others take no time. */
  readonly probability?: number
  /**
   * Makes the fault a shock, which strikes some of the nodes of its effect. Each victim has a duration of its own. The
   * time to the next shock counts from the beginning of the last.
   */
  readonly hits?: Victims
}

/** The successive phases of a repair. */
export interface Repair {
  readonly detect: Distribution
  readonly diagnose: Distribution
  readonly repair: Distribution
  readonly restore: Distribution
}

/** Each node with a probability, or so many nodes at random. */
export type Victims =
  { readonly kind: 'each'; readonly probability: number } | { readonly kind: 'count'; readonly count: number }

/**
 * An operator's order at given times, to a service with a replicated log (including proposals) or to a balancer.
 * Members are indices into those of the service.
 */
export interface Operation extends Timetable {
  readonly id: string
  readonly service: number
  readonly order:
    | { readonly kind: 'transfer'; readonly to: number }
    | { readonly kind: 'members'; readonly members: readonly number[] }
    | { readonly kind: 'snapshot' }
    | { readonly kind: 'propose'; readonly value: string; readonly by: number }
    | BalancerOrder
}

/** Orders to a balancer: no further requests, out of service, back to normal; and weights. */
export type BalancerOrder =
  | { readonly kind: 'drain' | 'maintenance' | 'ready'; readonly members: readonly number[] }
  | { readonly kind: 'weight'; readonly weights: readonly { readonly member: number; readonly weight: number }[] }

/** Nodes are indices into `nodes`, and -1 represents the clients. */
export type FaultEffect =
  /** With `leaderOf`, an index into `services`, the current leader of that service is struck, and `nodes` is empty. */
  | { readonly kind: 'crash'; readonly nodes: readonly number[]; readonly leaderOf?: number }
  | { readonly kind: 'power'; readonly domain: number }
  | { readonly kind: 'network'; readonly domain: number }
  | { readonly kind: 'pause'; readonly nodes: readonly number[]; readonly leaderOf?: number }
  | { readonly kind: 'slow'; readonly nodes: readonly number[]; readonly factor: number }
  /** Groups cannot communicate with each other. Nodes in no group can communicate with all. */
  | ({ readonly kind: 'partition'; readonly groups: readonly (readonly number[])[] } & NamedDomains)
  /** Messages from `from` to `to` are lost. The other direction works. */
  | ({ readonly kind: 'one-way'; readonly from: readonly number[]; readonly to: readonly number[] } & NamedDomains)
  /** `both`: the same from `to` to `from`. */
  | ({
      readonly kind: 'loss'
      readonly from: readonly number[]
      readonly to: readonly number[]
      readonly both?: boolean
      readonly loss: number
    } & NamedDomains)
  | ({
      readonly kind: 'delay'
      readonly from: readonly number[]
      readonly to: readonly number[]
      readonly both?: boolean
      readonly by: Distribution
    } & NamedDomains)
  | { readonly kind: 'clock-step'; readonly nodes: readonly number[]; readonly by: number }
  | { readonly kind: 'disk-stall'; readonly nodes: readonly number[] }
  /** A partial outage: the service fails this share of its requests, and no node is down. */
  | { readonly kind: 'errors'; readonly service: number; readonly share: number }
  /** A rollout of pods that never listen. `set` is an index into `Kubernetes.sets`, and `nodes` are its slots. */
  | { readonly kind: 'bad-release'; readonly set: number; readonly nodes: readonly number[] }
  | ProcessEffect

export interface NamedDomains {
  /** For each side of a fault of links, the domains that it names. Absent unless a workload has clients in a domain. */
  readonly domains?: readonly (readonly number[])[]
}
