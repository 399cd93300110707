import { manyTrials } from './trials.js'

const GROUPS = 20

/**
 * The groups of values that an interval treats as independent. With many trials these are the trials. With few, all
 * values are cut, in order, into 20 groups of nearly equal size, as in the method of batch means. With fewer than 20
 * values, each is a group of its own.
 */
export function inGroups<T>(trials: readonly (readonly T[])[]): readonly (readonly T[])[] {
  if (trials.length >= manyTrials) return trials
  const all = trials.flat()
  const count = Math.min(GROUPS, all.length)
  const edge = (group: number): number => Math.floor((group * all.length) / count)
  return Array.from({ length: count }, (_, i) => all.slice(edge(i), edge(i + 1)))
}
