/**
 * The reliability R(t) is the chance that a new system has no outage until the time t. `blocks.ts` splits a top event
 * into single points of failure and blocks that fail independently, and this file bounds R(t) for each of those.
 *
 * A block has up to three methods: its Markov chain, the frequency of its outages, and the first lives of its parts.
 * Where the chain is not exact, the highest lower bound and the lowest upper bound of all methods are used.
 */
import { cdf, survival } from '../../../base/distributions/index.js'
import { assertThat, exp, pow, sum } from '../../../base/numerics/index.js'
import { type Component, isOfShock } from '../components/component.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import type { Block } from './blocks.js'
import { byChain, type ChainAnswer } from './by-chain.js'
import { downtimeOf, isPlain, OutageLengths, type Parts } from './outage-lengths.js'
import { atRates, certain, inSeries, type Reliability, tightest, UNKNOWN } from './reliability.js'

export interface Question {
  readonly model: Parts
  readonly topEvent: CompiledTopEvent
  /** The components that cause an outage alone. */
  readonly singles: ReadonlySet<number>
  /** Shorter outages do not count. */
  readonly minLength: number
  /** The nodes that may age more slowly than their components say. */
  readonly dormant: ReadonlySet<number>
  /** Whether chains of dependent parts lack something, such as other work of their crews. */
  readonly lacksDependence: boolean
  /** A block whose chain would have more states gets no chain. */
  readonly mostStates: number
}

export interface Answer {
  readonly reliability: Reliability
  /** The mean time to the first outage, if it is known without an integral. */
  readonly mean?: number
  /** What lies between its bounds, as a plural noun; null if it is exact. */
  readonly because: string | null
}

const SHORT_OUTAGES = 'outages that are too short to count'

const mayBeDormant = ({ dormant }: Question, { part }: Component): boolean =>
  part.kind === 'node' && dormant.has(part.index)

/** Single points of failure are in series, so their reliabilities multiply. Equal ones are computed once. */
export function ofSingles(question: Question, own: readonly number[]): Answer {
  const { model, minLength } = question
  const byKind = new Map<string, { readonly c: number; count: number }>()
  for (const c of own) {
    const component = model.components[c]
    const { cycle, meanDown, ageingShare } = component
    if (cycle === undefined) continue
    const key = JSON.stringify([cycle.distributions, meanDown, ageingShare, mayBeDormant(question, component)])
    byKind.set(key, { c, count: 1 + (byKind.get(key)?.count ?? 0) })
  }
  const kinds = [...byKind.values()]
  const chances = kinds.map(({ c }) => downtimeOf(model, c).reaches(minLength))
  const reliabilities = kinds.map(({ c, count }, i) => ofEqualSingles(question, model.components[c], count, chances[i]))
  return { reliability: inSeries(reliabilities), because: chances.every(chance => chance === 1) ? null : SHORT_OUTAGES }
}

/**
 * The reliability of n equal single points of failure. A failure lasts long enough to count with the chance p, and F(t)
 * is the chance that a life ends before t.
 *
 *     (1 − F(t))ⁿ ≤ R(t) ≤ (1 − p F(t))ⁿ
 *
 * That holds for any distribution: without a failure there is no outage, and a first failure that is long enough is
 * one. For example, n = 2, F(t) = 0.1 and p = 0.5 give 0.81 to 0.9025. The estimate is the lower bound to the power p,
 * or 0.9.
 *
 * With exponential lives of mean m, outages come at the rate n p / m while the parts age, so R(t) ≥ e^(−n p t / m). The
 * upper bound multiplies that rate by the share of time in which they age. A dormant part may not age at all, so its
 * upper bound is 1.
 */
function ofEqualSingles(question: Question, component: Component, count: number, longChance: number): Reliability {
  const { minLength } = question
  const { cycle, meanUp, meanDown, ageingShare } = component
  const { life } = cycle!.distributions
  const agesAtFullSpeed = !mayBeDormant(question, component)
  if (life.kind === 'exponential' || longChance === 0) {
    const rate = (count * longChance) / meanUp
    // A part does not age during a short outage, whose mean length is below both `minLength` and that of all outages.
    const shortDowntimePerUptime = ((1 - longChance) * Math.min(minLength, meanDown)) / meanUp
    const leastAgeingShare = minLength === 0 ? 1 : ageingShare / (1 + shortDowntimePerUptime)
    return atRates(rate, rate, agesAtFullSpeed ? rate * leastAgeingShare : 0)
  }
  return time => {
    const low = pow(survival(life, time), count)
    if (longChance === 1 && agesAtFullSpeed) return certain(low)
    const high = agesAtFullSpeed ? pow(1 - longChance * cdf(life, time), count) : 1
    return { low, value: Math.min(high, pow(low, longChance)), high }
  }
}

