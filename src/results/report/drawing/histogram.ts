import { markLabel } from './mark-label.js'
import { type Content, html } from './markup.js'
import type { Drawing } from './row-charts.js'

export interface HistogramBin {
  readonly value: number
  /** The value in words. */
  readonly text: string
  /** The upper end of the bin. */
  readonly edge: string
}

export interface HistogramLimit {
  /** Index of the last bin within the limit. */
  readonly after: number
  readonly label: string
  /** The sum of the bins beyond the limit, in words. */
  readonly beyond: string
}

const HEIGHT = 96
/** More labels than this overlap on a phone, so they alternate between two lines. */
const MOST_IN_LINE = 8

/**
 * Columns of equal width with their edges between them. The first bin holds the zeros, and stands apart. If it would
 * flatten the others, it is drawn with a break.
 */
export function histogram(bins: readonly HistogramBin[], limit: HistogramLimit | null): Drawing {
  const top = limit === null ? 16 : 38
  const base = top + HEIGHT
  const gap = 0.4
  const width = 100 / (bins.length + gap)
  const right = (i: number): number => (i + 1 + (i > 0 ? gap : 0)) * width
  const tallest = Math.max(...bins.slice(1).map(({ value }) => value))
  const isBroken = bins[0].value > 2 * tallest
  const most = isBroken ? 1.4 * tallest : Math.max(tallest, bins[0].value)
  const isCrowded = bins.length > MOST_IN_LINE
  const shapes = bins.map(({ value, text, edge }, i) => {
    const height = value === 0 ? 0 : Math.max(1.5, HEIGHT * Math.min(1, value / most))
    const middle = right(i) - width / 2
    const isOver = limit !== null && i > limit.after
    const column = html`<rect class="${isOver ? 'over' : i === 0 ? 'part-5' : 'bar'}" x="${middle - 0.46 * width}%" width="${0.92 * width}%" y="${base - height}" height="${height}"/>
      <text class="tick" x="${middle}%" y="${base - height - 4}" text-anchor="middle">${text}</text>`
    const y = base + (isCrowded && i % 2 === 1 ? 28 : 16)
    const label =
      i === 0
        ? html`<text class="tick" x="${middle}%" y="${y}" text-anchor="middle">none</text>`
        : i !== limit?.after &&
          html`<line class="rule" x1="${right(i)}%" x2="${right(i)}%" y1="${base}" y2="${y - 11}"/>
          <text class="tick" x="${right(i)}%" y="${y}" text-anchor="${i === bins.length - 1 ? 'end' : 'middle'}">${edge}</text>`
    return [value > 0 && column, label]
  })
  const axis = html`<line class="rule" x2="100%" y1="${base}" y2="${base}"/>`
  const cut = isBroken && html`<line class="break" x2="${width}%" y1="${top + 22}" y2="${top + 12}"/>`
  const line = limit !== null && limitLine(limit, right(limit.after), base, limit.after < bins.length - 1)
  return { height: base + (isCrowded ? 32 : 20), shapes: [axis, shapes, cut, line] }
}

function limitLine({ label, beyond }: HistogramLimit, x: number, base: number, hasBeyond: boolean): Content {
  const share = hasBeyond ? ` ${beyond} →` : ''
  const words = html`${label}${hasBeyond && html`;<tspan class="beyond">${share}</tspan>`}`
  return html`<line class="limit" x1="${x}%" x2="${x}%" y1="17" y2="${base + 6}"/>${markLabel(words, label.length + share.length, x, 12)}`
}
