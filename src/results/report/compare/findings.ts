import {
  type ComparedVariant,
  type CompareResult,
  type Difference,
  isAbout,
  NEGLIGIBLE_SHARE,
  traitsOf,
} from '../../index.js'
import { percentWithDigits } from '../format/percent-text.js'
import { isBounded } from './numbers.js'
import { limitOf, standingOf } from './targets.js'

/** What a reader should conclude from the figures of a comparison. */

const WHOLES: { readonly [metric: string]: string } = {
  availability: 'the downtime',
  downtime: 'the downtime',
  'request-availability': 'the failed requests',
  'good-minutes': 'the bad minutes',
  cost: 'the cost',
}

/** Why the whole interval of a variant's difference is negligible, such as `0.07% of the downtime`; null if it is not. */
export function whyNegligible(result: CompareResult, variant: ComparedVariant): string | null {
  const finding = variant.difference?.finding
  return finding === 'better' || finding === 'worse' ? whySmall(result, variant) : null
}

function whySmall(result: CompareResult, variant: ComparedVariant): string | null {
  const { by, matters, variants } = result
  const { difference, estimate } = variant
  if (difference === null || estimate === null || !isBounded(estimate.high)) return null
  const other = variants.find(({ name }) => name === difference.to)
  if (other !== undefined && standingOf(result, other) !== standingOf(result, variant)) return null
  const { low, value, high } = difference.estimate
  const most = Math.max(-low, high)
  // What the user states takes the place of a rule of thumb.
  if (matters !== null) return most < matters ? 'less than the smallest difference that matters' : null
  const share = (whole: number, name: string): string | null =>
    most <= NEGLIGIBLE_SHARE * whole ? `${percentWithDigits(Math.abs(value) / whole, 1)} of ${name}` : null
  const isBudgeted = by.unit === 'unavailability' || (isAbout(by.metric, 'uptime') && by.unit === 'duration')
  const budget = isBudgeted ? limitOf(result)?.value : undefined
  // A number of nines is a logarithm, so a share of it says nothing.
  const whole = traitsOf(by.metric).overPeriod ? Math.min(estimate.value, 1 - estimate.value) : estimate.value
  const name = whole === estimate.value ? (WHOLES[by.metric] ?? 'the value') : 'the chance of an outage'
  const own = by.unit === 'nines' ? null : share(whole, name)
  return own ?? (budget === undefined ? null : share(budget, 'the error budget'))
}

/** A heuristic: a reader who is told of no difference does not expect two figures with this factor between them. */
const FAR_APART = 1.5

/** Whether a tie of two variants comes from too few trials: their figures lie far apart, and that may matter. */
export function isRoughTie(result: CompareResult, variant: ComparedVariant, otherValue: number): boolean {
  if (variant.estimate === null) return false
  const [least, most] = [variant.estimate.value, otherValue].sort((a, b) => a - b)
  if (most <= FAR_APART * least) return false
  // The reference has no difference of its own.
  return whySmall(result, variant.difference === null ? result.variants[0] : variant) === null
}

/** Of the variants that tie with the best one in that way, the one that lies farthest from it. */
export function roughlyTiedOf(result: CompareResult): ComparedVariant | undefined {
  const [{ estimate }, ...rest] = result.variants
  if (estimate === null) return undefined
  return rest.findLast(variant => result.tied.includes(variant.name) && isRoughTie(result, variant, estimate.value))
}

/** The best variant against the next one. */
export interface Lead {
  readonly next: ComparedVariant
  readonly difference: Difference
  readonly negligible: string | null
}

/** Null without a ranking, and if neither of the two is the reference. */
export function leadOf(result: CompareResult): Lead | null {
  if (result.question !== 'ranking' || result.best === null) return null
  const [best, next] = result.variants
  const holder = [next, best].find(({ difference }) => [best.name, next.name].includes(difference?.to ?? ''))
  return holder === undefined
    ? null
    : { next, difference: holder.difference!, negligible: whyNegligible(result, holder) }
}

/** The variant with the lowest running cost that meets the target. */
export interface Cheapest {
  readonly variant: ComparedVariant
  /** False while a cheaper one is undecided. */
  readonly isSure: boolean
}

/** Null if none meets the target. A ranking has one only with prices, and unless it is by cost anyway. */
export function cheapestOf(result: CompareResult): Cheapest | null {
  const { question, variants, best, open, by } = result
  if (question === 'target') {
    const variant = variants.find(({ name }) => name === best)
    return variant === undefined ? null : { variant, isSure: open.length === 0 }
  }
  if (question !== 'ranking' || isAbout(by.metric, 'cost') || variants.some(({ cost }) => cost === null)) return null
  const sorted = variants.toSorted((a, b) => a.cost!.running - b.cost!.running)
  const variant = sorted.find(one => standingOf(result, one) === 'pass')
  if (variant === undefined || sorted[0].cost!.running === sorted.at(-1)!.cost!.running) return null
  const cheaper = sorted.filter(({ cost }) => cost!.running < variant.cost!.running)
  return { variant, isSure: cheaper.every(one => standingOf(result, one) === 'fail') }
}

/** The variant that the answer names, or else the first. */
export const featuredVariant = (result: CompareResult): ComparedVariant =>
  cheapestOf(result)?.variant ?? result.variants[0]
