import { displayWidth } from '../../../base/diagnostics/index.js'
import { cut } from '../format/width.js'
import { type Content, html } from './markup.js'
import type { PlotLimit } from './plots.js'
import { type Drawing, tickLabels } from './row-charts.js'
import type { Scale } from './scales.js'

export interface TornadoRow {
  readonly label: string
  /** The range of the result in words. */
  readonly text: string
  /** The result at the two ends of the input, each with the input's value. */
  readonly ends: readonly { readonly label: string; readonly value: number; readonly isWorse: boolean }[]
}

const TOP = 22
const ROW = 44
/** Characters that fit into a row on a phone. */
const LETTERS = 48

/** A bar for each input, from the result in the middle of all ranges to the results at the ends of its own. */
export function tornado(
  rows: readonly TornadoRow[],
  centre: number,
  { at, ticks }: Scale,
  limit: PlotLimit | null,
): Drawing {
  const middle = at(centre)
  const bottom = TOP + ROW * rows.length
  const shapes = rows.map(({ label, text, ends }, r) => {
    const y = TOP + ROW * r + 12
    const [left, right] = ends.toSorted((a, b) => at(a.value) - at(b.value))
    const from = Math.min(middle, at(left.value))
    const to = Math.max(middle, at(right.value))
    const bars = ends.map(
      ({ value, isWorse }) =>
        html`<rect class="${isWorse ? 'over' : 'bar'}" x="${Math.min(middle, at(value))}%" y="${y + 7}" width="${Math.abs(at(value) - middle)}%" height="14"/>`,
    )
    return html`<text class="halo" y="${y}">${cut(label, LETTERS - displayWidth(text) - 2, '…')}</text>
      <text class="halo value" x="100%" y="${y}" text-anchor="end">${text}</text>${bars}
      <text class="halo tick" x="${from}%" dx="-5" y="${y + 18}" text-anchor="end">${left.label}</text>
      <text class="halo tick" x="${to}%" dx="5" y="${y + 18}">${right.label}</text>`
  })
  const upright = (x: number, style: string): Content =>
    html`<line class="${style}" x1="${x}%" x2="${x}%" y1="${TOP - 4}" y2="${bottom}"/>`
  const target = limit !== null && [
    // The line leaves gaps for the text of the rows.
    [TOP - 6, ...rows.map((_, r) => TOP + ROW * r + 16)].map(
      (y, i) =>
        html`<line class="limit" x1="${at(limit.value)}%" x2="${at(limit.value)}%" y1="${y}" y2="${y + (i === 0 ? 6 : ROW - 16)}"/>`,
    ),
    html`<text x="${at(limit.value)}%" y="12" text-anchor="${at(limit.value) < 20 ? 'start' : at(limit.value) > 80 ? 'end' : 'middle'}">${limit.text}</text>`,
  ]
  const axis = html`<line class="rule" x2="100%" y1="${bottom}" y2="${bottom}"/>`
  return {
    height: bottom + 22,
    shapes: [ticks.map(tick => upright(tick.at, 'rule')), axis, target, shapes, tickLabels(ticks, bottom + 16)],
  }
}
