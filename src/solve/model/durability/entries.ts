/** The states of the pools, and the chance that an erasure turns one into a loss. */

import { exp, sum } from '../../../base/numerics/index.js'
import { fatalLosses } from '../../../scenario/index.js'
import { NEARLY_CERTAIN } from '../shared-limits.js'
import { amongRest, type Counts, NEGLIGIBLE } from '../shocks/counts.js'
import type { DataStore } from './erasures.js'
import type { Spend, Trigger } from './layers.js'
import { type LossTable, lossTablesOf } from './loss-tables.js'
import type { Pools } from './pools.js'
import { WORK } from './work.js'

/** The number of erased units in each pool but the main one. Its first units stand for any. */
export interface PoolState {
  readonly counts: readonly number[]
  /** With one more erased unit of each pool. */
  readonly next: PoolState[]
  table?: LossTable
  hazards?: Hazards
  readonly entries: Map<PoolTrigger, Entries>
}

export interface PoolTrigger extends Trigger {
  /** Index into `others`, or −1 for the main pool. */
  readonly pool: number
  /** The number of further units that it erases, by the number that are erased. */
  readonly fresh: (erased: number) => Counts
  /** At most the chance that it strikes an intact holder of a shard that can lose no more. */
  readonly touches: number
  readonly isOwn: boolean
}

/**
 * Chances that an event begins a loss. `high` counts all. `low` counts those that no other follows before the erased
 * holders are rebuilt, and `common` does the same among the events that are not failures of single nodes. `mean` is of
 * one shard. `placed` is what the worst placement of one shard would add.
 */
export const ENTRY_KINDS = ['high', 'value', 'low', 'common', 'mean', 'placed'] as const
export type EntryKind = (typeof ENTRY_KINDS)[number]

/** By the number of erased units in the main pool. */
type Entries = Record<EntryKind, Float64Array>

/** The mean number of further losses before all is rebuilt: by any event, and by common causes. */
type Hazards = Record<'any' | 'common', Float64Array>

/** With more pools, each event of theirs is taken to begin a further loss. */
const MOST_POOLS = 6
/** The bound on further losses is about this many times their true number. */
const CAUTION = 6

export class PoolStates {
  readonly triggers: readonly PoolTrigger[]
  readonly empty: PoolState
  readonly #pools: Pools
  readonly #store: DataStore
  readonly #most: number
  readonly #spend: Spend
  readonly #tableOf: (erased: ReadonlySet<number>) => LossTable
  readonly #known = new Map<string, PoolState>()
  readonly #lasting: number[] = []

  /** @param erased the most erased units of the main pool that are asked for */
  constructor(store: DataStore, pools: Pools, erased: number, spend: Spend) {
    // A shard is lost when fewer than this many of its replicas are intact.
    const intact = store.sharding.replicas - fatalLosses(store.sharding) + 1
    this.triggers = [pools.main, ...pools.others].flatMap(({ units, layers }, p) =>
      layers
        .flatMap(layer => layer.triggers)
        .map(trigger => ({
          ...trigger,
          pool: p - 1,
          fresh: amongRest(trigger.struck, units.length),
          touches: (intact * sum(trigger.struck.map((chance, k) => chance * k))) / units.length,
          isOwn: trigger.erasure.part.kind === 'node',
        })),
    )

    // The tables must reach as far as the largest erasure can jump.
    const jump = Math.max(0, ...this.triggers.map(({ pool, struck }) => (pool < 0 ? struck.length : 0)))
    this.#most = Math.min(store.holders, erased + jump)
    this.#tableOf = lossTablesOf(store, this.#most, spend)
    this.#pools = pools
    this.#store = store
    this.#spend = spend
    this.empty = this.#stateOf(pools.others.map(() => 0))
  }

  #stateOf(counts: readonly number[]): PoolState {
    const key = counts.join()
    this.#spend(WORK.lookUp * counts.length)
    if (!this.#known.has(key)) this.#known.set(key, { counts, next: [], entries: new Map() })
    return this.#known.get(key)!
  }

