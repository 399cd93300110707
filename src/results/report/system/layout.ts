import { displayWidth } from '../../../base/diagnostics/index.js'
import type { SystemNode, SystemView } from '../../index.js'
import { besideLayout } from './beside.js'
import { type Card, cardsOf, LONGEST_LINE } from './cards.js'
import { columnsOf, leavesOf } from './columns.js'
import type { Diagram, Line } from './diagram.js'
import { groupedBy, shortened, sum } from './geometry.js'
import { layeredLayout } from './layered.js'
import { withFewerLinks } from './links.js'
import { LEAST_SHARE, type Marks } from './marks.js'
import { MatrixLayout } from './matrix.js'
import { rowsOf } from './rows.js'

const SHORTEST_ARROW = 14

/** A small system has each service beside its nodes. A large one has the services in layers above the nodes. */
export function diagramOf(system: SystemView, marks: Marks, isNarrow = false): Diagram {
  const cards = cardsOf(system, marks)
  const columns = columnsOf(system, marks)
  const rows = rowsOf(system, cards, leavesOf(columns), marks)
  const matrix = new MatrixLayout(columns, rows, marks)
  const nodesInRows = (c: number): number =>
    sum(rows.filter(row => row.cards.includes(c)).flatMap(({ cells }) => cells.flat().map(({ nodes }) => nodes.length)))
  const told = cards.map((card, c) => (nodesOf(card, system).length < nodesInRows(c) ? withHosts(card, system) : card))
  const beside = isNarrow ? null : besideLayout(told, rows, matrix)
  if (beside !== null) return withCopies(beside, system)
  const apart = withFewerLinks(cards.map(card => withNodes(card, system, marks)))
  return withCopies({ ...layeredLayout(apart.cards, matrix), notDrawn: apart.notDrawn }, system)
}

/** Adds an arrow from a primary to its replica, where the two are neighbours in a row. */
function withCopies(diagram: Diagram, { services, nodes }: SystemView): Diagram {
  const lines = services.flatMap(({ copies }): Line[] => {
    const [from, to] = (copies ?? []).map(n => diagram.nodes.find(({ parts }) => parts.includes(nodes[n])))
    if (from === undefined || to === undefined || from.y !== to.y) return []
    const ends = from.x < to.x ? [from.x + from.width, to.x] : [from.x, to.x + to.width]
    const isBlocked = diagram.nodes.some(({ x, y }) => y === from.y && (x - from.x) * (x - to.x) < 0)
    if (isBlocked || Math.abs(ends[1] - ends[0]) < SHORTEST_ARROW || from === to) return []
    return [{ kind: 'replication', points: ends.map(x => ({ x, y: from.y + from.height / 2 })), radius: 0 }]
  })
  return { ...diagram, lines: [...diagram.lines, ...lines] }
}

const nodesOf = ({ services }: Card, { nodes }: SystemView): SystemNode[] =>
  [...new Set(services.flatMap(service => service.nodes))].map(n => nodes[n])

/** A card that names its nodes, by their group where it has all of them. */
function withHosts(card: Card, system: SystemView): Card {
  const groups = groupedBy(nodesOf(card, system), ({ group }) => group)
  const names = groups.flatMap(own =>
    own.length === system.nodes.filter(({ group }) => group === own[0].group).length
      ? own[0].group
      : own.map(({ id }) => id),
  )
  const all = `on ${names.join(', ')}`
  const line = displayWidth(all) <= LONGEST_LINE ? all : `on ${shortened(names[0], 18)}${names.length > 1 ? ', …' : ''}`
  const at = card.lines.findIndex(text => !text.endsWith(',')) + 1
  return { ...card, lines: card.lines.toSpliced(at, 0, line) }
}

/** Without a line to its nodes, a card names them, unless their group has its name. Their share stands only with them. */
function withNodes(card: Card, system: SystemView, marks: Marks): Card {
  const own = nodesOf(card, system)
  const isNamed = own.every(({ group }) => card.services.some(({ id }) => id === group))
  const ofNodes = marks.of(own)
  const share = card.finding?.share ?? 0
  const isSinglePoint = ofNodes.isSinglePoint || card.finding?.isSinglePoint === true
  return {
    ...card,
    lines: (isNamed ? card : withHosts(card, system)).lines.map((line, i) =>
      i === 0 ? line.replace(/ nodes$/, '') : line,
    ),
    ...((share + ofNodes.share >= LEAST_SHARE || isSinglePoint) && { finding: { share, isSinglePoint } }),
  }
}