/**
 * A long run that is mostly downtime says little about the start. So above this unavailability the estimate comes from
 * first lives, and not from the frequency of outages. The choice moves no bound.
 */
const MOSTLY_DOWN = 0.5

/** The reliability of a block, within the bounds of every method that holds for it. */
export function ofBlock(question: Question, block: Block): Answer {
  const { model, topEvent, singles, minLength, mostStates } = question
  const parts = block.components.map(c => model.components[c])
  const lengths = new OutageLengths(model, topEvent, block.components, singles)
  const hasShocks = parts.some(isOfShock)
  const hasDormantParts = parts.some(part => mayBeDormant(question, part))
  const chain = hasShocks ? null : byChain(model, topEvent, block.components, minLength, mostStates)
  const ignoresDormancy = hasDormantParts && !block.isDependent
  const chainAnswer = chain === null ? null : chainWithMargins(question, block, chain, lengths, ignoresDormancy)
  if (chainAnswer?.because === null) return chainAnswer
  const isMemoryless = parts.every(
    part =>
      part.rate === 0 || isPlain(part) || (isOfShock(part) && part.cycle?.distributions.life.kind === 'exponential'),
  )
  // The other two methods know neither waits nor dormancy. Waits for a repair only add outages, so they void the lower
  // bound by frequency. Dormancy only removes outages, so it voids both upper bounds.
  const frequencyMethod = withValidBounds(byFrequency(question, lengths, hasShocks), {
    hasLow: isMemoryless && !block.isDependent,
    hasHigh: isMemoryless && !hasDormantParts,
  })
  const methods = [frequencyMethod]
  if (!hasShocks)
    methods.push(withValidBounds(byFirstLives(question, block.components), { hasLow: true, hasHigh: !hasDormantParts }))
  // `tightest` takes its estimate from the first method.
  if (lengths.share > MOSTLY_DOWN) methods.reverse()
  if (chainAnswer !== null && (block.isDependent || chain!.approximated.length === 0))
    methods.unshift(chainAnswer.reliability)
  const reasonWithoutChain = isMemoryless ? 'outages that come together' : 'up times that are not exponential'
  const because = hasShocks ? 'overlaps of shocks' : (chainAnswer?.because ?? reasonWithoutChain)
  return { reliability: tightest(methods), because }
}

/** Replaces a bound whose assumptions do not hold by 0 or 1. */
const withValidBounds =
  (reliability: Reliability, { hasLow, hasHigh }: Record<'hasLow' | 'hasHigh', boolean>): Reliability =>
  time => {
    const { low, value, high } = reliability(time)
    return { low: hasLow ? low : 0, value, high: hasHigh ? high : 1 }
  }

/**
 * An outage that needs k failures has a rate with k factors. If each is wrong by a small share δ, the rate is wrong by
 * about k δ. Taking k = 4 for every block is a heuristic, and is too small for an outage that needs more failures.
 * `test/long/first-outage.test.ts` checks that the bounds as a whole meet the intervals of simulations for six
 * generated systems. Nothing measures this factor by itself.
 */
const FAILURES_PER_OUTAGE = 4

/** Something that a chain lacks, with the shares by which the true rate of outages may be lower and higher. */
interface RateMargin {
  readonly because: string
  readonly decrease: number
  readonly increase: number
}

/**
 * The answer of a chain, with margins for what the chain lacks. Multiplying a rate of outages by a factor raises the
 * reliability to that power. So with C(t) as the chain's reliability, and the sums of all margins:
 *
 *     C(t)^(1 + increase) ≤ R(t) ≤ C(t)^(1 − decrease)
 *
 * For example, a zone is repaired in 1 h and its nodes then boot for 36 s, or 1% of that. The increase is 4 × 0.01, so
 * C(t) = 0.9 has the lower bound 0.9^1.04 = 0.896. A chain that only approximates a distribution or lacks a dependence
 * gives an estimate without bounds.
 *
 * @param ignoresDormancy whether the chain lets dormant nodes age at full speed
 */
