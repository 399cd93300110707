import { inSingular } from '../../../base/diagnostics/index.js'
import type { SystemNode, SystemView } from '../../index.js'
import { counted, grouped } from '../format/numbers.js'
import type { Card } from './cards.js'
import { type Column, kindOf } from './columns.js'
import { groupedBy, largest, shortened, stemOf } from './geometry.js'
import { LEAST_SHARE, type Marks } from './marks.js'

/** A node, or several of a row that stand in one column. */
export interface Chip {
  readonly nodes: readonly SystemNode[]
  readonly title: string
  /** The role of a single node. Of several, their number of groups and their spread over a merged column. */
  readonly note: string
}

/** The nodes that serve the same services, or a group that serves none. */
export interface Row {
  /** Indices of the cards of those services. */
  readonly cards: readonly number[]
  /** For each column without children. */
  readonly cells: readonly (readonly Chip[])[]
}

const MOST_ROWS = 14
/** The most nodes of a row, and of one of several cells, that are drawn one by one. */
const MOST_IN_ROW = 12
const MOST_IN_CELL = 4
/** A node with this share of the downtime is not drawn together with nodes that have less. */
const LARGE_SHARE = 0.1

export function rowsOf(system: SystemView, cards: readonly Card[], leaves: readonly Column[], marks: Marks): Row[] {
  const { nodes } = system
  const cardsOf = nodes.map(() => new Set<number>())
  for (const [c, { services }] of cards.entries()) for (const n of services.flatMap(one => one.nodes)) cardsOf[n].add(c)
  const leafOf = new Map(leaves.flatMap((leaf, i) => leaf.nodes.map(n => [n, i] as const)))
  let sets = groupedBy([...nodes.keys()], n =>
    cardsOf[n].size > 0 ? `${[...cardsOf[n]]}` : ` ${stemOf(nodes[n].group)}`,
  )
  sets = withSharedJoined(sets, cardsOf)
  const firstCard = (set: readonly number[]): number =>
    set.reduce((first, n) => Math.min(first, ...cardsOf[n]), cards.length)
  const lastCard = (set: readonly number[]): number => largest([...cardsOf[set[0]]])
  sets.sort((a, b) => firstCard(a) - firstCard(b) || lastCard(a) - lastCard(b))
  if (sets.length > MOST_ROWS) {
    const markOf = (set: readonly number[]) => marks.of(set.map(n => nodes[n]))
    const weightOf = (set: readonly number[]): number => {
      const { share, isSinglePoint, faults } = markOf(set)
      return (share < LEAST_SHARE ? 0 : share) + Number(isSinglePoint) + Number(faults.length > 0)
    }
    const notable = sets.filter(set => weightOf(set) > 0).sort((a, b) => weightOf(b) - weightOf(a))
    const apart = notable.slice(0, MOST_ROWS / 2)
    const placesOf = (set: readonly number[]): string =>
      `${markOf(set).isSinglePoint} ${[...new Set(set.map(n => leafOf.get(n)!))].sort((a, b) => a - b)}`
    const rest = sets.filter(set => !apart.includes(set))
    sets = [...apart, ...groupedBy(rest, placesOf).map(some => some.flat())]
  }
  return sets.map(set => {
    const cells = leaves.map((_, i) => set.filter(n => leafOf.get(n) === i).map(n => nodes[n]))
    const mostInCell = leaves.length === 1 ? MOST_IN_ROW : MOST_IN_CELL
    const isFew = set.length <= MOST_IN_ROW && largest(cells.map(cell => cell.length)) <= mostInCell
    return {
      cards: [...new Set(set.flatMap(n => [...cardsOf[n]]))],
      cells: cells.map((cell, i) => {
        if (isFew && (leaves[i].domains.length <= 1 || cell.length === 1)) return cell.map(node => chipOf([node]))
        const markOf = (node: SystemNode): string => {
          const { faults, isSinglePoint, share } = marks.of([node])
          return `${faults.length > 0} ${isSinglePoint} ${share >= LARGE_SHARE}`
        }
        const byGroup = groupedBy(cell, node => `${markOf(node)} ${stemOf(node.group)}`)
        return (byGroup.length > MOST_IN_CELL ? groupedBy(cell, markOf) : byGroup).map(some => chipOf(some, leaves[i]))
      }),
    }
  })
}

/** Lines from three services to several rows would cross. So a few nodes that they share in parts become one row. */
function withSharedJoined(sets: readonly number[][], cardsOf: readonly ReadonlySet<number>[]): number[][] {
  const left = new Set(sets)
  const rows: number[][] = []
  for (const first of left) {
    const joined = new Set([first])
    const cards = new Set(cardsOf[first[0]])
    for (const card of cards) {
      for (const set of left) {
        if (cardsOf[set[0]].has(card)) {
          joined.add(set)
          for (const other of cardsOf[set[0]]) cards.add(other)
        }
      }
    }
    for (const set of joined) left.delete(set)
    const nodes = [...joined].flat().sort((a, b) => a - b)
    rows.push(...(cards.size > 2 && nodes.length <= MOST_IN_ROW ? [nodes] : joined))
  }
  return rows
}

const chipOf = (nodes: readonly SystemNode[], column?: Column): Chip => ({
  nodes,
  title: titleOf(nodes),
  note: column === undefined || nodes.length === 1 ? (nodes[0].note ?? '') : noteOf(nodes, column),
})

const stemsOf = (parts: readonly SystemNode[]): number => new Set(parts.map(({ group }) => stemOf(group))).size

/** `web-1`, `web × 40`, `shard-* × 36`, `250 nodes`. */
function titleOf(parts: readonly SystemNode[]): string {
  const [{ id, group }] = parts
  if (parts.length === 1) return shortened(id)
  if (stemsOf(parts) > 1) return counted(parts.length, 'node')
  const name = parts.every(part => part.group === group) ? group : group.replace(/\d+/g, '*')
  return `${shortened(name, 18)} × ${grouped(parts.length)}`
}

/** `2 in each rack`, `in 7 racks`, `49 groups, in 7 racks`. */
function noteOf(nodes: readonly SystemNode[], { domains }: Column): string {
  const groups = stemsOf(nodes) > 1 ? [counted(new Set(nodes.map(({ group }) => group)).size, 'group')] : []
  if (domains.length <= 1) return groups.join()
  const counts = groupedBy(nodes, node => node.domain).map(some => some.length)
  const kind = shortened(kindOf(domains[0]), 12)
  const isEven = counts.length === domains.length && counts.every(count => count === counts[0])
  return [
    ...groups,
    isEven ? `${grouped(counts[0])} in each ${inSingular(kind)}` : `in ${counted(counts.length, kind)}`,
  ].join(', ')
}
