import { displayWidth } from '../../../base/diagnostics/index.js'
import { padStart } from '../format/width.js'
import { COLUMNS, type Page } from './page.js'

const ROWS = 13
/** Rows from one label to the next. */
const TICK = 4

/** Values over evenly spaced inputs. `at` is an index into the labels of the axis. */
interface Plot {
  readonly points: readonly Readonly<Record<'value' | 'low' | 'high' | 'at', number>>[]
  readonly axis: { readonly name: string; readonly labels: readonly string[] }
  readonly lowestOnTop: boolean
  readonly label: (value: number, digits: number) => string
}

export function addPlot(page: Page, { points, axis, lowestOnTop, label: tickText }: Plot): void {
  if (points.length === 0) return
  const ends = [Math.max(...points.map(({ high }) => high)), Math.min(...points.map(({ low }) => low))]
  const [top, bottom] = lowestOnTop ? ends.reverse() : ends
  const rows = top === bottom ? 1 : ROWS
  const rowOf = (value: number): number => (rows === 1 ? 0 : Math.round(((value - top) / (bottom - top)) * (rows - 1)))
  const ticks = (digits: number): string[] =>
    Array.from({ length: Math.ceil(rows / TICK) }, (_, t) =>
      tickText(top + ((bottom - top) * t * TICK) / (ROWS - 1), digits),
    )
  const distinct = [3, 4, 5, 6].map(ticks).find(texts => new Set(texts).size === texts.length) ?? ticks(3)
  const labels = Array.from({ length: rows }, (_, r) => distinct[r / TICK] ?? '')
  const margin = Math.max(...labels.map(displayWidth))
  const width = COLUMNS - margin - 6
  const columnOf = (at: number): number => Math.round((at / (axis.labels.length - 1)) * (width - 1))
  const cells = labels.map(() => Array.from({ length: width }, () => ' '))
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
