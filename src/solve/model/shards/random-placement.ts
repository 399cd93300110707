/**
 * Each shard draws its members independently. If a share q of all allowed sets of members has too many lost ones, some
 * of n shards is down with probability 1 − (1 − q)^n. The functions here average that over the failures.
 */
import { expm1, log1p, sum } from '../../../base/numerics/index.js'
import { tokenOf } from '../../../base/random/index.js'
import { fatalLosses, type Sharding } from '../../../scenario/index.js'
import type { LostCounts } from './lost-counts.js'
import type { BoundedChance, GroupChances, MemberGroup } from './member-groups.js'

const anyOf = (shards: number, q: number): number => (q >= 1 ? 1 : shards === 1 ? q : -expm1(shards * log1p(-q)))

/** Without `spread`, q is a hypergeometric tail of the number of lost members. */
export function unspreadChance(sharding: Sharding, all: MemberGroup, counts: LostCounts): number {
  const fatal = fatalLosses(sharding)
  const { length } = all.members
  return counts.of(all).reduce((total, p, lost) => {
    if (p === 0 || lost < fatal) return total
    // The probability of each number of lost replicas, as they are drawn one by one.
    const among = new Float64Array(fatal + 1)
    among[0] = 1
    for (let drawn = 0; drawn < sharding.replicas; drawn++) {
      for (let j = Math.min(drawn, fatal - 1); j >= 0; j--) {
        const next = (among[j] * (lost - j)) / (length - drawn)
        among[j] -= next
        among[j + 1] += next
      }
    }
    return total + p * anyOf(sharding.shards, among[fatal])
  }, 0)
}

/**
 * The losses in the domains so far. A table counts the sets of r members in different domains of which at least t are
 * lost, at r × (fatal losses + 1) + t. Where unlike losses are joined, `low` and `high` differ from their mean.
 */
interface Losses {
  chance: number
  /** The number of lost members, and of the domains that have some. */
  readonly lost: number
  readonly domains: number
  readonly mean: Table
  readonly low: Table
  readonly high: Table
}

/** Plain arrays, because small typed ones take several times as long to allocate. */
type Table = number[]

/** By a hash of the lost members by domain, in any order. Joined losses have negative keys. */
type States = Map<number, Losses>

/** The number of entries of tables that may be kept over all domains, which limits the work. */
const MOST_ENTRIES = 30_000
const FEWEST_STATES = 80
/** With so many shards down on average, the chance that none is down is below 1e-12. */
const CERTAIN = 28
/** A small cluster has few states, which are all kept apart. */
const SMALL = { members: 30, states: 2000 }
const KEYS = 2 ** 48

/** With `spread`, q depends on the lost members of each domain. The domains are added one by one. */
export class SpreadChance {
  readonly #sharding: Sharding
  readonly #chances: GroupChances
  readonly #counts: LostCounts
  readonly #negligible: number
  readonly #width: number
  /** Each member counts this much, so that the tables stay finite. */
  #scale = 1
  #mostStates = 0
  #dropped = 0
  /** The probability of losses with which some shard is down, whatever the other domains do. */
  #sure = 0
  /** For each domain, the number of sets of r members in different later domains, as a share of all allowed sets. */
  readonly #later = new Map<MemberGroup, Table>()

  /** @param negligible less probable losses are left out, and added to the upper bound */
  constructor(sharding: Sharding, chances: GroupChances, counts: LostCounts, negligible: number) {
    this.#sharding = sharding
    this.#chances = chances
    this.#counts = counts
    this.#negligible = negligible
    this.#width = fatalLosses(sharding) + 1
  }

