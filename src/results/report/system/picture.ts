import type { SystemView } from '../../index.js'
import { type Content, html, type Markup } from '../drawing/markup.js'
import { inPage, type Palette } from '../drawing/palette.js'
import { cardsOf } from './cards.js'
import { type ChangedParts, changeShapes } from './changes.js'
import { captionOf, descriptionOf, summaryOf } from './description.js'
import { NOTE, sum } from './geometry.js'
import { diagramOf } from './layout.js'
import { legendOf } from './legend.js'
import { Marks, type SystemShares } from './marks.js'
import { outlineOf } from './outline.js'
import { withPodsAsNodes } from './pod-rows.js'
import { shapesOf } from './shapes.js'

const FONT = '-apple-system, Segoe UI, Roboto, Helvetica, Arial, sans-serif'

/** Small pictures are enlarged, so that their text has the size of the page's. */
const ENLARGED = 1.15
/** The room on a phone, and the least scale at which a picture is fitted into it. */
const PHONE = 345
const FITTED = 0.68
/** The widest picture that is legible in half of a page. */
const BESIDE = 760
/** The same for the card of a design, which has margins. */
const IN_CARD = 600
/** With more boxes and arrows of services, a picture leaves the first screen. */
const MOST_DRAWN = 18

export interface PictureOptions {
  readonly colour?: Palette
  readonly hasLegend?: boolean
  readonly margin?: number
  readonly scale?: number
  /** What lies behind the shapes. */
  readonly backdrop?: Content
  /** Whether the services stand above the nodes even if there are few. */
  readonly isNarrow?: boolean
  /** The parts that differ from another variant. */
  readonly changed?: ChangedParts
}

/** An SVG element, and its width at a scale of 1. */
interface Picture {
  readonly svg: Markup
  readonly width: number
}

/** The system as an SVG element. */
export function systemPicture(
  system: SystemView,
  shares?: SystemShares,
  {
    colour = inPage,
    hasLegend = true,
    margin = 4,
    scale = ENLARGED,
    backdrop = null,
    isNarrow = false,
    changed,
  }: PictureOptions = {},
): Picture {
  const drawn = withPodsAsNodes(system)
  const marks = new Marks(drawn, shares)
  const diagram = diagramOf(drawn, marks, isNarrow)
  const legend = hasLegend ? legendOf(drawn, diagram, marks, colour) : { width: 0, height: 0, shapes: null }
  const width = Math.ceil(Math.max(diagram.width, legend.width)) + 2 * margin
  const height = Math.ceil(diagram.height + legend.height) + 2 * margin
  const svg = html`<svg xmlns="http://www.w3.org/2000/svg" class="system-picture" role="img" width="${Math.round(width * scale)}" height="${Math.round(height * scale)}" viewBox="0 0 ${width} ${height}" font-family="${FONT}" font-size="${NOTE}">
    <title>${system.name}: ${summaryOf(system)}</title><desc>${descriptionOf(drawn, marks)}</desc>${backdrop}
    <g transform="translate(${margin} ${margin})" fill="${colour('ink')}">${shapesOf(diagram, colour, marks.heat)}${changed !== undefined && changeShapes(diagram, changed, colour)}${legend.shapes}</g></svg>`
  return { svg, width }
}

/** The picture for a phone, and whether it is legible when it is fitted into the screen. */
export function fitToPhone(draw: (isNarrow: boolean) => Picture): Picture & { readonly fits: boolean } {
  const [picture] = [draw(false), draw(true)].sort((a, b) => a.width - b.width)
  return { ...picture, fits: picture.width * FITTED <= PHONE }
}

const isLarge = (system: SystemView): boolean =>
  sum(cardsOf(system, new Marks(system)).map(({ links }) => 1 + links.length)) > MOST_DRAWN

/** The picture with its caption, for a page. `shares` colour it. A large system is an outline. */
export function systemFigure(system: SystemView, shares?: SystemShares, changed?: ChangedParts): Markup {
  const caption = html`<figcaption>${captionOf(system, shares?.service ?? system.subject)}</figcaption>`
  const outline = system.subject !== '' && outlineOf(system, new Marks(system, shares), changed)
  if (outline !== false && isLarge(system)) return html`<figure class="system">${caption}${outline}</figure>`
  const wide = systemPicture(system, shares, { changed })
  // Variants stand side by side, and are easier to compare in the same layout.
  const narrow =
    wide.width * FITTED > PHONE || changed !== undefined
      ? systemPicture(system, shares, { isNarrow: true, changed })
      : wide
  const narrowest = narrow.width < wide.width ? narrow : wide
  const onPhone = outline !== false && narrowest.width * FITTED > PHONE ? outline : narrowest.svg
  const both = html`<div class="if-wide">${wide.svg}</div><div class="if-narrow">${onPhone}</div>`
  // A picture that would be illegible beside the causes takes the whole width.
  return html`<figure class="system${wide.width > BESIDE && ' broad'}${wide.width > IN_CARD && ' needs-row'}">${caption}${onPhone === wide.svg ? wide.svg : both}</figure>`
}

/** The picture without caption and legend. It shrinks to the size of its container. */
export const systemThumbnail = (system: SystemView): Markup =>
  html`<div class="system-thumbnail">${systemPicture(system, undefined, { hasLegend: false }).svg}</div>`

/** The thumbnail while it can be read. A large system is only counted. */
export const systemPreview = (system: SystemView): Markup =>
  isLarge(system) ? html`<p class="aside">${summaryOf(system)}</p>` : systemThumbnail(system)
