import type { RunResult } from '../../index.js'
import { facts, figure, named, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { pagerFacts, pagersOf, pagerTables, pagingFinding } from '../run/paging.js'

/** For each detector of alert rules: which incidents paged, by cause and by rule, and what the rules read. */
export function pagerFigures(result: RunResult): Content {
  return pagersOf(result).map(pager => {
    const [causes, rules] = pagerTables(pager.paging)
    const finding = html`${named(pager.id)} ${pagingFinding(pager)}`
    return [figure({ finding, ...causes }, null), table(rules), facts(pagerFacts(pager, result))]
  })
}