  withOneMore(state: PoolState, pool: number): PoolState {
    return (state.next[pool] ??= this.#stateOf(state.counts.with(pool, state.counts[pool] + 1)))
  }

  tableOf(state: PoolState): LossTable {
    const erased = (): number[] => this.#pools.others.flatMap(({ units }, p) => units.slice(0, state.counts[p]).flat())
    return (state.table ??= this.#tableOf(new Set(erased())))
  }

  /** Calls `visit` with each number `k` in the main pool, and each state and number that an event may lead to. */
  #forOutcomes(
    state: PoolState,
    { pool, fresh }: PoolTrigger,
    visit: (k: number, chance: number, after: PoolState, then: number) => void,
  ): void {
    let after = state
    const ofPool = pool < 0 ? [] : fresh(state.counts[pool])
    for (let more = 1; more < ofPool.length; more++) {
      after = this.withOneMore(after, pool)
      this.#spend(WORK.lookUp * this.#most)
      if (ofPool[more] > NEGLIGIBLE) for (let k = 0; k <= this.#most; k++) visit(k, ofPool[more], after, k)
    }
    for (let k = 0; pool < 0 && k <= this.#most; k++) {
      const chances = fresh(k)
      this.#spend(WORK.lookUp * chances.length)
      for (let more = 1; more < chances.length; more++) visit(k, chances[more], state, Math.min(this.#most, k + more))
    }
  }

  entriesOf(state: PoolState, trigger: PoolTrigger): Entries {
    const known = state.entries.get(trigger)
    if (known !== undefined) return known
    const found = Object.fromEntries(ENTRY_KINDS.map(kind => [kind, new Float64Array(this.#most + 1)])) as Entries
    const before = this.tableOf(state)
    this.#forOutcomes(state, trigger, (k, chance, after, then) => {
      const { low, high, mean, worst } = this.tableOf(after)
      found.mean[k] += chance * Math.max(0, mean[then] - before.mean[k])
      if (high[then] <= before.low[k]) return
      const hazards = this.hazardsOf(after)
      const least = chance * Math.max(0, low[then] - before.high[k])
      found.high[k] += chance * (high[then] - before.low[k])
      found.value[k] += (chance * Math.max(0, high[then] - before.high[k])) / (1 + hazards.any[then] / CAUTION)
      found.low[k] += least * exp(-hazards.any[then])
      if (!trigger.isOwn) found.common[k] += least * exp(-hazards.common[then])
      found.placed[k] += chance * (1 - low[then]) * Math.max(0, worst[then] - before.worst[k])
    })
    state.entries.set(trigger, found)
    return found
  }

  /** A further loss strikes the same shard again, or another one as if the first had not been lost. */
  hazardsOf(state: PoolState): Hazards {
    if (state.hazards !== undefined) return state.hazards
    const [any, common] = [0, 0].map(() => new Float64Array(this.#most + 1))
    const before = this.tableOf(state).low

    // For each trigger, the chance of a further loss with k erased units, made to rise with k.
    for (const trigger of this.triggers.filter(({ peak }) => peak > 0)) {
      const chances = new Float64Array(any.length).fill(trigger.touches)
      if (trigger.pool >= 0 && this.#pools.others.length > MOST_POOLS) {
        chances.fill(1)
      } else {
        this.#forOutcomes(state, trigger, (k, chance, after, then) => {
          chances[k] +=
            before[k] > NEARLY_CERTAIN ? 1 : (chance * (this.tableOf(after).high[then] - before[k])) / (1 - before[k])
        })
      }
      this.#spend(WORK.step * any.length)
      for (let k = 0, most = 0; k < any.length; k++) {
        most = Math.max(most, Math.min(1, chances[k]))
        any[k] += trigger.peak * most
        if (!trigger.isOwn) common[k] += trigger.peak * most
      }
    }

    // A rate becomes a hazard by the time for which the erasures last.
    const erased = sum(state.counts)
    const overTime = (rate: number, k: number): number => rate * this.#lastingOf(erased + k)
    return (state.hazards = { any: any.map(overTime), common: common.map(overTime) })
  }

  #lastingOf(count: number): number {
    const { main, others } = this.#pools
    const longest = (): number =>
      [main, ...others].reduce(
        (most, { layers, units }) => Math.max(most, ...layers.map(one => one.lasting(Math.min(count, units.length)))),
        0,
      )
    return (this.#lasting[count] ??= Math.min(this.#store.year, longest()))
  }
}
