import { formatDuration } from '../../../base/units/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  type Estimate,
  isAbout,
  isAboutData,
  type Note,
  type Verdict,
} from '../../index.js'
import { amountText } from '../format/data-loss.js'
import { money } from '../format/money.js'
import { shareText } from '../format/percent-text.js'
import { hasOtherWorkloads } from './causes.js'
import { crossingsOf, labelOf } from './crossing.js'
import { dataLossText, losesData, lossPeriodOf } from './data.js'
import { cheapestOf, isRoughTie, leadOf, roughlyTiedOf, whyNegligible } from './findings.js'
import {
  downtimeText,
  estimateText,
  failedTextBeside,
  isRough,
  knownValue,
  NO_LATENCY,
  periodOfValue,
  pointText,
  shownMetric,
  withPeriod,
} from './numbers.js'
import { isOverpriced, laggardsOf, pairOf, rivalOf } from './pair.js'
import { joined, nameIn, namesIn, plainOf, type Sentence, sentence } from './sentence.js'
import {
  bestMissesTarget,
  checkedTargets,
  namesWith,
  standingOf,
  targetAnswer,
  targetLabel,
  targetsOf,
  targetText,
  thresholdText,
} from './targets.js'

/**
 * Null if nothing was to be checked and the question is answered. A difference that holds gets no green verdict while
 * the best variant falls short of its target.
 */
export function shownVerdict(result: CompareResult): Verdict | null {
  const { verdict, expectations, target, question, variants } = result
  if (verdict !== 'pass' || target !== null) return verdict
  const fallsShort = question === 'ranking' && (standingOf(result, variants[0]) ?? 'pass') !== 'pass'
  return expectations.length === 0 || fallsShort ? null : verdict
}

/** The answer in one line, with the warnings that a winner is down longer, or that a tie hides a difference. */
export function quietAnswer(result: CompareResult): string {
  const warnings = notesBeside(result).flatMap(({ code, message }) =>
    ['R442', 'R548', ...(result.verdict === 'unknown' ? OF_OPEN_ANSWERS : [])].includes(code) ? [message] : [],
  )
  const unchecked = result.expectations.filter(isUnchecked).map(({ text, why }) => `${text}: ${why}`)
  return [plainOf(answerOf(result)), ...warnings, ...unchecked.slice(0, 1)].join('; ')
}

/** The notes that say what to write where a comparison is inconclusive. */
const OF_OPEN_ANSWERS = ['R435', 'R449', 'R544']

/** Whether a target on a difference had no pair of variants. One that was checked has the pair as its name. */
export const isUnchecked = ({ name, text }: CompareResult['expectations'][number]): boolean => name === text

/** The notes without the one that the answer states itself. */
export const notesBeside = (result: CompareResult): readonly Note[] =>
  tradeOffOf(result) === null ? result.notes : result.notes.filter(({ code }) => code !== 'R442')

/** A finding, and the figures behind it. */
interface Answer {
  readonly finding: Sentence
  readonly figures?: Sentence
  /** Whether the finding speaks of the target itself. */
  readonly hasTarget?: boolean
}

/** Who meets the target, and then the answer to the question. */
export function answerOf(result: CompareResult): Sentence {
  const { finding, figures = null, hasTarget = false } = findingOf(result)
  return joined([hasTarget ? null : targetAnswer(result), joined([finding, figures], ': ')], '; ')
}

function findingOf(result: CompareResult): Answer {
  if (result.question === 'curve') return alongCurve(result)
  if (result.question === 'baseline') return againstBaseline(result)
  const cheapest = cheapestOf(result)
  if (cheapest === null && result.question === 'ranking') return rankingOf(result)
  if (cheapest === null) {
    const verb = result.open.length === 0 ? 'meets' : 'is known to meet'
    return { finding: sentence`no variant ${verb} ${targetLabel(result)}`, hasTarget: true }
  }
  const { variant, isSure } = cheapest
  const { cost } = variant
  // A load has no price. Of its values, the search keeps the highest that meets the target.
  const isLoad = cost === null && result.axes.length === 1 && result.axes[0].name.split('.').at(-1) === 'arrivals'
  const best = isLoad ? `highest ${isSure ? '' : 'known '}load that meets` : `cheapest ${isSure ? '' : 'known '}way to`
  const price =
    cost === null ? '' : ` ${cost.currency ? 'for' : 'at a cost of'} ${money(cost.running, cost.currency)} a month`
  return {
    finding: sentence`${nameIn(variant.name)} is the ${best} ${targetLabel(result)}${butLoses(result, variant)}`,
    figures: sentence`${figureOf(result, variant)}${price}`,
    hasTarget: true,
  }
}

/** A variant that loses data is never recommended without it. The figure of that metric says so itself. */
function butLoses(result: CompareResult, variant: ComparedVariant, isFurther = false): string {
  if (!losesData(variant)) return ''
  return `${isFurther ? ' and' : ', but'} ${result.by.metric === 'lost-writes' ? 'loses writes' : dataLossText(result, variant)}`
}

