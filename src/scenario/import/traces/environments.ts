/** Staging adds no replica and no dependency to production, so one environment is imported. */
import { type SpanNode, sizeOfAll } from './span-node.js'

export interface ChosenEnvironment {
  /** Empty if the spans name none. */
  readonly name: string
  /** The traces of this environment, and those that name none. */
  readonly roots: readonly SpanNode[]
  /** The number of spans of each other one. */
  readonly others: ReadonlyMap<string, number>
}

/** Takes production, or else the environment with the most spans. */
export function chooseEnvironment(roots: readonly SpanNode[]): ChosenEnvironment {
  const environmentOf = (root: SpanNode): string => servedIn(root) || (root.span.sender?.environment ?? '')
  const sizes = [...Map.groupBy(roots, environmentOf)]
    .filter(([name]) => name !== '')
    .map(([name, own]) => [name, sizeOfAll(own)] as const)
    .sort((a, b) => b[1] - a[1])
  const [name] = sizes.find(([one]) => /^(prod|live)/i.test(one)) ?? sizes[0] ?? ['']
  const others = new Map(sizes.filter(([other]) => other !== name))
  return { name, others, roots: others.size === 0 ? roots : roots.filter(root => !others.has(environmentOf(root))) }
}

/** A trace belongs to the environment of its first server, so that a callee with another label stays a dependency. */
function servedIn({ span, children }: SpanNode): string {
  let environment = span.kind === 'server' ? (span.sender?.environment ?? '') : ''
  for (const child of children) environment ||= servedIn(child)
  return environment
}
