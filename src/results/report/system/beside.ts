import type { Card } from './cards.js'
import { cardSize, clientsSize, type Diagram, type Line } from './diagram.js'
import { type Box, largest, sum } from './geometry.js'
import type { MatrixLayout } from './matrix.js'
import type { Row } from './rows.js'

const MOST_CARDS = 14
const MOST_TRUNKS = 4
const INDENT = 30
const TRUNK = 12
const BEND = 7
const GAP = 12
/** The gap between two cards that an arrow joins directly. */
const ARROW = 24

/**
 * Services as an indented outline, each beside the row of its nodes. Null if that would be hard to read: for many
 * services, for tangled dependencies, and for circles.
 */
export function besideLayout(cards: readonly Card[], rows: readonly Row[], matrix: MatrixLayout): Diagram | null {
  const passing = (c: number): number[] =>
    [...cards.keys()].filter(s => s < c && cards[s].links.some(({ to }) => to >= c))
  const isTangled = cards.some(({ links }, c) => passing(c).length > MOST_TRUNKS || links.some(({ to }) => to < c))
  if (cards.length > MOST_CARDS || isTangled) return null

  const isDirect = (s: number): boolean => cards[s].links.length === 1 && cards[s].links[0].to === s + 1
  const clientsWidth = largest(cards.map(({ clients }) => (clients === null ? 0 : clientsSize(clients).width)))
  const lefts: number[] = []
  for (const c of cards.keys()) {
    const indents = passing(c).map(s => lefts[s] + (isDirect(s) ? 0 : INDENT))
    lefts.push(largest([clientsWidth === 0 ? 0 : clientsWidth + 30, ...indents]))
  }
  const right = largest(cards.map((card, c) => lefts[c] + cardSize(card).width))
  const { tops, spans, bottom } = aligned(cards, rows, matrix, c => (c > 0 && isDirect(c - 1) ? ARROW : GAP))
  const boxes = cards.map((card, c) => ({
    ...card,
    x: lefts[c],
    y: tops[c],
    width: right - lefts[c],
    height: cardSize(card).height,
  }))
  const middleOf = ({ y, height }: Box): number => y + height / 2
  const joins = rows.flatMap(({ cards: own }, r) =>
    own.map(c => {
      const from = middleOf(boxes[c])
      const [top, height] = spans[r]
      return [from, from > top + 6 && from < top + height - 6 ? from : top + height / 2]
    }),
  )
  const left = cards.length === 0 ? 0 : right + (joins.every(([from, to]) => from === to) ? 24 : 56)

  const lines: Line[] = joins.map(([from, to]) => ({
    kind: 'runs on',
    points: [
      { x: right, y: from },
      { x: right + 14, y: from },
      { x: left - 14, y: to },
      { x: left, y: to },
    ],
    radius: 14,
  }))
  const clients = []
  const drawn = new Map<number, number>()
  for (const [c, box] of boxes.entries()) {
    const sources = passing(c).filter(s => cards[s].links.some(({ to }) => to === c))
    const sideways = sources.filter(s => !isDirect(s)).reverse()
    const entries = sideways.length + Number(box.clients !== null)
    const entry = (i: number): number => middleOf(box) + (i - (entries - 1) / 2) * 9
    for (const s of sources) {
      const { kind } = cards[s].links.find(({ to }) => to === c)!
      const x = lefts[s] + TRUNK
      const below = boxes[s].y + boxes[s].height
      if (isDirect(s)) {
        lines.push({ kind, points: [below, box.y].map(y => ({ x: (box.x + right) / 2, y })), radius: 0 })
        continue
      }
      // A branch leaves the trunk where a solid line has already drawn it.
      const y = entry(sideways.indexOf(s))
      lines.push({
        kind,
        points: [
          { x, y: drawn.get(s) ?? below },
          { x, y },
          { x: box.x, y },
        ],
        radius: BEND,
      })
      if (kind === 'hard' || kind === 'call' || kind === 'member') drawn.set(s, y - BEND)
    }
    if (box.clients === null) continue
    const y = entry(entries - 1)
    const { height } = clientsSize(box.clients)
    clients.push({ ...box.clients, x: 0, y: y - height / 2, width: clientsWidth, height })
    lines.push({ kind: 'requests', points: [clientsWidth, box.x].map(x => ({ x, y })), radius: 0 })
  }
  const height = bottom + matrix.below
  return { width: left + matrix.width, height, cards: boxes, clients, lines, ...matrix.placed(left, 0, height, spans) }
}

/** Cards and rows in blocks of equal height. A block begins with each card that is the first to use a row. */
function aligned(
  cards: readonly Card[],
  rows: readonly Row[],
  matrix: MatrixLayout,
  gapBefore: (c: number) => number,
): { readonly tops: number[]; readonly spans: [number, number][]; readonly bottom: number } {
  const blocks: { cards: number[]; rows: number[] }[] = []
  for (const c of cards.keys()) {
    const first = [...rows.keys()].filter(r => Math.min(...rows[r].cards) === c)
    // A service without nodes must not seem to run on those of the one above it.
    if (first.length > 0 || c === 0 || rows.every(row => !row.cards.includes(c)))
      blocks.push({ cards: [c], rows: first })
    else blocks.at(-1)!.cards.push(c)
  }
  for (const [r, row] of rows.entries()) if (row.cards.length === 0) blocks.push({ cards: [], rows: [r] })
  const tops: number[] = []
  const spans: [number, number][] = []
  let bottom = matrix.above - GAP
  for (const block of blocks) {
    const top = bottom + (block.cards.length === 0 ? GAP : gapBefore(block.cards[0]))
    const gaps = block.cards.map((c, i) => (i === 0 ? 0 : gapBefore(c)))
    const ofCards = sum(gaps) + sum(block.cards.map(c => cardSize(cards[c]).height))
    const ofRows = sum(block.rows.map(r => matrix.rowHeights[r] + GAP)) - GAP
    const height = Math.max(ofCards, ofRows)
    let y = top + (height - ofCards) / 2
    for (const [i, c] of block.cards.entries()) {
      tops[c] = y + gaps[i]
      y = tops[c] + cardSize(cards[c]).height
    }
    y = top
    for (const r of block.rows) {
      spans[r] = [y, matrix.rowHeights[r] + (height - ofRows) / block.rows.length]
      y += spans[r][1] + GAP
    }
    bottom = top + height
  }
  return { tops, spans, bottom: Math.max(bottom, matrix.above) }
}
