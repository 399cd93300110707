import { type Answer, type AnswerChart, PASTE } from '../calc/answer.js'
import { capitalized } from '../document/blocks.js'
import { aside, code, facts, figure, grid, header, section, table } from '../document/html-elements.js'
import { withCode } from '../document/to-html.js'
import { type Content, html } from '../drawing/markup.js'
import { columns, curves, titled } from '../drawing/plots.js'
import { linear, thinned } from '../drawing/scales.js'
import { duration, percent } from '../format/numbers.js'
import { type Assets, pageOf } from './document.js'

const MOST_TICKS = 5

/** The page of `calc history` or `calc fit`. */
export function calculationPage(answer: Answer, assets: Assets): string {
  const { page, tables, notes, yaml = [] } = answer
  if (page === undefined) throw new Error('this calculation has no page')
  const body = html`<main><article>${header(null, page.name, page.answer)}
    ${grid(facts(answer.facts), page.charts.map(chartOf))}
    ${notes.map(note => html`<p class="note">${withCode(note)}</p>`)}
    ${yaml.length > 0 && section(capitalized(PASTE), code(yaml.join('\n')))}
    ${section(
      'All figures',
      tables.map(one => [aside(one.title ?? ''), table(one)]),
    )}</article></main>`
  return pageOf(page.name, body, assets)
}

function chartOf(chart: AnswerChart): Content {
  const { finding } = chart
  if ('months' in chart) {
    const { months, budget } = chart
    const drawing = columns(
      months.map(({ downtime }) => downtime),
      budget,
    )
    const rows = months.map(({ name, downtime }) => [name, duration(downtime)])
    const key = budget === undefined ? '' : 'The line is the error budget of 30 days.'
    return figure(
      { finding, key, titles: ['month', 'downtime'], rows },
      titled(drawing, `months from ${months[0].name}`, 'downtime'),
    )
  }
  const { shares, fitted } = chart
  // The times are equally far apart on a logarithmic scale.
  const placeOf = (i: number): number => (100 * i) / (shares.length - 1)
  const series = (name: string, key: 'seen' | 'fit') => ({
    name,
    points: shares.map((one, i) => ({ x: placeOf(i), low: one[key], value: one[key], high: one[key] })),
  })
  const ticks = thinned([...shares.keys()], MOST_TICKS).map(i => ({ at: placeOf(i), label: shares[i].label }))
  const up = linear([0, ...shares.flatMap(({ seen, fit }) => [seen, fit])], share => percent(share, 1))
  const rows = shares.map(({ label, seen, fit }) => [label, percent(seen, 1), percent(fit, 1)])
  return figure(
    {
      finding,
      key: `The solid line is the data, and the dashed one the ${fitted} distribution.`,
      titles: ['time', 'data', fitted],
      rows,
    },
    titled(curves([series('', 'seen'), series('', 'fit')], up, ticks), 'time (logarithmic)', 'share that has ended'),
  )
}
