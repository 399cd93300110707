/** The combinations of failures that take a service down, with their shares of its downtime. */
import type { RankedSet, SolvedCutSets } from '../../../results/index.js'
import { mostProbable } from '../../fault-tree/index.js'
import { errorsOf } from '../components/component.js'
import { togetherFactor } from '../dependent/together.js'
import type { Model } from '../model.js'
import { shareOfSet } from '../shocks/cut-sets.js'
import type { CompiledTopEvent } from './top-event.js'

/** The number of most probable sets to list, and the maximum number of components in one; null for no maximum. */
export interface CutSetsAsked {
  readonly most: number
  readonly maxOrder: number | null
}

/** The search for the likeliest sets passes over at most so many whose windows never meet. */
const MOST_SKIPPED = 10_000

/** The weight in the search of a component that may be down with others far more often than by chance. */
const TIED_WEIGHT = 0.5

/** The numbers of minimal cut sets by size, and the most probable ones. */
export function cutSetsOf(
  model: Model,
  topEvent: CompiledTopEvent,
  { most, maxOrder }: CutSetsAsked,
): Pick<SolvedCutSets, 'maxOrder' | 'count' | 'byOrder' | 'sets'> {
  const { components } = model
  const { onClock } = topEvent
  const { sets, eventOf } = onClock.minimalSets(maxOrder)
  // A cut set implies the outage, so it cannot be likelier. That also holds where its parts have no joint formula.
  const whole = model.structural(topEvent).value
  const probabilityOf = (set: readonly number[]): number =>
    shareOfSet(components, set, c => components[c].unavailability) *
    onClock.calendarFactor(set, components) *
    togetherFactor(set.map(c => components[c])) *
    (onClock === topEvent ? 1 : topEvent.failingShare(set))
  const likeliest = (weightOf: (c: number) => number): RankedSet[] => {
    const found: RankedSet[] = []
    let skipped = 0
    for (const { literals } of mostProbable(sets, eventOf.map(weightOf))) {
      if (found.length >= most || skipped >= MOST_SKIPPED) break
      const set = literals.map(literal => eventOf[literal - 1])
      const events = set.map(c => components[c].label)
      if (onClock.calendarFactor(set, components) === 0) skipped++
      else found.push({ events, probability: Math.min(whole, probabilityOf(set)) })
    }
    return found
  }
  const shareOf = (c: number): number => components[c].unavailability * (errorsOf(components[c])?.share ?? 1)
  const timed = new Set(onClock.timedComponents)
  const isTied = (c: number): boolean => components[c].isVictim === true || timed.has(c)
  const ofTied = eventOf.some(isTied) ? likeliest(c => (isTied(c) ? TIED_WEIGHT : shareOf(c))) : []
  const byOrder = sets.countByOrder.flatMap((count, order) => (count > 0n ? [{ order, count: String(count) }] : []))
  return { maxOrder, count: String(sets.count), byOrder, sets: ranked([...likeliest(shareOf), ...ofTied], most) }
}

function ranked(sets: readonly RankedSet[], most: number): RankedSet[] {
  const distinct = new Map(sets.map(set => [set.events.join('\n'), set]))
  return [...distinct.values()].sort((a, b) => b.probability - a.probability).slice(0, most)
}
