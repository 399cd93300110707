import { binomialDistribution } from '../../base/numerics/index.js'
import type { ArgumentGroup, CountedGate } from './counted-gate.js'
import { added, type Counts, countsOfEqual, countsOfNone, expected, type Given, givenPart, orAll } from './counts.js'

/** Probabilities of leaves and of their complements, by place in the section. */
export interface Leaves {
  readonly yes: Float64Array
  readonly no: Float64Array
}

/** For each leaf, the probabilities of a gate if the leaf is known, as in `Conditionals`. */
export interface LocalConditionals {
  readonly rootIfTrue: Float64Array
  readonly rootIfFalse: Float64Array
  readonly notRootIfTrue: Float64Array
  readonly notRootIfFalse: Float64Array
  /** P(root if the leaf is true) - P(root if it is false). */
  readonly difference: Float64Array
}

export const localOf = (leaves: number): LocalConditionals => ({
  rootIfTrue: new Float64Array(leaves),
  rootIfFalse: new Float64Array(leaves),
  notRootIfTrue: new Float64Array(leaves),
  notRootIfFalse: new Float64Array(leaves),
  difference: new Float64Array(leaves),
})

/** The probability of a gate and of its complement, from the distribution of the number of its true arguments. */
export function countedChance({ k, all }: CountedGate, leaves: Leaves): { yes: number; no: number } {
  return expected(partOf(all, leaves, k).counts, reaching(k, all.size))
}

/**
 * Returns a function for the same after the caller has changed some of `leaves`. It adds up only the distributions that
 * contain one of them.
 */
export function changingChance(
  { k, all }: CountedGate,
  leaves: Leaves,
): (changed: readonly number[]) => { yes: number; no: number } {
  const usual = partOf(all, leaves, k)
  const given = reaching(k, all.size)
  const groupOf: ArgumentGroup[] = []
  const around = new Map<ArgumentGroup, ArgumentGroup | null>([[all, null]])
  for (const group of around.keys()) {
    for (const leaf of [...group.common, ...group.own.flat()]) groupOf[leaf] = group
    for (const inner of group.inner) around.set(inner, group)
  }
  return changed => {
    const concerned = new Set(changed.map(leaf => groupOf[leaf]))
    for (const group of concerned) concerned.add(around.get(group) ?? all)
    return expected(partOf(all, leaves, k, { usual, concerned }).counts, given)
  }
}

/**
 * The effect of each leaf on the gate. Distributions are added up from the leaves, and their effect on the gate is
 * passed down.
 */
export function countedInfluence({ k, all }: CountedGate, leaves: Leaves): LocalConditionals {
  const local = localOf(leaves.yes.length)
  partOf(all, leaves, k).tell(reaching(k, all.size), local)
  return local
}

/** The event that at least k are true. */
function reaching(k: number, size: number): Given {
  const yes = Float64Array.from({ length: Math.min(k, size) + 1 }, (_, count) => (count >= k ? 1 : 0))
  return { yes, no: yes.map(is => 1 - is) }
}

/** Some of the arguments, independent of the others. */
interface Part {
  readonly size: number
  readonly counts: Counts
  /** Of a sum, its two halves. */
  readonly halves?: readonly [Part, Part]
  /** Of a group, the parts of its inner groups, and the sum of all its parts. */
  readonly built?: { readonly inner: readonly Part[]; readonly inside: Part }
  /**
   * Computes the effects of its leaves on the gate. `given` has the probability of the gate for each number of true
   * arguments in this part.
   */
  tell(given: Given, local: LocalConditionals): void
}

/** The part of a group before some leaves changed, and the groups that contain those. */
interface Before {
  readonly usual: Part
  readonly concerned: ReadonlySet<ArgumentGroup>
}

function partOf(group: ArgumentGroup, leaves: Leaves, cap: number, before?: Before): Part {
  const built = before?.usual.built
  const inner = group.inner.map((one, i) => {
    if (before === undefined) return partOf(one, leaves, cap)
    const { concerned } = before
    return concerned.has(one) ? partOf(one, leaves, cap, { usual: built!.inner[i], concerned }) : built!.inner[i]
  })
  const inside = joined([...equalArguments(group.own, leaves, cap), ...inner], cap, built?.inside)
  const { size, counts, tell } = group.common.length === 0 ? inside : withCommon(group, inside, leaves, cap)
  return { size, counts, tell, built: { inner, inside } }
}

