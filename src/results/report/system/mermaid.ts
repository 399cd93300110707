import { printRatio } from '../../../base/units/index.js'
import type { SystemLink, SystemPart, SystemView } from '../../index.js'
import { forTerminal } from '../format/escape.js'
import { counted } from '../format/numbers.js'
import { type Card, cardsOf } from './cards.js'
import { type Column, columnsOf, leavesOf, nameOfColumn } from './columns.js'
import { summaryOf } from './description.js'
import { withFewerLinks } from './links.js'
import { LEAST_SHARE, Marks, type SystemShares } from './marks.js'
import { figureOf } from './matrix.js'
import { withPodsAsNodes } from './pod-rows.js'
import { type Chip, rowsOf } from './rows.js'

/** More services get no lines to their nodes, which would hide their dependencies. */
const MOST_JOINED = 14

const ARROWS = {
  member: '-- member --o',
  hard: '==>',
  soft: '-. soft .->',
  call: '-- calls -->',
  'optional call': '-. optional call .->',
  fallback: '-. fallback .->',
}

const arrowOf = ({ kind, share = 1 }: SystemLink): string =>
  kind === 'partial' ? `-- "${printRatio(share)}" -->` : ARROWS[kind]

/** All but plain characters, and those where they would begin a list, an emphasis or a comment. */
const UNSAFE = /[^\p{L}\p{N}\p{M} ,.×…–·⚠/%_-]|(?<=^\d+)\.|^-|%(?=%)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu

/** Mermaid reads markup, Markdown, formulas and directives in labels, but shows numbered entities as text. */
const escaped = (text: string): string => forTerminal(text).replace(UNSAFE, char => `#${char.codePointAt(0)};`)

const labelOf = (lines: readonly string[]): string =>
  `"${lines
    .filter(line => line !== '')
    .map(line => escaped(line))
    .join('<br>')}"`

/** The system as a flowchart of Mermaid, with the same boxes as the picture. Ids are numbered, so any name is safe. */
export function renderSystemMermaid(given: SystemView, shares?: SystemShares): string {
  const system = withPodsAsNodes(given)
  const marks = new Marks(system, shares)
  const all = cardsOf(system, marks)
  const { cards, notDrawn } = all.length > MOST_JOINED ? withFewerLinks(all) : { cards: all, notDrawn: [] }
  const columns = columnsOf(system, marks)
  const leaves = leavesOf(columns)
  const rows = rowsOf(system, cards, leaves, marks)
  const chips = rows.flatMap(({ cells }) => cells.flat())
  const idOf = (chip: Chip): string => `n${chips.indexOf(chip) + 1}`
  const marked: string[] = []
  let hasShares = false
  const markedTitle = (id: string, name: string, { share, isSinglePoint }: NonNullable<Card['finding']>): string => {
    if (isSinglePoint) marked.push(id)
    if (share >= LEAST_SHARE) hasShares = true
    return `${isSinglePoint ? '⚠ ' : ''}${name}${share < LEAST_SHARE ? '' : ` · ${figureOf(share)}`}`
  }
  const titleOf = (id: string, name: string, parts: readonly SystemPart[]): string =>
    markedTitle(id, name, marks.of(parts))
  const titles = cards.map(({ title, finding }, c) => (finding ? markedTitle(`s${c + 1}`, title, finding) : title))
  let boxes = 0
  const linesOf = (column: Column): string[] => {
    const own = rows.flatMap(({ cells }) => cells[leaves.indexOf(column)] ?? [])
    const inside = [
      ...column.children.flatMap(linesOf),
      ...own.map(chip => `${idOf(chip)}[${labelOf([titleOf(idOf(chip), chip.title, chip.nodes), chip.note])}]`),
    ]
    if (column.domains.length === 0) return inside
    const id = `d${++boxes}`
    const { kind, title } = nameOfColumn(column)
    const line = titleOf(id, `${kind} ${title}`.trim(), column.domains)
    return [`subgraph ${id}[${labelOf([line])}]`, ...inside.map(text => `  ${text}`), 'end']
  }
  const places = columns.flatMap(linesOf)
  const hidden = system.services.length - cards.flatMap(({ services }) => services).length
  const legend = [
    ...[...notDrawn, ...(hidden > 0 ? [counted(hidden, 'more service')] : [])].map(text => `not drawn: ${text}`),
    marked.length > 0 ? `⚠ single point of failure of ${marks.subject}` : '',
    hasShares ? `% share of downtime of ${marks.subject}` : '',
  ]
  const lines = [
    `accTitle: ${escaped(summaryOf(system))}`,
    ...cards.map(({ lines }, c) => `s${c + 1}(${labelOf([titles[c], ...lines])}):::service`),
    ...cards.flatMap(({ clients }, c) =>
      clients === null ? [] : [`c${c + 1}([${labelOf([clients.title, clients.load])}]) --> s${c + 1}`],
    ),
    ...places,
    ...(legend.join('') === ''
      ? []
      : [
          `legend[${labelOf(legend)}]`,
          ...(chips.length === 0 ? [] : [`n${chips.length} ~~~ legend`]),
          'style legend fill:none,stroke:none',
        ]),
    ...cards.flatMap(({ links }, c) => links.map(link => `s${c + 1} ${arrowOf(link)} s${link.to + 1}`)),
    ...cards.flatMap(({ services }, c) => {
      const own = new Set(services.flatMap(({ nodes }) => nodes.map(n => system.nodes[n])))
      const used = chips.filter(({ nodes }) => nodes.some(node => own.has(node)))
      return cards.length > MOST_JOINED || used.length === 0 ? [] : [`s${c + 1} -.- ${used.map(idOf).join(' & ')}`]
    }),
    'classDef service fill:#dbe8fb,stroke:#1a5bb8,color:#1b2129',
    ...marked.map(id => `style ${id} stroke:#b02020,stroke-width:2px`),
  ]
  return `flowchart TB\n${lines.map(line => `  ${line}\n`).join('')}`
}
