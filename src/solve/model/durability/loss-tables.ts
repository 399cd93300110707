/** The chance that a shard is lost if some given holders are erased, and so many random ones beside them. */

import { byText, choose, expm1, log1p, pow, sum } from '../../../base/numerics/index.js'
import { fatalLosses, placementUnits, type Sharding } from '../../../scenario/index.js'
import type { DataStore } from './erasures.js'
import type { Spend } from './layers.js'
import { WORK } from './work.js'

/** The index is the number of random holders, which may include the given ones. */
export interface LossTable {
  /** Bounds of the chance that any shard is lost. */
  readonly low: Float64Array
  readonly high: Float64Array
  /** The chance for one shard, on average and in its worst random placement. */
  readonly mean: Float64Array
  readonly worst: Float64Array
}

/** Returns the table, up to `most` random holders, for a set of given ones. */
export function lossTablesOf(store: DataStore, most: number, spend: Spend): (erased: ReadonlySet<number>) => LossTable {
  const { holders, sharding } = store
  const members = Array.from({ length: holders }, (_, m) => m)
  const units = sharding.spread === undefined ? [members] : placementUnits({ members, sharding })
  const sets = sharding.copysets ?? units.map(unit => ({ members: unit, shards: 0 }))
  const setOf = new Map(sets.flatMap((set, i) => set.members.map(m => [m, i])))
  const known = new Map<string, LossTable>()
  return erased => {
    spend(WORK.lookUp * (sets.length + erased.size))

    // The table depends only on how many holders of each kind of set are erased.
    const counts = new Int32Array(sets.length)
    for (const m of erased) if (setOf.has(m)) counts[setOf.get(m)!]++
    const nameOf = (i: number): string => `${sets[i].members.length} ${sets[i].shards} ${counts[i]}`
    const key = [...new Set([...erased].flatMap(m => setOf.get(m) ?? []))].map(nameOf).sort(byText).join()
    if (!known.has(key)) {
      const kinds = [...Map.groupBy(sets.keys(), nameOf).values()].map(([i, ...others]) => ({
        size: sets[i].members.length,
        shards: sets[i].shards,
        erased: counts[i],
        count: 1 + others.length,
      }))
      const task = { holders, sharding, kinds, most, spend }
      known.set(key, sharding.copysets === undefined ? atRandom(task) : inCopysets(task))
    }
    return known.get(key)!
  }
}

/** So many copysets, or domains of `spread`, with equal numbers of holders, shards and given erased holders. */
interface Kind {
  readonly size: number
  readonly shards: number
  readonly erased: number
  readonly count: number
}

interface Task {
  readonly holders: number
  readonly sharding: Sharding
  readonly kinds: readonly Kind[]
  readonly most: number
  readonly spend: Spend
}

const tableOf = (most: number, at: (erased: number) => number): Float64Array =>
  Float64Array.from({ length: most + 1 }, (_, erased) => at(erased))

/** The chance that at least `least` of `drawn` holders are among `erased` random ones of `all`. */
function hypergeometricTail(all: number, erased: number, drawn: number, least: number): number {
  if (least <= 0) return 1
  if (erased < least) return 0
  const among = new Array<number>(least + 1).fill(0)
  among[0] = 1
  for (let taken = 0; taken < Math.min(drawn, all); taken++) {
    for (let j = Math.min(taken, least - 1); j >= 0; j--) {
      const next = (among[j] * (Math.min(erased, all) - j)) / (all - taken)
      among[j] -= next
      among[j + 1] += next
    }
  }
  return Math.min(1, among[least])
}

/** Makes `chances` those among `count` holders. The last is erased, which gives `ifErased`, or it is not. */
function addHolder(chances: Float64Array, ifErased: Float64Array, count: number): void {
  for (let k = Math.min(count, chances.length - 1); k > 0; k--)
    chances[k] = (k * ifErased[k - 1] + (count - k) * chances[k]) / count
}

/** Adds holders whose erasure changes nothing. */
function withIdle(chances: Float64Array, from: number, to: number): Float64Array {
  for (let count = from + 1; count <= to; count++) addHolder(chances, chances, count)
  return chances
}

