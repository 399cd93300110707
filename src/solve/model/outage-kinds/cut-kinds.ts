import { sum } from '../../../base/numerics/index.js'
import { both, never, plus, type ShareAndRate } from './chance.js'
import type { ConditionalUnavailability } from './conditional-unavailability.js'
import type { Failure } from './failures.js'

/** Parts whose failures together take a service down, over all combinations. */
export interface CutKind extends ShareAndRate {
  /** Kinds of shared parts. A kind is repeated if several parts of it are needed. */
  readonly shared: readonly number[]
  /** Kinds of failures of single nodes, and the number of nodes that must be down; 0 if it varies. */
  readonly ofNodes: readonly number[]
  readonly count: number
  /** Names its parts, if other services may have the same outages. */
  readonly id?: string
  /** Present if it has an `id`, but its cut sets are not listed. */
  readonly isWhole?: true
  /** Present if a limit of counting has made it an upper bound that may be far too high. */
  readonly isRough?: true
}

/** Finds the kinds for these chances of all components. */
export type CutFinder = (chances: readonly ShareAndRate[]) => CutKind[]

/** Equivalent sets of shared parts: one of them, and their number. */
interface EquivalentSets {
  readonly down: readonly Failure[]
  readonly sets: number
  readonly chance: ShareAndRate
}

/** Maximum number of shared parts in a set. */
const mostShared = 3
/** Sets whose probability is below this share of all others found so far are not extended. */
const insignificant = 1e-4
const mostClasses = 60
/** A bound on the sets that were not tried is a kind of its own above this share of all others. */
const notable = 0.01

/**
 * The kinds of minimal cut sets. The unavailability is a polynomial in the probabilities of the parts, each at most
 * once in a term. A set of kinds contributes what it adds beyond its subsets. Sets are never listed: equivalent shared
 * parts are tried once, and nodes are counted.
 *
 * Where a limit keeps sets from being tried, each of them counts as an outage.
 */
export function cutKinds(conditional: ConditionalUnavailability, shared: readonly Failure[]): CutKind[] {
  const kinds: CutKind[] = []
  const choices = choicesOf(conditional.ofNodes)
  const overlaps = overlapsOf(shared)
  let found = 0
  let untried = never
  let classes: EquivalentSets[] = [{ down: [], sets: 1, chance: { share: 1, rate: 0 } }]
  for (let depth = 0; ; depth++) {
    for (const equivalent of classes) {
      for (const kind of kindsWith(conditional, equivalent, choices)) {
        kinds.push(kind)
        found += kind.share
      }
    }
    const open = classes.filter(({ down }) => conditional.margin(down) > 0)
    const isExtended = ({ sets, chance }: EquivalentSets): boolean =>
      depth < mostShared && sets * chance.share > insignificant * found
    const all = open
      .filter(isExtended)
      .flatMap(equivalent => larger(conditional, equivalent, overlaps))
      .sort((a, b) => b.sets * b.chance.share - a.sets * a.chance.share)
    // A set that is an outage by itself is not extended, and costs little.
    classes = all.filter(({ down }, i) => i < mostClasses || conditional.margin(down) <= 0)
    const tried = new Set(classes)
    const beyond = open.flatMap(equivalent => (isExtended(equivalent) ? [] : larger(conditional, equivalent, overlaps)))
    for (const { sets, chance } of [...beyond, ...all.filter(equivalent => !tried.has(equivalent))])
      untried = plus(untried, chance, sets)
    if (classes.length === 0) return withUntried(kinds, untried, shared, conditional.isRough)
  }
}

function withUntried(kinds: CutKind[], untried: ShareAndRate, shared: readonly Failure[], isRough: boolean): CutKind[] {
  const all = isRough ? kinds.map((kind): CutKind => ({ ...kind, isRough })) : kinds
  if (untried.share === 0) return all
  const found = sum(all.map(({ share }) => share))
  if (untried.share <= notable * found)
    return all.map(kind => ({ ...kind, ...plus(kind, untried, kind.share / found) }))
  const parts = [...new Set(shared.map(({ kind }) => kind))].sort((a, b) => a - b)
  const share = Math.min(1, untried.share)
  return [...all, { shared: parts, ofNodes: [], count: 0, share, rate: Math.max(0, untried.rate), isRough: true }]
}

/**
 * For each shared part, how many of its members the scheduled faults take too. Equal racks are not equivalent if one of
 * them holds the node that is patched.
 */
