import type { Advice, LossAdvice } from '../../index.js'
import { capitalized } from '../document/blocks.js'
import { aside, named, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { counted } from '../format/numbers.js'
import {
  type AdviceRow,
  adviceRemark,
  adviceRows,
  effectOfRow,
  goalText,
  isUnconfirmed,
  MOST_ROWS,
  methodOf,
  providersText,
} from '../run/advice.js'
import { asShown, type InMetric, outcomeText, wordsOfAdvice } from '../run/advice-figure.js'
import { keptText, priceText } from '../run/loss-advice.js'

/**
 * What would help a service, or why there is no advice.
 *
 * A change that the file can express has a `<button data-apply hidden>`. A page with an editor shows these buttons. On a
 * click it sends `JSON.parse(button.dataset.apply)` to the worker's job `edit`, with the scenario of its
 * editor. The job returns the new text, in which comments and layout are kept. It throws if the text is not YAML. The
 * edits of a step include those of the steps before it.
 *
 * @param measured the unavailability at the top of the page, if that comes from other trials than the advice
 */
export function adviceFigure(stored: Advice, most?: number, measured?: number): Content {
  const advice = asShown(stored)
  const inMetric = wordsOfAdvice(advice)
  const { before, target, steps, why } = advice
  const rows = adviceRows(advice, most).map(row => ({ ...row, text: row.text.replace(' (--details)', '') }))
  if (rows.length === 0 || before === null) return aside(`There is no advice: ${why || 'no single change gains much'}.`)
  const goal = goalText(advice)
  const byEstimate = steps.slice(-1).some(step => isUnconfirmed(step, target)) ? ', by the estimate' : ''
  const finding =
    steps.at(-1)?.meets || byEstimate !== ''
      ? `${steps.length === 1 ? 'One change reaches' : `${counted(steps.length, 'change')} together reach`} the target of ${goal}${byEstimate}`
      : `${describeEffect(rows)} ${inMetric ? 'it' : 'the service'} closer to the target of ${goal}`
  const providers = providersText(advice)
  // The advice has its own figure for the unchanged system. The page names it only where a gain would look like harm.
  const looksWorse = measured !== undefined && rows.some(({ unavailability }) => unavailability >= measured)
  const remark =
    adviceRemark(
      advice,
      rows.map(({ assumes: _, ...row }) => row),
      looksWorse ? measured : before,
    ) + (providers === null ? '' : `. Providers ${providers}`)
  return changesFigure(rows, { finding, before, target, remark, inMetric })
}

function describeEffect(rows: readonly AdviceRow[]): string {
  const subject = rows.length === 1 ? 'This change' : 'These changes'
  if (rows.some(row => row.isBound)) return `${subject} may bring`
  return `${subject} ${rows.length === 1 ? 'brings' : 'bring'}`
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
  readonly remark: string
  readonly inMetric?: InMetric
}

/** Changes as a table, with the availability after each and its effect on the downtime. */
export function changesFigure(
  rows: readonly (AdviceRow & { readonly price?: string })[],
  { finding, before, target, remark, inMetric }: Changes,
): Content {
  const cells = rows.map(row => [
    [withNames(row.text, row.names), row.assumes !== undefined && html` <span class="aside">(${row.assumes})</span>`],
    row.meets ? html`<b class="met">${outcomeText(row, target, inMetric)}</b>` : outcomeText(row, target, inMetric),
    effectOfRow(row, before, inMetric),
    row.price ?? '',
    applyButton(row),
  ])
  const titles = ['change', inMetric?.title ?? 'availability', 'effect', 'price', '']
  return html`<figure class="advice"><figcaption>${finding}</figcaption>${table({ titles, rows: cells })}
    ${remark !== 'by formulas' && aside(`${capitalized(remark)}.`)}</figure>`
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
