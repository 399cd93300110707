import { tokenOf } from '../../../base/random/index.js'
import { type Copyset, fatalLosses, type Sharding } from '../../../scenario/index.js'
import type { BoundedChance, GroupChances, MemberGroup } from './member-groups.js'

/** The members that groups have taken down so far, of copysets that later groups can still affect. */
interface Losses {
  readonly chance: number
  readonly lost: readonly number[]
}

/** The least probable losses beyond this number are left out, and added to the upper bound. */
const MOST_STATES = 2000
const KEYS = 2 ** 48

/**
 * Disjoint copysets are independent once it is known which racks and zones are down. The groups are taken one by one,
 * and a copyset is evaluated after its last one. Losses that leave the copysets in equal states count as one.
 */
export class FixedChance {
  readonly #sharding: Sharding
  readonly #copysets: readonly Copyset[]
  readonly #chances: GroupChances
  readonly #negligible: number
  readonly #isMean: boolean
  readonly #copysetOf: number[] = []
  /** Equal for the members of a copyset that fail equally. */
  readonly #tokens: number[] = []
  /** For each copyset, the number of its members that are not reached yet. */
  readonly #waiting: number[]
  #value = 0
  #dropped = 0

  /** @param isMean true for the mean share of shards that are down, false for the probability that any is */
  constructor(sharding: Sharding, chances: GroupChances, negligible: number, isMean: boolean) {
    this.#sharding = sharding
    this.#copysets = sharding.copysets!
    this.#chances = chances
    this.#negligible = negligible
    this.#isMean = isMean
    this.#waiting = this.#copysets.map(({ members }) => members.length)
    for (const [c, { members }] of this.#copysets.entries()) {
      for (const m of members) {
        this.#copysetOf[m] = c
        this.#tokens[m] = tokenOf(members.find(other => chances.ofMember[other] === chances.ofMember[m])!)
      }
    }
  }

  of(all: MemberGroup): BoundedChance & { readonly dropped: number } {
    this.#after([{ chance: 1, lost: [] }], all, [])
    const value = Math.min(1, this.#value)
    return { value, low: value, high: value + this.#dropped, dropped: this.#dropped }
  }

  /** @param closed receives the copysets whose last member is in the group */
  #after(states: readonly Losses[], group: MemberGroup, closed: number[]): readonly Losses[] {
    const together = this.#chances.ofGroup(group)
    const first = closed.length
    const spared = states.map(({ chance, lost }) => ({ chance: chance * (1 - together), lost }))
    const inner = group.inner.reduce<readonly Losses[]>((before, one) => this.#after(before, one, closed), spared)
    const last = group.own.flatMap(m => this.#copysetOf[m] ?? []).filter(c => --this.#waiting[c] === 0)
    for (const c of last) closed.push(c)
    const members = group.members.filter(m => this.#copysetOf[m] !== undefined)
    const struck = states.flatMap(({ chance, lost }) => {
      if (chance * together >= this.#negligible) return [{ chance: chance * together, lost: lost.concat(members) }]
      this.#dropped += chance * together
      return []
    })
    return this.#joined([...this.#without(inner, last), ...this.#without(struck, closed.slice(first))])
  }

  /** Adds what these copysets contribute, and forgets their members. */
  #without(states: readonly Losses[], copysets: readonly number[]): readonly Losses[] {
    if (copysets.length === 0 || states.length === 0) return states
    const places = new Int32Array(this.#copysets.length).fill(-1)
    for (const [i, c] of copysets.entries()) places[c] = i
    const keys = new Float64Array(copysets.length)
    const known = copysets.map(() => new Map<number, number>())

    return states.map(({ chance, lost }) => {
      const kept: number[] = []
      keys.fill(0)
      for (const m of lost) {
        if (places[this.#copysetOf[m]] < 0) kept.push(m)
        else keys[places[this.#copysetOf[m]]] += this.#tokens[m]
      }

      // The mean adds up the shares of all copysets. For any shard, each copyset gets only the chance that none before it is down.
      let left = chance
      let gone: ReadonlySet<number> | undefined
      for (let i = 0; i < copysets.length; i++) {
        const down = known[i].get(keys[i]) ?? this.#down(copysets[i], (gone ??= new Set(lost)))
        known[i].set(keys[i], down)
        this.#value += left * down * (this.#isMean ? this.#copysets[copysets[i]].shards / this.#sharding.shards : 1)
        if (!this.#isMean) left *= 1 - down
      }
      return { chance: left, lost: kept }
    })
  }

  /** The probability that a copyset is down if these members are. */
  #down(c: number, gone: ReadonlySet<number>): number {
    const fatal = fatalLosses(this.#sharding)
    const counts = new Array<number>(fatal + 1).fill(0)
    counts[0] = 1
    for (const m of this.#copysets[c].members) {
      const p = gone.has(m) ? 1 : this.#chances.ofMember[m]
      for (let j = fatal - 1; j >= 0; j--) {
        counts[j + 1] += counts[j] * p
        counts[j] *= 1 - p
      }
    }
    return Math.min(1, counts[fatal])
  }

  #joined(states: readonly Losses[]): Losses[] {
    const found = new Map<number, Losses>()
    for (const { chance, lost } of states) {
      let key = 0
      for (let i = 0; i < lost.length; i++) {
        key += this.#tokens[lost[i]]
        if (key >= KEYS) key -= KEYS
      }
      found.set(key, { chance: chance + (found.get(key)?.chance ?? 0), lost })
    }
    const likeliest = [...found.values()].sort((a, b) => b.chance - a.chance)
    const kept = likeliest.filter(({ chance }, i) => i < MOST_STATES && chance >= this.#negligible)
    for (const { chance } of likeliest.slice(kept.length)) this.#dropped += chance
    return kept
  }
}
