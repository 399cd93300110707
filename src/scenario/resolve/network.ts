import { say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Domain, LinkClass, Network } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import { domainNamed, type NameIndex } from './context.js'
import type { Placed } from './domains.js'

/** The default link between two nodes: half a millisecond, typical within one data centre. */
const builtIn: LinkClass = {
  name: 'default',
  latency: { kind: 'constant', value: 500 },
  loss: 0,
  duplicate: 0,
  reorder: 0,
  overtaking: false,
}

/**
 * Two nodes have an innermost common domain D. Their class is `within-<kind of D>`. Otherwise it is `between-<kind>s`
 * for the kind of D's children, then the `within-…` of the domains around D, then `default`.
 */
export function resolveNetwork(
  written: Root['network'],
  placed: readonly Placed[],
  names: NameIndex,
  reading: Reading,
): { network: Network; domains: Domain[] } {
  const classes: LinkClass[] = [builtIn]
  const byName = new Map<string, number>([['default', 0]])
  for (const { name, value } of written.classes) {
    const made: LinkClass = { ...value, name, latency: value.latency.value }
    if (name === 'default') classes[0] = made
    else byName.set(name, classes.push(made) - 1)
  }
  const childKinds = new Map<number, string[]>()
  for (const { parent, kind } of placed) {
    const known = childKinds.get(parent)
    if (known === undefined) childKinds.set(parent, [kind])
    else if (!known.includes(kind)) known.push(kind)
  }
  const between = (parent: number) =>
    (childKinds.get(parent) ?? []).map(kind => byName.get(`between-${kind}s`)).find(found)
  const domains: Domain[] = []
  const insideOf: number[] = []
  placed.forEach((domain, i) => {
    const own = byName.get(`within-${domain.kind}`)
    const inherited = domain.parent < 0 ? 0 : insideOf[domain.parent]
    insideOf.push(own ?? inherited)
    domains.push({ ...domain, linkClass: own ?? between(i) ?? inherited })
  })
  const links = pairsOf(written.links, placed, names, reading).map(({ pair, body }) => {
    const name = `between ${placed[pair[0]].id} and ${placed[pair[1]].id}`
    return { between: pair, linkClass: classes.push({ ...body, name, latency: body.latency.value }) - 1 }
  })
  const network = { classes, between: between(-1) ?? 0, clients: byName.get('clients') ?? 0 }
  return { network: { ...network, ...(links.length > 0 && { links }) }, domains }
}

/** The pairs of domains that have a class of their own, the smallest first. */
function pairsOf(links: Root['network']['links'], placed: readonly Placed[], names: NameIndex, reading: Reading) {
  const above = (d: number): number[] => (d < 0 ? [] : [d, ...above(placed[d].parent)])
  const seen = new Set<string>()
  const pairs = links.flatMap(link => {
    const { between, ...body } = link
    const found = between.value.flatMap(ref => domainNamed(ref, names, reading) ?? [])
    if (found.length < between.value.length || reading.broken.has(link)) return []
    const [a, b] = found.sort((x, y) => x - y)
    if (found.length !== 2 || above(b).includes(a)) {
      report(reading, 'S107', between.place, words('a link needs two domains, of which neither contains the other'), {
        help: [words('write a pair such as `between: [eu, asia]`; `within-region` and the like hold inside a domain')],
      })
      return []
    }
    if (seen.has(`${a} ${b}`)) {
      report(reading, 'S212', between.place, say`the link between ${placed[a].id} and ${placed[b].id} is named twice`, {
        help: [words('a link holds in both directions: keep one of the two')],
      })
    }
    seen.add(`${a} ${b}`)
    return [{ pair: [a, b] as const, body, depth: above(a).length + above(b).length }]
  })
  return pairs.sort((x, y) => y.depth - x.depth)
}

function found(index: number | undefined): index is number {
  return index !== undefined
}