function overlapsOf(shared: readonly Failure[]): Map<Failure, string> {
  const scheduled = new Map<string, number[]>()
  for (const { kind, lost } of shared.filter(({ set }) => set < 0)) {
    for (const member of lost.flatMap((members, i) => members.map(m => `${i} ${m}`))) {
      if (!scheduled.has(member)) scheduled.set(member, [])
      scheduled.get(member)!.push(kind)
    }
  }
  const overlapOf = ({ lost }: Failure): number[] =>
    lost.flatMap((members, i) => members.flatMap(m => scheduled.get(`${i} ${m}`) ?? [])).sort((a, b) => a - b)
  return new Map(shared.map(failure => [failure, scheduled.size === 0 ? '' : overlapOf(failure).join()]))
}

/** Adds one more shared part to a set. Parts that take the same nodes down are grouped. */
function larger(
  conditional: ConditionalUnavailability,
  { down, sets, chance }: EquivalentSets,
  shared: ReadonlyMap<Failure, string>,
): EquivalentSets[] {
  const alike = new Map<string, { readonly failure: Failure; count: number }>()
  const more = conditional.lostBeyond(down)
  for (const [failure, overlap] of shared) {
    if (down.some(({ set }) => set === failure.set)) continue
    const lost = more(failure)
    if (lost === '') continue
    const key = `${failure.kind} ${failure.chance.share} ${lost} ${overlap}`
    const known = alike.get(key)
    if (known === undefined) alike.set(key, { failure, count: 1 })
    else known.count++
  }
  // A set of n parts is reached from each of its n subsets.
  return [...alike.values()].map(({ failure, count }) => ({
    down: [...down, failure],
    sets: (sets * count) / (down.length + 1),
    chance: both(chance, failure.chance),
  }))
}

/** The contribution of the nodes' own failures to equivalent sets, by their kinds. The first entry is the sets alone. */
function kindsWith(
  conditional: ConditionalUnavailability,
  { down, sets, chance }: EquivalentSets,
  choices: readonly Choice[],
): CutKind[] {
  const margin = conditional.margin(down)
  const subsets = subsetsOf(down)

  // By inclusion and exclusion over the subsets, what the whole set adds to all smaller ones.
  const beyondShared = (kinds: readonly number[]): ShareAndRate =>
    subsets.reduce(
      (sum, some) => plus(sum, conditional.chance(some, kinds), (down.length - some.length) % 2 === 0 ? 1 : -1),
      never,
    )

  // Likewise, a choice of kinds gets only what it adds to the choices within it.
  const added = new Map<string, ShareAndRate>()
  const kinds: CutKind[] = []
  for (const { ofNodes, within } of choices) {
    const all = beyondShared(ofNodes)
    const own = within.reduce((rest, smaller) => plus(rest, added.get(smaller) ?? never, -1), all)
    added.set(ofNodes.join(), own)
    const { share, rate } = both(chance, own)
    if (own.share > rounding * all.share && share > 0) {
      const shared = down.map(({ kind }) => kind).sort((a, b) => a - b)
      const count = ofNodes.length === 1 && Number.isFinite(margin) ? margin : 0
      kinds.push({ shared, ofNodes, count, share: sets * share, rate: Math.max(0, sets * rate) })
    }
    if (margin <= 0) break
  }
  return kinds
}

/** Rounding error of differences of sums near 1. */
export const rounding = 1e-11

/** Some kinds of failures of nodes, and the earlier choices that are subsets of them. */
export interface Choice {
  readonly ofNodes: readonly number[]
  readonly within: readonly string[]
}

/**
 * No kind, then one, two and three kinds together if there are few. The last choice has all kinds, for outages that
 * need more of them.
 */
export function choicesOf(kinds: readonly number[]): Choice[] {
  const most = Math.min(kinds.length, kinds.length <= 6 ? 3 : kinds.length <= 20 ? 2 : 1)
  const sets: number[][] = [[]]
  for (let i = 0; i < sets.length; i++) {
    const last = sets[i].at(-1) ?? -1
    if (sets[i].length < most) for (const kind of kinds) if (kind > last) sets.push([...sets[i], kind])
  }
  if (most < kinds.length) sets.push([...kinds])
  return sets.map((ofNodes, i) => {
    const smaller = ofNodes.length > most ? sets.slice(0, i) : properSubsetsOf(ofNodes)
    return { ofNodes, within: smaller.map(set => set.join()) }
  })
}

/** The smaller ones first. */
const properSubsetsOf = (all: readonly number[]): number[][] =>
  subsetsOf(all)
    .slice(0, -1)
    .sort((a, b) => a.length - b.length)

function subsetsOf<T>(all: readonly T[]): T[][] {
  const sets: T[][] = [[]]
  for (const one of all) for (const set of [...sets]) sets.push([...set, one])
  return sets
}
