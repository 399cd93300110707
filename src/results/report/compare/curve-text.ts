import { displayWidth } from '../../../base/diagnostics/index.js'
import { log } from '../../../base/numerics/index.js'
import type { ComparedAxis, CompareResult } from '../../index.js'
import { COLUMNS, type Page } from '../document/page.js'
import { addPlot } from '../document/text-plot.js'
import { addTable } from '../document/text-table.js'
import { cut } from '../format/width.js'
import { isBounded, pointText, valueText } from './numbers.js'
import { limitOf, MARKS, standingOf } from './targets.js'

/** The place of each value of an input, from 0 to 1. */
export function placesOf({ labels, numbers, scale }: ComparedAxis): number[] {
  const all =
    numbers === null || scale === undefined ? [...labels.keys()] : scale === 'log' ? numbers.map(log) : numbers
  return all.map(x => (x - all[0]) / (all[all.length - 1] - all[0] || 1))
}

/** A target that is further from the curve than this many times its height would flatten it. */
const FURTHEST_LIMIT = 3

/** The target of a curve, if it is near enough to be drawn. */
export function drawnLimit(result: CompareResult): { readonly value: number; readonly text: string } | null {
  const limit = limitOf(result)
  const values = result.variants.flatMap(({ estimate }) =>
    estimate && isBounded(estimate.high) ? [estimate.low, estimate.high] : [],
  )
  const least = Math.min(...values)
  const most = Math.max(...values)
  if (limit === null || Math.max(least - limit.value, limit.value - most) > FURTHEST_LIMIT * (most - least)) return null
  return { value: limit.value, text: `target ${limit.text}` }
}

/** Draws the metric over one input, each point with its interval. Latencies that may be infinite are left out. */
export function addCurve(page: Page, result: CompareResult, height?: number): void {
  const {
    variants,
    axes: [axis],
    by,
  } = result
  const points = variants.flatMap(({ estimate, at }) =>
    estimate === null || !isBounded(estimate.high) ? [] : [{ ...estimate, at: at[0] }],
  )
  const label = (value: number, digits: number): string => valueText(value, by, digits)
  addPlot(page, {
    points,
    axis,
    places: placesOf(axis),
    limit: drawnLimit(result),
    height,
    lowestOnTop: by.unit === 'unavailability',
    label,
  })
}

const LONGEST_LABEL = 24

/** Prints the metric over two inputs. The one with more values runs down, and wide grids continue below. */
export function addGrid(page: Page, result: CompareResult): void {
  const { variants, axes, by } = result
  const [down, across] = axes[0].labels.length >= axes[1].labels.length ? [0, 1] : [1, 0]
  const [names, titles] = [down, across].map(a =>
    axes[a].labels.map(label => cut(page.safe(label), LONGEST_LABEL, page.glyphs.ellipsis)),
  )
  const cells = names.map((): string[] => [])
  for (const variant of variants) {
    const { at, estimate } = variant
    const verdict = standingOf(result, variant)
    cells[at[down]][at[across]] = page.safe(pointText(estimate, by) + (verdict === null ? '' : ` ${MARKS[verdict]}`))
  }
  const widest = (texts: readonly string[]): number => 2 + Math.max(...texts.map(displayWidth))
  const fitting = Math.floor((COLUMNS - widest(names)) / widest([...titles, ...cells.flat()]))
  page.addGap()
  page.addText(`rows: ${axes[down].name} · columns: ${axes[across].name}`, 2, page.paint.faint)
  for (let c = 0; c < titles.length; c += fitting) {
    const rows = names.map((name, r) => [name, ...cells[r].slice(c, c + fitting)])
    addTable(page, { titles: ['', ...titles.slice(c, c + fitting)], rows })
  }
}
