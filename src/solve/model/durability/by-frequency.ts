/**
 * The chance of a loss in a year, from the rate at which erasures begin one. That rate follows from the states of the
 * pools at each time. All beginnings give an upper bound, and those that no other follows at once a lower one.
 */

import { type Distribution, survival } from '../../../base/distributions/index.js'
import { expm1, log1p, sum } from '../../../base/numerics/index.js'
import { fatalLosses } from '../../../scenario/index.js'
import type { Counts } from '../shocks/counts.js'
import { ENTRY_KINDS, type EntryKind, type PoolState, PoolStates } from './entries.js'
import type { DataStore } from './erasures.js'
import { eitherOf, type Spend } from './layers.js'
import type { Pool, Pools } from './pools.js'
import { lengthsOf, pointsUntil } from './times.js'
import { WORK } from './work.js'

export interface LossChance {
  readonly low: number
  readonly value: number
  readonly high: number
  /** The mean share of shards that are lost in the year. */
  readonly shardsLost: number
  /** Losses per microsecond at the end of the year. */
  readonly rate: number
  /** By family, amounts in the proportion of the losses that its erasures begin. */
  readonly causes: ReadonlyMap<string, number>
}

/** The relative error of the integrals is below this; the second is for times that are tabulated. */
const INTEGRATION = { plain: 5e-4, tabulated: 0.02 }
/** What counts leave out as negligible is below this chance. */
const UNCOUNTED = 1e-33
/** The number of entries that all states of one time may have together. */
const MOST_ENTRIES = 150_000
/** The chances of a rebuild to last between which the rate is smooth. */
const EDGES = [1 - 1e-15, 0.8, 0.4, 0.1, 0.005, 1e-6]

interface Moment {
  readonly time: number
  /** The part of the year that it stands for; 0 for the two sides of a given time. */
  readonly weight: number
  readonly main: Counts
  readonly others: readonly Counts[]
}

type Sums = Record<EntryKind, number>

const noSums = (): Sums => ({ high: 0, value: 0, low: 0, common: 0, mean: 0, placed: 0 })

/** It stands for infinity, and a million of them still have a finite sum. */
const ENDLESS_HAZARD = Number.MAX_VALUE / 1e6

/** The exponent of the chance that an event does not happen. */
const hazardOf = (chance: number): number => (chance >= 1 ? ENDLESS_HAZARD : -log1p(-Math.max(0, chance)))

/** States beyond the limit count as lost, so a low one only widens the bounds. */
const FEWEST_STATES = 30

/** It keeps a division by the chance that the data is intact finite. */
const LEAST_INTACT = 1e-12

