import type { YearsChart } from '../calc/answer.js'
import { figure } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { plot, titled } from '../drawing/plots.js'
import { durations, thinned } from '../drawing/scales.js'
import { duration } from '../format/numbers.js'

const HEIGHT = 190
/** A phone has room for so many labels of years, beside that of the forecast. */
const MOST_TICKS = { short: 5, long: 2 }

/** A column for each year of a record, and the range of the next one. */
export function yearsFigure({ finding, years, next }: YearsChart): Content {
  // Places and widths are percentages of the plot.
  const width = 100 / (years.length + (next === null ? 0 : 1))
  const middle = (i: number): number => (i + 0.5) * width
  const isShort = years.every(({ tick }) => tick.length <= 5)
  const ticks = thinned(
    years.map(({ tick }, i) => ({ at: middle(i), label: tick })),
    MOST_TICKS[isShort ? 'short' : 'long'],
  )
  const last = years.length
  const budgets = [...years, ...(next === null ? [] : [next])].map(({ budget }) => budget)
  const up = durations([...years.map(({ downtime }) => downtime), ...budgets.map(one => one ?? 0), next?.high ?? 0])
  // The label of the forecast replaces those that it would cover.
  const labels =
    next === null ? ticks : [...ticks.filter(({ at }) => middle(last) - at > 12), { at: middle(last), label: 'next' }]
  const drawing = plot(HEIGHT, up, labels, y => {
    const column = (style: string, i: number, from: number, to: number): Content =>
      html`<rect class="${style}" x="${(i + 0.2) * width}%" width="${0.6 * width}%" y="${y(to)}" height="${y(from) - y(to)}"/>`
    return [
      years.map(({ downtime, budget }, i) =>
        column(budget !== null && downtime > Math.round(budget) ? 'over' : 'bar', i, 0, downtime),
      ),
      next !== null && [
        column('band', last, next.low, next.high),
        html`<circle class="fine" cx="${middle(last)}%" cy="${y(next.median)}" r="4"/>`,
      ],
      budgets.map(
        (budget, i) =>
          budget !== null &&
          html`<line class="limit" x1="${i * width}%" x2="${(i + 1) * width}%" y1="${y(budget)}" y2="${y(budget)}"/>`,
      ),
    ]
  })
  const budgetText = (budget: number | null): string => (budget === null ? '' : duration(budget))
  const rows = years.map(({ name, downtime, budget }) => [name, duration(downtime), budgetText(budget)])
  if (next !== null) {
    const range = `${duration(next.low)} to ${duration(next.high)}, median ${duration(next.median)}`
    rows.push(['the next 365 days', range, budgetText(next.budget)])
  }
  const key = [
    next !== null && 'The shaded range is the forecast, and the dot its median.',
    budgets[0] !== null && 'The line is the error budget. Hatched years exceed it.',
  ]
  return figure(
    { finding, key: key.filter(Boolean).join(' '), titles: ['year', 'downtime', 'error budget'], rows },
    titled(drawing, 'year', 'downtime'),
  )
}
