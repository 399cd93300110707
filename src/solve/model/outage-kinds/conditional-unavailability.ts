import { byText } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { IndependentMembers } from '../shards/independent-members.js'
import type { ShardMeasure } from '../shards/shard-gate.js'
import { always, atLeast, both, type EqualParts, never, not, type ShareAndRate } from './chance.js'
import type { Failure, Failures } from './failures.js'
import { type Tolerance, toleranceOf } from './tolerance.js'

/** The relative change of probabilities from which a rate is computed. */
const STEP = 1e-3

/** Nodes with equal failures of their own. */
interface Profile {
  readonly key: string
  readonly failures: readonly Failure[]
}

/**
 * Computes the probability that a service, or one of its hard dependencies, is down while some shared parts have
 * failed. Nodes are counted and not treated one by one.
 */
export class ConditionalUnavailability {
  /** Kinds of failures that affect a single node. */
  readonly ofNodes: readonly number[]
  /** Whether a service counts as tolerating fewer failures than it does. */
  readonly isRough: boolean
  readonly #members: readonly (readonly number[])[]
  readonly #tolerances: readonly Tolerance[]
  readonly #profiles = new Map<number, Profile>()
  readonly #found = new Map<string, ShareAndRate>()

  constructor({ services }: Scenario, { needed, ofNode }: Failures, measure: ShardMeasure = 'any') {
    this.#members = needed.map(s => services[s].members)
    this.#tolerances = needed.map(s => toleranceOf(services[s], measure))
    this.isRough = this.#tolerances.some(one => one.kind === 'any' && one.isRough === true)
    const kinds = new Set<number>()
    // A node may have thousands of failures, so its key is a number.
    const keys = new Map<string, string>()
    for (const [node, failures] of ofNode) {
      const text = failures.map(({ kind, chance }) => `${kind}*${chance.share}`).join('+')
      if (!keys.has(text)) keys.set(text, `${keys.size}`)
      this.#profiles.set(node, { key: keys.get(text)!, failures })
      for (const { kind } of failures) kinds.add(kind)
    }
    this.ofNodes = [...kinds].sort((a, b) => a - b)
  }

