import { displayWidth } from '../../../base/diagnostics/index.js'
import { padStart } from '../format/width.js'
import { COLUMNS, type Page } from './page.js'

const ROWS = 13
/** Rows from one label to the next. */
const TICK = 4

/** Values over an input. `at` is an index into the labels of the axis. */
interface Plot {
  readonly points: readonly Readonly<Record<'value' | 'low' | 'high' | 'at', number>>[]
  /** A second value for each label, which is drawn behind the points. */
  readonly curve?: readonly number[]
  /** Values that the vertical axis covers in any case. */
  readonly covers?: readonly number[]
  readonly axis: { readonly name: string; readonly labels: readonly string[] }
  /** The place of each label, from 0 to 1; evenly spaced by default. */
  readonly places?: readonly number[]
  /** A target, which is drawn as a line with this text. */
  readonly limit?: { readonly value: number; readonly text: string } | null
  /** One more than a multiple of four. */
  readonly height?: number
  readonly lowestOnTop: boolean
  readonly label: (value: number, digits: number) => string
}

export function addPlot(
  page: Page,
  { points, curve = [], covers = [], axis, places, limit = null, height = ROWS, lowestOnTop, label: tickText }: Plot,
): void {
  if (points.length === 0) return
  const values = [
    ...points.flatMap(({ low, high }) => [low, high]),
    ...curve,
    ...covers,
    ...(limit === null ? [] : [limit.value]),
  ]
  const ends = [Math.max(...values), Math.min(...values)]
  const [top, bottom] = lowestOnTop ? ends.reverse() : ends
  const rows = top === bottom ? 1 : height
  const rowOf = (value: number): number => (rows === 1 ? 0 : Math.round(((value - top) / (bottom - top)) * (rows - 1)))
  const ticks = (digits: number): string[] =>
    Array.from({ length: Math.ceil(rows / TICK) }, (_, t) =>
      tickText(top + ((bottom - top) * t * TICK) / (height - 1), digits),
    )
  const distinct = [3, 4, 5, 6].map(ticks).find(texts => new Set(texts).size === texts.length) ?? ticks(3)
  const labels = Array.from({ length: rows }, (_, r) => distinct[r / TICK] ?? '')
  const margin = Math.max(...labels.map(displayWidth))
  const width = COLUMNS - margin - 6
  const columnOf = (at: number): number => Math.round((places?.[at] ?? at / (axis.labels.length - 1)) * (width - 1))
  const cells = labels.map(() => Array.from({ length: width }, () => ' '))
  if (limit !== null) {
    const row = rowOf(limit.value)
    // The text stands at the end from which the curve is further away.
    const [left, right] = [points[0], points[points.length - 1]].map(({ value }) => Math.abs(rowOf(value) - row))
    const text = `-- ${page.safe(limit.text)} --`.slice(0, width)
    cells[row] = [...(left > right ? text.padEnd(width, '-') : text.padStart(width, '-'))]
  }
  for (const [at, value] of curve.entries()) cells[rowOf(value)][columnOf(at)] = page.paint.faint(page.glyphs.dot)
  for (const { low, high, at } of points) {
    const [from, to] = [rowOf(low), rowOf(high)].sort((a, b) => a - b)
    for (let r = from; r <= to; r++) cells[r][columnOf(at)] = page.paint.faint(page.glyphs.gone)
  }
  for (const { value, at } of points) cells[rowOf(value)][columnOf(at)] = page.paint.accent('*')
  page.addGap()
  for (const [r, label] of labels.entries())
    page.addLine(`  ${padStart(label, margin)} ${page.glyphs.lane} ${cells[r].join('')}`)
  const indent = ' '.repeat(margin + 5)
  page.addLine(indent + scaleOf(axis.labels, columnOf, width))
  page.addText(axis.name, indent.length, page.paint.faint)
}

/** The labels of the first and the last point, and of as many between them as fit. */
function scaleOf(labels: readonly string[], columnOf: (at: number) => number, width: number): string {
  const last = labels[labels.length - 1]
  let line = labels[0]
  for (const [at, label] of labels.entries()) {
    const start = columnOf(at) - Math.floor(label.length / 2)
    if (start >= line.length + 3 && start + label.length + 3 <= width - last.length) line = line.padEnd(start) + label
  }
  return line.padEnd(width - last.length) + last
}