/** Joins parts in pairs, so that distributions of similar size are added. Sums of `before` are used where they apply. */
function joined(parts: readonly Part[], cap: number, before?: Part): Part {
  if (parts.length === 0) return { size: 0, counts: countsOfNone, tell: () => {} }
  if (parts.length === 1) return parts[0]
  const half = parts.length >>> 1
  const [first, second] = before?.halves ?? []
  const a = joined(parts.slice(0, half), cap, first)
  const b = joined(parts.slice(half), cap, second)
  if (a === first && b === second) return before!
  return {
    size: a.size + b.size,
    counts: added(a.counts, b.counts, cap),
    halves: [a, b],
    tell(given, local) {
      a.tell(givenPart(given, a.size, b.counts, cap), local)
      b.tell(givenPart(given, b.size, a.counts, cap), local)
    },
  }
}

function withCommon({ common, size }: ArgumentGroup, inside: Part, leaves: Leaves, cap: number): Part {
  const { yes: p, no: q } = anyOf(common, leaves)
  const all = Math.min(size, cap)
  return {
    size,
    counts: orAll(inside.counts, size, p, q, cap),
    tell(given, local) {
      const without = expected(inside.counts, given)
      const swing = swingOf(inside.counts, given, () => all)
      for (const leaf of common) {
        const others = anyOf(common, leaves, leaf)
        local.rootIfTrue[leaf] = given.yes[all]
        local.notRootIfTrue[leaf] = given.no[all]
        local.rootIfFalse[leaf] = others.yes * given.yes[all] + others.no * without.yes
        local.notRootIfFalse[leaf] = others.yes * given.no[all] + others.no * without.no
        local.difference[leaf] = others.no * swing
      }
      inside.tell(
        {
          yes: given.yes.map(yes => p * given.yes[all] + q * yes),
          no: given.no.map(no => p * given.no[all] + q * no),
        },
        local,
      )
    },
  }
}

/** Arguments with leaves of their own. Those of equal probability are grouped. */
function equalArguments(own: ArgumentGroup['own'], leaves: Leaves, cap: number): Part[] {
  const equal = new Map<number, { readonly p: number; readonly q: number; readonly args: (readonly number[])[] }>()
  for (const arg of own) {
    const { yes, no } = anyOf(arg, leaves)
    const known = equal.get(yes)
    if (known === undefined) equal.set(yes, { p: yes, q: no, args: [arg] })
    else known.args.push(arg)
  }
  return [...equal.values()].map(({ p, q, args }) => ({
    size: args.length,
    counts: countsOfEqual(args.length, p, q, cap),
    tell(given, local) {
      const others: Counts = { from: 0, chances: binomialDistribution(args.length - 1, p, q) }
      const down = expected(others, given, 1)
      const up = expected(others, given)
      const swing = swingOf(others, given, count => count + 1)
      for (const arg of args) {
        for (const leaf of arg) {
          const beside = arg.length === 1 ? { yes: 0, no: 1 } : anyOf(arg, leaves, leaf)
          local.rootIfTrue[leaf] = down.yes
          local.notRootIfTrue[leaf] = down.no
          local.rootIfFalse[leaf] = beside.yes * down.yes + beside.no * up.yes
          local.notRootIfFalse[leaf] = beside.yes * down.no + beside.no * up.no
          local.difference[leaf] = beside.no * swing
        }
      }
    },
  }))
}

/** The change in the probability of the gate if `to` of the number are true instead of the number itself. */
function swingOf({ from, chances }: Counts, { yes, no }: Given, to: (count: number) => number): number {
  const last = yes.length - 1
  let sum = 0
  for (let i = 0; i < chances.length; i++) {
    const before = Math.min(last, from + i)
    const after = Math.min(last, to(from + i))
    // The less likely of the event and its complement has the more exact difference.
    const small = yes[before] + yes[after] <= no[before] + no[after]
    sum += chances[i] * (small ? yes[after] - yes[before] : no[before] - no[after])
  }
  return sum
}

function anyOf(places: readonly number[], { yes, no }: Leaves, except = -1): { yes: number; no: number } {
  let any = 0
  let none = 1
  for (const place of places) {
    if (place === except) continue
    any += none * yes[place]
    none *= no[place]
  }
  return { yes: any, no: none }
}