  /** Number of members that can still fail before a service is down; 0 or less if one is. */
  margin(down: readonly Failure[]): number {
    return this.#tolerances.reduce((least, tolerance, i) => {
      const lost = lostOf(down, i)
      if (tolerance.kind === 'any') return Math.min(least, tolerance.most - lost.size + 1)
      // Losses that can take a shard down need not do so, and further ones then make it more likely.
      if (tolerance.kind === 'shards')
        return Math.min(least, tolerance.shards.without(lost) === 1 ? 0 : Math.max(1, tolerance.shards.spare(lost)))
      return Math.min(least, tolerance.serves(m => !lost.has(m)) ? 1 : 0)
    }, Number.POSITIVE_INFINITY)
  }

  /**
   * A key for the additional effect of a failure beyond `down`. Failures with equal effects have equal keys, and ''
   * means no effect.
   */
  lostBeyond(down: readonly Failure[]): (failure: Failure) => string {
    const gone = this.#members.map((_, i) => lostOf(down, i))
    return ({ lost }) => {
      const more = lost.map((members, i) => {
        const fresh = members.filter(m => !gone[i].has(m))
        const tolerance = this.#tolerances[i]
        if (tolerance.kind === 'some') return fresh.join()

        // Where only numbers matter, equal members are counted and not named.
        const counts = new Map<string, number>()
        for (const m of fresh) {
          const key = this.#profiles.get(this.#members[i][m])?.key ?? ''
          counts.set(key, (counts.get(key) ?? 0) + 1)
        }
        if (tolerance.kind === 'shards' && fresh.length > 0)
          counts.set(tolerance.shards.keyOf(new Set([...gone[i], ...fresh])), 0)
        return [...counts]
          .map(([key, count]) => `${count}x${key}`)
          .sort(byText)
          .join()
      })
      return more.every(words => words === '') ? '' : more.join(' / ')
    }
  }

  /**
   * The probability if `down` has failed and no other shared part has. Of the nodes' own failures, only these kinds
   * occur.
   */
  chance(down: readonly Failure[], kinds: readonly number[]): ShareAndRate {
    let up = always
    /** Nodes that must all be up. */
    const series = new Set<number>()
    const others: { readonly margin: number; readonly nodes: readonly number[] }[] = []
    for (const [i, tolerance] of this.#tolerances.entries()) {
      const members = this.#members[i]
      const lost = lostOf(down, i)
      if (tolerance.kind === 'some') {
        up = both(up, not(this.#lacking(tolerance.serves, members, lost, kinds)))
        continue
      }
      if (tolerance.kind === 'shards') {
        up = both(up, not(this.#ofShards(tolerance.shards, i, lost, kinds)))
        continue
      }
      const margin = tolerance.most - lost.size + 1
      if (margin <= 0) return always
      const nodes = members.filter((_, m) => !lost.has(m))
      if (margin === 1) for (const node of nodes) series.add(node)
      else others.push({ margin, nodes })
    }
    up = both(up, not(this.#anyOf(1, [...series], kinds)))
    const counted = others.map(({ margin, nodes }) => ({ margin, nodes: nodes.filter(node => !series.has(node)) }))
    for (const one of withoutImplied(counted)) up = both(up, not(this.#anyOf(one.margin, one.nodes, kinds)))
    return not(up)
  }

  #anyOf(needed: number, nodes: readonly number[], kinds: readonly number[]): ShareAndRate {
    const groups = new Map<string, { readonly failures: readonly Failure[]; count: number }>()
    for (const node of nodes) {
      const profile = this.#profiles.get(node)
      if (profile === undefined) continue
      const group = groups.get(profile.key)
      if (group === undefined) groups.set(profile.key, { failures: profile.failures, count: 1 })
      else group.count++
    }
    const names = [...groups].map(([key, { count }]) => `${count}x${key}`).sort(byText)
    const name = `${needed} of ${names.join()} by ${kinds.join()}`
    const known = this.#found.get(name)
    if (known !== undefined) return known
    const alike = [...groups.values()].map(
      ({ failures, count }): EqualParts => ({ chance: anyFailed(failures, kinds), count }),
    )
    const found = atLeast(needed, alike)
    this.#found.set(name, found)
    return found
  }

  /** The rate is a difference quotient. */
  #ofShards(shards: IndependentMembers, i: number, lost: ReadonlySet<number>, kinds: readonly number[]): ShareAndRate {
    const name = `shards ${i} without ${[...lost].sort((a, b) => a - b).join()} by ${kinds.join()}`
    if (!this.#found.has(name)) {
      const chances = this.#chancesOf(this.#members[i], lost, kinds)
      const step = chances.reduce(
        (least, { share, rate }) => (rate > 0 ? Math.min(least, (STEP * share) / rate) : least),
        Infinity,
      )
      const after = (time: number): number =>
        shards.chance(Float64Array.from(chances, one => Math.min(1, one.share + time * one.rate)))
      const share = after(0)
      this.#found.set(name, { share, rate: step === Infinity ? 0 : (after(step) - share) / step })
    }
    return this.#found.get(name)!
  }

  #chancesOf(members: readonly number[], lost: ReadonlySet<number>, kinds: readonly number[]): ShareAndRate[] {
    return members.map((node, m) => (lost.has(m) ? always : anyFailed(this.#profiles.get(node)?.failures ?? [], kinds)))
  }

  /** Evaluates every set, for quorums whose members are not interchangeable. */
  #lacking(
    serves: (has: (member: number) => boolean) => boolean,
    members: readonly number[],
    lost: ReadonlySet<number>,
    kinds: readonly number[],
  ): ShareAndRate {
    const chances = this.#chancesOf(members, lost, kinds)
    const down = new Set<number>()
    const from = (m: number): ShareAndRate => {
      if (m === members.length) return serves(member => !down.has(member)) ? never : always
      const chance = chances[m]
      const up = chance.share === 1 ? never : both(not(chance), from(m + 1))
      if (chance.share === 0) return up
      down.add(m)
      const failed = both(chance, from(m + 1))
      down.delete(m)
      return { share: up.share + failed.share, rate: up.rate + failed.rate }
    }
    return from(0)
  }
}

function lostOf(down: readonly Failure[], place: number): ReadonlySet<number> {
  return new Set(down.flatMap(({ lost }) => lost[place]))
}

function anyFailed(failures: readonly Failure[], kinds: readonly number[]): ShareAndRate {
  return not(failures.reduce((up, { kind, chance }) => (kinds.includes(kind) ? both(up, not(chance)) : up), always))
}

interface Counted {
  readonly margin: number
  readonly nodes: readonly number[]
}

/** Removes entries that another one implies: the same nodes or fewer, of which as many must fail. */
function withoutImplied(all: readonly Counted[]): Counted[] {
  if (all.length < 2) return [...all]
  const sets = new Map(all.map(one => [one, new Set(one.nodes)]))
  const implies = (a: Counted, b: Counted): boolean =>
    b.margin <= a.margin && a.nodes.length <= b.nodes.length && a.nodes.every(node => sets.get(b)!.has(node))
  return all.filter(
    (one, i) => !all.some((other, j) => i !== j && implies(one, other) && !(implies(other, one) && i < j)),
  )
}
