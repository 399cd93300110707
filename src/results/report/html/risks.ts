import { aside, figure, named } from '../document/html-elements.js'
import { cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { minutesText, type RiskTable, riskShareText, shareTitle, TOO_BIG_TEXT, totalText } from '../run/risks.js'
import { tag, wordsOf } from './run-subjects.js'

export function riskFigure(service: string, table: RiskTable): Content {
  const { risks } = table
  const most = Math.max(...risks.map(({ minutes }) => minutes))
  const rows = risks.map(risk => [
    [wordsOf(risk.words), risk.isTooBig && tag('too big'), risk.singlePoint && tag('single point of failure')],
    riskShareText(risk, table),
    cellBar(minutesText(risk.minutes), risk.minutes, most),
  ])
  const finding = html`The largest risk of ${named(service)}: ${wordsOf(risks[0].words)}`
  const marks = risks.some(({ isTooBig }) => isTooBig)
    ? ` A risk is marked as too big if it takes ${TOO_BIG_TEXT}.`
    : ''
  return html`<div>${figure({ finding, titles: ['risk', shareTitle(table), 'bad minutes a year'], rows }, null)}${aside(`All risks together cause ${totalText(table)}.${marks}`)}</div>`
}
