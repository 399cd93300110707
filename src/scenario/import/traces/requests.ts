/** Turns trees of spans into requests: which part called which, and how each call ended. */
import type { PartLookup, TracedPart } from './parts.js'
import { probeWordOf } from './route-names.js'
import type { TracedService } from './services.js'
import { type SpanNode, treeOf } from './span-node.js'
import { isError, mayBeFailure, type Outcome, type TraceSpan, worseOf } from './spans.js'

/** One attempt to reach a part. Its times are on the clock of the caller. */
export interface TracedCall {
  readonly to: TracedPart
  /** Empty if it is not known. */
  readonly operation: string
  readonly outcome: Outcome
  /** Whether it failed without arriving at the part, which may then be dead. */
  readonly isUnreached: boolean
  readonly start: number
  readonly end: number
  readonly readsCache: boolean
  /** Those that the part made before it answered. */
  readonly calls: readonly TracedCall[]
}

export interface TracedRequest extends TracedCall {
  readonly route: string
  readonly isRouteDeclared: boolean
  /** The number of its spans. */
  readonly size: number
}

/** Each span of the trees is in one of the lists of requests, or in one of the counts of spans. */
export interface FoundRequests {
  readonly requests: readonly TracedRequest[]
  /** Probes, scrapes, streams and preflights. */
  readonly probes: readonly TracedRequest[]
  /** Those to servers whose callers were lost. */
  readonly fragments: readonly TracedRequest[]
  /** What begins with a job or a message. */
  readonly jobs: readonly TracedRequest[]
  /** The number of spans whose request was lost. */
  readonly straySpans: number
  /** The services that only send requests, and the number of their spans. */
  readonly clients: ReadonlySet<TracedService>
  readonly clientSpans: number
  /** For each caller, the number of calls that do not say whom they reach. */
  readonly unnamed: ReadonlyMap<TracedPart, number>
  /** For each service, the number of calls that it has answered without a span. */
  readonly untraced: ReadonlyMap<TracedPart, number>
}

/** Some SDKs round the start of a span to milliseconds. In microseconds. */
const ROUNDING = 2000

const NO_CALLS: readonly TracedCall[] = []

export function requestsOf(roots: readonly SpanNode[], parts: PartLookup): FoundRequests {
  const walk = new Walk(parts)
  for (const root of roots) walk.begin(root, root.span.parent !== '' || root.span.link !== null)
  const requests: TracedRequest[] = []
  const probes: TracedRequest[] = []
  const fragments: TracedRequest[] = []
  for (const request of walk.requests) {
    // A balancer or a browser may start traces without exporting spans. So a lost parent is a loss only where others call too.
    if (walk.orphans.has(request) && walk.called.get(request.to)?.has(request.route)) fragments.push(request)
    else if (probeWordOf(request.route, request.operation) !== null) probes.push(request)
    else requests.push(request)
  }
  const { jobs, straySpans, clients, clientSpans, unnamed, untraced } = walk
  return { requests, probes, fragments, jobs, straySpans, clients, clientSpans, unnamed, untraced }
}

class Walk {
  readonly requests: TracedRequest[] = []
  readonly orphans = new Set<TracedRequest>()
  readonly jobs: TracedRequest[] = []
  readonly clients = new Set<TracedService>()
  readonly unnamed = new Map<TracedPart, number>()
  readonly untraced = new Map<TracedPart, number>()
  /** The routes of each part that other parts call. */
  readonly called = new Map<TracedPart, Set<string>>()
  straySpans = 0
  clientSpans = 0
  /** The number of spans that have been assigned to a request or a count. A request can begin inside another. */
  #assigned = 0
  readonly #parts: PartLookup

  constructor(parts: PartLookup) {
    this.#parts = parts
  }

  begin(root: SpanNode, isOrphan: boolean): void {
    const { span, service, children } = root
    // The gateway of Istio has only the span of a client. Old tracers state no kinds.
    const isEntry = span.kind === 'server' || span.isProxy || (span.kind === 'unstated' && !isOrphan)
    if (service === null || !(isEntry || service.serves)) {
      if (service !== null) this.clients.add(service)
      this.clientSpans++
      this.#assigned++
      for (const child of children) this.begin(child, isOrphan && service === null)
      return
    }
    const before = this.#assigned
    const call = this.#callOf(root, root)
    const size = root.size - (this.#assigned - before)
    this.#assigned += size
    const { route, isRouteDeclared, operation } = routeSpanOf(root)
    const outcome = call.outcome === 'ok' && mayHideErrors(root) ? 'unknown' : call.outcome
    const request = { ...call, route, isRouteDeclared, operation, outcome, size }
    if (isEntry) this.requests.push(request)
    else if (!isOrphan || span.kind === 'consumer') this.jobs.push(request)
    else this.straySpans += size
    if (isEntry && isOrphan) this.orphans.add(request)
  }

  /** @param client the span of the caller, or `server` itself where there is none */
  #callOf(server: SpanNode, client: SpanNode): TracedCall {
    const calls: TracedCall[] = []
    const to = this.#parts.ofService(server.service!)
    if (isCall(server.span)) this.#addClient(server, server, calls)
    else this.#addBelow(server, server, calls)
    if (server.span.kind === 'consumer' && server.span.peer !== null) this.#addPeer(server, calls)
    const { start, end } = client.span
    const views = viewsOf(client, server)
    const named = views.find(({ hasRoute }) => hasRoute) ?? views.find(({ operation }) => operation !== '')
    const operation = named?.operation ?? ''
    const outcome = views.map(span => span.outcome).reduce(worseOf, 'unknown')
    return { to, operation, outcome, isUnreached: false, start, end, readsCache: false, calls }
  }

