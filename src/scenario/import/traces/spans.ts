/** The little that is kept of each span. */

export type SpanKind = 'server' | 'client' | 'producer' | 'consumer' | 'internal' | 'unstated'

/**
 * How a span ended, from the least telling to the worst.
 *
 * - `unknown` has neither an error nor a status that can be read.
 * - `declined` is a 4xx, or a code with which gRPC blames the client.
 * - `error` may be an outage or a mistake of the client, such as a violated constraint.
 * - `failed` is a 5xx, or a call that is known to have got no answer.
 */
const OUTCOMES = ['unknown', 'ok', 'redirected', 'declined', 'error', 'failed'] as const

export type Outcome = (typeof OUTCOMES)[number]

export const worseOf = (a: Outcome, b: Outcome): Outcome => (OUTCOMES.indexOf(a) > OUTCOMES.indexOf(b) ? a : b)

export const mayBeFailure = (outcome: Outcome): boolean => outcome === 'error' || outcome === 'failed'

export const isError = (outcome: Outcome): boolean => outcome === 'declined' || mayBeFailure(outcome)

/** The process that sent a span. What it does not state is empty. Equal senders are one object. */
export interface Sender {
  readonly name: string
  /** The value of `service.namespace`. */
  readonly group: string
  /** That of Kubernetes. */
  readonly namespace: string
  /** Such as the name of its Deployment. */
  readonly workload: string
  /** Of a sidecar: the name that the mesh has for its application. */
  readonly application: string
  readonly environment: string
  readonly pod: string
  readonly container: string
  readonly host: string
  /** It may stand for a replica, or for one worker process of a replica. */
  readonly instance: string
  readonly hasProcessId: boolean
}

/** What a client span says about the other side. Equal peers are one object. */
export interface Peer {
  readonly kind: 'database' | 'cache' | 'broker' | 'host'
  /** The product, such as `postgresql`; empty if it is not stated. */
  readonly system: string
  /** A name or an IP address in lower case, or empty. */
  readonly host: string
  readonly port: string
  /** The name that the instrumentation gives it, or empty. */
  readonly name: string
  /** The interface of an RPC, or empty. */
  readonly rpc: string
}

export interface TraceSpan {
  readonly id: string
  /** Empty for a root. */
  readonly parent: string
  /** Of a root: the trace and the span that it is linked to. */
  readonly link: readonly [trace: string, span: string] | null
  /** Null if the span names no service. */
  readonly sender: Sender | null
  readonly kind: SpanKind
  /** Microseconds on the clock of its machine; NaN if they are not stated. */
  readonly start: number
  readonly end: number
  readonly outcome: Outcome
  /** Whether its error says that no connection was made, or that it broke. */
  readonly isUnreachable: boolean
  /** Of a span that may serve a request: its route, such as `GET /orders/:id`. It may still have a user's name. */
  readonly route: string
  /** Whether the route is stated, and not made from a path or a name. */
  readonly hasRoute: boolean
  /** Whether `route` is a template or the method of an RPC. Any other may hold values of the request. */
  readonly isRouteDeclared: boolean
  /** What it asks for or serves, or empty. It may have values of the request, so it is compared and never written. */
  readonly operation: string
  /** The interface of an RPC, or empty. */
  readonly rpc: string
  /** Of a span that serves GraphQL: whether it shows that its instrumentation reports the errors inside a 200. */
  readonly graphql: 'reporting' | 'silent' | null
  readonly peer: Peer | null
  /** Whether it reads from a cache. */
  readonly readsCache: boolean
  readonly isProxy: boolean
}

/** The spans of all files. */
export class SpanStore {
  readonly traces = new Map<string, TraceSpan[]>()
  /** Those that have spans. */
  readonly senders = new Set<Sender>()
  readonly #senders = new Map<string, Sender>()
  readonly #peers = new Map<string, Peer>()
  readonly #texts = new Map<string, string>()
  count = 0

  add(trace: string, span: TraceSpan): void {
    const known = this.traces.get(trace)
    if (known === undefined) this.traces.set(trace, [span])
    else known.push(span)
    if (span.sender !== null) this.senders.add(span.sender)
    this.count++
  }

  sender(sender: Sender): Sender {
    const key = Object.values(sender).join('\n')
    if (!this.#senders.has(key)) this.#senders.set(key, sender)
    return this.#senders.get(key)!
  }

  peer(peer: Peer): Peer {
    const key = `${peer.kind} ${peer.system} ${peer.host} ${peer.port} ${peer.name} ${peer.rpc}`
    if (!this.#peers.has(key)) this.#peers.set(key, peer)
    return this.#peers.get(key)!
  }

  /** One string for equal texts, so that a million spans do not keep a million copies. */
  shared(text: string): string {
    if (!this.#texts.has(text)) this.#texts.set(text, text)
    return this.#texts.get(text)!
  }
}
