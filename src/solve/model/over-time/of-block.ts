/** The reliability of parts of a top event, each by all methods that apply to it. */
import { cdf, survival } from '../../../base/laws/index.js'
import { exp, pow, sum } from '../../../base/numerics/index.js'
import { isOfShock } from '../components/component.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import type { Block } from './blocks.js'
import { byChain, type ChainAnswer } from './by-chain.js'
import { downtimeOf, isPlain, OutageLengths, type Parts } from './outage-lengths.js'
import { atRates, certain, inSeries, type Reliability, tightest, UNKNOWN } from './reliability.js'

export interface Question {
  readonly model: Parts
  readonly topEvent: CompiledTopEvent
  readonly singles: ReadonlySet<number>
  readonly minLength: number
  /** The nodes that may age more slowly than their components say. */
  readonly dormant: ReadonlySet<number>
  /** Whether chains of dependent parts lack something, such as other work of their crews. */
  readonly lacksDependence: boolean
  readonly mostStates: number
}

export interface Answer {
  readonly reliability: Reliability
  /** Present if it is known without an integral. */
  readonly mean?: number
  /** What lies between its bounds, as a plural noun; empty for nothing. */
  readonly because: string
}

const SHORT = 'outages that are too short to count'

/** The first failure of any is an outage, if it lasts long enough. That holds for any distribution. */
export function ofSingles({ model, minLength, dormant }: Question, own: readonly number[]): Answer {
  const byKind = new Map<string, { readonly c: number; count: number }>()
  for (const c of own) {
    const { cycle, meanDown, part, ageingShare } = model.components[c]
    if (cycle === undefined) continue
    const key = JSON.stringify([cycle.laws, meanDown, ageingShare, part.kind === 'node' && dormant.has(part.index)])
    byKind.set(key, { c, count: 1 + (byKind.get(key)?.count ?? 0) })
  }
  const chances = [...byKind.values()].map(({ c }) => downtimeOf(model, c).reaches(minLength))
  const each = [...byKind.values()].map(({ c, count }, i): Reliability => {
    const { cycle, meanUp, meanDown, ageingShare, part } = model.components[c]
    const [{ life }, chance] = [cycle!.laws, chances[i]]
    const isSure = !(part.kind === 'node' && dormant.has(part.index))
    const rate = (count * chance) / meanUp
    const ageing = minLength === 0 ? 1 : ageingShare / (1 + ((1 - chance) * Math.min(minLength, meanDown)) / meanUp)
    if (life.kind === 'exponential' || chance === 0) return atRates(rate, rate, isSure ? rate * ageing : 0)
    return time => {
      const low = pow(survival(life, time), count)
      if (chance === 1 && isSure) return certain(low)
      const high = isSure ? pow(1 - chance * cdf(life, time), count) : 1
      return { low, value: Math.min(high, pow(low, chance)), high }
    }
  })
  return { reliability: inSeries(each), because: chances.every(chance => chance === 1) ? '' : SHORT }
}

export function ofBlock(question: Question, block: Block): Answer {
  const { model, topEvent, singles, minLength, mostStates, dormant } = question
  const parts = block.components.map(c => model.components[c])
  const lengths = new OutageLengths(model, topEvent, block.components, singles)
  const hasShocks = parts.some(isOfShock)
  const chain = hasShocks ? null : byChain(model, topEvent, block.components, minLength, mostStates)
  const isDormant = parts.some(({ part }) => part.kind === 'node' && dormant.has(part.index))
  const ofChain = chain && withMargins(question, block, chain, lengths, isDormant && !block.isDependent)
  if (ofChain?.because === '') return ofChain
  const isMemoryless = parts.every(
    part => part.rate === 0 || isPlain(part) || (isOfShock(part) && part.cycle?.laws.life.kind === 'exponential'),
  )
  const frequency = byFrequency(question, lengths, hasShocks)
  // Waiting only adds outages, and dormancy only removes some.
  const others = [
    withEnds(frequency, isMemoryless && !block.isDependent, isMemoryless && !isDormant),
    ...(hasShocks ? [] : [withEnds(byFirstLives(question, block.components), true, !isDormant)]),
  ]
  // The first gives the estimate. A long run that is mostly downtime says little about the start.
  const all = [
    ...(ofChain !== null && (block.isDependent || chain!.approximated.length === 0) ? [ofChain.reliability] : []),
    ...(lengths.share > 0.5 ? others.toReversed() : others),
  ]
  const because = hasShocks
    ? 'overlaps of shocks'
    : (ofChain?.because ?? (isMemoryless ? 'outages that come together' : 'up times that are not exponential'))
  return { reliability: tightest(all), because }
}

const withEnds =
  (reliability: Reliability, hasLow: boolean, hasHigh: boolean): Reliability =>
  time => {
    const { low, value, high } = reliability(time)
    return { low: hasLow ? low : 0, value, high: hasHigh ? high : 1 }
  }

