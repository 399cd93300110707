import type { SystemView } from '../../index.js'
import { type Content, html, type Markup } from '../drawing/markup.js'
import { inPage, type Palette } from '../drawing/palette.js'
import { type ChangedParts, changeShapes } from './changes.js'
import { descriptionOf, summaryOf } from './description.js'
import { NOTE } from './geometry.js'
import { diagramOf } from './layout.js'
import { legendOf } from './legend.js'
import { Marks, type SystemShares } from './marks.js'
import { withPodsAsNodes } from './pod-rows.js'
import { shapesOf } from './shapes.js'

const FONT = '-apple-system, Segoe UI, Roboto, Helvetica, Arial, sans-serif'

/** Small pictures are enlarged, so that their text has the size of the page's. */
const ENLARGED = 1.15
/** The room on a phone, and the least scale at which a picture is fitted into it. Wider ones scroll at `LEGIBLE`. */
const PHONE = 345
const FITTED = 0.68
const LEGIBLE = 0.8
/** The widest picture that is legible in half of a page. */
const BESIDE = 760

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
    <g transform="translate(${margin} ${margin})" fill="${colour('ink')}">${shapesOf(diagram, colour)}${changed !== undefined && changeShapes(diagram, changed, colour)}${legend.shapes}</g></svg>`
  return { svg, width }
}

/** A picture that shrinks to fit, but not below the width of the empty element after it. Then it scrolls. */
export function scrolling({ svg, width }: Picture): Markup {
  const least = Math.floor(width * (width * FITTED <= PHONE ? FITTED : LEGIBLE))
  return html`<div class="scroll" tabindex="0"><div>${svg}<svg width="${least}" height="0" aria-hidden="true"></svg></div></div>`
}

/** The picture with its caption, for a page. `shares` colour it. */
export function systemFigure(system: SystemView, shares?: SystemShares, changed?: ChangedParts): Markup {
  const wide = systemPicture(system, shares, { changed })
  // Variants stand side by side, and are easier to compare in the same layout.
  const narrow =
    wide.width * FITTED > PHONE || changed !== undefined
      ? systemPicture(system, shares, { isNarrow: true, changed })
      : wide
  const pictures =
    narrow.width < wide.width
      ? html`<div class="if-wide">${wide.svg}</div><div class="if-narrow">${narrow.svg}</div>`
      : wide.svg
  // A picture that would be illegible beside the causes takes the whole width.
  return html`<figure class="system${wide.width > BESIDE && ' broad'}"><figcaption>${summaryOf(system)}</figcaption>${pictures}</figure>`
}

/** The picture without caption and legend. It shrinks to the size of its container. */
export const systemThumbnail = (system: SystemView): Markup =>
  html`<div class="system-thumbnail">${systemPicture(system, undefined, { hasLegend: false }).svg}</div>`
