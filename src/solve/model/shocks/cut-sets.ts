import type { RankedSet } from '../../../results/index.js'
import type { Component } from '../components/component.js'
import { totalOf } from './counts.js'

export function mergedRanks(sets: readonly RankedSet[], most: number): RankedSet[] {
  const distinct = new Map(sets.map(set => [set.events.join('\n'), set]))
  return [...distinct.values()].sort((a, b) => b.probability - a.probability).slice(0, most)
}

/** The share of time in which all these components are down. Victims of one shock are down together. */
export function shareOfSet(all: readonly Component[], set: readonly number[], shareOf: (c: number) => number): number {
  const victims = set.filter(c => all[c].isVictim)
  const ofShocks = [...new Set(victims.map(c => all[c].part.index))].map(f => {
    const struck = victims.filter(c => all[c].part.index === f)
    const { down, nodes } = all.find(({ shock, part }) => shock !== undefined && part.index === f)!.shock!
    const amongThem = (count: number): number =>
      struck.reduce((chance, _, i) => (chance * Math.max(0, count - i)) / (nodes.length - i), 1)
    return down === null ? shareOf(struck[0]) : totalOf(down.shares.map((share, count) => share * amongThem(count)))
  })
  return [...set.filter(c => !all[c].isVictim).map(shareOf), ...ofShocks].reduce((product, share) => product * share, 1)
}