/** An outage needs a few failures, and the error of each multiplies its rate. */
const FAILURES = 4

/** @param ignoresDormancy whether the chain lets dormant nodes age at full speed */
function withMargins(
  { model, lacksDependence }: Question,
  { components, isDependent, sharesWithLeader }: Block,
  { logAt, mean, approximated, tooShort }: ChainAnswer,
  { share, repeated }: OutageLengths,
  ignoresDormancy: boolean,
): Answer {
  const parts = components.map(c => model.components[c])
  if (approximated.length > 0 || (isDependent && lacksDependence))
    return {
      reliability: time => ({ ...UNKNOWN, value: exp(logAt(time)) }),
      because: approximated[0] ?? 'waits and dormancy',
    }
  const shared = parts.filter(
    ({ part, effect }) => effect.kind === 'stop' && effect.nodes.length > 0 && part.kind !== 'node',
  )
  const boots = Math.max(
    0,
    ...shared.map(({ cycle, meanDown }) => (cycle === undefined ? Infinity : meanDown / cycle.meanRepair - 1 || 0)),
  )
  const hasSeveral =
    shared.length > 0 ||
    new Set(parts.map(({ set }) => set)).size > new Set(parts.map(({ part }) => `${part.kind} ${part.index}`)).size
  const stopped = hasSeveral ? 1 - parts.reduce((least, { ageingShare }) => Math.min(least, ageingShare), 1) : 0
  const busy = sharesWithLeader ? sum(model.components.map(({ unavailability }) => unavailability)) : 0
  const short = tooShort * Math.min(1, share + repeated)
  const margins = [
    [SHORT, short, short],
    ['boots after a shared failure', 0, FAILURES * boots],
    ['parts that do not age', FAILURES * stopped, 0],
    ['waits for the repair of a leader', FAILURES * busy, 0],
    ['dormant members', Number(ignoresDormancy), 0],
  ] as const
  const [fewer, more] = [sum(margins.map(margin => margin[1])), sum(margins.map(margin => margin[2]))]
  if (fewer + more === 0) return { reliability: time => certain(exp(logAt(time))), mean, because: '' }
  const [because] = margins.reduce((widest, next) => (next[1] + next[2] > widest[1] + widest[2] ? next : widest))
  const reliability: Reliability = time => {
    const usual = logAt(time)
    return { low: usual && exp(usual * (1 + more)), value: exp(usual), high: fewer >= 1 ? 1 : exp(usual * (1 - fewer)) }
  }
  return { reliability: time => (logAt(time) === 0 ? certain(1) : reliability(time)), because }
}

/** So many mean rests of a repair pass until a system that was all up has outages at the rate of the long run. */
const RESTS = 4

/**
 * A system that is all up fails no sooner than one that is merely up. It fails later by the outages that only follow
 * others, and by the time in which failures first pile up.
 */
function byFrequency(
  { topEvent, model, minLength }: Question,
  lengths: OutageLengths,
  hasShocks: boolean,
): Reliability {
  const { share, repeated, longestRest, rate: ofAll } = lengths
  const rate = lengths.rateOf(minLength)
  const probabilities = model.components.map(({ probability }) => probability)
  const whole = topEvent.probability(probabilities)
  const [less, more] = topEvent.margins(probabilities).map(margin => margin && margin / whole)
  // The lengths of outages by several victims are not known.
  const isRough = hasShocks && minLength > 0
  const most = share < 1 ? ((isRough ? ofAll : rate) * (1 + more)) / (1 - share) : Infinity
  const least = isRough ? 0 : rate * Math.max(0, 1 - repeated - less)
  const usual = share < 1 ? rate / (1 - (minLength === 0 ? share : 0)) : Infinity
  return time => ({
    low: exp(-most * time),
    value: exp(-usual * time),
    high: least === 0 ? 1 : exp(-least * Math.max(0, time - RESTS * longestRest)),
  })
}

/**
 * Without repair, the reliability is the structure function of the lives. With repair that is a lower bound. Parts
 * whose first repair is still under way give an upper one.
 */
function byFirstLives({ model, topEvent, minLength }: Question, own: readonly number[]): Reliability {
  const { components } = model
  const lengths = own.map(c => downtimeOf(model, c))
  return time => {
    const [failed, still] = [new Float64Array(components.length), new Float64Array(components.length)]
    for (const [i, c] of own.entries()) {
      const { cycle } = components[c]
      const isLike =
        i > 0 && lengths[i] === lengths[i - 1] && cycle?.laws.life === components[own[i - 1]].cycle?.laws.life
      failed[c] = isLike ? failed[own[i - 1]] : cycle === undefined ? 0 : cdf(cycle.laws.life, time)
      still[c] = isLike ? still[own[i - 1]] : failed[c] * lengths[i].surelyReaches(time + minLength)
    }
    const low = 1 - topEvent.probability(failed)
    return { low, value: low, high: 1 - topEvent.probability(still) }
  }
}
