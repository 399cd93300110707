import { scaleLinear } from 'd3-scale'
import { displayWidth } from '../../../base/diagnostics/index.js'
import { cut } from '../format/width.js'
import { type Content, html } from './markup.js'
import type { Scale } from './scales.js'

/** Further rows are only in the table. */
export const MOST_ROWS = 16
/** Characters that fit into a row on a phone. */
const LETTERS = 48
const LINE = 16

/** Positions in a drawing are percentages of its width, so that text keeps its size on any screen without a script. */
export interface Drawing {
  readonly height: number
  readonly shapes: Content
  /** Whether labels stand to the left of it. */
  readonly indented?: boolean
}

interface Row {
  readonly label: string
  /** The value in words. */
  readonly text: string
  readonly value: number
  /** A promise or a budget. */
  readonly limit?: number
  readonly isBad?: boolean
}

/** Labels stand above their marks, so they need no margin. A long one gets two lines. */
function stacked<R extends Row>(rows: readonly R[], draw: (row: R, y: number) => Content): Drawing {
  let top = 0
  const shapes = rows.slice(0, MOST_ROWS).map(row => {
    const room = LETTERS - displayWidth(row.text) - 2
    const head = displayWidth(row.label) <= room ? '' : cut(`${row.label} `, LETTERS, '').replace(/ \S*$/, '')
    const y = top + 12 + (head === '' ? 0 : LINE)
    top = y + 25
    return html`${head !== '' && html`<text y="${y - LINE}">${head}</text>`}<text y="${y}">${cut(row.label.slice(head.length).trim(), Math.max(2, room), '…')}</text>
      <text x="100%" y="${y}" text-anchor="end" class="value">${row.text}</text>${draw(row, y + 11)}`
  })
  if (rows.length <= MOST_ROWS) return { height: top, shapes }
  return {
    height: top + LINE,
    shapes: html`${shapes}<text y="${top + 10}" class="tick">${rows.length - MOST_ROWS} more in the table</text>`,
  }
}

const limitMark = (x: number, y: number): Content =>
  html`<line class="limit" x1="${x}%" x2="${x}%" y1="${y - 8}" y2="${y + 8}"/>`

/** Bars from zero; null if all are empty. */
export function bars(rows: readonly Row[], full = 0): Drawing | null {
  if (!rows.some(({ value }) => value > 0)) return null
  const x = scaleLinear([0, rows.reduce((most, { value, limit = 0 }) => Math.max(most, value, limit), full)], [0, 100])
  return stacked(
    rows,
    ({ value, limit, isBad }, y) => html`<rect class="track" y="${y - 5}" width="100%" height="10" rx="2"/>
      ${value > 0 && html`<rect class="${isBad ? 'over' : 'bar'}" y="${y - 5}" width="${Math.max(0.3, x(value))}%" height="10" rx="2"/>`}
      ${limit !== undefined && limitMark(x(limit), y)}`,
  )
}

export interface IntervalRow extends Row {
  readonly low: number
  readonly high: number
  /** False for a bound without an estimate. */
  readonly hasPoint?: boolean
}

/** Points with intervals on a common axis; null without rows. */
export function intervals(rows: readonly IntervalRow[], scaleOf: (values: number[]) => Scale): Drawing | null {
  if (rows.length === 0) return null
  const { at, ticks } = scaleOf(
    rows.slice(0, MOST_ROWS).flatMap(({ low, high, value, limit = value }) => [low, high, value, limit]),
  )
  const { height, shapes } = stacked(
    rows,
    ({ low, value, high, limit, isBad, hasPoint = true }, y) => html`<line class="rule" x2="100%" y1="${y}" y2="${y}"/>
      ${ticks.map(tick => html`<line class="rule" x1="${tick.at}%" x2="${tick.at}%" y1="${y - 4}" y2="${y + 4}"/>`)}
      <g class="${isBad ? 'bad' : 'fine'}"><line class="span" x1="${at(low)}%" x2="${at(high)}%" y1="${y}" y2="${y}"/>
      ${hasPoint && html`<circle cx="${at(value)}%" cy="${y}" r="4.5"/>`}</g>${limit !== undefined && limitMark(at(limit), y)}`,
  )
  return { height: height + LINE, shapes: [shapes, tickLabels(ticks, height + 8)] }
}

export const tickLabels = (ticks: Scale['ticks'], y: number): Content =>
  ticks.map(
    ({ at, label }) =>
      html`<text class="tick" x="${at}%" y="${y}" text-anchor="${at < 3 ? 'start' : at > 97 ? 'end' : 'middle'}">${label}</text>`,
  )

/** A hundred squares, of which a share is marked. */
export function hundred(share: number): Drawing {
  const marked = share > 0 ? Math.max(1, Math.round(100 * share)) : 0
  const shapes = Array.from(
    { length: 100 },
    (_, i) =>
      html`<rect class="${i < marked ? 'over' : 'track'}" x="${5 * Math.floor(i / 5)}%" y="${1 + 22 * (i % 5)}" width="4.2%" height="18" rx="2"/>`,
  )
  return { height: 112, shapes }
}
