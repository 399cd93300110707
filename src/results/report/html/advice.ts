import { formatAvailability } from '../../../base/units/index.js'
import type { Advice, LossAdvice } from '../../index.js'
import { capitalized } from '../document/blocks.js'
import { aside, named, table } from '../document/html-elements.js'
import { budgetKey, cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { availabilityAfter } from '../format/exact.js'
import { counted, duration } from '../format/numbers.js'
import {
  type AdviceRow,
  adviceRemark,
  adviceRows,
  isUnconfirmed,
  MOST_ROWS,
  methodOf,
  outcomeText,
  providersText,
} from '../run/advice.js'
import { keptText, priceText } from '../run/loss-advice.js'
import type { Period } from '../solve/facts.js'

/**
 * What would help a service, or why there is no advice.
 *
 * A change that the file can express has a `<button data-apply hidden>`. A page with an editor shows these buttons. On a
 * click it sends `{ text, edits: JSON.parse(button.dataset.apply) }` to the worker's job `edit`, with the text of its
 * editor. The job returns the new text, in which comments and layout are kept. It throws if the text is not YAML. The
 * edits of a step include those of the steps before it.
 */
export function adviceFigure(advice: Advice, period: Period, most?: number): Content {
  const { before, target, steps, why } = advice
  const rows = adviceRows(advice, most).map(row => ({ ...row, text: row.text.replace(' (--details)', '') }))
  if (rows.length === 0 || before === null) return aside(`No advice: ${why}.`)
  const goal = formatAvailability(Math.min(1, target))
  const byEstimate = steps.slice(-1).some(step => isUnconfirmed(step, target)) ? ', by the estimate' : ''
  const finding =
    steps.at(-1)?.meets || byEstimate !== ''
      ? `${steps.length === 1 ? 'One change reaches' : `${counted(steps.length, 'change')} together reach`} the target of ${goal}${byEstimate}`
      : `These changes bring it closer to the target of ${goal}`
  const providers = providersText(advice)
  const remark = adviceRemark(advice) + (providers === null ? '' : `. Providers ${providers}`)
  return changesFigure(rows, { finding, before, target, period, remark })
}

/** Whether the overview of a page leaves out some advice. */
export function hasMoreChanges(services: readonly { readonly advice?: Advice }[]): boolean {
  const all = services.flatMap(({ advice }) => advice ?? [])
  return all.length > 1 || all.some(advice => adviceRows(advice).length > adviceRows(advice, MOST_ROWS).length)
}

interface Changes {
  readonly finding: Content
  /** The unavailability without a change. */
  readonly before: number
  readonly target?: number
  readonly period: Period
  readonly remark: string
}

/** Changes as a table, with a bar for the downtime after each. */
export function changesFigure(
  rows: readonly (AdviceRow & { readonly price?: string })[],
  { finding, before, target, period, remark }: Changes,
): Content {
  const bar = (u: number): Content => cellBar(duration(u * period.length), u, before, target)
  const cells = rows.map(row => [
    withNames(row.text, row.names),
    row.meets ? html`<b class="met">${outcomeText(row, target)}</b>` : outcomeText(row, target),
    bar(row.unavailability),
    row.price ?? '',
    applyButton(row),
  ])
  const titles = ['change', 'availability', `downtime ${period.text}`, 'price', '']
  const unchanged = ['As it is', availabilityAfter(before, target), bar(before), '', '']
  return html`<figure class="advice"><figcaption>${finding}</figcaption>${remark !== 'by formulas' && aside(`${capitalized(remark)}.`)}
    ${table({ titles, rows: [unchanged, ...cells] })}${budgetKey((target ?? 0) * period.length, period.text)}</figure>`
}

/** What would keep more writes of a service, and what that costs. */
export function lossAdviceFigure({
  id,
  lossAdvice,
}: {
  readonly id: string
  readonly lossAdvice?: LossAdvice
}): Content {
  if (lossAdvice === undefined) return null
  const rows = lossAdvice.changes.map(change => [
    change.instruction,
    change.meets ? html`<b class="met">${keptText(change)}</b>` : keptText(change),
    priceText(change, lossAdvice.before),
    applyButton(change),
  ])
  return html`<figure class="advice"><figcaption>Each of these changes keeps more writes of ${named(id)}</figcaption>${aside(`${capitalized(methodOf(lossAdvice.trials))}.`)}
    ${table({ titles: ['change', 'lost writes', 'availability', ''], rows })}</figure>`
}

/** A name may also be an ordinary word, as zone `a` is. Such words come before the name. */
function withNames(text: string, names: readonly string[] = []): Content {
  const words = text.split(/([ (),])/)
  return words.map((word, i) => (names.includes(word) && words.lastIndexOf(word) === i ? named(word) : word))
}

const applyButton = ({ edits, instruction }: Pick<AdviceRow, 'edits' | 'instruction'>): Content =>
  edits === undefined
    ? ''
    : html`<button type="button" data-apply="${JSON.stringify(edits.map(({ path, value }) => ({ path, value })))}" aria-label="Apply: ${instruction}" hidden>Apply</button>`