/** A latency alone would hide that the variant fails more than this share of its requests. */
const MANY_FAILED = 0.001

/** The deciding figure with the digits of the table, and the words around it where it is the first of a sentence. */
function figureOf(
  result: CompareResult,
  variant: ComparedVariant,
  isFirst = true,
  against: Sentence = [],
  other?: ComparedVariant,
): Sentence {
  const { by } = result
  const { estimate, failed, requests, cost, data } = variant
  if (by.metric === 'request-availability' && requests?.failed) {
    const whose = hasOtherWorkloads(result) ? sentence` of ${nameIn(requests.workload)}` : []
    const words = isFirst ? sentence` of the requests${whose} fail` : []
    return sentence`${failedTextBeside(requests.failed, other?.requests?.failed ?? null)}${words}${against}`
  }
  if (by.metric === 'lost-writes' && data?.lostWrites) {
    const { text, years } = lossPeriodOf(result)
    return [amountText(knownValue(data.lostWrites) * years) + (isFirst ? ` writes lost ${text}` : ''), ...against]
  }
  // A wide bound of the winner would look worse than the figure of the loser.
  if (by.metric === 'availability' && estimate?.value === 0 && estimate.high > 0 && (!isFirst || against.length > 0))
    return isFirst ? sentence`${nameIn(by.text)} with no outage seen${against}` : ['no outage seen']
  const value = isRough(estimate) ? estimateText(estimate, by) : pointText(estimate, by)
  const errorRate = (requests?.failed ?? failed)?.value
  if (!isFirst) return [value === NO_LATENCY && errorRate ? `an error rate of ${shareText(errorRate)}` : value]
  const currency = isAbout(by.metric, 'cost') && cost?.currency ? ` ${cost.currency}` : ''
  const period = estimate === null ? '' : currency + periodOfValue(by)
  const share = (isAbout(by.metric, 'balance') ? requests?.failed : failed)?.value ?? 0
  const but = share > MANY_FAILED ? `, but ${shareText(share)} of its requests fail` : ''
  return sentence`${nameIn(by.text)} ${withPeriod(value, period)}${against}${but}`
}

/** The figure of a variant beside that of the next one that differs, or that meets the targets if it does not. */
function contrastOf(result: CompareResult, variant: ComparedVariant, other = rivalOf(result)): Sentence {
  // Pairing finds differences that are smaller than the digits of either figure.
  if (other && pointText(other.estimate, result.by) === pointText(variant.estimate, result.by))
    return figureOf(result, variant)
  const against = other && sentence`, against ${figureOf(result, other, false, [], variant)} for ${nameIn(other.name)}`
  return figureOf(result, variant, true, against, other)
}

/** Where the variants that lose least data are down longer, neither is best. Null if there is no such choice. */
export function tradeOffOf(result: CompareResult): Sentence | null {
  const { variants, by, best, tied, notes, question } = result
  const isChoice =
    question === 'ranking' && isAbout(by.metric, 'lost-data') && notes.some(({ code }) => code === 'R442')
  if (!isChoice || cheapestOf(result) !== null || variants.some(({ unavailability }) => unavailability === null))
    return null
  const sorted = variants.toSorted((a, b) => a.unavailability!.value - b.unavailability!.value)
  const [safe, lossy] = [true, false].map(isSafe =>
    sorted.find(({ name }) => [best, ...tied].includes(name) === isSafe),
  )
  if (safe === undefined || lossy === undefined || sorted.indexOf(safe) < sorted.indexOf(lossy)) return null
  const loss = (variant: ComparedVariant): string => {
    if (!losesData(variant)) return variant.estimate?.high === 0 ? 'loses no writes' : 'lost no writes in the trials'
    return by.metric === 'data-loss'
      ? `loses the writes of ${pointText(variant.estimate, by)}`
      : dataLossText(result, variant)
  }
  const shown = shownMetric(result)
  const [longer, shorter] = [safe, lossy].map(({ unavailability }) => downtimeText(unavailability!, shown))
  const isNamed = `${namesWith(result, 'pass')}` === safe.name
  return sentence`${isNamed ? 'it' : nameIn(safe.name)} ${loss(safe)}, but is down ${longer} ${shown.isOfHorizon ? `out of ${formatDuration(shown.length)}` : shown.period}; ${nameIn(lossy.name)} ${loss(lossy)}, and is down ${shorter}`
}