function inCopysets({ holders, sharding, kinds, most, spend }: Task): LossTable {
  const fatal = fatalLosses(sharding)
  spend((holders + kinds.length * sharding.replicas) * fatal * most)
  const ofKind = ({ size, erased, shards, count }: Kind, k: number): number =>
    (count * shards * hypergeometricTail(holders, k, size - erased, fatal - erased)) / sharding.shards
  const mean = tableOf(most, k => sum(kinds.map(kind => ofKind(kind, k))))
  const worst = tableOf(most, () => 0)
  const certain = tableOf(most, () => 1)
  if (kinds.some(({ erased }) => erased >= fatal)) return { low: certain, high: certain, mean, worst }
  let any = worst
  let added = 0
  for (const { size, erased, count } of kinds) {
    for (let copyset = 0; copyset < count; copyset++) {
      // Row i: a loss in an earlier copyset, or at least i erased holders in this one.
      const rows = [certain, ...Array.from({ length: fatal - erased }, () => any.slice())]
      for (let m = erased; m < size; m++) {
        added++
        for (let i = rows.length - 1; i > 0; i--) addHolder(rows[i], rows[i - 1], added)
      }
      any = rows[rows.length - 1]
    }
  }
  withIdle(any, added, holders)
  return { low: any, high: any, mean, worst }
}

const anyOf = (shards: number, q: number): number => (q >= 1 ? 1 : -expm1(shards * log1p(-q)))

/** If a share q of all allowed sets of holders is lost, some of n shards is with probability 1 − (1 − q)^n. */
function atRandom(task: Task): LossTable {
  const { holders, sharding, kinds, most, spend } = task
  const { replicas, shards, spread } = sharding
  const fatal = fatalLosses(sharding)
  const given = sum(kinds.map(({ erased, count }) => erased * count))
  const rest = holders - given
  spend(most * (WORK.pair * given + replicas * fatal * (spread === undefined ? 2 : fatal)))
  const among = Math.min(replicas, spread === undefined ? given : sum(kinds.map(kind => kind.erased && kind.count)))
  const worst = tableOf(most, k => hypergeometricTail(holders, k, replicas - among, fatal - among))
  const { low, high, mean } =
    spread === undefined
      ? evenly(
          shards,
          tableOf(most, k => hypergeometricTail(holders, given + k, replicas, fatal)),
        )
      : spreadOver(task, rest)
  for (const chances of [low, high, mean]) withIdle(chances, rest, holders)
  return { low, high, mean, worst }
}

function evenly(shards: number, mean: Float64Array): Omit<LossTable, 'worst'> {
  const high = mean.map(q => anyOf(shards, q))
  return { low: high.slice(), high, mean }
}

/** Bounds that are closer than this share are not improved. */
const CLOSE = 1e-4
/** The multiplications for listing how erased holders fall into domains. */
const MOST_LISTED = 2e7

/** With `spread`, q depends on how the erased holders fall into domains. The index counts only the `rest`. */
function spreadOver(task: Task, rest: number): Omit<LossTable, 'worst'> {
  const { sharding, kinds, most, spend } = task
  const { replicas, shards } = sharding
  const fatal = fatalLosses(sharding)
  const ways = new Ways(task)
  const given = ways.sharesOf(kinds.reduce((sets, kind) => ways.withDomains(sets, kind, 0, kind.count), ways.none))
  const overGiven = (of: (left: number, least: number) => number): number =>
    sum(given.map((share, j) => share && share * of(replicas - j, fatal - j)))
  const free = kinds.filter(({ erased, size }) => erased < size)
  const found = evenly(
    shards,
    tableOf(most, k => overGiven((left, least) => hypergeometricTail(rest, k, left, least))),
  )
  // The chance is concave in q, so the mean of q gives an upper bound and the chord to its maximum a lower one.
  const smallest = Math.min(...free.map(({ size }) => size))
  const domains = sum(free.map(({ count }) => count))
  for (let k = 1; k <= Math.min(most, rest); k++) {
    const q = found.mean[k]
    // Maclaurin's inequality: erased holders are in the most sets if they are spread evenly.
    const inSets = (left: number, least: number): number =>
      least <= 0 ? 1 : Math.min(1, choose(left, least) * pow(k / (domains * smallest), least))
    const top = free.some(({ erased }) => erased > 0) ? 1 : Math.max(q, overGiven(inSets))
    found.low[k] = q && Math.min(found.high[k], (q / top) * anyOf(shards, top))
    if (found.low[k] >= (1 - CLOSE) * found.high[k] || ways.work > MOST_LISTED) continue
    const exact = ways.chanceOfLoss(k)
    if (exact !== null) {
      found.low[k] = exact
      found.high[k] = exact
    }
  }
  spend(ways.work)
  for (let k = 1; k <= most; k++) found.low[k] = Math.max(found.low[k], found.low[k - 1])
  return found
}

