import { sum } from '../../../base/numerics/index.js'
import type { AnswerChart, CausesChart, FitChart, MonthsChart } from '../calc/answer.js'
import { aside, figure } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { curves, plot, titled } from '../drawing/plots.js'
import { durations, linear, type Scale, thinned } from '../drawing/scales.js'
import { duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { cut } from '../format/width.js'
import { barScaleOf, causeBar } from './cause-bar.js'
import { yearsFigure } from './years-chart.js'

const MOST_TICKS = 5
const LONGEST_NAME = 100
const COLUMNS_HEIGHT = 190

const ALL_SHARES: Scale = {
  at: share => 100 * share,
  ticks: [0, 25, 50, 75, 100].map(at => ({ at, label: `${at}%` })),
}

/** A chart of `calc history` or `calc fit`. */
export function chartOf(chart: AnswerChart): Content {
  if (chart.kind === 'months') return monthsFigure(chart)
  if (chart.kind === 'years') return yearsFigure(chart)
  return chart.kind === 'causes' ? causesFigure(chart) : fitFigure(chart)
}

/** Each month has its own budget, because months differ in the time that counts. */
function monthsFigure({ finding, months }: MonthsChart): Content {
  // Places and widths are percentages of the plot.
  const width = 100 / months.length
  const allTicks = months.map(({ tick }, i) => ({ at: (i + 0.5) * width, label: tick }))
  // A phone has room for twelve labels such as `Jan`, but only for three such as `Jan 2025`.
  const ticks = thinned(allTicks, months[0].tick.includes(' ') ? 3 : 12)
  const up = durations(months.flatMap(({ downtime, budget }) => [downtime, budget ?? 0]))
  const drawing = plot(COLUMNS_HEIGHT, up, ticks, y =>
    months.map(({ downtime, budget }, i) => {
      const style = budget !== null && downtime > Math.round(budget) ? 'over' : 'bar'
      return [
        html`<rect class="${style}" x="${(i + 0.15) * width}%" width="${0.7 * width}%" y="${y(downtime)}" height="${y(0) - y(downtime)}"/>`,
        budget !== null &&
          html`<line class="limit" x1="${i * width}%" x2="${(i + 1) * width}%" y1="${y(budget)}" y2="${y(budget)}"/>`,
      ]
    }),
  )
  const rows = months.map(({ name, downtime, budget }) => [
    name,
    duration(downtime),
    budget === null ? '' : duration(budget),
  ])
  const key = months[0].budget === null ? '' : 'The line is the error budget of each month. Hatched months exceed it.'
  return figure(
    { finding, key, titles: ['month', 'downtime', 'error budget'], rows },
    titled(drawing, `${months[0].name} to ${months[months.length - 1].name}`, 'downtime'),
  )
}

/** Overlapping incidents count in each of their rows but once in the downtime, which is what the budget limits. */
function causesFigure({ finding, title, causes, total, budget }: CausesChart): Content {
  const summed = sum(causes.map(({ downtime }) => downtime))
  const parts = causes.map(({ name, downtime }) => ({
    label: cut(name, LONGEST_NAME, '…'),
    value: (downtime * total) / summed,
    text: duration(downtime),
  }))
  const scale = barScaleOf([total], budget === null ? null : { value: budget, text: duration(budget) })
  const bar = causeBar([title, 'downtime'], parts, scale)
  const overlap =
    summed > total &&
    aside(
      `Some incidents overlap, so the rows add up to more than the downtime. The whole bar is the downtime, ${duration(total)}.`,
    )
  return html`<figure><figcaption>${finding}</figcaption>${bar}${overlap}</figure>`
}

function fitFigure({ finding, shares, fitted }: FitChart): Content {
  // The times are equally far apart on a logarithmic scale.
  const placeOf = (i: number): number => (100 * i) / (shares.length - 1)
  const series = (key: 'seen' | 'fit') => ({
    name: '',
    points: shares.map((share, i) => ({ x: placeOf(i), low: share[key], value: share[key], high: share[key] })),
  })
  const ticks = thinned([...shares.keys()], MOST_TICKS).map(i => ({ at: placeOf(i), label: shares[i].label }))
  const drawn = shares.flatMap(({ seen, fit }) => [seen, fit])
  const up = Math.max(...drawn) > 0.5 ? ALL_SHARES : linear([0, ...drawn], share => percent(share, 1))
  const rows = shares.map(({ label, seen, fit }) => [label, percent(seen, 1), percent(fit, 1)])
  const key = `The solid line is the data, and the dashed one the ${fitted} distribution.`
  return figure(
    { finding, key, titles: ['time', 'data', fitted], rows },
    titled(curves([series('seen'), series('fit')], up, ticks), 'time (logarithmic)', 'share that has ended'),
  )
}
