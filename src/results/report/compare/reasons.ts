/** Why one variant is ahead of another, and whether that is worth its price. */
import { sum } from '../../../base/numerics/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  type Estimate,
  FALSE_SUSPICION,
  isAbout,
  isShownAsDowntime,
  type PhaseTimes,
  troubleOf,
} from '../../index.js'
import { money } from '../format/money.js'
import { uncertaintyOf } from '../format/numbers.js'
import { type ShownRow, sumOfCauses } from '../run/cause-rows.js'
import type { CauseGroup } from '../run/causes.js'
import { MUCH_OF_PROVIDERS, WHOLE_SLA } from '../run/provider-remark.js'
import {
  amountOf,
  areCausesOfMetric,
  causeAmount,
  causePeriod,
  causesOf,
  isUnplanned,
  partOf,
  type ShownCause,
  totalOf,
} from './causes.js'
import { cheapestOf } from './findings.js'
import { amountText, isBounded, knownValue, shownMetric } from './numbers.js'
import { hasOutagePrice, type Pair, pairOf } from './pair.js'
import { nameIn, plainOf, type Sentence, sentence } from './sentence.js'

/** Whole sentences, without their full stops. */
export function reasonsOf(result: CompareResult): Sentence[] {
  const pair = explainedPair(result)
  const reasons = pair === null ? [] : [priceOf(result, pair), sourceOf(result, pair), providersIn(result, pair)]
  return reasons.filter(reason => reason !== null)
}

/**
 * Where the cheapest variant that meets the target is the answer, a reader asks what it gains over today's design, and
 * not what a dearer one would add. Files list today's design first, as a rule.
 */
export function explainedPair(result: CompareResult): Pair | null {
  const pair = pairOf(result)
  const ahead = cheapestOf(result)?.variant
  const behind = result.variants.find(({ at }) => at.every(place => place === 0))
  if (pair === null || !ahead?.estimate || !behind?.estimate || !isShownAsDowntime(result.by)) return pair
  if (pair.ahead === ahead && pair.behind === behind) return pair
  // The trials compare each variant with the best one, so the gap of these two comes from their own intervals.
  const gap = {
    ...behind.estimate,
    low: behind.estimate.low - ahead.estimate.high,
    value: behind.estimate.value - ahead.estimate.value,
    high: behind.estimate.high - ahead.estimate.low,
  }
  return gap.low > 0 ? { ahead, behind, gap, costGap: null, isFound: true } : pair
}

/** A comparison of rented parts with one's own favours one's own. */
function providersIn(result: CompareResult, { ahead, behind }: Pair): Sentence | null {
  const isMuch = (variant: ComparedVariant): boolean =>
    sum(causesOf(result, variant).map(({ row, share }) => (troubleOf(row.members[0]) === 'providers' ? share : 0))) >=
    MUCH_OF_PROVIDERS
  return areCausesOfMetric(result) && [ahead, behind].some(isMuch) ? [WHOLE_SLA] : null
}

const about = ({ low, high }: Estimate): string => (low < high ? 'about ' : '')

function priceOf(result: CompareResult, pair: Pair): Sentence | null {
  const { ahead, behind, gap, costGap, isFound } = pair
  if (ahead.cost === null || behind.cost === null || isAbout(result.by.metric, 'cost')) return null
  const { currency, running } = ahead.cost
  const more = running - behind.cost.running
  const price =
    more === 0 ? 'the same as' : `${money(Math.abs(more), currency)} a month ${more > 0 ? 'more' : 'less'} than`
  const costs = sentence`${nameIn(ahead.name)} costs ${price} ${nameIn(behind.name)}`
  const by = shownMetric(result)
  if (gap === null || !isBounded(gap.high) || !(isShownAsDowntime(by) || by.metric === 'downtime')) return null
  const time = isFound
    ? about(gap) + amountText(gap.value, by, uncertaintyOf(gap))
    : `at most ${amountText(gap.high, by)}`
  if (costGap === null || !hasOutagePrice(pair)) return sentence`${costs}, and saves ${time}`
  // The gap of the totals is what the outages save, less the further running cost.
  const saved = { ...costGap, low: costGap.low + more, value: costGap.value + more, high: costGap.high + more }
  const worth = money(isFound ? knownValue(saved) : Number(saved.high.toPrecision(2)), currency)
  return sentence`${costs}, and saves ${time} (${worth})${more > 0 ? paysOff(costGap) : ''}`
}

function paysOff({ low, high }: Estimate): string {
  if (low > 0) return ', so it pays for itself'
  return high < 0 ? ', so it does not pay for itself' : '; whether that pays is too close to say'
}

/** A part of the figure that causes divide, in the variant behind and in the one ahead. */
interface Part {
  readonly words: Sentence
  readonly isOfFalseFailovers?: boolean
  readonly before: Estimate
  readonly after: Estimate
}

const gainOf = ({ before, after }: Part): number => before.value - after.value
const largestOf = (parts: readonly Part[]): Part | undefined => parts.toSorted((a, b) => gainOf(b) - gainOf(a))[0]

/** Equal for the same failure of one group in two variants, even if it strikes more nodes or zones in one of them. */
const keyOf = ({ id, fault }: CauseGroup): string =>
  fault === undefined ? id : JSON.stringify([fault.effect, fault.name, fault.kind])

