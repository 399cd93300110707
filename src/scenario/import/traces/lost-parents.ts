/** A span that was lost must not hide the calls below it, so these get the nearest parent that their trace still has. */
import { isNamed } from './hosts.js'
import { plainName } from './services.js'
import { type SpanNode, treeOf } from './span-node.js'

/** Each lost parent is looked for among all spans. A trace that has lost more keeps its roots, which are then counted. */
const MOST_LOST = 100

/** The spans below each root. */
type Trees = Map<SpanNode, SpanNode[]>

/** Moves the roots of one trace below other spans of it, and returns those that stay roots. */
export function adoptRoots(roots: readonly SpanNode[]): readonly SpanNode[] {
  if (roots.length === 1) return roots
  const movable = roots.filter(({ span }) => span.kind !== 'consumer' && span.link === null)
  // The children of one lost span move together, but each server has a caller of its own.
  const families = Map.groupBy(movable, ({ span }) =>
    span.kind === 'server' || span.parent === '' ? span : span.parent,
  )
  if (families.size > MOST_LOST) return roots
  const trees: Trees = new Map(roots.map(root => [root, treeOf(root)]))
  const unanswered = new Set([...trees.values()].flat().filter(isUnansweredCall))
  for (const family of families.values()) {
    const others: Trees = new Map(trees)
    for (const root of family) others.delete(root)
    const parent = parentAmong(others, family[0], unanswered)
    if (parent === undefined) continue
    const tree = [...others.values()].find(nodes => nodes.includes(parent))!
    for (const root of family) {
      parent.children.push(root)
      for (const node of trees.get(root)!) tree.push(node)
      trees.delete(root)
    }
  }
  return [...trees.keys()]
}

const isUnansweredCall = ({ span, service, children }: SpanNode): boolean =>
  span.kind === 'client' &&
  span.peer?.kind === 'host' &&
  children.every(child => child.service === service && child.span.kind !== 'client')

const isEntry = ({ span, service }: SpanNode): boolean =>
  span.kind === 'server' ||
  span.kind === 'consumer' ||
  (span.parent === '' && (span.kind === 'unstated' || service?.serves === true))

/** The request of the same service at that time, or else a call to the service, or else the request that began the trace. */
function parentAmong(trees: Trees, root: SpanNode, unanswered: ReadonlySet<SpanNode>): SpanNode | undefined {
  const { span, service } = root
  const isRunning = (other: SpanNode): boolean => other.span.start <= span.start && span.start <= other.span.end
  const likeliest = (nodes: readonly SpanNode[]): SpanNode | undefined => nodes.find(isRunning) ?? nodes[0]
  const isCaller = (other: SpanNode): boolean => unanswered.has(other) && isCallOf(other, root)
  // A tree whose own root is lost may be another request of the same browser.
  const rooted = [...trees].flatMap(([other, nodes]) => (other.span.parent === '' ? nodes : []))
  // Some servers keep the id of the trace, and drop that of their parent.
  if (span.parent === '') return span.kind === 'server' ? likeliest(rooted.filter(isCaller)) : undefined
  const all = [...trees.values()].flat()
  const isOwnRequest = (other: SpanNode): boolean => other.service === service && isEntry(other) && isRunning(other)
  const ownRequest = span.kind === 'server' ? undefined : all.find(isOwnRequest)
  return ownRequest ?? likeliest(all.filter(isCaller)) ?? likeliest(rooted.filter(isEntry))
}

/** Whether a client asks for the operation of a server, or names its service. */
function isCallOf({ span: client }: SpanNode, { span, service }: SpanNode): boolean {
  if (service === null) return false
  const { host, name, rpc } = client.peer!
  const asksForIt = span.kind === 'server' && span.operation !== '' && client.operation === span.operation
  if (span.kind === 'server' && span.rpc !== '') return asksForIt
  // Many hosts have a path such as `/`, so a path counts only where the client has no name for its peer.
  if (asksForIt && span.parent === '' && !isNamed(host)) return true
  return service.interfaces.has(rpc) || [host.split('.')[0], name].map(plainName).includes(plainName(service.name))
}
