import type { Distribution } from '../../base/distributions/index.js'

/** The arrival process, if it is not Poisson at a constant rate. Times are from the start of measuring. */
export type Arrivals =
  /** Requests at equal intervals. */
  | { readonly kind: 'regular' }
  /** Poisson at the rate of the current phase. Phases have exponential lengths. */
  | { readonly kind: 'phases'; readonly phases: readonly Phase[] }
  /**
   * Poisson at a rate that changes linearly in pieces, each until the next begins. It repeats after `period`, unless
   * that is 0.
   */
  | { readonly kind: 'profile'; readonly pieces: readonly RatePiece[]; readonly period: number }
  /**
   * Requests at these times, with demands, keys and classes if the file has them. They repeat after `every`, unless
   * that is 0.
   */
  | {
      readonly kind: 'replay'
      readonly times: readonly number[]
      readonly work: readonly number[] | null
      readonly keys: readonly string[] | null
      /** The keys before they were numbered. They serve only to find the trials which version 1.4.0 stored. */
      readonly writtenKeys?: readonly string[]
      /** Indices into the classes of the workload. */
      readonly classes?: readonly number[]
      readonly every: number
    }
  /** A number of clients, each of which thinks between an answer and its next request. */
  | { readonly kind: 'clients'; readonly count: number; readonly think: Distribution }

export interface Phase {
  /** Rate in this phase, per second. */
  readonly rate: number
  /** Mean length. */
  readonly mean: number
  /**
   * Weights for the following phase, and the long-run share of time in this one. If absent, phases follow each other in
   * order.
   */
  readonly next?: readonly number[]
  readonly share?: number
}

export interface RatePiece {
  readonly at: number
  /** Rates at its beginning and at its end. */
  readonly rate: number
  readonly end: number
}

export type Keys =
  | { readonly kind: 'uniform'; readonly count: number }
  | { readonly kind: 'zipf'; readonly count: number; readonly exponent: number }
  /** The first `hot` of `count` keys get this share of requests. */
  | { readonly kind: 'hot'; readonly count: number; readonly hot: number; readonly share: number }
  /** A number of visitors at a time, with a mean number of requests each. */
  | { readonly kind: 'sessions'; readonly active: number; readonly requests: number }

export interface RequestClass {
  readonly id: string
  readonly share: number
  /** Null for that of the workload. */
  readonly serviceTime: Distribution | null
}

/** The waits of a client between its attempts, in microseconds. */
export interface BackOff {
  readonly delay: number
  readonly factor: number
  /** Absent for no limit. */
  readonly max?: number
  /** Each wait is shortened by a uniform draw of up to this share. */
  readonly jitter: number
}

/** A token bucket that starts full. Each request adds `share` tokens, and each retry takes one. */
export interface RetryBudget {
  readonly share: number
  /** Maximum number of tokens. */
  readonly burst: number
}

export interface CircuitBreaker {
  /** The share of failed attempts at which it opens. */
  readonly failures: number
  /** The last so many attempts, or microseconds. */
  readonly window: { readonly kind: 'attempts' | 'time'; readonly size: number }
  /** The fewest attempts in the window with which it opens. */
  readonly minimum: number
  readonly openFor: number
  readonly probes: number
}

/** The connections that the clients of a workload hold. The balancer picks a member for each, and not for each request. */
export interface HeldConnections {
  readonly count: number
  /** Absent if a connection stays until something ends it. */
  readonly lifetime?: Distribution
  /** The silence of its member after which a client closes a connection. Absent, it is `timeout`: any timeout closes it. */
  readonly deadAfter?: Distribution | 'never' | 'timeout'
}

/** The most requests that wait at a member, unless its service states a `queue`. */
export const DEFAULT_QUEUE = 100
