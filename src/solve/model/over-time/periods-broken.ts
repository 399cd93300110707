/**
 * The chance that a month or a year has more downtime than a target allows. Outages that come as a Poisson process, with independent
 * lengths, make the downtime D of a period a compound Poisson sum, whose distribution `downtime-in-period.ts` computes.
 * The estimate is P(D > allowance) with all outages taken to be such. The bounds take only those that are known to be.
 */

import { exponential, mean, quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { monthLength, YEAR, yearLength } from '../../../base/units/index.js'
import { type Period, periodBoundaries, writtenIndex } from '../../../scenario/index.js'
import { type BoundedEstimate, exactly, serviceBounds } from '../bounds.js'
import { errorsOf } from '../components/component.js'
import { ASSUMED_FAILOVER_ERROR } from '../failover/failover.js'
import { omissionsOf } from '../left-out.js'
import type { Model } from '../model.js'
import { LONG_QUANTILE } from '../shared-limits.js'
import { componentImportances } from '../structure/importance.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { chanceAbove, chancesUpTo, type OutageCounts } from './downtime-in-period.js'
import { failoverCauses, hasConstantRate, isExposedTo } from './failover-causes.js'
import { type FailoverStream, failoverStreams, type Stream, waitsForCrew } from './failover-lengths.js'
import { downtimeOf, isIndependent, isPlain, OutageLengths, singlesOf, workOf } from './outage-lengths.js'
import { TotalLength } from './total-length.js'

/** A fault that fails a share of the requests. */
interface PartialStream extends Stream {
  readonly share: number
}

/** Outages that come as Poisson processes, or that the estimate takes for such. */
interface Outages {
  readonly total: OutageLengths
  readonly partial: readonly PartialStream[]
  readonly failovers: readonly FailoverStream[]
}

interface ClassifiedOutages {
  readonly all: Outages
  /** Those for which the bounds may assume it. */
  readonly plain: Outages
  /** The rate and the share of time of the others. */
  readonly other: { readonly rate: number; readonly share: number; readonly because: string }
  /** The share by which the rates of plain outages may be lower and higher, and the time that may follow one. */
  readonly fewer: number
  readonly more: number
  readonly after: number
  /** The share of total outages that may follow another one. */
  readonly repeated: number
}

/** The grid has so many cells. More take too long, because the work grows with their square. */
const CELLS = { least: 16, most: 2048 }
/** A shorter allowance would leave no digits in the differences between cells. */
const SHORTEST = 1000

/** Bounds that reach from the first share to the second say nothing, so the user gets the reason instead. */
const NEARLY_NONE = 0.01
const NEARLY_ALL = 0.99

/**
 * The share of months or years that exceed the unavailability `allowed`, or why there is no formula.
 *
 * @param work limits the grid; in nodes of diagrams
 */
export function periodsBroken(
  model: Model,
  s: number,
  period: Period,
  allowed: number,
  work: number,
): BoundedEstimate | string {
  const topEvent = model.ask(model.structure.serviceDown(s))
  if (isExposedTo(model, s, model.periodic)) return 'it depends on the times of periodic faults; use `nines run`'
  const lengths = lengthsOf(model, period)
  const share = work / lengths.length
  const cells = Math.floor(Math.min(CELLS.most, Math.sqrt(share), share / workOf(topEvent, model)))
  if (cells < CELLS.least) return 'the system is too large for its formula; use `nines run`'
  const u = serviceBounds(model, s, topEvent)
  if (u.high === 0 || allowed >= 1) return exactly(0)
  const known = classifyOutages(model, s, u)
  const found = lengths.map(({ length, weight }) => ({ weight, ...brokenIn(known, length, allowed * length, cells) }))
  const [low, usual, high] = (['low', 'usual', 'high'] as const).map(end =>
    sum(found.map(one => one.weight * one[end])),
  )
  const ofPlain = known.plain.failovers.length > 0 ? 'failovers' : 'rounding and overlaps of outages'
  const because = found.some(one => one.isOfOthers) ? known.other.because : ofPlain
  if (low < NEARLY_NONE && (high > NEARLY_ALL || u.high === null))
    return `${u.high === null ? u.because : because} decide; use \`nines run\``
  return {
    observed: Math.min(high, Math.max(low, usual)),
    // The lower bound is a difference from 1, whose rounding can exceed a tiny upper one.
    low: Math.min(low, high),
    high: u.high === null ? null : Math.min(1, high),
    because,
  }
}

/** The lengths of the periods of a trial, with their shares. */
function lengthsOf({ scenario }: Model, period: Period): { readonly length: number; readonly weight: number }[] {
  const ends = scenario.calendar === 'gregorian' ? periodBoundaries(scenario, period) : []
  const all = ends.slice(1).map((end, p) => end - ends[p])
  if (all.length === 0)
    return [{ length: (period === 'month' ? monthLength : yearLength)(scenario.calendar), weight: 1 }]
  return [...Map.groupBy(all, length => length)].map(([length, equal]) => ({
    length,
    weight: equal.length / all.length,
  }))
}

/** Two heuristics, as shares of the downtime: a margin that counts as small, and downtime whose outages need not be counted. */
const SMALL_MARGIN = 0.1
const NEGLIGIBLE_UNCOUNTED = 1e-3

/**
 * Divides the downtime u into the plain outages, for which the bounds may assume a Poisson process, and the others.
 *
 * The upper bound of u exceeds what the streams explain by a margin: u₊ − structural share − error of the failovers. A large margin
 * counts as further downtime in outages of unknown number. A small one counts as doubt about the rates, like overlaps do:
 *
 *     overlaps = U (1 − ν₁ / ν) + 2 Σ λ E[T]
 *     more     = overlaps + margin / u
 *     fewer    = more + repeated
 *
 * Here U and ν are the share and the rate of plain outages, and ν₁ the rate of their largest source, which cannot overlap itself.
 * The sum is over partial outages, which can meet another at either end. These are first-order terms, and not proved to be bounds.
 */
function classifyOutages(model: Model, s: number, u: BoundedEstimate): ClassifiedOutages {
  const { scenario, components, structure, probabilities } = model
  const series = model.inSeries(s)
  const [weighted, topEvent] = [structure.serviceDown(s), structure.totalOutage(s)].map(top => model.ask(top))
  const singles = singlesOf(model, topEvent)
  const independent = topEvent.components.filter(c => isIndependent(components[c]))
  const total = new OutageLengths(model, topEvent, independent, singles)
  const own = topEvent.components.filter(c => isPlain(components[c]))
  const effects = weighted.eachDownAndUp(probabilities)
  const partial = weighted.components.flatMap((c, i) => {
    const errors = errorsOf(components[c])
    if (errors === undefined || errors.share === 1) return []
    const isDirect = series.some(n => writtenIndex(model.scenario, n) === errors.service)
    const share = isDirect ? errors.share : effects[i].down - effects[i].up
    const stream = { rate: components[c].rate, length: downtimeOf(model, c), share }
    return share > 0 ? [{ ...stream, isPlain: isDirect && isPlain(components[c]) }] : []
  })
  const failovers = failoverStreams(model, series, true)
  const isRegular = (n: number): boolean =>
    !waitsForCrew(scenario, n) &&
    [...model.ask(structure.totalOutage(n)).components, ...failoverCauses(model, n)].every(c =>
      hasConstantRate(components[c]),
    )
  const plain = {
    total: own.length === independent.length ? total : new OutageLengths(model, topEvent, own, singles),
    partial: partial.filter(one => one.isPlain),
    failovers: failovers.filter(({ service }) => isRegular(service)),
  }
  const all = { total, partial: [...partial, ...dependentOutages(model, topEvent, total)], failovers }
  const whole = figuresOf(all)
  const rest = figuresOf(plain)
  const ofSeveral = (plain.total.rate - plain.total.ofSingles) / plain.total.rate || 0
  const repeated = plain.total.repeated * ofSeveral
  // Failovers of members, and the time for which a leader is cut off, have no stream.
  const unknown = Math.max(
    0,
    model.failoverShare(s) - sum(failovers.map(({ usual }) => usual.rate * usual.length.mean)),
  )
  const after = Math.max(0, ...failovers.map(({ most }) => most.length.mean)) + sharedBoot(model, s)
  const margin =
    (u.high ?? u.observed) -
    model.structural(weighted).value -
    ASSUMED_FAILOVER_ERROR * model.failoverShare(s) -
    ASSUMED_FAILOVER_ERROR * after * total.rate
  const isSmall = margin < SMALL_MARGIN * u.observed
  // Omitted failovers are short, so even a small share of the downtime can be most of the outages.
  const omitted = sum(omissionsOf(model, s).map(({ isOfFailovers, most }) => (isOfFailovers ? most : 0)))
  const uncounted = ASSUMED_FAILOVER_ERROR * unknown + (isSmall ? Math.min(omitted, Math.max(0, margin)) : margin)
  const overlaps =
    plain.total.share * (1 - (plain.total.ofLargest / rest.rate || 0)) +
    2 * sum(partial.map(one => one.rate * one.length.mean))
  const unsure = Math.min(1, overlaps + (isSmall ? Math.max(0, margin) / u.observed || 0 : 0))
  return {
    all,
    plain,
    other: {
      rate: uncounted > NEGLIGIBLE_UNCOUNTED * u.observed ? Infinity : Math.max(0, whole.rate - rest.rate),
      share: Math.max(0, whole.share - rest.share) + uncounted,
      because:
        isSmall && uncounted < whole.share - rest.share ? 'failures that depend on age or on each other' : u.because,
    },
    fewer: Math.min(1, unsure + repeated),
    more: unsure,
    repeated,
    after,
  }
}

/** The outages that need a shock, a wait or a dormant part. The estimate gives them exponential lengths. */
function dependentOutages(model: Model, topEvent: CompiledTopEvent, others: OutageLengths): PartialStream[] {
  const { components, probabilities } = model
  if (topEvent.components.every(c => isIndependent(components[c]))) return []
  const rate = sum(componentImportances(topEvent, components, probabilities).map(one => one.rate)) - others.rate
  const share = topEvent.probability(probabilities) - others.share
  if (!(share > 0)) return []
  const length = new TotalLength([exponential(Math.min(LONGEST, share / Math.max(0, rate)))])
  return [{ rate: Math.max(rate, share / LONGEST), length, share: 1 }]
}

const LONGEST = 1000 * YEAR

/** With the failovers at the upper end of their margin. */
function figuresOf({ total, partial, failovers }: Outages): { readonly rate: number; readonly share: number } {
  const streams = [...partial, ...failovers.map(({ most }) => ({ ...most, share: 1 }))]
  return {
    rate: total.rate + sum(streams.map(({ rate }) => rate)),
    share: total.share + sum(streams.map(({ rate, length, share }) => rate * length.mean * share)),
  }
}

/** Nodes that fail together are not back together if their boots vary. */
function sharedBoot(model: Model, s: number): number {
  const { nodes, services } = model.scenario
  if (!model.components.some(({ effect }) => effect.kind === 'stop' && effect.nodes.length > 1)) return 0
  const boots = [...new Set(model.needed(s).flatMap(n => services[n].members.map(member => nodes[member].boot)))]
  return (
    Math.max(0, ...boots.map(boot => quantile(boot, LONG_QUANTILE))) -
    Math.min(...boots.map(mean), ...(boots.length === 0 ? [0] : []))
  )
}

interface Grid {
  readonly period: number
  readonly allowance: number
  readonly cell: number
  readonly cells: number
}

/** Every split of the budget gives a valid bound, so this only trades its tightness for time. */
const GROWTH_OF_SPLIT = 1.3

/**
 * The chance of more downtime than the allowance a in a period t. With D as the downtime of the plain outages and O as that of
 * the others, whose share is s and whose rate is λ:
 *
 *     P(D > a) ≤ P(D + O > a) ≤ P(D > a − x) + s t / x        for every x > 0
 *
 * That is Markov's inequality for O. Without a split, O is above 0 with a chance of at most s + λ t. The lower end rounds
 * lengths down and takes the rates times 1 − `fewer`, and the upper end rounds up and takes them times 1 + `more`.
 */
function brokenIn(
  { all, plain, other, fewer, more, after, repeated }: ClassifiedOutages,
  period: number,
  allowance: number,
  cells: number,
) {
  // The allowance is half a cell above the last multiple, so that no rounded sum equals it.
  const cell = Math.max(SHORTEST, allowance) / (cells + 0.5)
  const grid = { period, allowance, cell, cells }
  const usual = countsOf(all, 'usual', grid, totalOn(all.total, grid), 0, 0)
  const excess = totalOn(plain.total, grid)
  const least = countsOf(plain, 'least', grid, excess, -1, 0)
  const most = countsOf(plain, 'most', grid, excess, 1, Math.round(after / cell))
  // Outages that come together are like a further one of twice the length.
  const alike = countsOf({ ...plain, partial: [], failovers: [] }, 'most', grid, excess, 1, 0).longer
  const upTo = chancesUpTo(most.longer.map((count, k) => count * (1 + more) + repeated * alike[k >> 1]))
  const alone = chanceAbove(upTo, most.left, cells)
  // The other outages are either absent, or short by Markov's inequality.
  let high = alone + other.share + (other.share && other.rate * period)
  for (let k = 1; k <= cells && other.share > 0; k = Math.ceil(GROWTH_OF_SPLIT * k))
    high = Math.min(high, chanceAbove(upTo, most.left, cells - k) + (other.share * period) / (k * cell))
  // A trial begins with all up, and the long run need not.
  const low = 1 - chancesUpTo(least.longer.map(count => count * (1 - fewer)))[cells]
  return {
    low,
    usual: chanceAbove(chancesUpTo(usual.longer), usual.left, cells),
    high,
    isOfOthers: high - alone > alone - low,
  }
}

/** The most cells by which a length is moved down. */
const SPARE_CELLS = 8

const totalOn = (total: OutageLengths, { cell, cells }: Grid): Float64Array => total.excess(cell, cells + SPARE_CELLS)

/**
 * With at most the allowance of downtime, the service is up for the rest of the period, and total outages begin in that
 * time. A partial outage counts with the part that is within the period. With G(x) as the share of time in outages beyond
 * their first x, those that are longer than x come at the rate −G′(x). So the period has this many of over k cells:
 *
 *     (period − allowance) / (1 − U) × (G(k) − G(k + 1)) / cell
 *
 * @param round −1 and 1 round every length down and up. 0 rounds it either way, and keeps its mean.
 * @param after cells that follow each total outage
 */
function countsOf(
  { total, partial, failovers }: Outages,
  end: 'usual' | 'least' | 'most',
  { period, allowance, cell, cells }: Grid,
  excess: Float64Array,
  round: number,
  after: number,
): OutageCounts {
  const longer = new Float64Array(cells + 1)
  /** @param beyond the mean of all downtime beyond k cells of each outage */
  const add = (count: number, shift: number, beyond: (k: number) => number): void => {
    for (let k = 0; k <= cells; k++)
      longer[k] += k < shift ? count : Math.min(count, Math.max(0, beyond(k - shift) - beyond(k - shift + 1)) / cell)
  }
  const upTime = period - allowance
  const exposure = total.share < 1 ? upTime / (1 - total.share) : 0
  const shift = round * (1 + total.blur) + after
  add(exposure * total.rate, shift, k => exposure * excess[k])
  for (const { rate, length } of failovers.map(one => one[end])) {
    const own = length.excess(cell, cells + SPARE_CELLS)
    add(upTime * rate, round * (1 + length.blur), k => upTime * rate * own[k])
  }
  for (const { rate, length, share } of partial) {
    const own = length.excess(cell / share, cells + SPARE_CELLS)
    const beyond = (k: number): number => share * rate * Math.max(0, period - (k * cell) / share) * own[k]
    add(rate * (period + length.mean), round * (1 + length.blur), beyond)
  }
  return { longer, left: longer.map((_, k) => excess[Math.max(0, k - Math.max(0, shift))]) }
}