function chainWithMargins(
  question: Question,
  block: Block,
  chain: ChainAnswer,
  lengths: OutageLengths,
  ignoresDormancy: boolean,
): Answer {
  const { logAt, mean, approximated } = chain
  if (approximated.length > 0 || (block.isDependent && question.lacksDependence)) {
    return {
      reliability: time => ({ ...UNKNOWN, value: exp(logAt(time)) }),
      because: approximated[0] ?? 'waits and dormancy',
    }
  }

  const margins = marginsOfChain(question, block, chain, lengths, ignoresDormancy)
  const decrease = sum(margins.map(margin => margin.decrease))
  const increase = sum(margins.map(margin => margin.increase))
  assertThat(!(decrease < 0 || increase < 0), 'margins that widen the bounds')
  if (decrease + increase === 0) return { reliability: time => certain(exp(logAt(time))), mean, because: null }

  // The widest margin is named as the reason.
  const widthOf = (margin: RateMargin): number => margin.decrease + margin.increase
  const { because } = margins.reduce((widest, next) => (widthOf(next) > widthOf(widest) ? next : widest))
  const reliability: Reliability = time => {
    const logarithm = logAt(time)
    if (logarithm === 0) return certain(1)
    const high = decrease >= 1 ? 1 : exp(logarithm * (1 - decrease))
    return { low: exp(logarithm * (1 + increase)), value: exp(logarithm), high }
  }
  return { reliability, because }
}

/** The margins are first-order estimates of each effect, and are not proved to be bounds. */
function marginsOfChain(
  { model }: Question,
  { components, sharesWithLeader }: Block,
  { tooShort }: ChainAnswer,
  { share, repeated }: OutageLengths,
  ignoresDormancy: boolean,
): RateMargin[] {
  const parts = components.map(c => model.components[c])
  // The chain goes on after a short outage. That matters only where another outage follows before all is repaired.
  const shortOutageError = tooShort * Math.min(1, share + repeated)
  // Boots prolong a failure that stops several nodes, by this share of its repair.
  const sharedStops = parts.filter(
    ({ part, effect }) => effect.kind === 'stop' && effect.nodes.length > 0 && part.kind !== 'node',
  )
  const bootShareOf = ({ cycle, meanDown }: Component): number =>
    cycle === undefined ? Infinity : meanDown / cycle.meanRepair - 1 || 0
  const bootShare = Math.max(0, ...sharedStops.map(bootShareOf))
  // A part does not age while another cause keeps it down, such as its zone or an independent failure mode of its own.
  const setCount = new Set(parts.map(({ set }) => set)).size
  const partCount = new Set(parts.map(({ part }) => `${part.kind} ${part.index}`)).size
  const hasSeveralCausesPerPart = sharedStops.length > 0 || setCount > partCount
  const leastAgeingShare = parts.reduce((least, { ageingShare }) => Math.min(least, ageingShare), 1)
  const stoppedShare = hasSeveralCausesPerPart ? 1 - leastAgeingShare : 0
  // The block leaves out a leader that shares its crew or stock. That leader is down for at most this share of the
  // time.
  const busyShare = sharesWithLeader ? sum(model.components.map(({ unavailability }) => unavailability)) : 0
  return [
    { because: SHORT_OUTAGES, decrease: shortOutageError, increase: shortOutageError },
    { because: 'boots after a shared failure', decrease: 0, increase: FAILURES_PER_OUTAGE * bootShare },
    { because: 'parts that do not age', decrease: FAILURES_PER_OUTAGE * stoppedShare, increase: 0 },
    { because: 'waits for the repair of a leader', decrease: FAILURES_PER_OUTAGE * busyShare, increase: 0 },
    { because: 'dormant members', decrease: Number(ignoresDormancy), increase: 0 },
  ]
}

/**
 * A system that starts with all parts up is taken to have the long run's rate of outages after this many mean residual
 * repair times. It is a heuristic, with the same evidence as `FAILURES_PER_OUTAGE`.
 * `test/solve/model/over-time.test.ts` also checks the bounds for constant repairs.
 */