function rankingOf(result: CompareResult): Answer {
  const { variants, by, best, tied } = result
  if (best === null) return { finding: sentence`no ranking by ${nameIn(by.text)}` }
  const tradeOff = tradeOffOf(result)
  if (tradeOff !== null) return { finding: joined([targetAnswer(result), tradeOff], ': '), hasTarget: true }
  const figures = contrastOf(result, variants[0])
  const laggards = laggardsOf(result).map(({ name }) => name)
  if (laggards.length > 0) {
    return {
      finding: sentence`${namesIn(laggards)} ${laggards.length > 1 ? 'miss' : 'misses'} ${targetLabel(result)}`,
      figures: sentence`${figureOf(result, laggardsOf(result)[0], true, [], variants[0])} for ${nameIn(laggards[0])}, against ${figureOf(result, variants[0], false, [], laggardsOf(result)[0])} for ${nameIn(best)}`,
      hasTarget: true,
    }
  }
  const farthest = roughlyTiedOf(result)
  if (farthest !== undefined) {
    return {
      finding: sentence`too few trials to tell ${namesIn([best, ...tied])} apart`,
      figures: contrastOf(result, variants[0], farthest),
    }
  }
  const but = result.notes.some(({ code }) => code === 'R548') ? ' by this metric, but their requests differ' : ''
  if (tied.length > 0)
    return { finding: sentence`no difference found between ${namesIn([best, ...tied])}${but}`, figures }
  const lead = leadOf(result)
  if (lead?.negligible) {
    const pair = sentence`${variants.length > 2 ? 'the two best, ' : ''}${namesIn([best, lead.next.name])}`
    return { finding: sentence`negligible difference between ${pair}${but}`, figures }
  }
  // The best by one metric may miss a target on another.
  const misses = bestMissesTarget(result)
  const loses = isAboutData(by) ? '' : butLoses(result, variants[0], misses)
  if (`${namesWith(result, 'pass')}` === best && namesWith(result, 'unknown').length === 0)
    return { finding: sentence`${targetAnswer(result)!}${loses}`, figures, hasTarget: true }
  const wins = isOverpriced(pairOf(result)!) ? 'ranks first, but does not pay for itself' : 'is best'
  return {
    finding: sentence`${nameIn(best)} ${misses ? 'ranks first, but misses a target' : wins}${loses}`,
    figures,
  }
}

function againstBaseline(result: CompareResult): Answer {
  const { variants, by } = result
  const worse = variants.filter(one => one.difference?.finding === 'worse').length
  if (variants.length > 1) {
    return {
      finding: sentence`${worse} of ${variants.length} variants found worse than the baseline by ${nameIn(by.text)}`,
    }
  }
  const [{ difference, estimate }] = variants
  const figures = figureOf(result, variants[0])
  if (difference === null) return { finding: figures }
  const inBaseline = (estimate?.value ?? 0) - difference.estimate.value
  if (difference.finding === 'none' && isRoughTie(result, variants[0], inBaseline))
    return { finding: ['too few trials to tell it from the baseline'], figures }
  const than = `${whyNegligible(result, variants[0]) === null ? '' : 'negligibly '}${difference.finding} than`
  const words = { unknown: 'not ranked against', none: 'no difference found to', better: than, worse: than }
  return { finding: [`${words[difference.finding]} the baseline`], figures }
}

function alongCurve(result: CompareResult): Answer {
  const { variants, by, axes } = result
  const [crossing, ...later] = crossingsOf(result)
  if (crossing === undefined) {
    const [from, to] = [variants[0], variants[variants.length - 1]].map(({ estimate }) => pointText(estimate, by))
    const way = sentence`${nameIn(by.text)} goes from ${from} to ${to}${periodOfValue(by)}`
    return { finding: axes.length > 1 ? rangeOf(result) : way }
  }
  const { met, missed, isMetBelow, broken, at } = crossing
  const point = nameIn(`${axes[0].name.split('.').at(-1)}=${labelOf(result, met)}`)
  const count = checkedTargets(result).length
  const subject =
    count === 1 ? `${thresholdText(broken.target)} is` : `${count === 2 ? 'both' : `all ${count}`} targets are`
  const what = count === 1 ? nameIn(broken.target.text.replace(/\)[^)]*$/, ')')) : nameIn(targetText(broken.target))
  const [misses, crosses] = count === 1 ? ['misses it', 'crosses it'] : ['breaks first,', 'breaks first,']
  const where = at === null ? `${misses} at ${labelOf(result, missed)}` : `${crosses} at about ${at}`
  const again =
    later.length > 0 ? `, and the curve crosses ${later.length === 1 ? 'once' : `${later.length} times`} more` : ''
  return {
    finding: sentence`${subject} met ${isMetBelow ? 'up to' : 'from'} ${point}`,
    figures: sentence`${what} ${where}${again}`,
    hasTarget: count === targetsOf(result).length,
  }
}

/** The lowest and the highest value of the metric. */
export function rangeOf({ variants, by }: CompareResult): Sentence {
  const sign = by.unit === 'unavailability' ? -1 : 1
  const sorted = variants
    .flatMap(({ estimate }): Estimate[] => (estimate ? [estimate] : []))
    .sort((a, b) => sign * (a.value - b.value))
  const [least, most] = [0, -1].map(end => pointText(sorted.at(end) ?? null, by))
  if (most === NO_LATENCY && least !== most)
    return sentence`${nameIn(by.text)} rises from ${least} until too many requests fail`
  const range = least === most ? `is ${least}` : `lies between ${least} and ${most}`
  return sentence`${nameIn(by.text)} ${range}${periodOfValue(by)}`
}
