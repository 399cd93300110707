/** Which variant to choose, and which ones a review should look at. */
import type { ComparedVariant, CompareResult } from '../../index.js'
import { tradeOffOf } from './answer.js'
import { cheapestOf, featuredVariant, leadOf } from './findings.js'
import { hasOutagePrice, pairOf, rivalOf } from './pair.js'
import { nameIn, namesIn, type Sentence, sentence } from './sentence.js'
import { bestMissesTarget, namesWith, standingOf, targetLabel } from './targets.js'

export interface Recommendation {
  /** Null if the results favour none. */
  readonly variant: ComparedVariant | null
  readonly text: Sentence
}

/** Targets come first, then money, then the metric. Null for curves and baselines. */
export function recommendationOf(result: CompareResult): Recommendation | null {
  const { question, variants, tied } = result
  if (question !== 'ranking' && question !== 'target') return null
  const met = namesWith(result, 'pass')
  const choose = (variant: ComparedVariant, why: Sentence | string): Recommendation => {
    const standing = standingOf(result, variant) ?? 'pass'
    const still =
      standing === 'pass'
        ? ''
        : sentence`. It ${standing === 'fail' ? 'still misses' : 'is not known to meet'} ${targetLabel(result)}`
    return { variant, text: sentence`choose ${nameIn(variant.name)}: ${why}${still}` }
  }
  const none = (why: Sentence | string): Recommendation => ({
    variant: null,
    text: sentence`the results favour no variant: ${why}`,
  })
  const cheapest = cheapestOf(result)
  if (cheapest !== null) {
    return choose(
      cheapest.variant,
      sentence`it is the cheapest that ${cheapest.isSure ? 'meets' : 'is known to meet'} ${targetLabel(result)}`,
    )
  }
  if (question === 'target') return none(sentence`none is known to meet ${targetLabel(result)}`)
  if (met.length === 1) {
    return choose(
      variants.find(({ name }) => name === met[0])!,
      sentence`no other ${namesWith(result, 'unknown').length > 0 ? 'is known to meet' : 'meets'} ${targetLabel(result)}`,
    )
  }
  if (bestMissesTarget(result))
    return choose(rivalOf(result)!, sentence`it is the first that meets ${targetLabel(result)}`)
  const pair = pairOf(result)
  if (pair === null) return none('they could not be ranked')
  const { ahead, behind, costGap } = pair
  if (hasOutagePrice(pair) && costGap !== null && ahead.cost!.running > behind.cost!.running && costGap.low <= 0) {
    if (costGap.high >= 0)
      return none(sentence`with their outages, ${namesIn([ahead.name, behind.name])} cost about the same`)
    const least = variants.reduce(
      (best, variant) => (variant.cost!.total! < best.cost!.total! ? variant : best),
      behind,
    )
    return choose(least, 'it costs least with its outages')
  }
  if (tradeOffOf(result) !== null) {
    if (met.length === 0 || met.length === variants.length) return none('what loses less data is down longer')
    const meeting = variants.filter(({ name }) => met.includes(name))
    const [least] = meeting.sort((a, b) => a.unavailability!.value - b.unavailability!.value)
    return choose(least, sentence`of those that meet ${targetLabel(result)}, it is down least`)
  }
  if (tied.length > 0) return none(sentence`no difference was found between ${namesIn([ahead.name, ...tied])}`)
  if (leadOf(result)?.negligible) return none('the first two hardly differ')
  return choose(ahead, sentence`it is best by ${nameIn(result.by.text)}`)
}

/** So many variants stand side by side. */
const SIDE_BY_SIDE = 3
/** Pictures of more variants would make a page slow. */
const MOST_DRAWN = 8

/** The variants of a review. The reference comes first, and the others are marked where they differ from it. */
export interface Review {
  readonly shown: readonly ComparedVariant[]
  readonly folded: readonly ComparedVariant[]
}

/** Null for curves and baselines. */
export function reviewOf(result: CompareResult): Review | null {
  const recommendation = recommendationOf(result)
  if (recommendation === null) return null
  const { variants } = result
  const chosen = recommendation.variant ?? featuredVariant(result)
  const others = variants.filter(variant => variant !== chosen)
  const named = variants.find(({ name }) => name === variants[0].difference?.to)
  // Files list today's design first, as a rule.
  const written = variants.toSorted((a, b) => a.at.reduce((order, place, axis) => order || place - b.at[axis], 0))
  const reference = named ?? written[0]
  const rival = reference === chosen ? (pairOf(result)?.behind ?? others[0]) : chosen
  const areFew = variants.length <= SIDE_BY_SIDE
  const all = [...new Set(areFew ? [reference, ...written] : [reference, rival, ...variants])]
  const count = areFew ? SIDE_BY_SIDE : 2
  return { shown: all.slice(0, count), folded: all.slice(count, MOST_DRAWN) }
}

/** The variants whose systems a page draws. */
export function drawnVariants(result: CompareResult): readonly ComparedVariant[] {
  const review = reviewOf(result)
  return review === null ? [featuredVariant(result)] : [...review.shown, ...review.folded]
}