/** Counts the sets of r holders in different domains of which j are erased, at r × (fatal + 1) + min(j, fatal). */
class Ways {
  readonly none: readonly number[]
  work = 0
  readonly #task: Task
  readonly #width: number

  constructor(task: Task) {
    this.#task = task
    this.#width = fatalLosses(task.sharding) + 1
    this.none = new Array<number>((task.sharding.replicas + 1) * this.#width).fill(0).fill(1, 0, 1)
  }

  /** Adds `count` domains that each have `more` erased holders beside the given ones. */
  withDomains(sets: readonly number[], { size, erased }: Kind, more: number, count: number): readonly number[] {
    const { holders, sharding } = this.#task
    const width = this.#width
    // The scale keeps the counts finite.
    const [down, up] = [erased + more, size - erased - more].map(some => (some * sharding.replicas) / holders)
    const next = [...sets]
    this.work += WORK.renewal + count * sets.length
    for (let domain = 0; domain < count; domain++) {
      for (let row = next.length - width; row > 0; row -= width) {
        for (let j = 0; j < width; j++) {
          next[row + j] += up * next[row - width + j]
          next[row + Math.min(j + 1, width - 1)] += down * next[row - width + j]
        }
      }
    }
    return next
  }

  /** The share of whole sets with each number of erased holders. */
  sharesOf(sets: readonly number[]): number[] {
    const whole = sets.slice(-this.#width)
    return whole.map(count => count / sum(whole))
  }

  /** The mean over all ways in which so many holders fall into the domains; null if that takes too much work. */
  chanceOfLoss(erased: number): number | null {
    const { kinds, sharding, holders } = this.#task
    let lost = 0
    let all = 0
    // `used` domains of kind `i` have erased holders, and the last `run` of them have `last` each.
    const list = (
      i: number,
      left: number,
      used: number,
      last: number,
      run: number,
      weight: number,
      sets: readonly number[],
    ): void => {
      if (this.work > MOST_LISTED) return
      if (i === kinds.length) {
        all += weight
        lost += weight * anyOf(sharding.shards, this.sharesOf(sets)[this.#width - 1])
        return
      }

      // Either this kind has no further domain with erased holders,
      const kind = kinds[i]
      const room = kind.size - kind.erased
      const later = sum(kinds.slice(i + 1).map(other => other.count * (other.size - other.erased)))
      if (left <= later) list(i + 1, left, 0, Infinity, 0, weight, this.withDomains(sets, kind, 0, kind.count - used))

      // or the next one has `more` of them. Descending counts list each pattern once, and `ways` counts its arrangements.
      for (
        let more = Math.min(left, last, room);
        more > 0 && more * (kind.count - used) + later >= left && used < kind.count;
        more--
      ) {
        const equal = more === last ? run + 1 : 1
        const ways = ((kind.count - used) / equal) * choose(room, more) * pow(erased / holders, more)
        list(i, left - more, used + 1, more, equal, weight * ways, this.withDomains(sets, kind, more, 1))
      }
    }
    list(0, erased, 0, Infinity, 0, 1, this.none)
    return this.work > MOST_LISTED || !(all < Infinity) ? null : lost / all
  }
}