export function byFrequency(store: DataStore, pools: Pools, spend: Spend): LossChance {
  const { year, erasures } = store
  const layers = [pools.main, ...pools.others].flatMap(pool => pool.layers)
  const triggers = layers.flatMap(layer => layer.triggers)
  const timesOf = ({ erasure: { onset } }: (typeof triggers)[number]) => ('times' in onset ? onset.times : [])
  const given = [...new Set(triggers.flatMap(timesOf))].sort((a, b) => a - b)
  const lives = triggers.flatMap(({ erasure: { onset } }) => ('life' in onset ? [onset.life] : []))
  const aged = lives.filter(({ kind }) => kind !== 'exponential')
  const momentAt = (time: number, weight: number, isAfter = true): Moment => {
    const countsOf = ({ layers, units }: Pool): Counts =>
      layers.reduce<Counts>((all, layer) => eitherOf(all, layer.countsAt(time, isAfter), units.length, spend), [1])
    spend(WORK.layerAtMoment * (layers.length + given.length))
    return { time, weight, main: countsOf(pools.main), others: pools.others.map(countsOf) }
  }
  const edges = [
    ...triggers.flatMap(one => {
      const offsets = [0, ...lengthsOf(one.rebuild, EDGES)]
      return (one.peak > 0 ? [0] : timesOf(one)).flatMap(time => offsets.map(offset => time + offset))
    }),
    ...aged.flatMap(life => lengthsOf(life, EDGES)),
    ...(aged.length > 0 || layers.some(({ triggers }) => triggers[0].erasure.crew) ? quarters(year) : []),
    ...layers.map(({ settling = 0 }) => settling),
  ]
  const points = lives.length === 0 ? [] : pointsUntil(year, edges).sort((a, b) => a.at - b.at)
  const moments = points.map(({ at, weight }) => momentAt(at, weight))
  const jumps = given.map(time => [momentAt(time, 0, false), momentAt(time, 0)])
  const end = momentAt(year, 0, false)
  const erased = [...moments, ...jumps.flat(), end].reduce((most, { main }) => Math.max(most, main.length), 0)
  const states = new PoolStates(store, pools, erased, spend)
  const most = Math.max(FEWEST_STATES, MOST_ENTRIES / (erased * Math.max(1, triggers.length)))
  const look = (moment: Moment): Look => lookAt(states, moment, most, spend)

  const total = noSums()
  const causes = new Map<string, number>()
  const blame = (family: string, amount: number): unknown => causes.set(family, (causes.get(family) ?? 0) + amount)
  const settling = Math.max(0, ...layers.map(layer => layer.settling ?? 0))
  const rebuilds = [...new Set(triggers.map(({ rebuild }) => rebuild))]
  const add = (time: number, amounts: Sums): void => {
    const alone = time < settling ? 0 : 1 - chanceToMeet(rebuilds, given, time, fatalLosses(store.sharding))
    for (const kind of ENTRY_KINDS) total[kind] += amounts[kind] * (kind === 'low' || kind === 'common' ? alone : 1)
  }
  const last = look(end)
  let seen = settling > 0 ? 0 : last.lost.low
  for (const moment of moments) {
    const { rates, byFamily, lost } = look(moment)
    const amounts = noSums()
    for (const kind of ENTRY_KINDS) amounts[kind] = moment.weight * rates[kind]
    // The rate of a first loss is at most that of a system whose data is intact at the time.
    for (const kind of ['high', 'value'] as const) amounts[kind] /= Math.max(LEAST_INTACT, 1 - lost.high)
    add(moment.time, amounts)
    for (const [family, rate] of byFamily) blame(family, moment.weight * rate)
  }
  const isTabulated = aged.length > 0 || erasures.some(({ steps }) => steps.filter(isRandom).length > 1)
  const error = INTEGRATION[isTabulated ? 'tabulated' : 'plain']
  total.high = total.high * (1 + error) + (lives.length > 0 ? UNCOUNTED : 0)
  for (const kind of ['low', 'common'] as const) total[kind] *= 1 - error
  for (const [i, moments] of jumps.entries()) {
    const [before, after] = moments.map(moment => look(moment).lost)
    const intact = Math.max(LEAST_INTACT, 1 - before.low)
    const [high, value] = [after.high - before.low, after.value - before.value].map(chance => hazardOf(chance / intact))
    const least = Math.max(0, after.low - before.high)
    const due = states.triggers.filter(one => timesOf(one).includes(given[i]))
    const amounts = { mean: hazardOf(after.mean - before.mean), placed: (1 - after.low) * after.worst }
    const alone = least * Math.max(0, 1 - after.repeats / (after.low || 1))
    add(given[i], { ...amounts, high, value, low: hazardOf(alone), common: 0 })
    for (const { erasure } of due) blame(erasure.family, Math.min(1, value) / due.length)
    if (given[i] >= settling) seen = Math.max(seen, after.low)
  }
  // Parts that age are new after a loss, and may begin another as the first did.
  if (aged.length > 0) total.placed += total.high
  // All losses of a year meet the same placement. Their chance is concave in their mean number.
  const atLeast = (count: number): number => count && (count * -expm1(-count - total.placed)) / (count + total.placed)
  const high = aged.length > 0 ? Math.min(1, total.high) : -expm1(-total.high)
  const low = Math.min(high, Math.max(seen, atLeast(total.low), atLeast(total.common)))
  const value = Math.min(high, Math.max(low, -expm1(-total.value)))
  const rate = last.rates.value / Math.max(LEAST_INTACT, 1 - last.lost.high)
  return { low, value, high, shardsLost: Math.min(value, -expm1(-total.mean)), rate, causes }
}

