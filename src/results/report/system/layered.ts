import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel } from '@dagrejs/dagre'
import type { Card } from './cards.js'
import { cardSize, clientsSize, type Diagram, type Line } from './diagram.js'
import { type Box, largest, type Point, type Size } from './geometry.js'
import type { MatrixLayout } from './matrix.js'

/** The width of a page. */
const PAGE = 1100
const GAP = 8
const CARD_GAP = 12
const LAYER_GAP = 44
/** Among more links, those that lead to no finding are pale. */
const MOST_STRONG = 16

type Services = Pick<Diagram, 'cards' | 'clients' | 'lines'> & Size

/** Services in layers by their dependencies, above the nodes. */
export function layeredLayout(cards: readonly Card[], matrix: MatrixLayout): Diagram {
  const needed = new Set(cards.flatMap(({ links }) => links.map(({ to }) => to)))
  const linked = [...cards.keys()].filter(c => needed.has(c) || cards[c].links.length > 0 || cards[c].clients !== null)
  const down = layers(cards, linked, 'TB')
  const across = down.width > PAGE ? layers(cards, linked, 'LR') : down
  const services = across.width < down.width ? across : down
  const loose = cards.filter((_, c) => !linked.includes(c))
  const width = largest([
    services.width,
    matrix.width,
    Math.min(PAGE, loose.length * 40),
    ...loose.map(card => cardSize(card).width),
  ])
  const grid = inGrid(loose, width, services.height + (linked.length === 0 ? 0 : 24))
  const top = largest([services.height, ...grid.map(({ y, height }) => y + height)]) + 28
  let y = top + matrix.above
  const spans = matrix.rowHeights.map(height => {
    y += height + GAP
    return [y - height - GAP, height] as const
  })
  const height = y - GAP + matrix.below
  const dx = (width - services.width) / 2
  const moved = <T extends Point>(some: readonly T[]): T[] => some.map(one => ({ ...one, x: one.x + dx }))
  return {
    width,
    height,
    cards: [...moved(services.cards), ...grid],
    clients: moved(services.clients),
    lines: services.lines.map(line => ({ ...line, points: moved(line.points) })),
    ...matrix.placed((width - matrix.width) / 2, top, height, spans),
  }
}

/** Cards without links would all stand in the first layer, and make it wide. */
function inGrid(cards: readonly Card[], room: number, top: number): (Card & Box)[] {
  const sizes = cards.map(cardSize)
  const width = largest(sizes.map(size => size.width))
  const height = largest(sizes.map(size => size.height))
  const perLine = Math.min(cards.length, Math.floor((room + CARD_GAP) / (width + CARD_GAP)))
  const left = (room + CARD_GAP - perLine * (width + CARD_GAP)) / 2
  return cards.map((card, i) => ({
    ...card,
    width,
    height,
    x: left + (i % perLine) * (width + CARD_GAP),
    y: top + Math.floor(i / perLine) * (height + CARD_GAP),
  }))
}

function layers(cards: readonly Card[], linked: readonly number[], rankdir: 'TB' | 'LR'): Services {
  if (linked.length === 0) return { width: 0, height: 0, cards: [], clients: [], lines: [] }
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>()
  graph.setGraph({ rankdir, nodesep: CARD_GAP, edgesep: 4, ranksep: LAYER_GAP })
  const isStrong = strongLinks(cards)
  const edges: (Pick<Line, 'kind' | 'isPale'> & { readonly from: string; readonly to: string })[] = []
  for (const c of linked) {
    const { links, clients } = cards[c]
    graph.setNode(`card ${c}`, { ...cardSize(cards[c]) })
    edges.push(
      ...links.map(({ to, kind }) => ({ from: `card ${c}`, to: `card ${to}`, kind, isPale: !isStrong(c, to) })),
    )
    if (clients === null) continue
    graph.setNode(`clients ${c}`, { ...clientsSize(clients) })
    edges.push({ from: `clients ${c}`, to: `card ${c}`, kind: 'requests' })
  }
  for (const { from, to } of edges) graph.setEdge(from, to, {})
  layout(graph)

  // Routes are computed for layers from top to bottom, and mirrored for the other direction.
  const turned = ({ x = 0, y = 0 }: Partial<Point>): Point => (rankdir === 'TB' ? { x, y } : { x: y, y: x })
  const halfOf = (name: string): number => graph.node(name)[rankdir === 'TB' ? 'height' : 'width'] / 2
  const halves = new Map<number, number>()
  for (const name of graph.nodes()) {
    const { y } = turned(graph.node(name))
    halves.set(y, Math.max(halves.get(y) ?? 0, halfOf(name)))
  }
  const routeOf = (from: string, to: string): Point[] => {
    const start = turned(graph.node(from))
    const end = turned(graph.node(to))
    const sign = Math.sign(end.y - start.y)
    // A link crosses a layer in the lane that the library kept free, and changes lanes only between layers.
    const points: readonly Point[] = graph.edge(from, to).points!
    const crossings = points
      .slice(1, -1)
      .map(turned)
      .filter(({ y }) => halves.has(y))
    const bends = [start, ...crossings, end].flatMap(({ x, y }) =>
      [-sign, sign].map(side => ({ x, y: y + side * (halves.get(y)! + LAYER_GAP / 3) })),
    )
    const ends = [
      { x: start.x, y: start.y + sign * halfOf(from) },
      { x: end.x, y: end.y - sign * halfOf(to) },
    ]
    return [ends[0], ...bends.slice(1, -1), ends[1]].map(turned)
  }
  const boxOf = (name: string): Box => {
    const { x = 0, y = 0, width, height } = graph.node(name)
    return { x: x - width / 2, y: y - height / 2, width, height }
  }
  const { width = 0, height = 0 } = graph.graph()
  return {
    width,
    height,
    cards: linked.map(c => ({ ...cards[c], ...boxOf(`card ${c}`) })),
    clients: linked.flatMap(c =>
      cards[c].clients === null ? [] : [{ ...cards[c].clients, ...boxOf(`clients ${c}`) }],
    ),
    lines: edges.map(({ from, to, ...line }) => ({ ...line, points: routeOf(from, to), radius: 14 })),
  }
}

/** Returns whether a link lies on a path from the main service to a card with a finding. */
function strongLinks(cards: readonly Card[]): (from: number, to: number) => boolean {
  if (cards.flatMap(({ links }) => links).length <= MOST_STRONG) return () => true
  const below = new Set([...cards.keys()].filter(c => cards[c].isSubject))
  for (const c of below) for (const { to } of cards[c].links) below.add(to)
  const above = new Set([...cards.keys()].filter(c => cards[c].finding !== undefined))
  for (const c of above)
    for (const [s, { links }] of cards.entries()) if (links.some(({ to }) => to === c)) above.add(s)
  return (from, to) => below.has(from) && above.has(to)
}
