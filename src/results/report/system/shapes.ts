import type { SystemDomain } from '../../index.js'
import { type Content, html, type Markup } from '../drawing/markup.js'
import type { Palette } from '../drawing/palette.js'
import { CARD_PADDING, type Diagram, LINE_HEIGHT } from './diagram.js'
import { type Box, codeWidth, NAME, STACK, TITLE } from './geometry.js'
import { domainName } from './marks.js'
import { CHIP, figureOf, HEADER, INSET, type PartBox, SYMBOL, symbolsWidth } from './matrix.js'
import { CODE, lightning, lineOf, person, shadeOf, singlePoint } from './symbols.js'

const MOST_IN_TOOLTIP = 12

/**
 * Draws a diagram. Colours are attributes, so that the picture needs no style sheet. Each group lists the ids of its
 * parts in a `data-` attribute, by which a script shows their state.
 *
 * @param heat that of the whole downtime, of which the parts have their shares
 */
export function shapesOf(diagram: Diagram, colour: Palette, heat: number): Content {
  const dashedFirst = diagram.lines.toSorted(
    (a, b) => Number(a.kind === 'hard' || a.kind === 'call') - Number(b.kind === 'hard' || b.kind === 'call'),
  )
  return [
    diagram.domains.map(box => domainShape(box, colour, heat)),
    diagram.bands.map(
      band => html`${rect(band, 7, html`fill="${colour('accent')}" fill-opacity=".07"`)}
        ${figure(band.figure, band.x + band.width - INSET, band.y + band.height / 2)}`,
    ),
    dashedFirst.map(line => lineOf(line, colour)),
    diagram.nodes.map(box => nodeShape(box, colour, heat)),
    diagram.cards.map(card => cardShape(card, colour, heat)),
    diagram.clients.map(
      box => html`${rect(box, box.height / 2, html`fill="${colour('paper')}" stroke="${colour('rule')}"`)}
        ${person({ x: box.x + 18, y: box.y + box.height / 2 }, colour)}
        <text x="${box.x + 32}" y="${box.y + 16}" font-family="${CODE}" font-size="${NAME}">${box.title}</text>
        <text x="${box.x + 32}" y="${box.y + 30}" fill="${colour('faint')}">${box.load}</text>`,
    ),
  ]
}

const rect = ({ x, y, width, height }: Box, radius: number, paint: Content): Markup =>
  html`<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="${radius}" ${paint}/>`

const figure = (text: string, right: number, middle: number): Content =>
  text !== '' &&
  html`<text x="${right}" y="${middle + 4}" text-anchor="end" font-size="${NAME}" font-weight="700">${text}</text>`

/** The outline of a box, with a second one behind it if it stands for several parts. */
function outline(box: Box, count: number, radius: number, stroke: Content, colour: Palette): Content {
  const paint = html`fill="${colour('paper')}" ${stroke}`
  const behind = { ...box, x: box.x + STACK, y: box.y + STACK }
  return [count > 1 && rect(behind, radius, paint), rect(box, radius, paint)]
}

function tooltip(names: readonly string[]): Markup {
  const more = names.length > MOST_IN_TOOLTIP && ` and ${names.length - MOST_IN_TOOLTIP} more`
  return html`<title>${names.slice(0, MOST_IN_TOOLTIP).join(', ')}${more}</title>`
}

const symbols = (box: PartBox, left: number, y: number, colour: Palette): Content => [
  box.isSinglePoint && singlePoint({ x: left + 6, y }, colour),
  box.faults.length > 0 && lightning({ x: left + symbolsWidth(box) - SYMBOL + 6, y }, colour),
]