const isRandom = ({ kind }: Distribution): boolean => kind !== 'constant'

/** A year, a quarter of it, and so on. */
const quarters = (year: number): number[] => [1, 2, 4, 16, 64, 256, 1024, 4096].map(part => year / part)

/** At most the chance that the erasures of a loss last until a later given time. */
function chanceToMeet(
  rebuilds: readonly Distribution[],
  given: readonly number[],
  time: number,
  fatal: number,
): number {
  const next = given.find(at => at > time)
  return next === undefined
    ? 0
    : Math.min(1, fatal * Math.max(...rebuilds.map(distribution => survival(distribution, next - time))))
}

interface Look {
  /** The chance that data is lost at this time. `repeats` is the part of `low` that a further loss may follow. */
  readonly lost: Record<'low' | 'value' | 'high' | 'mean' | 'worst' | 'repeats', number>
  /** Per microsecond. */
  readonly rates: Sums
  readonly byFamily: ReadonlyMap<string, number>
}

/** States that are left out count as lost, and each event in them as a loss. */
function lookAt(states: PoolStates, { time, weight, main, others }: Moment, most: number, spend: Spend): Look {
  const { likely, dropped } = likelyStates(states, others, most, spend)
  const over = (chances: Float64Array): number => {
    let total = 0
    for (let k = 0; k < main.length; k++) total += main[k] * chances[k]
    return total
  }

  // The chance that data is lost at this moment, as a mean over the states of the main pool and of the others.
  const lostBy = (kind: 'low' | 'high' | 'mean' | 'worst'): number =>
    sum(likely.map(({ state, chance }) => chance * over(states.tableOf(state)[kind])))
  const [low, value, mean, worst] = (['low', 'high', 'mean', 'worst'] as const).map(lostBy)
  const repeatsIn = (state: PoolState): Float64Array =>
    states.tableOf(state).low.map((lost, k) => lost && lost * -expm1(-states.hazardsOf(state).any[k]))
  const repeats = weight > 0 ? 0 : sum(likely.map(({ state, chance }) => chance * over(repeatsIn(state))))

  // The rate of losses: each trigger's rate times the chance that it is the fatal one.
  const rates = noSums()
  const byFamily = new Map<string, number>()
  for (const trigger of states.triggers) {
    const rate = trigger.rateAt(time)
    if (rate === 0) continue
    spend(likely.length * ENTRY_KINDS.length * (main.length + WORK.lookUp))
    const before = rates.value
    for (const { state, chance } of likely) {
      const entries = states.entriesOf(state, trigger)
      for (const kind of ENTRY_KINDS) rates[kind] += rate * chance * over(entries[kind])
    }
    rates.high += rate * dropped
    byFamily.set(trigger.erasure.family, (byFamily.get(trigger.erasure.family) ?? 0) + rates.value - before)
  }
  return { lost: { low, value, high: value + dropped, mean, worst, repeats }, rates, byFamily }
}

interface Weighted {
  readonly state: PoolState
  readonly chance: number
}

function likelyStates(states: PoolStates, pools: readonly Counts[], most: number, spend: Spend) {
  let likely: Weighted[] = [{ state: states.empty, chance: 1 }]
  let dropped: number = 0
  for (const [pool, counts] of pools.entries()) {
    if (counts.length === 1) continue
    spend(WORK.state * likely.length * counts.length)
    const all = likely
      .flatMap(({ state, chance }) => counts.flatMap((p, more) => (p > 0 ? [{ state, more, chance: chance * p }] : [])))
      .sort((a, b) => b.chance - a.chance)
    dropped += sum(all.splice(most).map(({ chance }) => chance))
    likely = all.map(({ state, more, chance }) => {
      let after = state
      for (let i = 0; i < more; i++) after = states.withOneMore(after, pool)
      return { state: after, chance }
    })
  }
  return { likely, dropped }
}
