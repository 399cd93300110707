/** Lists the cut sets that several services may have in common, so that each counts once among them. */
import { sum } from '../../../base/numerics/index.js'
import { always, both, type ShareAndRate } from './chance.js'
import type { CutKind } from './cut-kinds.js'
import type { FailingParts } from './failures.js'

/** A service, as the components that can take it down. */
export interface CutSubject {
  /** Ascending. */
  readonly components: readonly number[]
  readonly chances: readonly ShareAndRate[]
  isDownBy(components: readonly number[]): boolean
  /** Whether no other service has this component. */
  isOwn(component: number): boolean
  /** Equal for two services only if these components take both down in the same ways. */
  nameFor(components: readonly number[]): string
}

/** The sets of components that are tried for one kind of outages. */
const MOST_TRIED = 500
/** The sum over cut sets is at least the probability of their union, apart from rounding. */
const ALL = 1 - 1e-6
/** A kind with more kinds of parts stands for all the rest, and an outage may need only some of them. */
const MOST_KINDS = 3

/**
 * The kinds of a service, with an `id` for each that another service may have too. Where the cut sets of a kind are few,
 * each becomes a kind. Otherwise it stays whole, and is shared only with equal services.
 */
export function identified(parts: FailingParts, subject: CutSubject, kinds: readonly CutKind[]): CutKind[] {
  const kindOf = parts.kinds.ofComponent
  const ofKind = Map.groupBy(subject.components, c => kindOf[c])
  const partsOf = ({ shared, ofNodes }: CutKind): number[] =>
    [...new Set([...shared, ...ofNodes])].sort((a, b) => a - b)
  return [...Map.groupBy(kinds, kind => partsOf(kind).join()).values()].flatMap(alike => {
    const needed = partsOf(alike[0]).map(kind => ofKind.get(kind) ?? [])
    const isRest = alike.some(({ ofNodes }) => ofNodes.length > MOST_KINDS)
    if (!isRest && needed.some(components => components.every(subject.isOwn))) return alike

    // The minimal cut sets that have a part of each of these kinds.
    const components = needed.flat().sort((a, b) => a - b)
    const listed = (minimalCuts(parts, subject, components) ?? [])
      .filter(cut => new Set(cut.map(c => kindOf[c])).size === needed.length)
      .map((cut): CutKind => {
        const chance = cut.reduce((all, c) => both(all, subject.chances[c]), always)
        return {
          shared: cut.map(c => kindOf[c]).sort((a, b) => a - b),
          ofNodes: [],
          count: 0,
          id: cut.join(),
          ...chance,
        }
      })

    // They replace the kind only if they have nearly all of its share.
    const total = (some: readonly CutKind[]): number => sum(some.map(({ share }) => share))
    if (total(listed) >= ALL * total(alike)) return listed
    const name = subject.nameFor(components)
    return alike.map(kind => ({
      ...kind,
      isWhole: true,
      id: `whole ${kind.shared.join()} ${kind.ofNodes.join()} ${kind.count} ${name}`,
    }))
  })
}

/** The minimal sets among some components that take the service down; null if too many sets must be tried. */
function minimalCuts(
  { components }: FailingParts,
  { isDownBy }: CutSubject,
  among: readonly number[],
): number[][] | null {
  const found: number[][] = []
  const open = [{ down: [] as number[], from: 0 }]
  let tried = 0
  for (const { down, from } of open) {
    tried += among.length - from
    if (tried > MOST_TRIED) return null
    for (let i = from; i < among.length; i++) {
      if (down.some(c => components[c].set === components[among[i]].set)) continue
      const more = [...down, among[i]]
      if (found.some(cut => cut.every(c => more.includes(c)))) continue
      if (isDownBy(more)) found.push(more)
      else open.push({ down: more, from: i + 1 })
    }
  }
  return found
}
