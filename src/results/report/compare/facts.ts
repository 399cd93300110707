import type { ComparedVariant, CompareResult, Verdict } from '../../index.js'
import type { Fact, Table } from '../document/blocks.js'
import { money } from '../format/money.js'
import { counted, grouped, shareText } from '../format/numbers.js'
import { amountText, differenceText, estimateText, periodOf, valueText } from './numbers.js'

/** The sentences and tables of a comparison. */

/** Null if nothing was promised and the question is answered. */
export const shownVerdict = ({ verdict, expectations, target }: CompareResult): Verdict | null =>
  verdict === 'pass' && expectations.length === 0 && target === null ? null : verdict

/** The answer in one sentence, with the warning that a winner is down longer. */
export function shortAnswerOf(result: CompareResult): string {
  return [answerOf(result), ...result.notes.flatMap(({ code, message }) => (code === 'R442' ? [message] : []))].join(
    '; ',
  )
}

/** The answer in one sentence. */
export function answerOf(result: CompareResult): string {
  const { question, variants, by, best, target } = result
  const value = ({ estimate }: ComparedVariant): string => valueText(estimate?.value, by)
  const [first] = variants
  if (question === 'curve') return `${by.text} goes from ${value(first)} to ${value(variants[variants.length - 1])}`
  if (question === 'baseline') return againstBaseline(result)
  if (question === 'target') {
    const chosen = variants.find(({ name }) => name === best)
    const sure = result.open.length === 0
    if (chosen === undefined) return `no variant ${sure ? 'meets' : 'is known to meet'} ${target}`
    return `${best} is the cheapest ${sure ? '' : 'known '}way to ${target}: ${estimateText(chosen.estimate, by)}`
  }
  if (best === null) return `no ranking by ${by.text}`
  const { tied } = result
  if (tied.length === 0) return `${best} is best: ${by.text} ${estimateText(first.estimate, by)}`
  const others = tied.length === 1 ? tied[0] : `${tied.length} others`
  return `no difference found between ${best} and ${others}: ${by.text} ${estimateText(first.estimate, by)}`
}

function againstBaseline({ variants, by }: CompareResult): string {
  const [{ difference, estimate }] = variants
  const worse = variants.filter(one => one.difference?.finding === 'worse').length
  if (variants.length > 1) return `${worse} of ${variants.length} variants found worse than the baseline by ${by.text}`
  const figure = `${by.text} ${estimateText(estimate, by)}`
  if (difference === null) return figure
  if (difference.finding === 'unknown') return `not ranked against the baseline: ${figure}`
  return `${difference.finding === 'none' ? 'no difference found to' : `${difference.finding} than`} the baseline: ${figure}`
}

const FINDINGS = { better: 'better', worse: 'worse', none: 'no difference found', unknown: 'not ranked' } as const
const MEETS = { pass: 'meets it', fail: 'misses it', unknown: 'not known' } as const

/** One row for each variant. A latency has the share of failed requests beside it. */
export function variantTable(result: CompareResult): Table {
  const table = metricTable(result)
  const shares = result.variants.map(({ failed }) => failed?.value ?? 0)
  if (shares.every(share => share === 0)) return table
  const rows = table.rows.map((row, v) => row.toSpliced(2, 0, shareText(shares[v])))
  return { ...table, titles: table.titles.toSpliced(2, 0, 'failed'), rows }
}

