import type { TracedService } from './services.js'
import type { TraceSpan } from './spans.js'

export interface SpanNode {
  readonly span: TraceSpan
  /** A span that names none belongs to the service of its parent. */
  service: TracedService | null
  readonly children: SpanNode[]
  /** The number of spans in its tree. */
  size: number
}

export const sizeOfAll = (trees: readonly Pick<SpanNode, 'size'>[]): number =>
  trees.reduce((sum, { size }) => sum + size, 0)

/** The spans of a tree, the outermost first. */
export function treeOf(root: SpanNode): SpanNode[] {
  const nodes = [root]
  for (const node of nodes) for (const child of node.children) nodes.push(child)
  return nodes
}
