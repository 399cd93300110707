import { type CompareResult, isAbout } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, grouped } from '../format/numbers.js'
import { roundedShareText } from '../format/percent-text.js'
import { amountText, shownMetric } from './numbers.js'

/** The method in a few words. */
export function briefMethod({ variants }: CompareResult): string {
  const trials = variants.flatMap(one => (one.exact ? [] : [one.trials]))
  if (trials.length === 0) return 'by formula'
  if (variants.some(one => one.sideRuns !== undefined)) return 'with importance sampling'
  return trials.length < variants.length ? 'some by formula, the others simulated' : `${span(trials)} trials each`
}

/** How the answer was obtained. */
export function methodFacts(result: CompareResult): Fact[] {
  const { variants, by, breakEven, question } = result
  const matters = result.matters ?? breakEven ?? null
  const simulated = variants.filter(({ trials }) => trials > 0)
  const exact = variants.filter(one => one.exact).length
  const sideRuns = variants.flatMap(one => one.sideRuns ?? [])
  const factors = question === 'target' ? [] : variants.flatMap(({ difference }) => difference?.pairing ?? [])
  const pairing = span(factors.map(factor => Number(factor.toPrecision(2))))
  const { cost } = variants[0]
  const unbeaten = `* no other variant is ahead in both running cost and ${isAbout(by.metric, 'cost') ? 'availability' : by.metric}`
  const facts = {
    costs: cost !== null && `${cost.currency} a month; ${unbeaten}`.trimStart(),
    'by formula': exact > 0 && `${counted(exact, 'variant')}, exact in the long run`,
    simulated:
      simulated.length > 0 &&
      `${counted(simulated.length, 'variant')}, ${span(simulated.map(({ trials }) => trials))} trials each`,
    'rare events':
      sideRuns.length > 0 && `${counted(sideRuns.length, 'variant')}, ${span(sideRuns)} runs with forced failures each`,
    confidence: exact < variants.length && confidenceOf(result),
    matters:
      question === 'ranking' &&
      exact < variants.length &&
      matters !== null &&
      `a difference of ${amountText(matters, shownMetric(result))} or more${breakEven !== undefined ? ' pays for the smallest step in cost' : ''}`,
    pairing:
      factors.length > 0 &&
      `all variants meet the same failures${pairing === '1' ? '' : `, so each trial is worth ${pairing} independent ones`}`,
  }
  return Object.entries(facts).flatMap(([label, value]) => (value === false ? [] : [{ label, value }]))
}

function confidenceOf({ question, level, variants }: CompareResult): string {
  if (variants.length === 1) return roundedShareText(level)
  const what =
    question === 'curve'
      ? 'each interval'
      : `all ${question === 'target' ? 'verdicts on the target' : 'differences'} together`
  return `${roundedShareText(level)} for ${what}`
}

function span(values: readonly number[]): string {
  const least = Math.min(...values)
  const most = Math.max(...values)
  return least === most ? grouped(least) : `${grouped(least)} to ${grouped(most)}`
}
