import { sum } from '../../../base/numerics/index.js'
import type { Component } from '../components/component.js'

/** How many times as often as independent ones these components are down together. */
export function togetherFactor(set: readonly Component[]): number {
  const byGroup = Map.groupBy(
    set.flatMap(({ dependence }) => dependence ?? []),
    ({ group }) => group,
  )
  return [...byGroup].reduce((factor, [{ group, solved }, own]) => {
    const shareOf = (kinds: readonly number[]): number =>
      sum(
        solved.counts.map(({ down, share }) => {
          const failed = [...down]
          const left = [...group.sizes]
          return kinds.reduce((all, k) => (all * Math.max(0, failed[k]--)) / left[group.kinds[k].of]--, share)
        }),
      )
    const kinds = own.map(({ kind }) => kind)
    return factor * (kinds.reduce((ratio, k) => ratio / shareOf([k]), shareOf(kinds)) || 0)
  }, 1)
}