  /** Adds the calls below a span of the service that `server` entered. */
  #addBelow(node: SpanNode, server: SpanNode, calls: TracedCall[]): void {
    for (const child of node.children) {
      const { kind, start } = child.span
      const isOwn = child.service === server.service
      // The clocks of different services are never compared, because they may be far apart.
      // The end of a span without a kind may not be an answer.
      const isLate = isOwn && server.span.kind !== 'unstated' && start > server.span.end + ROUNDING
      if (isLate && kind === 'server') this.begin(child, false)
      else if (isLate || kind === 'consumer') this.#noteParts(child)
      else if (!isOwn) calls.push(this.#remoteCall(child, node.span.kind === 'client' ? node : child))
      else if (isCall(child.span)) this.#addClient(child, server, calls)
      else this.#addBelow(child, server, calls)
    }
  }

  #remoteCall(server: SpanNode, client: SpanNode): TracedCall {
    const call = this.#callOf(server, client)
    this.called.set(call.to, (this.called.get(call.to) ?? new Set<string>()).add(routeSpanOf(server).route))
    // Without a status, an error inside a service may be that of the call.
    return call.outcome === 'unknown' && hasOwnError(server) ? { ...call, outcome: 'error' } : call
  }

  /** Libraries nest their spans, such as HTTP below a query. The span of a store counts, and otherwise the innermost one. */
  #addClient(client: SpanNode, server: SpanNode, calls: TracedCall[]): void {
    const { peer } = client.span
    if (peer === null) return
    if (peer.kind !== 'host') {
      this.#addPeer(client, calls)
      for (const child of client.children) if (child.service !== client.service) this.#noteParts(child)
      return
    }
    const before = calls.length
    this.#addBelow(client, server, calls)
    const callsItself = client.children.some(({ span }) => span.kind === 'server')
    if (calls.length === before && !callsItself) this.#addPeer(client, calls)
    // An outer span can have an error that the inner ones lack, such as its own timeout.
    const inner = calls.slice(before)
    if (inner.length > 0 && mayBeFailure(client.span.outcome) && !inner.some(({ outcome }) => isError(outcome)))
      calls.push({ ...calls.pop()!, outcome: 'error' })
  }

  #addPeer({ span, service, children }: SpanNode, calls: TracedCall[]): void {
    const { peer, operation, start, end, readsCache } = span
    // A driver may have an error that the library above it hides.
    const hasInnerError = children.some(child => child.span.kind === 'client' && mayBeFailure(child.span.outcome))
    const outcome = hasInnerError && span.kind === 'client' ? worseOf(span.outcome, 'error') : span.outcome
    const to = this.#parts.ofPeer(peer!, service!)
    if (to === null) return countIn(this.unnamed, this.#parts.ofService(service!))
    // A traced service that had got the call would have sent a span, so a 503 is that of a proxy before it.
    const isUnreached = outcome === 'failed' && (span.isUnreachable || to.kind === 'service')
    if (to.kind === 'service' && !mayBeFailure(outcome)) countIn(this.untraced, to)
    calls.push({ to, operation, outcome, isUnreached, start, end, readsCache, calls: NO_CALLS })
  }

  /** What no request waits for is still a part of the system. */
  #noteParts(node: SpanNode): void {
    this.#callOf(node, node)
  }
}

const isCall = ({ kind }: TraceSpan): boolean => kind === 'client' || kind === 'producer'

/** The spans that describe one call: that of the client, that of the server, and that of the application behind a sidecar. */
function viewsOf(client: SpanNode, server: SpanNode): TraceSpan[] {
  const { span, service, children } = server
  // If the span of the server is lost, one of its own calls is in its place. That tells nothing about its answer.
  if (isCall(span) && !span.isProxy) return client === server ? [] : [client.span]
  const behind = span.isProxy ? children.filter(child => child.service === service && child.span.kind === 'server') : []
  return [client, server, ...behind].map(node => node.span)
}

function countIn(counts: Map<TracedPart, number>, part: TracedPart): void {
  counts.set(part, (counts.get(part) ?? 0) + 1)
}

const hasOwnError = ({ span, service, children }: SpanNode): boolean =>
  !isCall(span) &&
  (mayBeFailure(span.outcome) || children.some(child => child.service === service && hasOwnError(child)))

/** Whether GraphQL may have put errors into a 200. A gateway passes such an answer on, so each server of the request counts. */
function mayHideErrors(node: SpanNode): boolean {
  const { span, service, children } = node
  if (span.graphql !== null && mayBeFailure(span.outcome)) return true
  if (span.graphql !== null && !service!.reportsGraphqlErrors)
    return treeOf(node).some(below => isError(below.span.outcome))
  return children.some(mayHideErrors)
}

/** A proxy knows no routes, so that of the first server behind it counts if it is stated. */
function routeSpanOf(entry: SpanNode): TraceSpan {
  let found = entry.span
  for (let node = entry; node.children.length === 1 && !node.span.hasRoute;) {
    if (node.span.kind === 'server' && !node.span.isProxy && node.service !== entry.service) {
      break
    }
    ;[node] = node.children
    if (node.span.kind === 'server' && (node.span.hasRoute || found.route === '')) found = node.span
  }
  return found
}
