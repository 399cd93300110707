import { displayWidth, operand, shellCommand } from '../../../base/diagnostics/index.js'
import { formatAvailability } from '../../../base/units/index.js'
import { type Advice, type AdvisedChange, LARGE_GAIN, traitsOf } from '../../index.js'
import { type Block, type Fact, factsBlock, type ReportFormat } from '../document/blocks.js'
import { COLUMNS, LABEL } from '../document/page.js'
import { availabilityAfter } from '../format/exact.js'
import { factor } from '../format/expectation.js'
import { chanceNextYear } from '../format/next-year.js'
import { counted, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { asShown, type InMetric, outcomeText, wordsOfAdvice } from './advice-figure.js'

const TITLE = 'would help'
export const MOST_ROWS = 3
/** A change is worth a row if it removes this share of the downtime. */
export const NOTABLE = 0.05
export const CUT_SHORT = 'the search was cut short, so other changes may help more'
const TO_CONFIRM = 'only the estimate meets the target: try the change in nines compare'
const TO_CONFIRM_BESIDE_TICK = 'without a tick, only the estimate meets the target: try that change in nines compare'

/** A change as a row. Its text begins with `and` if it builds on the row above, and with `or` if it does not. */
export interface AdviceRow extends AdvisedChange {
  readonly text: string
  /** For a model from incidents: `62% chance next year`. */
  readonly chance?: string
}

export const joined = (word: string, { instruction }: Pick<AdvisedChange, 'instruction'>): string =>
  `${word} ${instruction.replace(/^[A-Z](?=[a-z]+ )/, letter => letter.toLowerCase())}`

/** Whether only the estimate of a change meets the target, and not its loose upper bound. */
export const isUnconfirmed = ({ meets, isEstimate, unavailability }: AdvisedChange, target: number): boolean =>
  !meets && isEstimate === true && unavailability <= target

/** The steps, then the alternatives. A change that shortens long waits always has a row. */
export function adviceRows(advice: Advice, most = Infinity): AdviceRow[] {
  const { forecastFactor, target } = advice
  return chosenRows(advice, most).map(row =>
    forecastFactor === undefined || row.isBound
      ? row
      : { ...row, chance: `${chanceNextYear(row.unavailability / target, forecastFactor)} chance next year` },
  )
}

function chosenRows({ steps, alternatives, target, before }: Advice, most: number): AdviceRow[] {
  const reaches = (one: AdvisedChange): boolean => one.meets || isUnconfirmed(one, target)
  const ofWaits = alternatives.filter(
    one => shortensWaits([one]) && one.unavailability <= (1 - LARGE_GAIN) * (before ?? 0),
  )
  // If the steps reach the target, one screen leaves out the other alternatives that miss it.
  const isBrief = most < Infinity && steps.slice(-1).some(reaches)
  // A change of which nothing is known has the figure of the file as it is.
  const isNotable = ({ unavailability, isBound }: AdvisedChange): boolean =>
    unavailability <= (1 - NOTABLE) * (before ?? Infinity) || (isBound === true && unavailability === before)
  const shown = alternatives.filter(one => reaches(one) || ofWaits.includes(one) || (!isBrief && isNotable(one)))
  const rows = rowsOf(steps, shown, most)
  if (ofWaits.length === 0 || shortensWaits(rows)) return rows
  const others = [...shown.slice(0, Math.max(0, most - 1 - steps.length)), ofWaits[0]]
  return rowsOf(steps, others, most, most - 1)
}

/** If the steps need more than `mostSteps` rows, the last of these stands for the rest of them. */
function rowsOf(
  steps: readonly AdvisedChange[],
  alternatives: readonly AdvisedChange[],
  most: number,
  mostSteps = most,
): AdviceRow[] {
  const chain = steps.map((step, i) => ({ ...step, text: i === 0 ? step.instruction : joined('and', step) }))
  if (chain.length > mostSteps) {
    const text = `and ${counted(chain.length - mostSteps + 1, 'more change')} (--details)`
    chain.splice(mostSteps - 1, Infinity, { ...chain[chain.length - 1], assumes: undefined, text })
  }
  const others = alternatives.map((one, i) => ({
    ...one,
    text: i + chain.length === 0 ? one.instruction : joined(chain.length > 1 && i === 0 ? 'or instead' : 'or', one),
  }))
  return [...chain, ...others].slice(0, most)
}

/** `41% less downtime`, `1/30 of the downtime`. */
export function effectText(before: number, after: number, inMetric?: InMetric): string {
  const [less, noun] = inMetric?.effect ?? ['less', 'downtime']
  if (after === 0) return `no ${noun}${inMetric?.effect ? ' seen' : ''}`
  const ratio = before / after
  if (ratio < 1.005) return 'no gain by itself'
  if (ratio >= 1e6) return `almost no ${noun}`
  if (ratio >= 10) return `1/${grouped(Number(ratio.toPrecision(2)))} of the ${noun}`
  return `${percent(before - after, before)} ${less} ${noun}`
}

/** Empty where formulas have only a range, and for a change that was not tried. */
export function effectOfRow(
  row: Omit<AdviceRow, 'instruction' | 'meets' | 'text'>,
  before: number,
  inMetric?: InMetric,
): string {
  const effect = row.isBound || row.wideBounds ? '' : effectText(before, row.unavailability, inMetric)
  return [effect, row.chance].filter(Boolean).join('; ')
}

/** The target of some advice as a figure. */
export function goalText(advice: Advice): string {
  const words = wordsOfAdvice(advice)
  const isShare = words === undefined || traitsOf(advice.metric).unit === 'unavailability'
  return isShare ? formatAvailability(Math.min(1, advice.target)) : words.figure(advice.target)
}

/** Whether one of the rows changes a crew or a stock of spares. */
export const shortensWaits = (rows: readonly AdvisedChange[]): boolean =>
  rows.some(({ edits = [] }) => edits.some(({ path }) => path[0] === 'crews' || path[2] === 'spares'))

export const methodOf = (trials?: number): string =>
  trials === undefined ? 'by formulas' : `each change was simulated in ${counted(trials, 'trial')}`

/** `use 1.2 times the error budget, and cap you at 99.94%`, after the word `providers`; null without providers. */
export function providersText({ providers, target }: Advice): string | null {
  if (providers === undefined || target === 0) return null
  const used = providers > target ? `${factor(providers / target)} times` : `${percent(providers, target)} of`
  return `use ${used} the error budget, and cap you at ${formatAvailability(providers)}`
}

/**
 * How the figures were obtained, and what they cannot say. Changes start from a figure of their own. Beside another
 * `measured` one, a gain could look like harm.
 *
 * @param isBrief true for the one remark that matters most
 */
export function adviceRemark(
  advice: Advice,
  rows = adviceRows(advice),
  measured = advice.before,
  isBrief = false,
): string {
  const {
    before,
    target,
    steps,
    alternatives,
    truncated,
    why,
    trials,
    promise,
    unchecked = [],
    notLargest = '',
  } = advice
  const all = [...steps, ...alternatives]
  const untried = unchecked.length === 0 ? '' : `the changes were not checked against ${uncheckedText(unchecked)}`
  if (all.some(({ isBound }) => isBound)) {
    return [
      ...assumedBy(rows),
      'these changes address the largest causes, and may save nothing; try them with nines compare',
      untried,
    ]
      .filter(Boolean)
      .join('; ')
  }
  const isNear = all.some(({ unavailability }) => unavailability <= target)
  const goal = goalText(advice)
  const figure = wordsOfAdvice(advice)?.figure ?? ((u: number) => availabilityAfter(u, target))
  const outcome = isNear ? `only a run can confirm ${goal}` : `none of these changes reaches ${goal}`
  const ofPromise =
    promise === undefined
      ? null
      : `${outcome}; ${steps.length > 0 ? `after ${steps.length > 1 ? 'all steps' : 'the first change'} ` : ''}you can promise ${formatAvailability(promise)}`
  const unmet = ofPromise ?? (all.some(({ meets }) => meets) ? '' : outcome)
  const isTicked = rows.some(({ meets }) => meets)
  const toConfirm = isTicked ? TO_CONFIRM_BESIDE_TICK : TO_CONFIRM
  const caveat = rows.some(row => isUnconfirmed(row, target)) ? toConfirm : unmet
  const isApart = before !== null && measured !== null && Math.abs(measured - before) > (NOTABLE / 2) * before
  const isConfirmed = advice.metric !== undefined && isTicked
  const judge = isConfirmed ? 'a tick means that a whole run with a new seed passed' : methodOf(trials)
  const method = isApart ? `${judge}; by that method the unchanged system has ${figure(before)}` : judge
  const parts = [...assumedBy(rows), method, why, caveat, notLargest, untried, truncated ? CUT_SHORT : '']
  if (!isBrief) return parts.filter(part => part !== '').join('; ')
  const isMisleading = isApart && rows.some(({ unavailability }) => unavailability >= measured)
  const cut = truncated && !isTicked ? CUT_SHORT : ''
  const first = [isMisleading ? method : '', untried, why, ...assumedBy(rows), ofPromise, cut, caveat, notLargest]
  return first.find(Boolean) ?? method
}

export const assumedBy = (rows: readonly Pick<AdvisedChange, 'assumes'>[]): string[] => [
  ...new Set(rows.flatMap(({ assumes }) => assumes ?? [])),
]

/** More targets than this are listed by their metrics. The JSON of the result has each one. */
const MOST_UNCHECKED = 4

function uncheckedText(targets: readonly string[]): string {
  if (targets.length <= MOST_UNCHECKED) return targets.join(', ')
  const byMetric = Map.groupBy(targets, target => target.slice(0, target.indexOf('(')))
  return [...byMetric]
    .map(([metric, all]) => (all.length === 1 ? all[0] : `${all.length} targets on ${metric}`))
    .join(', ')
}

/**
 * What would help, or one line that says why there is no advice. ✓ marks a change whose bounds meet the target.
 *
 * @param details whether text has all rows instead of three
 * @param measured the unavailability that stands above the advice
 */
export function adviceBlock(
  stored: Advice,
  format: ReportFormat,
  details = false,
  measured = stored.before,
  ofDowntime?: InMetric,
  modules: readonly string[] = [],
): Block {
  const advice = asShown(stored)
  const own = wordsOfAdvice(advice)
  const inMetric = own ?? ofDowntime
  const { before, target, why } = advice
  const rows = adviceRows(advice, format === 'text' && !details ? MOST_ROWS : Infinity)
  const ofProviders = providersText(advice)
  const facts = ofProviders === null ? [] : [{ label: 'providers', value: ofProviders }]
  if (rows.length === 0 || before === null)
    return factsBlock([...facts, { label: TITLE, value: `no advice: ${why || 'no single change gains much'}` }])
  const remark = adviceRemark(advice, rows, measured, format === 'text' && !details)
  const review =
    advice.savedAs === undefined ? [] : [shellCommand(['nines', 'compare', operand(advice.savedAs), ...modules])]
  if (format === 'text') {
    const next = review.map(command => ({ label: 'to compare', value: '', command }))
    return factsBlock([...facts, ...sentenceFacts(rows, before, remark, target, inMetric), ...next])
  }
  return {
    kind: 'ranking',
    titles: [TITLE, own?.title ?? 'availability', 'effect'],
    rows: rows.map(row => [row.text, outcomeText(row, target, own), effectOfRow(row, before, own)]),
    remarks: [
      ...facts.map(({ value }) => `providers ${value}`),
      remark,
      ...review.map(command => `to compare: ${command}`),
    ],
  }
}

export const sentences = (...given: Parameters<typeof sentenceFacts>): Block => factsBlock(sentenceFacts(...given))

/** `Add a seventh web node: 99.988%, a third of the downtime`. The effect is left out where it needs a further line. */
function sentenceFacts(
  rows: readonly AdviceRow[],
  before: number,
  remark?: string,
  target?: number,
  inMetric?: InMetric,
): Fact[] {
  // What one change assumes stands under that change.
  const remarked = rows.find(({ assumes }) => assumes === remark && remark !== undefined) ?? rows.at(-1)
  return rows.map((row, i) => {
    const short = `${row.text}: ${outcomeText(row, target, inMetric)}${row.chance === undefined ? '' : `, ${row.chance}`}`
    const long = `${short}, ${effectText(before, row.unavailability, inMetric)}`
    const hasEffect = !row.meets && !row.isBound && !row.wideBounds && row.chance === undefined
    const value = hasEffect && displayWidth(long) <= COLUMNS - LABEL - 3 ? long : short
    return {
      ...(i === 0 && { kind: 'remedy' as const }),
      label: i === 0 ? TITLE : '',
      value,
      aside: row === remarked ? remark : undefined,
    }
  })
}
