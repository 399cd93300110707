import type { SystemView } from '../../index.js'
import { heatLevel, LEAST_HEATS } from '../drawing/heat.js'
import { type Content, html } from '../drawing/markup.js'
import type { Palette } from '../drawing/palette.js'
import { counted } from '../format/numbers.js'
import type { Diagram, Line } from './diagram.js'
import { codeWidth, NOTE, type Point, type Size, shortened, sum, textWidth } from './geometry.js'
import { LEAST_SHARE, type Marks } from './marks.js'
import { figureOf } from './matrix.js'
import { CODE, lightning, lineOf, shadeOf, singlePoint } from './symbols.js'

interface Entry {
  readonly text: string
  /** A user's name that ends the text. */
  readonly name?: string
  /** Width of the symbol. */
  readonly room: number
  readonly symbol: (at: Point) => Content
}

const LINKS: Partial<Record<Line['kind'], string>> = {
  member: 'member service',
  hard: 'depends on',
  partial: 'needed by some requests',
  soft: 'soft dependency',
  replication: 'replication',
  call: 'calls',
  'optional call': 'optional call',
  fallback: 'fallback',
}

const MOST_ELSEWHERE = 3
const LINE = 20
const SPACE = 14

/** Explains the symbols that occur, in lines below the diagram. */
export function legendOf(
  system: SystemView,
  diagram: Diagram,
  marks: Marks,
  colour: Palette,
): Size & { readonly shapes: Content } {
  const entries = entriesOf(system, diagram, marks, colour)
  const widthOf = ({ room, text, name = '' }: Entry): number => room + textWidth(text) + codeWidth(name, NOTE)
  const most = Math.max(diagram.width, 320) + SPACE
  let x = 0
  let y = diagram.height + 22
  let width = 0
  const shapes = entries.map(entry => {
    if (x > 0 && x + widthOf(entry) > most) {
      x = 0
      y = y + LINE
    }
    const name = entry.name !== undefined && html`<tspan font-family="${CODE}">${entry.name}</tspan>`
    const shape = html`${entry.symbol({ x, y })}<text x="${x + entry.room}" y="${y + 4}">${entry.text}${name}</text>`
    width = Math.max(width, x + widthOf(entry))
    x += widthOf(entry) + SPACE
    return shape
  })
  return {
    width,
    height: entries.length === 0 ? 0 : y + 8 - diagram.height,
    shapes: html`<g font-size="${NOTE}" fill="${colour('faint')}">${shapes}</g>`,
  }
}

function entriesOf(system: SystemView, diagram: Diagram, marks: Marks, colour: Palette): Entry[] {
  const boxes = [...diagram.domains, ...diagram.nodes]
  const name = shortened(marks.subject)
  const swatch = ({ x, y }: Point, share: number): Content => {
    const { fill, opacity, stroke } = shadeOf(share, colour)!
    return html`<rect x="${x + 0.5}" y="${y - 5}" width="10" height="10" rx="2" fill="${fill}" fill-opacity="${opacity}" stroke="${stroke}"/>`
  }
  const shares = [...boxes.map(({ heat }) => heat), ...diagram.cards.map(({ finding }) => finding?.share ?? 0)]
  const hasShares = shares.some(share => share >= LEAST_SHARE)
  const shades = LEAST_HEATS.filter(least => shares.some(share => heatLevel(marks.heat * share) === heatLevel(least)))
  const hidden = system.services.length - sum(diagram.cards.map(({ services }) => services.length))
  const plain = (text: string): Entry => ({ text, room: 0, symbol: () => null })
  const all: (Entry | false)[] = [
    hasShares && {
      text: `${shades.length === 0 ? '% = ' : ''}share of downtime of `,
      name,
      room: shades.length * 13 + 4,
      symbol: ({ x, y }) => shades.map((share, i) => swatch({ x: x + i * 13, y }, share)),
    },
    (boxes.some(({ isSinglePoint }) => isSinglePoint) || marks.singlePointProviders.size > 0) && {
      ...(hasShares || system.services.length === 1
        ? { text: 'single point of failure' }
        : { text: 'single point of failure of ', name }),
      room: 19,
      symbol: ({ x, y }) => singlePoint({ x: x + 7, y }, colour),
    },
    boxes.some(({ faults }) => faults.length > 0) && {
      text: 'injected fault',
      room: 15,
      symbol: ({ x, y }) => lightning({ x: x + 5, y }, colour),
    },
    ...Object.entries(LINKS).map(
      ([kind, text]) =>
        diagram.lines.some(line => line.kind === kind) && {
          text,
          room: 30,
          symbol: ({ x, y }: Point) =>
            lineOf({ kind: kind as Line['kind'], points: [x, x + 24].map(x => ({ x, y })), radius: 0 }, colour),
        },
    ),
    diagram.cards.some(({ services }) => services[0].isProvider) && {
      text: 'provider',
      room: 26,
      symbol: ({ x, y }) =>
        html`<rect x="${x}" y="${y - 5}" width="20" height="11" rx="3" fill="none" stroke="${colour('faint')}" stroke-dasharray="4 3"/>`,
    },
    ...marks.elsewhere
      .slice(0, MOST_ELSEWHERE)
      .map(({ label, share }) => plain(`${figureOf(share)} caused by: ${shortened(label, 44)}`)),
    ...(diagram.notDrawn ?? []).map(text => plain(`not drawn: ${text}`)),
    hidden > 0 && plain(`not drawn: ${counted(hidden, 'more service')}`),
  ]
  return all.filter(entry => entry !== false)
}
