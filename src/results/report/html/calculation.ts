import { type Answer, PASTE } from '../calc/answer.js'
import { capitalized } from '../document/blocks.js'
import { code, facts, grid, header, section, table } from '../document/html-elements.js'
import { withCode } from '../document/to-html.js'
import { html } from '../drawing/markup.js'
import { chartOf } from './calculation-charts.js'
import { type Assets, pageOf } from './document.js'
import { tiles } from './tiles.js'

/** The page of `calc history` or `calc fit`. */
export function calculationPage({ page, notes, yaml = [] }: Answer, assets: Assets): string {
  if (page === undefined) throw new Error('this calculation has no page')
  const paste = yaml.length > 0 && section(capitalized(PASTE), code(yaml.join('\n')))
  const remarks = notes.map(note => html`<p class="note">${withCode(note)}</p>`)
  const body = html`<main><article>${header(page.verdict ?? null, page.name, page.answer)}${tiles(page.tiles ?? [])}
    ${page.isPasteFirst && paste}
    ${section(page.chartsTitle, grid(page.charts.map(chartOf)))}
    ${section(page.facts.length > 0 ? 'Figures' : 'Notes', grid(facts(page.facts), remarks.length > 0 && html`<div>${remarks}</div>`))}
    ${page.tables.map(figures => section(capitalized(figures.title ?? ''), table(figures)))}
    ${!page.isPasteFirst && paste}</article></main>`
  return pageOf(page.name, body, assets)
}
