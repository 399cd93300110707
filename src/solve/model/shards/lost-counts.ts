import { byText } from '../../../base/numerics/index.js'
import { type GroupChances, type MemberGroup, ownChances } from './member-groups.js'

/** Distributions of the number of members that are down. Groups with equal failures are computed once. */
export class LostCounts {
  readonly #chances: GroupChances
  readonly #negligible: number
  readonly #keys = new Map<MemberGroup, string>()
  readonly #known = new Map<string, Float64Array>()

  /** @param negligible smaller probabilities are left out */
  constructor(chances: GroupChances, negligible: number) {
    this.#chances = chances
    this.#negligible = negligible
  }

  /** Equal for groups that differ only in the order of their members and inner groups. */
  keyOf(group: MemberGroup): string {
    if (!this.#keys.has(group)) {
      const inner = this.#kindsOf(group.inner).map(([key, { length }]) => `${length}${key}`)
      const own = ownChances(group, this.#chances).join(';')
      this.#keys.set(group, `(${group.isUnit ? 'u' : ''}${this.#chances.ofGroup(group)}:${own}:${inner.join()})`)
    }
    return this.#keys.get(group)!
  }

  /** The probability of each number of lost members in a group. */
  of(group: MemberGroup): Float64Array {
    const key = this.keyOf(group)
    if (!this.#known.has(key)) this.#known.set(key, this.#computed(group))
    return this.#known.get(key)!
  }

  #computed(group: MemberGroup): Float64Array {
    const parts = [
      ...ownChances(group, this.#chances).map(([p, count]) => this.#power(Float64Array.of(1 - p, p), count)),
      ...this.#kindsOf(group.inner).map(([, alike]) => this.#power(this.of(alike[0]), alike.length)),
    ]
    const apart = parts.reduce((a, b) => this.#sum(a, b))
    const together = this.#chances.ofGroup(group)
    if (together === 0) return apart
    const counts = new Float64Array(group.members.length + 1)
    counts.set(apart.map(p => p * (1 - together)))
    counts[group.members.length] += together
    return counts
  }

  #kindsOf(groups: readonly MemberGroup[]): [string, MemberGroup[]][] {
    return [...Map.groupBy(groups, group => this.keyOf(group))].sort(([a], [b]) => byText(a, b))
  }

  /** The distribution of the sum of `count` independent numbers, by doubling. */
  #power(one: Float64Array, count: number): Float64Array {
    if (count === 1) return one
    const half = this.#power(one, count >>> 1)
    const twice = this.#sum(half, half)
    return count % 2 === 0 ? twice : this.#sum(twice, one)
  }

  #sum(a: Float64Array, b: Float64Array): Float64Array {
    const sum = new Float64Array(a.length + b.length - 1)
    const places = [...b.keys()].filter(j => b[j] > this.#negligible)
    for (let i = 0; i < a.length; i++) if (a[i] > this.#negligible) for (const j of places) sum[i + j] += a[i] * b[j]
    return sum.subarray(0, sum.findLastIndex(p => p > this.#negligible) + 1)
  }
}
