import { scaleLinear } from 'd3-scale'
import { displayWidth } from '../../../base/diagnostics/index.js'
import { cut } from '../format/width.js'
import { markLabel } from './mark-label.js'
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
  /** A target or an error budget. */
  readonly limit?: number
  readonly isBad?: boolean
}

/** Labels stand above their marks, so they need no margin. A long one gets two lines. */
function stacked<R extends Row>(rows: readonly R[], draw: (row: R, y: number) => Content, gap = 0): Drawing {
  let top = 0
  const shapes = rows.slice(0, MOST_ROWS).map(row => {
    const room = LETTERS - displayWidth(row.text) - 2
    const head = displayWidth(row.label) <= room ? '' : cut(`${row.label} `, LETTERS, '').replace(/ \S*$/, '')
    const y = top + 12 + (head === '' ? 0 : LINE)
    top = y + 25 + gap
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

/**
 * Estimates with their confidence intervals as whiskers, on a common axis; null without rows.
 *
 * @param limitName the label of the rows' limits
 */
export function intervals(
  rows: readonly IntervalRow[],
  scaleOf: (values: number[]) => Scale,
  limitName = 'target',
): Drawing | null {
  if (rows.length === 0) return null
  const { at, ticks } = scaleOf(
    rows.slice(0, MOST_ROWS).flatMap(({ low, high, value, limit = value }) => [low, high, value, limit]),
  )
  const draw = (row: IntervalRow, y: number): Content => {
    const { low, value, high, limit, isBad, hasPoint = true } = row
    const ends = (hasPoint ? [low, high] : [low, high].filter(end => end !== value)).map(at)
    const caps = low !== high && ends.map(x => html`<line x1="${x}%" x2="${x}%" y1="${y - 4}" y2="${y + 4}"/>`)
    const isNamed = limitName !== '' && limit !== undefined && limit !== rows[rows.indexOf(row) - 1]?.limit
    // The line of its row ties a mark to the label above it, and not to the one below.
    return html`<line class="rule" x2="100%" y1="${y + 9}" y2="${y + 9}"/>${limit !== undefined && limitMark(at(limit), y)}
      ${isNamed && nameOfLimit(limitName, at(limit), at(low), at(high), y)}
      <g class="whisker ${isBad ? 'bad' : 'fine'}"><line x1="${at(low)}%" x2="${at(high)}%" y1="${y}" y2="${y}"/>${caps}
      ${hasPoint && html`<circle cx="${at(value)}%" cy="${y}" r="3.5"/>`}</g>`
  }
  const { height, shapes } = stacked(rows, draw, rows.some(({ limit }) => limit !== undefined) ? 8 : 0)
  const bottom = rows.length > MOST_ROWS ? height - LINE : height
  const lines = ticks.map(
    tick => html`<line class="gridline" x1="${tick.at}%" x2="${tick.at}%" y1="16" y2="${bottom}"/>`,
  )
  const axis = html`<line class="rule" x2="100%" y1="${bottom}" y2="${bottom}"/>`
  return {
    height: height + LINE + 4,
    shapes: html`${lines}${axis}<g class="halo">${shapes}</g>${tickLabels(ticks, height + 15)}`,
  }
}

/** Percent of the width that the name of a limit may need on a phone. */
const NAME_WIDTH = 15

/** The name stands on the side of the limit that the interval leaves free, or else below the limit. */
function nameOfLimit(name: string, x: number, one: number, other: number, y: number): Content {
  const from = Math.min(one, other)
  const to = Math.max(one, other)
  const isFree = (left: number): boolean =>
    left >= 0 && left + NAME_WIDTH <= 100 && (to < left || from > left + NAME_WIDTH)
  if (!isFree(x) && !isFree(x - NAME_WIDTH)) return html`<g class="tick">${markLabel(name, name.length, x, y + 18)}</g>`
  const isRight = isFree(x)
  return html`<text class="tick" x="${x}%" dx="${isRight ? 5 : -5}" y="${y + 4}" text-anchor="${isRight ? 'start' : 'end'}">${name}</text>`
}

export const tickLabels = (ticks: Scale['ticks'], y: number): Content =>
  ticks.map(
    ({ at, label }) =>
      html`<text class="tick" x="${at}%" y="${y}" text-anchor="${at < 3 ? 'start' : at > 97 ? 'end' : 'middle'}">${label}</text>`,
  )
