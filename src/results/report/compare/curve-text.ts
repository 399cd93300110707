import { displayWidth } from '../../../base/diagnostics/index.js'
import type { CompareResult } from '../../index.js'
import { COLUMNS, type Page } from '../document/page.js'
import { addPlot } from '../document/text-plot.js'
import { addTable } from '../document/text-table.js'
import { cut } from '../format/width.js'
import { isBounded, valueText } from './numbers.js'

/** Draws the metric over one input, each point with its interval. Latencies that may be infinite are left out. */
export function addCurve(page: Page, { variants, axes: [axis], by }: CompareResult): void {
  const points = variants.flatMap(({ estimate, at }) =>
    estimate === null || !isBounded(estimate.high) ? [] : [{ ...estimate, at: at[0] }],
  )
  const label = (value: number, digits: number): string => valueText(value, by, digits)
  addPlot(page, { points, axis, lowestOnTop: by.unit === 'unavailability', label })
}

const LONGEST_LABEL = 24

/** Prints the metric over two inputs. The one with more values runs down, and wide grids continue below. */
export function addGrid(page: Page, { variants, axes, by }: CompareResult): void {
  const [down, across] = axes[0].labels.length >= axes[1].labels.length ? [0, 1] : [1, 0]
  const [names, titles] = [down, across].map(a =>
    axes[a].labels.map(label => cut(page.safe(label), LONGEST_LABEL, page.glyphs.ellipsis)),
  )
  const cells = names.map((): string[] => [])
  for (const { at, estimate } of variants) cells[at[down]][at[across]] = valueText(estimate?.value, by)
  const widest = (texts: readonly string[]): number => 2 + Math.max(...texts.map(displayWidth))
  const fitting = Math.floor((COLUMNS - widest(names)) / widest([...titles, ...cells.flat()]))
  page.addGap()
  page.addText(`rows: ${axes[down].name} · columns: ${axes[across].name}`, 2, page.paint.faint)
  for (let c = 0; c < titles.length; c += fitting) {
    const rows = names.map((name, r) => [name, ...cells[r].slice(c, c + fitting)])
    addTable(page, { titles: ['', ...titles.slice(c, c + fitting)], rows })
  }
}
