import { byText } from '../../../base/numerics/index.js'
import { breaches } from '../../../scenario/assumptions/index.js'
import { mayWait, shareHit } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'

/**
 * A number for each node. Nodes with equal numbers have the same unavailability: they have the same boot distribution, and
 * equally many fault sources with the same distributions and effects. A node for which that is not enough has a number of its own.
 */
export function kindsOfNodes({ sources, scenario }: Plan): number[] {
  const marks = scenario.nodes.map(({ boot }) => [JSON.stringify(boot)])
  for (const source of sources) {
    const { nodes, link } = source
    const distribution = distributionsOf(source)
    for (const n of nodes) marks[n].push(`${distribution} ${link?.sides[n + 1] ?? ''}`)
  }
  for (const { nodes } of breaches(scenario, 'pooling')) for (const n of nodes) marks[n].push(`${n}`)
  return kindsOf(marks)
}

/** The same for domains. A domain is down whenever an enclosing one is. */
export function kindsOfDomains({ sources, scenario, domainsInside }: Plan): number[] {
  const marks: string[][] = scenario.domains.map(() => [])
  for (const source of sources) {
    if (!('domain' in source.effect)) continue
    for (const d of domainsInside[source.effect.domain])
      marks[d].push(mayWait(source) ? source.id : distributionsOf(source))
  }
  return kindsOf(marks)
}

/** Equal for fault sources with the same distributions and the same kind of effect. */
export const distributionsOf = ({
  lifetime,
  times,
  recurs,
  begins,
  repair,
  effect,
  erases,
  aging,
  probability,
  hits,
  nodes,
  crew,
  spares,
}: Plan['sources'][number]): string =>
  JSON.stringify([
    lifetime,
    recurs ?? begins ?? times,
    repair.map(step => step.law),
    erases ?? effect.kind,
    aging,
    probability,
    hits && shareHit(hits, nodes.length),
    crew,
    spares,
  ])

function kindsOf(marks: readonly string[][]): number[] {
  const kinds = new Map<string, number>()
  return marks.map((own, i) => {
    const key = own.sort(byText).join('\n')
    const kind = kinds.get(key) ?? i
    kinds.set(key, kind)
    return kind
  })
}
