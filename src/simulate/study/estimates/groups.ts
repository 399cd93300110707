import { manyTrials } from './trials.js'

const GROUPS = 20

/**
 * With few trials, successive values are grouped, like the cycles of an unavailability. If a group would have fewer
 * than two values, the values count as independent.
 */
export function inGroups<T>(trials: readonly (readonly T[])[]): readonly (readonly T[])[] {
  if (trials.length >= manyTrials) return trials
  const all = trials.flat()
  const count = Math.min(GROUPS, all.length)
  const edge = (group: number): number => Math.floor((group * all.length) / count)
  return Array.from({ length: count }, (_, i) => all.slice(edge(i), edge(i + 1)))
}
