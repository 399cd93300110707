/** One stacked bar of causes against the error budget, and the table that names its parts. */
import { sum } from '../../../base/numerics/index.js'
import { table } from '../document/html-elements.js'
import { heatLevel, yardstickOf } from '../drawing/heat.js'
import { markLabel } from '../drawing/mark-label.js'
import { type Content, html, type Markup } from '../drawing/markup.js'

export interface BarCause {
  readonly label: Content
  /** In the unit of the budget. */
  readonly value: number
  /** The value in words. */
  readonly text: string
}

export interface BarScale {
  readonly budget: { readonly value: number; readonly text: string } | null
  /** The value that fills the width. Bars that stand together share it, so that their lengths and colours compare. */
  readonly yardstick: number
}

/** The scale for bars with these totals. */
export const barScaleOf = (totals: readonly number[], budget: BarScale['budget']): BarScale => ({
  budget,
  yardstick: yardstickOf(totals, budget?.value),
})

const HEIGHT = 28
const HEIGHT_IN_CELL = 14
/** The room for the label of the budget. */
const HEAD = 22
/** Percent of the width, so that a bar that is not empty stays visible. */
const THINNEST = 0.4
/** A narrower part has no room for its number on a phone. In percent of the width. */
const NUMBERED_FROM = 4

/** A cause in a bar. Its place and its width are percentages. */
interface Segment {
  readonly x: number
  readonly width: number
  readonly colour: string
}

/** The level of heat from which a cause is large. */
const LARGE = 2
const FURTHER_COLOURS = ['heat-a', 'heat-b', 'heat-c']

/** A large cause has the colour of its heat, unless a cause before it has that already. */
function colourCauses(causes: readonly BarCause[], yardstick: number): string[] {
  const levels = causes.map(({ value }) => heatLevel(value / yardstick))
  let repeats = 0
  return levels.map((level, i) =>
    level >= LARGE && levels.indexOf(level) < i ? FURTHER_COLOURS[repeats++ % FURTHER_COLOURS.length] : `heat-${level}`,
  )
}

function segmentsOf(causes: readonly BarCause[], { yardstick }: BarScale): Segment[] {
  const colours = colourCauses(causes, yardstick)
  return causes.map(({ value }, i) => ({
    x: (100 * sum(causes.slice(0, i).map(earlier => earlier.value))) / yardstick,
    width: Math.max(i === 0 ? THINNEST : 0, (100 * value) / yardstick),
    colour: colours[i],
  }))
}

const placeOfBudget = ({ budget, yardstick }: BarScale): number | null => budget && (100 * budget.value) / yardstick

function barShapes(segments: readonly Segment[], limit: number | null, top: number, height: number): Markup {
  const parts = segments.map(
    ({ x, width, colour }) => html`<rect class="${colour}" x="${x}%" y="${top}" width="${width}%" height="${height}"/>`,
  )
  const line =
    limit !== null && html`<line class="limit" x1="${limit}%" x2="${limit}%" y1="${top - 5}" y2="${top + height + 4}"/>`
  return html`<rect class="track" y="${top}" width="100%" height="${height}"/>${parts}${line}`
}

/**
 * The parts have the numbers of their rows, so that a reader does not need colour to match them.
 *
 * @param titles those above the labels and above the values
 */
export function causeBar(titles: readonly [string, string], causes: readonly BarCause[], scale: BarScale): Content {
  if (!causes.some(({ value }) => value > 0)) return null
  const segments = segmentsOf(causes, scale)
  const limit = placeOfBudget(scale)
  const top = limit === null ? 0 : HEAD
  const numbers = segments.map(
    ({ x, width }, i) =>
      width >= NUMBERED_FROM && html`<text class="value" x="${x}%" dx="4" y="${top + 19}">${i + 1}</text>`,
  )
  const budgetName = `error budget ${scale.budget?.text}`
  const rows = causes.map(({ label, text }, i) => [
    html`<span class="numbered"><b class="${segments[i].colour}">${i + 1}</b> <span>${label}</span></span>`,
    text,
  ])
  const description = `The causes of the table below as one stacked bar${limit === null ? '' : `; ${budgetName}`}`
  return html`<div class="cause-bar"><div class="chart"><svg role="img" aria-label="${description}" width="100%" height="${top + HEIGHT + 4}">
    ${barShapes(segments, limit, top, HEIGHT)}${numbers}${limit !== null && markLabel(budgetName, budgetName.length, limit, 11)}</svg></div>
    ${table({ titles, rows })}</div>`
}

/** The bar alone, for a row of a table that has its total. */
export const causeBarInCell = (causes: readonly BarCause[], scale: BarScale): Markup =>
  html`<svg class="in-cell" aria-hidden="true" height="${HEIGHT_IN_CELL}">${barShapes(segmentsOf(causes, scale), placeOfBudget(scale), 0, HEIGHT_IN_CELL)}</svg>`
