import { renderText } from '../../../base/diagnostics/index.js'
import { isAllowance, isNines, type Parsed, parseAllowance, parseNines, parseRatio } from '../../../base/units/index.js'
import { availabilityText, ninesText, windowText } from '../../../results/report/calc/index.js'
import { html } from '../../../results/report/html/index.js'
import { duration } from '../../../results/report/timeline/index.js'
import { allowedUnavailability, downtimeBudgets } from '../../../solve/calculator/budgets/index.js'
import { evaluate, parseExpression } from '../../../solve/calculator/expression/index.js'
import { refusalText } from './refusal.js'

/**
 * The downtime in each period for a target or an expression, as markup. The figures are those of `nines calc`.
 *
 * @throws Error with the reason why the text is neither
 */
export function calculate(written: string): string {
  const text = written.trim()
  if (text === '') throw new Error('Enter a target such as 99.95%.')
  const target = targetIn(text)
  const unavailability = target ?? unavailabilityOf(text)
  const rows = downtimeBudgets(unavailability, 'plain').map(
    budget => html`<tr><th scope="row">${windowText(budget)}</th><td><b>${duration(budget.downtime)}</b></td></tr>`,
  )
  const given = target !== null && parseRatio(text).ok
  return html`<p class="answer"><b>${availabilityText({ unavailability, given })}</b>, or ${ninesText(unavailability)}</p>
    <table><thead><tr><th>period</th><th>${target === null ? 'expected downtime' : 'error budget'}</th></tr></thead><tbody>${rows}</tbody></table>`
    .text
}

function accepted<T>(parsed: Parsed<T>): T {
  if (parsed.ok) return parsed.value
  throw new Error(refusalText(parsed))
}

/** The unavailability of `99.95%`, `4 nines` or `1h/y`; null for an expression. */
function targetIn(text: string): number | null {
  const nines = parseNines(text)
  if (isNines(text) && nines.ok) return nines.value.complement
  const allowance = parseAllowance(text)
  if (isAllowance(text) && allowance.ok) {
    const share = allowedUnavailability(allowance.value, 'plain')
    if (share > 1) throw new Error('The downtime is longer than its period.')
    return share
  }
  return /^[\d.,]+\s*%?$/.test(text) ? accepted(parseRatio(text)).complement : null
}

function unavailabilityOf(text: string): number {
  const read = parseExpression(text, 'plain')
  if (!read.ok) throw new Error(renderText([read.problem], { sources: () => read.source }))
  if (read.unknown !== null) throw new Error("A `?` needs the command line: nines calc '2 of 3 (?)' --target 99.95%")
  return evaluate(read.expression).unavailability
}