function metricTable(result: CompareResult): Table {
  const { question, variants, by, best } = result
  const reference = variants.find(({ difference }) => difference !== null)?.difference?.to
  if (question === 'target') {
    const rows = variants.map(({ name, estimate, cost, meets }) => [
      name,
      estimateText(estimate, by),
      cost === null ? '' : `${money(cost.running)} ${cost.unbeaten ? '*' : ' '}`,
      name === best ? 'cheapest' : MEETS[meets ?? 'unknown'],
    ])
    return { titles: ['variant', by.metric, variants[0].cost === null ? '' : 'cost  ', ''], rows, words: 'last' }
  }
  if (question === 'curve' || reference === undefined)
    return {
      titles: ['variant', by.text],
      rows: variants.map(({ name, estimate }) => [name, estimateText(estimate, by)]),
    }
  const rows = variants.map(({ name, estimate, difference }) => {
    const value = valueText(estimate?.value, by)
    if (difference === null) return [name, value, '', name === reference ? 'reference' : '']
    const equal = difference.finding === 'none' && difference.estimate.method === 'exact'
    return [
      name,
      value,
      differenceText(difference.estimate, by, by.month),
      equal ? 'equal' : FINDINGS[difference.finding],
    ]
  })
  const difference = (by.metric === 'availability' ? 'downtime' : 'difference') + periodOf(by)
  return { titles: ['variant', by.metric.replace('request-', ''), difference, ''], rows, words: 'last' }
}

/** What `no difference found` excludes, for each variant with that finding. */
export function boundsOf({ variants, by, question }: CompareResult): string[] {
  if (question === 'curve' || question === 'target') return []
  return variants.flatMap(({ name, difference }) => {
    if (difference?.finding !== 'none' || difference.estimate.method === 'exact') return []
    const most = Math.max(-difference.estimate.low, difference.estimate.high)
    const bound = most === 0 ? 'equal in every trial' : `one above ${amountText(most, by)} would have been seen`
    return [`${name}: no difference found (${bound})`]
  })
}

/** Costs beside availability, the cheapest first; null without prices. */
export function costTable({ variants, question }: CompareResult): Table | null {
  const priced = variants.flatMap(({ cost, name, unavailability }) =>
    cost === null ? [] : [{ ...cost, name, unavailability }],
  )
  if (priced.length === 0 || question === 'target') return null
  const rows = priced
    .sort((a, b) => a.running - b.running)
    .map(({ name, unavailability, running, total, unbeaten }) => [
      name,
      valueText(unavailability?.value, { metric: 'availability', unit: 'unavailability' }),
      money(running),
      ...(total === null ? ['', ''] : [money(Math.max(0, total - running)), money(total)]),
      unbeaten ? '*' : '',
    ])
  return { titles: ['cost a month', 'availability', 'running', 'outages', 'total', ''], rows, words: 'last' }
}

/** How the answer was obtained. */
export function methodFacts(result: CompareResult): Fact[] {
  const { variants, by, matters, question } = result
  const simulated = variants.filter(({ trials }) => trials > 0)
  const exact = variants.filter(one => one.exact).length
  const factors = question === 'target' ? [] : variants.flatMap(({ difference }) => difference?.pairing ?? [])
  const pairing = span(factors.map(factor => Number(factor.toPrecision(2))))
  const { cost } = variants[0]
  const unbeaten = `* no other variant is ahead in both running cost and ${by.metric === 'cost' ? 'availability' : by.metric}`
  const facts = {
    costs: cost !== null && `${cost.currency} a month; ${unbeaten}`.trimStart(),
    'by formula': exact > 0 && `${counted(exact, 'variant')}, exact in the long run`,
    simulated:
      simulated.length > 0 &&
      `${counted(simulated.length, 'variant')}, ${span(simulated.map(({ trials }) => trials))} trials each`,
    confidence: exact < variants.length && confidenceOf(result),
    matters:
      question === 'ranking' &&
      exact < variants.length &&
      matters !== null &&
      `a difference of ${amountText(matters, by)} or more`,
    pairing: factors.length > 0 && `shared random draws divide the variance by ${pairing}`,
  }
  return Object.entries(facts).flatMap(([label, value]) => (value === false ? [] : [{ label, value }]))
}

function confidenceOf({ question, level, variants }: CompareResult): string {
  if (variants.length === 1) return `${100 * level}%`
  const what =
    question === 'curve'
      ? 'each interval'
      : `all ${question === 'target' ? 'verdicts on the target' : 'differences'} together`
  return `${100 * level}% for ${what}`
}

function span(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)]
  return least === most ? grouped(least) : `${grouped(least)} to ${grouped(most)}`
}
