import { byText } from '../../../base/numerics/index.js'
import { printAvailability } from '../../../base/units/index.js'
import type { SystemLink, SystemService, SystemView } from '../../index.js'
import { counted, grouped } from '../format/numbers.js'
import { groupedBy, shortened, stemOf, sum } from './geometry.js'
import { LEAST_SHARE, type Marks } from './marks.js'

/** A service, or several equal ones. */
export interface Card {
  readonly services: readonly SystemService[]
  readonly title: string
  /** Its rule, its balancer and its target. */
  readonly lines: readonly string[]
  /** Whether it is the main service, of which the picture says more than of the others. */
  readonly isSubject: boolean
  /** The share of its own causes, and what its nodes are marked with where no line leads to them. */
  readonly finding?: { readonly share: number; readonly isSinglePoint: boolean }
  /** Indices of cards. */
  readonly links: readonly SystemLink[]
  /** The workloads that send requests to it; null without any. */
  readonly clients: { readonly title: string; readonly load: string } | null
}

/** Fewer equal services are drawn one by one. */
const LEAST_MERGED = 4
/** More cards cannot be read, and their layout takes seconds. */
const MOST_CARDS = 64
export const LONGEST_LINE = 32

/** The cards in reading order: each comes before those that it needs. Far ones are left out if there are too many. */
export function cardsOf(system: SystemView, marks: Marks): Card[] {
  const sets = equalServices(system)
  const setOf = new Map(sets.flatMap((set, i) => set.map(s => [s, i] as const)))
  const isProvider = ({ to }: SystemLink): boolean => system.services[sets[to][0]].isProvider === true
  const linksOf = (i: number): SystemLink[] => {
    const all = sets[i].flatMap(s => system.services[s].links.map(link => ({ ...link, to: setOf.get(link.to)! })))
    all.sort((a, b) => Number(isProvider(b)) - Number(isProvider(a)))
    return groupedBy(all, ({ to }) => to).flatMap(([link]) => (link.to === i ? [] : [link]))
  }
  const first = setOf.get(system.services.findIndex(({ id }) => id === marks.subject)) ?? -1
  const order = readingOrder(
    sets.map((_, i) => linksOf(i).map(({ to }) => to)),
    first,
  )
  const from = Math.min(Math.max(0, order.indexOf(first)), Math.max(0, order.length - MOST_CARDS))
  const shown = order.slice(from, from + MOST_CARDS)
  return shown.map(i => {
    const services = sets[i].map(s => system.services[s])
    const [{ id, rule, details, target }] = services
    const workloads = system.workloads.filter(({ service }) => setOf.get(service) === i)
    const share = sum(services.map(one => marks.ofService.get(one.id) ?? 0))
    const isSinglePoint = services.some(service => marks.singlePointProviders.has(service))
    return {
      services,
      ...((share >= LEAST_SHARE || isSinglePoint) && { finding: { share, isSinglePoint } }),
      title: services.length === 1 ? shortened(id) : `${shortened(id, 14)} … ${shortened(services.at(-1)!.id, 14)}`,
      lines: [
        services.length === 1 ? rule : `${grouped(services.length)} × ${rule}`,
        ...details,
        ...(target === null ? [] : [`target ${printAvailability(target)}`]),
      ]
        .flatMap(line => (line.length > LONGEST_LINE ? line.split(/(?<=,) /) : line))
        .map(line => shortened(line, LONGEST_LINE)),
      isSubject: i === first && (marks.hasFindings || linksOf(i).length > 0 || sets.length === 1),
      links: linksOf(i)
        .map(link => ({ ...link, to: shown.indexOf(link.to) }))
        .filter(({ to }) => to >= 0),
      clients:
        workloads.length === 0
          ? null
          : workloads.length === 1
            ? { title: shortened(workloads[0].id), load: workloads[0].load }
            : { title: `${shortened(workloads[0].id, 14)}, …`, load: counted(workloads.length, 'workload') },
    }
  })
}

/** Services are equal if their names differ only in numbers, and so do those of their neighbours. */
function equalServices({ services, nodes }: SystemView): number[][] {
  const neighbours = services.map(() => new Set<string>())
  const isChained = services.map(() => false)
  for (const [s, { id, links }] of services.entries()) {
    for (const { to, kind } of links) {
      neighbours[s].add(`to ${kind} ${stemOf(services[to].id)}`)
      neighbours[to].add(`from ${kind} ${stemOf(id)}`)
      if (stemOf(id) === stemOf(services[to].id)) isChained[s] = isChained[to] = true
    }
  }
  const keyOf = (s: number): unknown => {
    const { id, rule, details, target, nodes: own } = services[s]
    const profiles = [...new Set(own.map(n => nodes[n].profile))].sort((a, b) => a - b)
    const all = [stemOf(id), rule, details.map(stemOf), target, profiles, [...neighbours[s]].sort(byText)]
    return isChained[s] ? s : JSON.stringify(all)
  }
  return groupedBy([...services.keys()], keyOf)
    .flatMap(set => (set.length < LEAST_MERGED ? set.map(s => [s]) : [set]))
    .sort(([a], [b]) => a - b)
}

/** Depth first: a card follows the last one that needs it. The tree that contains `first` leads. */
function readingOrder(targets: readonly (readonly number[])[], first: number): number[] {
  const waits = targets.map(() => 0)
  for (const to of targets.flat()) waits[to]++
  const above = new Set([first])
  for (const i of above) for (const [j, some] of targets.entries()) if (some.includes(i)) above.add(j)
  const roots = [...targets.keys()].filter(i => waits[i] === 0)
  const stack = [...roots.filter(i => above.has(i)), ...roots.filter(i => !above.has(i))].reverse()
  const order = new Set<number>()
  for (let i = stack.pop(); i !== undefined; i = stack.pop()) {
    order.add(i)
    stack.push(...targets[i].filter(to => --waits[to] === 0).reverse())
  }
  // Calls and dependencies in opposite directions form circles.
  return [...new Set([...order, ...targets.keys()])]
}
