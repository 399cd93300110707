/** One pass over all spans, for what must be known before parts get their names. */
import { joined, type Life } from './replicas.js'
import type { TracedService } from './services.js'
import { type SpanNode, treeOf } from './span-node.js'
import type { Peer, Sender } from './spans.js'

/** The calls of one service to one peer. */
export interface SeenCall {
  readonly caller: TracedService
  readonly peer: Peer
  /** The services whose spans have answered. */
  readonly servers: Set<TracedService>
  count: number
}

export class Survey {
  /** The processes of each service, as far as their spans have times. */
  readonly lives = new Map<TracedService, Map<Sender, Life>>()
  readonly calls: SeenCall[] = []
  readonly #byCaller = new Map<TracedService, Map<Peer, SeenCall>>()

  constructor(roots: readonly SpanNode[]) {
    for (const root of roots) for (const node of treeOf(root)) this.#add(node)
  }

  callOf(caller: TracedService, peer: Peer): SeenCall {
    if (!this.#byCaller.has(caller)) this.#byCaller.set(caller, new Map())
    const own = this.#byCaller.get(caller)!
    if (!own.has(peer)) {
      own.set(peer, { caller, peer, servers: new Set(), count: 0 })
      this.calls.push(own.get(peer)!)
    }
    return own.get(peer)!
  }

  #add({ span, service, children }: SpanNode): void {
    if (service === null) return
    if (!this.lives.has(service)) this.lives.set(service, new Map())
    if (span.sender !== null && !Number.isNaN(span.start)) {
      const lives = this.lives.get(service)!
      const life = { first: span.start, last: span.end || span.start }
      lives.set(span.sender, joined(life, lives.get(span.sender) ?? life))
    }
    if (span.peer === null) return
    const call = this.callOf(service, span.peer)
    call.count++
    const server = children.find(child => child.service !== service || child.span.kind === 'server')?.service
    if (server && span.peer.kind === 'host') call.servers.add(server)
  }
}
