import type { Stream } from '../../base/random/index.js'

/** What a plain rule knows about a backend. */
export interface Backend {
  /** Relative weight, a positive whole number. */
  readonly weight: number
  /** False while health checks consider it down, or while it is drained. */
  readonly eligible: boolean
  /** Requests in flight at this backend, as this balancer counts them. */
  readonly inFlight: number
}

/**
 * A plain rule. Its state is plain data, which the host owns. `pick` returns the index of the chosen backend, or -1 if
 * none is eligible.
 */
export interface Balancer<S> {
  readonly name: string
  init(backends: number): S
  /** `key` is the request's hash key, an unsigned 32-bit integer. */
  pick(state: S, backends: readonly Backend[], key: number, stream: Stream): number
}

/** The settings of a server that all policies share. Products add their own. */
export interface ServerConfig {
  /** The text that represents the server in hashes: `host:port`, as in a configuration file. */
  readonly name: string
  /** Relative weight, a whole number. A server of weight 0 receives no new requests. */
  readonly weight: number
}

/** A request that needs a server. */
export interface Request {
  /** Identifies the request, also in queues and for retries. */
  readonly id: number
  /** µs of the policy's clock, which never goes back. */
  readonly now: number
  /** The input of a hash policy (a header, a cookie, a path); null if the request has none. */
  readonly key: string | null
  /** The client's address: 4 or 16 bytes. */
  readonly source: readonly number[]
  readonly uri: string
  /** The servers that already received this request, the latest last. */
  readonly tried: readonly number[]
  /** Where it comes from; absent if the host does not know the zone of its client. */
  readonly origin?: RequestOrigin | undefined
}

/** Policies that keep requests in their zone use this where their configuration is silent. */
export interface RequestOrigin {
  readonly zone: string
  /** The requests of all clients by zone, in any unit. */
  readonly clients: Readonly<Record<string, number>>
}

/**
 * The answer to a request for a server. The request is sent to `server`. Or it waits, in the queue of `server`, or in
 * the common queue where `server` is -1. Or it is refused: `server` is -1 and `wait` is false.
 */
export interface Choice {
  readonly server: number
  readonly wait: boolean
  /** Present if it waits before the balancer has accepted it, where the timeout of the balancer's queues does not apply. */
  readonly isUnaccepted?: true
}

/** A request that leaves a queue. It counts as sent to `server`. Where that is -1, the request must ask again. */
export interface Release {
  readonly id: number
  readonly server: number
}

/**
 * The end of an attempt. Every outcome except `ok` is a failure of the server. `status` is an HTTP status, or 0
 * without an answer.
 */
export interface Ending {
  readonly outcome: 'ok' | 'refused' | 'timeout' | 'reset'
  readonly status: number
  /** µs from sending to the end. */
  readonly latency: number
}

/** The load that a server reports, with an answer or to a probe. */
export interface LoadReport {
  /** Requests in flight at the server, from all clients. */
  readonly inFlight: number
  /** The server's estimate of its present latency, µs. */
  readonly latency: number
  /** The share of its capacity in use. */
  readonly utilization: number
  /** Requests a second. */
  readonly rate: number
  /** Errors a second. */
  readonly errors: number
}

/** An event that the host reports to the policy. Times are µs of its clock, which never goes back. */
export type PolicyEvent =
  /** The request of the last `pick` was sent. Reported before the next `pick`. */
  | { readonly kind: 'sent'; readonly server: number; readonly id: number; readonly now: number }
  /** An attempt ended. With `again` the request will ask for another server. */
  | {
      readonly kind: 'ended'
      readonly server: number
      readonly id: number
      readonly now: number
      readonly ending: Ending
      readonly again: boolean
      /** Present if the client has left, and the proxy still waits for the server. A `gone` follows when that ends. */
      readonly isAwaited?: true
    }
  /** A request ended that was not sent: it left a queue, or was refused. */
  | { readonly kind: 'gone'; readonly id: number; readonly now: number }
  /**
   * A health check changed whether the server may be chosen. With `membership`, service discovery added the server or
   * removed it, as Kubernetes does with a pod. A removed server does not count at all, and an added one has no history.
   * Neither ends an operator's order.
   */
  | { readonly kind: 'up' | 'down'; readonly server: number; readonly now: number; readonly membership?: true }
  /**
   * An operator's order: `drain` stops new requests, `maintenance` takes the server out of service, and `ready` ends
   * both.
   */
  | { readonly kind: 'drain' | 'maintenance' | 'ready'; readonly server: number; readonly now: number }
  | { readonly kind: 'weight'; readonly server: number; readonly weight: number; readonly now: number }
  /** A report came with the answer to the request `id`, or to a probe of this `instance` of the balancer. */
  | {
      readonly kind: 'load'
      readonly server: number
      readonly report: LoadReport
      readonly now: number
      readonly id?: number
      readonly instance?: number
    }
  /** Only time has passed. */
  | { readonly kind: 'clock'; readonly now: number }

/** The decision about a failed attempt: repeat it after `delay` µs, or let the request fail. */
export interface Retry {
  readonly again: boolean
  readonly delay: number
}

/**
 * A policy that chooses servers: a deterministic state machine. Its state is plain data that can be written as JSON.
 * Random numbers come only from the stream that is passed, and time comes with every call. Data that can be computed
 * from the state (a ring, a table) is cached outside of it.
 */
export interface Policy<C, S> {
  readonly name: string
  init(config: C): S
  pick(config: C, state: S, request: Request, stream: Stream): Choice
  /**
   * In place of `pick`, for a request whose cookie names a server. Returns null if the policy takes that server to be down.
   * The host then calls `pick`.
   */
  keep?(config: C, state: S, request: Request, server: number, stream: Stream): Choice | null
  /** Returns the requests that leave a queue because of this event. */
  tell(config: C, state: S, event: PolicyEvent): readonly Release[]
  /**
   * Whether a failed attempt is repeated; called before `ended` is reported. Absent if the product leaves retries to
   * others.
   */
  retry?(config: C, state: S, request: Request, ending: Ending): Retry
  /** For a balancer of connections: the server has accepted one. It is reported as `ended` only when it closes. */
  connected?(state: S, server: number, id: number): void
  /** For a client that keeps a connection to each server: the server has closed its port, or listens again. */
  listening?(state: S, server: number, listens: boolean): void
  /**
   * The latest time, in µs, at which the policy needs a `clock` event. Absent or Infinity if time alone changes
   * nothing.
   */
  due?(state: S): number
  /**
   * Called first, for a policy that works in intervals. `share` of its current interval has passed when the simulation
   * begins.
   */
  begun?(config: C, state: S, share: number): void
  /** How often outlier detection has ejected a server so far; null if it is off. */
  ejections?(config: C, state: S): number | null
  /** How many choices the policy has made in panic so far, that is without regard to the health of its servers. */
  panics?(state: S): number
  /**
   * The servers to probe at this moment; called after every `pick` and `tell`. Each probe is returned once. The host
   * sends the probes and reports the answers as `load`. The stream serves only these draws.
   */
  probes?(config: C, state: S, stream: Stream): readonly number[]
}

/** Whether service discovery has added a server. */
export const isJoining = (
  event: PolicyEvent,
): event is Extract<PolicyEvent, { kind: 'up' | 'down' }> & { kind: 'up' } =>
  event.kind === 'up' && event.membership === true

/** No request leaves a queue. */
export const noReleases: readonly Release[] = Object.freeze([])

/** There is no server, and the request does not wait. */
export const refused: Choice = Object.freeze({ server: -1, wait: false })