const WARM_UP_REPAIRS = 4

/**
 * Bounds from the long run, for exponential lives. With ν as the rate of outages, U as the unavailability, r as the
 * share of outages that follow another before its failures are repaired, and w as the time to warm up:
 *
 *     e^(−ν t / (1 − U)) ≤ R(t) ≤ e^(−ν (1 − r) (t − w))
 *
 * A system that is up fails at the rate ν / (1 − U), and one with all parts up fails no sooner. It fails later, because
 * repeated outages cannot be the first, and because failures must first pile up. The margins of the top event widen
 * both rates.
 *
 * For example, ν = 0.1 a year, U = 0.001, r = 0.02 and w = 4 days give 0.9047 to 0.9076 for one year.
 */
function byFrequency(
  { topEvent, model, minLength }: Question,
  lengths: OutageLengths,
  hasShocks: boolean,
): Reliability {
  const { share: unavailability, repeated, longestRest, rate: rateOfAllOutages } = lengths
  const rate = lengths.rateOf(minLength)
  const probabilities = model.components.map(({ probability }) => probability)
  const topProbability = topEvent.probability(probabilities)
  const [decrease, increase] = topEvent
    .margins(probabilities)
    .map(margin => (margin === 0 ? 0 : margin / topProbability))
  // The lengths of outages by several victims of a shock are not known, so all or none of them may be long enough.
  const areLengthsUnknown = hasShocks && minLength > 0
  const mostCountedRate = areLengthsUnknown ? rateOfAllOutages : rate
  const highestRate = unavailability < 1 ? (mostCountedRate * (1 + increase)) / (1 - unavailability) : Infinity
  const lowestRate = areLengthsUnknown ? 0 : rate * Math.max(0, 1 - repeated - decrease)
  const estimatedRate = unavailability < 1 ? rate / (1 - (minLength === 0 ? unavailability : 0)) : Infinity
  const warmUp = WARM_UP_REPAIRS * longestRest
  return time => ({
    low: exp(-highestRate * time),
    value: exp(-estimatedRate * time),
    high: lowestRate === 0 ? 1 : exp(-lowestRate * Math.max(0, time - warmUp)),
  })
}

/**
 * Bounds from the first life of each part, for any distribution. With Q as the chance of the top event, Fᵢ(t) as the
 * chance that part i has failed by t, and Gᵢ as the chance that its repair takes longer than t + `minLength`:
 *
 *     1 − Q(Fᵢ(t)) ≤ R(t) ≤ 1 − Q(Fᵢ(t) × Gᵢ)
 *
 * The lower bound is the reliability without repair, and repairs only prevent outages. In the upper bound, parts count
 * only if their first repair is certainly still under way at t + `minLength`, so that they make an outage that counts.
 * For example, a pair with Fᵢ(t) = 0.1 and Gᵢ = 0.5 has 1 − 0.1² = 0.99 to 1 − 0.05² = 0.9975.
 */
function byFirstLives({ model, topEvent, minLength }: Question, own: readonly number[]): Reliability {
  const { components } = model
  const downtimes = own.map(c => downtimeOf(model, c))
  return time => {
    const failureChances = new Float64Array(components.length)
    const unrepairedChances = new Float64Array(components.length)
    for (const [i, c] of own.entries()) {
      const { cycle } = components[c]
      const previous = own[i - 1]
      // Equal parts are neighbours, and copying their chances saves the work of computing them again.
      const isLikePrevious =
        i > 0 &&
        downtimes[i] === downtimes[i - 1] &&
        cycle?.distributions.life === components[previous].cycle?.distributions.life
      if (isLikePrevious) {
        failureChances[c] = failureChances[previous]
        unrepairedChances[c] = unrepairedChances[previous]
      } else {
        failureChances[c] = cycle === undefined ? 0 : cdf(cycle.distributions.life, time)
        unrepairedChances[c] = failureChances[c] * downtimes[i].surelyReaches(time + minLength)
      }
    }
    const low = 1 - topEvent.probability(failureChances)
    return { low, value: low, high: 1 - topEvent.probability(unrepairedChances) }
  }
}
