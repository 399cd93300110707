/** Finds the parent of each span. Files have spans in any order, twice, or without their parents. */
import { adoptRoots } from './lost-parents.js'
import type { TracedService } from './services.js'
import { type SpanNode, sizeOfAll } from './span-node.js'
import type { Sender, SpanStore, TraceSpan } from './spans.js'

/** Deeper spans are left out, and so are those that are their own ancestors. */
const MOST_DEPTH = 500

export interface SpanForest {
  readonly roots: readonly SpanNode[]
  /** The number of spans that lacked a parent, and got one from their trace. */
  readonly adopted: number
  readonly duplicates: number
  /** The number of spans that no root leads to. */
  readonly unreachable: number
}

export function forestOf({ traces, count }: SpanStore, services: ReadonlyMap<Sender, TracedService>): SpanForest {
  const roots: SpanNode[] = []
  const linkedTraces = new Set([...traces.values()].flatMap(spans => spans.flatMap(({ link }) => link?.[0] ?? [])))
  const linkable = new Map<string, ById>()
  let distinct = 0
  let adopted = 0
  for (const [trace, spans] of traces) {
    const byId = withoutDuplicates(spans, services)
    if (linkedTraces.has(trace)) linkable.set(trace, byId)
    const nodes = [...byId.values()].flat()
    const withoutParent: SpanNode[] = []
    for (const node of nodes) (parentOf(node, byId)?.children ?? withoutParent).push(node)
    const own = adoptRoots(withoutParent)
    for (const root of own) roots.push(root)
    distinct += nodes.length
    adopted += withoutParent.length - own.length
  }
  // A server may begin a new trace for its part of a request, and link it to its own span in the first one.
  const unlinked = roots.filter(root => {
    const { link, kind } = root.span
    const linked = link && kind === 'server' ? linkable.get(link[0])?.get(link[1]) : undefined
    const parent = linked?.find(({ span, service }) => service === root.service || span.kind === 'client')
    parent?.children.push(root)
    return parent === undefined
  })
  for (const root of unlinked) settle(root, 1)
  return { roots: unlinked, adopted, duplicates: count - distinct, unreachable: distinct - sizeOfAll(unlinked) }
}

/** In Zipkin the client and the server of a call may share an id. */
type ById = ReadonlyMap<string, readonly SpanNode[]>

function withoutDuplicates(spans: readonly TraceSpan[], services: ReadonlyMap<Sender, TracedService>): ById {
  const byId = new Map<string, SpanNode[]>()
  for (const span of spans) {
    const node = { span, service: span.sender && services.get(span.sender)!, children: [], size: 1 }
    const known = byId.get(span.id)
    if (known === undefined) byId.set(span.id, [node])
    else if (!known.some(other => other.span.kind === span.kind && other.service === node.service)) known.push(node)
  }
  return byId
}

function parentOf({ span, service }: SpanNode, byId: ById): SpanNode | undefined {
  const client = span.kind === 'server' ? byId.get(span.id)!.find(other => other.span.kind === 'client') : undefined
  const named = span.parent === span.id ? undefined : byId.get(span.parent)
  if (client !== undefined || named === undefined || named.length === 1) return client ?? named?.[0]
  const servers = named.filter(other => other.span.kind === 'server')
  return [...servers, ...named].find(other => other.service === service) ?? servers[0] ?? named[0]
}

/** Passes services down to spans without one, and sizes up. */
function settle(node: SpanNode, depth: number): void {
  if (depth === MOST_DEPTH) node.children.length = 0
  for (const child of node.children) {
    child.service ??= node.service
    settle(child, depth + 1)
    node.size += child.size
  }
}