  of(all: MemberGroup): BoundedChance & { readonly dropped: number } {
    const { shards, replicas } = this.#sharding
    const none = new Array<number>((replicas + 1) * this.#width).fill(0)
    none[0] = 1
    this.#scale = replicas / all.members.length
    const affordable = MOST_ENTRIES / (none.length * unitsIn(all).length)
    this.#mostStates =
      shards === 1 ? 0 : Math.max(all.members.length <= SMALL.members ? SMALL.states : FEWEST_STATES, affordable)
    let later = [1, ...new Array<number>(replicas).fill(0)]
    for (const unit of unitsIn(all).reverse()) {
      this.#later.set(unit, later)
      later = later.map((ways, r) => ways + unit.members.length * this.#scale * (later[r - 1] ?? 0))
    }
    for (const [unit, ways] of this.#later) {
      this.#later.set(
        unit,
        ways.map(count => count / later[replicas]),
      )
    }
    const start: States = new Map([[0, { chance: 1, lost: 0, domains: 0, mean: none, low: none, high: none }]])
    const shareOf = (table: Table): number => table[table.length - 1] / table[replicas * this.#width]
    const states = this.#after(start, all)
    let value = this.#sure
    let low = this.#sure
    for (const losses of states.values()) {
      const [q, least, most] = [losses.mean, losses.low, losses.high].map(shareOf)
      const from = anyOf(shards, least)
      const to = anyOf(shards, most)
      // The probability is concave in q. So the mean of q gives an upper bound, and the chord a lower one.
      value += losses.chance * anyOf(shards, q)
      low += losses.chance * (most > least ? from + ((to - from) * (q - least)) / (most - least) : from)
    }
    return { value, low: Math.min(value, low), high: value + this.#dropped, dropped: this.#dropped }
  }

  #after(states: States, group: MemberGroup): States {
    if (group.isUnit) return this.#withUnit(states, group, this.#counts.of(group).entries())
    const together = this.#chances.ofGroup(group)
    const apart = group.inner.reduce((before, inner) => this.#after(before, inner), scaled(states, 1 - together))
    if (together === 0) return apart
    const lost = unitsIn(group).reduce(
      (before, unit) => this.#withUnit(before, unit, [[unit.members.length, 1]]),
      scaled(states, together),
    )
    for (const [key, losses] of lost) add(apart, key, losses)
    return apart
  }

  #withUnit(states: States, unit: MemberGroup, counts: Iterable<readonly [lost: number, chance: number]>): States {
    const size = unit.members.length
    const whole = sum([...states.values()].map(({ chance }) => chance))
    const next: States = new Map()

    // Each state meets each number of lost members of this unit. Improbable pairs are dropped, and their chance is kept for the bound.
    for (const [lost, p] of counts) {
      if (p < this.#negligible) {
        this.#dropped += p * whole
        continue
      }
      const token = lost === 0 ? 0 : tokenOf((size * (size + 1)) / 2 + lost)
      for (const [key, before] of states) {
        const chance = before.chance * p
        const domains = before.domains + Math.sign(lost)
        const after = key < 0 ? this.#joinedKey(before.lost + lost, domains) : (key + token) % KEYS
        if (chance < this.#negligible) {
          this.#dropped += chance
        } else if (after >= 0 && next.has(after)) {
          next.get(after)!.chance += chance
        } else {
          const mean = this.#extended(before.mean, size, lost)
          const low = key < 0 ? this.#extended(before.low, size, lost) : mean
          const high = key < 0 ? this.#extended(before.high, size, lost) : mean
          add(next, after, { chance, lost: before.lost + lost, domains, mean, low, high })
        }
      }
    }

    // A state that has surely lost a shard needs no further units.
    for (const [key, { chance, low }] of next) {
      if (this.#sharding.shards * this.#leastShare(low, unit) < CERTAIN) continue
      this.#sure += chance
      next.delete(key)
    }
    return next.size <= this.#mostStates ? next : this.#fewer(next)
  }

  /** The share of sets that are down if no domain after this one loses a member. */
  #leastShare(table: Table, unit: MemberGroup): number {
    const later = this.#later.get(unit)!
    let share = 0
    for (let r = 0; r < later.length; r++) share += table[(r + 1) * this.#width - 1] * later[later.length - 1 - r]
    return share
  }

  #extended(table: Table, size: number, lost: number): Table {
    const width = this.#width
    const up = (size - lost) * this.#scale
    const down = lost * this.#scale
    const next = table.slice()
    for (let row = width; row < table.length; row += width) {
      next[row] += size * this.#scale * table[row - width]
      for (let t = 1; t < width; t++) next[row + t] += up * table[row - width + t] + down * table[row - width + t - 1]
    }
    return next
  }

  /** The mean share of shards is linear in the tables, so it stays exact if all losses are joined. */
  #joinedKey(lost: number, domains: number): number {
    return this.#sharding.shards === 1 ? -1 : -1 - (lost * (lost + 1)) / 2 - domains
  }

  /** Joins the least probable losses that have as many members in as many domains. */
  #fewer(states: States): States {
    const kept: States = new Map()
    const likeliest = [...states].sort(([, a], [, b]) => b.chance - a.chance)
    for (const [i, [key, losses]] of likeliest.entries())
      add(kept, i < this.#mostStates ? key : this.#joinedKey(losses.lost, losses.domains), losses)
    return kept
  }
}

const unitsIn = (group: MemberGroup): MemberGroup[] => (group.isUnit ? [group] : group.inner.flatMap(unitsIn))

const scaled = (states: States, by: number): States =>
  new Map(by === 0 ? [] : [...states].map(([key, losses]) => [key, { ...losses, chance: losses.chance * by }]))

function add(states: States, key: number, losses: Losses): void {
  const known = states.get(key)
  if (known === undefined) return void states.set(key, losses)
  known.chance += losses.chance
  if (key >= 0) return
  const part = losses.chance / known.chance
  if (known.low === known.mean) Object.assign(known, { low: known.mean.slice(), high: known.mean.slice() })
  const { mean, low, high } = known
  for (let i = 0; i < mean.length; i++) {
    mean[i] = (1 - part) * mean[i] + part * losses.mean[i]
    low[i] = Math.min(low[i], losses.low[i])
    high[i] = Math.max(high[i], losses.high[i])
  }
}