function domainShape(box: PartBox, colour: Palette, heat: number): Markup {
  const shade = shadeOf(heat * box.heat, colour)
  const names = (box.parts as readonly SystemDomain[]).map(domainName)
  const stroke = html`stroke="${shade?.stroke ?? colour('faint')}" stroke-opacity="${shade === null ? 0.45 : 0.8}"`
  const left = box.x + 10
  const middle = box.y + HEADER / 2
  return html`<g data-domains="${JSON.stringify(names)}">${tooltip(names)}${outline(box, names.length, 9, stroke, colour)}
    <path class="face" d="M${box.x + 0.5} ${box.y + HEADER}V${box.y + 9}a8.5 8.5 0 0 1 8.5-8.5H${box.x + box.width - 9}a8.5 8.5 0 0 1 8.5 8.5V${box.y + HEADER}Z" fill="${shade?.fill ?? colour('panel')}" fill-opacity="${shade?.opacity ?? 1}"/>
    ${symbols(box, left, middle, colour)}
    <text x="${left + symbolsWidth(box)}" y="${middle + 4}"><tspan fill="${colour('faint')}">${box.note} </tspan>
    <tspan font-family="${CODE}" font-size="${NAME}" font-weight="700">${box.title}</tspan></text>
    ${figure(box.figure, box.x + box.width - 10, middle)}</g>`
}

function nodeShape(box: PartBox, colour: Palette, heat: number): Markup {
  const shade = shadeOf(heat * box.heat, colour)
  const ids = box.parts.map(({ id }) => id)
  const stroke = html`stroke="${shade?.stroke ?? colour('faint')}" stroke-opacity="${shade === null ? 0.7 : 1}"`
  return html`<g data-nodes="${JSON.stringify(ids)}">${tooltip(ids)}${outline(box, ids.length, 4, stroke, colour)}
    ${rect(box, 4, html`class="face" fill="${shade?.fill ?? 'none'}" fill-opacity="${shade?.opacity ?? 1}" ${stroke}`)}
    ${label(box, box.y + CHIP / 2, NAME, colour)}
    ${box.note !== '' && html`<text x="${box.x + INSET}" y="${box.y + CHIP + 6}" fill="${colour('faint')}">${box.note}</text>`}</g>`
}

/** A name is centred, unless a share or a note is aligned with an edge. */
function label(box: PartBox, middle: number, size: number, colour: Palette): Markup {
  const spare = box.width - symbolsWidth(box) - codeWidth(box.title, size)
  const left = box.x + (box.figure === '' && box.note === '' ? spare / 2 : INSET)
  return html`${symbols(box, left, middle, colour)}
    <text x="${left + symbolsWidth(box)}" y="${middle + 4}" font-family="${CODE}" font-size="${size}">${box.title}</text>
    ${figure(box.figure, box.x + box.width - INSET, middle)}`
}

function cardShape(card: Diagram['cards'][number], colour: Palette, heat: number): Markup {
  const ids = card.services.map(({ id }) => id)
  const { share = 0, isSinglePoint = false } = card.finding ?? {}
  const usual = { fill: colour('accent-wash'), opacity: card.isSubject ? 1 : 0.4, stroke: colour('accent') }
  const shade = shadeOf(heat * share, colour) ?? usual
  const stroke = html`stroke="${shade.stroke}" stroke-width="${card.isSubject ? 1.8 : 1}"${card.services[0].isProvider === true && html` stroke-dasharray="4 3"`}`
  const x = card.x + CARD_PADDING
  const lines = card.lines.map(
    (line, i) => html`<text x="${x}" y="${card.y + 35 + i * LINE_HEIGHT}" fill="${colour('faint')}">${line}</text>`,
  )
  return html`<g data-services="${JSON.stringify(ids)}">${tooltip(ids)}${outline(card, ids.length, 7, stroke, colour)}
    ${rect(card, 7, html`class="face" fill="${shade.fill}" fill-opacity="${shade.opacity}" ${stroke}`)}
    ${isSinglePoint && singlePoint({ x: x + 6, y: card.y + 14.5 }, colour)}
    <text x="${x + Number(isSinglePoint) * SYMBOL}" y="${card.y + 19}" font-family="${CODE}" font-size="${TITLE}" font-weight="700">${card.title}</text>
    ${figure(figureOf(share), card.x + card.width - CARD_PADDING, card.y + 15)}${lines}</g>`
}
