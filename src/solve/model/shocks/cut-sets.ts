import type { Component } from '../components/component.js'
import { totalOf } from './counts.js'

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