/** Each row of the variant behind, with the amount of the same causes in the variant ahead. */
function byCause(result: CompareResult, { ahead, behind }: Pair): Part[] {
  // A row of waits for people has no ids, and the phases tell of those waits.
  const rowsOf = (variant: ComparedVariant): ShownCause[] =>
    causesOf(result, variant).filter(({ row }) => row.ids.length > 0)
  const [before, after] = [behind, ahead].map(variant =>
    Map.groupBy(
      rowsOf(variant).flatMap(({ row }) => row.members),
      keyOf,
    ),
  )
  const shareAhead = (cause: CauseGroup): number => {
    const same = after.get(keyOf(cause)) ?? []
    if (before.get(keyOf(cause))!.length === 1) return sum(same.map(({ downtime }) => downtime))
    // The parts of the group differ, so only those of this cause count.
    return sum(
      same.map(({ ids, downtime }) => (downtime * ids.filter(id => cause.ids.includes(id)).length) / ids.length),
    )
  }
  const partFor = ({ words, members }: ShownRow): Part => ({
    words: sentence`"${words}"`,
    isOfFalseFailovers: members.every(({ id }) => id === FALSE_SUSPICION),
    before: amountOf(result, behind, sum(members.map(({ downtime }) => downtime))),
    after: amountOf(result, ahead, sum(members.map(shareAhead))),
  })
  const rows = rowsOf(behind).map(({ row }) => ({ row, part: partFor(row) }))
  const largest = largestOf(rows.map(({ part }) => part))
  if (largest === undefined) return []
  // One of several equal causes is not the reason for a difference, so they count together.
  const trouble = troubleOf(rows.find(({ part }) => part === largest)!.row.members[0])
  const equal = rows.filter(({ row, part }) => troubleOf(row.members[0]) === trouble && gainsAlike(part, largest))
  if (equal.length < 2 || trouble === 'other') return rows.map(({ part }) => part)
  const members = equal.flatMap(({ row }) => row.members)
  return [partFor(sumOfCauses({ trouble, members, downtime: sum(members.map(({ downtime }) => downtime)) }))]
}

/** Gains count as equal if chance can explain their difference, or if the smaller has this share of the larger. */
const NEARLY_EQUAL = 0.8

function gainsAlike(part: Part, largest: Part): boolean {
  const byChance = uncertaintyOf(part.before) + uncertaintyOf(largest.before)
  return (
    gainOf(part) >= Math.max(gainOf(largest) / 2, Math.min(NEARLY_EQUAL * gainOf(largest), gainOf(largest) - byChance))
  )
}

const PHASES: { readonly [Phase in keyof PhaseTimes]-?: string } = {
  detect: 'the time to detect failures',
  spare: 'waiting for spares',
  crew: 'waiting for a person',
  decide: 'the time to decide on a failover',
  restore: 'the time to promote or restart',
  repair: 'waiting for repairs',
}

/** Formulas have no phases. The variant ahead needs none if it is hardly ever down. */
function byPhase({ ahead, behind }: Pair): Part[] {
  const before = behind.unavailability!
  const after = ahead.unavailability!
  if (behind.phases === undefined || (ahead.phases === undefined && after.value > before.value / SMALL)) return []
  return (Object.keys(PHASES) as (keyof PhaseTimes)[]).map(phase => ({
    words: [PHASES[phase]],
    before: partOf(before, behind.phases![phase] ?? 0),
    after: partOf(after, ahead.phases?.[phase] ?? 0),
  }))
}

/** An amount that is this many times smaller than another is not worth a figure beside it. */
const SMALL = 100

/**
 * The cause by which two variants differ most. Where both lose their time to the same cause, or no cause has half of the
 * difference, the phase of the outages says more. Null if neither tells them apart.
 */
function sourceOf(result: CompareResult, pair: Pair): Sentence | null {
  const { ahead, behind, isFound } = pair
  const [before, after] = [behind, ahead].map(variant => totalOf(result, variant))
  if (!isFound || !areCausesOfMetric(result) || !ahead.causes || !before || !after) return null
  const isMost = (part: Part): boolean => gainOf(part) > (before.value - after.value) / 2
  const cause = largestOf(byCause(result, pair))
  const [ofBehind, ofAhead] = [behind, ahead].map(variant => plainOf(causesOf(result, variant)[0]?.words ?? []))
  const isMain = cause !== undefined && cause.after.value > after.value / 2 && cause.before.value > before.value / 2
  // "zone a fails" against "a zone fails (a, b, c)" is news, although the kind of the cause is the same.
  const isShared = isMain && (ofBehind === ofAhead || after.value > before.value / SMALL)
  const phase =
    isAbout(result.causesOf?.metric, 'uptime') && !isUnplanned(result) ? largestOf(byPhase(pair)) : undefined
  // False failovers may differ in their number alone, and the phases then differ too.
  const isByNumber = cause?.isOfFalseFailovers && isMost(cause)
  const usual =
    phase && isMost(phase) && (cause === undefined || isShared || !isMost(cause)) ? phase : isShared ? undefined : cause
  const part = isByNumber ? cause : usual
  if (part === undefined || !(gainOf(part) > 0)) return null
  const none = after.high === 0 ? 'none' : after.value === 0 ? 'none seen' : 'hardly any'
  const left = part.after.value < part.before.value / SMALL ? none : causeAmount(result, part.after)
  const amounts = sentence`${causeAmount(result, part.before)} ${causePeriod(result)} with ${nameIn(behind.name)}, ${left} with ${nameIn(ahead.name)}`
  return sentence`${isMost(part) ? 'most' : 'the largest part'} of the difference comes from ${part.words}: ${amounts}`
}
