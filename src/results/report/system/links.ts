import { counted, grouped } from '../format/numbers.js'
import type { Card } from './cards.js'
import { sum } from './geometry.js'

/** More links cannot be followed, and their layout takes many seconds. */
const MOST_LINKS = 160

/** The cards of a large system with fewer links, and in words what is left out. */
export function withFewerLinks(all: readonly Card[]): { readonly cards: Card[]; readonly notDrawn: string[] } {
  const needed = withoutImplied(all)
  const countWith = (most: number): number => sum(needed.map(({ links }) => Math.min(most, links.length)))
  let most = all.length
  while (countWith(most) > MOST_LINKS) most--
  const cards = needed.map(card => ({ ...card, links: card.links.slice(0, most) }))
  const implied = linkCount(all) - linkCount(needed)
  const others = linkCount(needed) - linkCount(cards)
  const notDrawn = [
    implied > 0 && `${grouped(implied)} ${implied === 1 ? 'dependency' : 'dependencies'} that others imply`,
    others > 0 && counted(others, 'more link'),
  ]
  return { cards, notDrawn: notDrawn.filter(text => text !== false) }
}

const linkCount = (cards: readonly Card[]): number => sum(cards.map(({ links }) => links.length))

/**
 * A hard dependency says nothing new if a chain of other hard dependencies leads to the same service. One from the main
 * service to a finding stays, because it is the first to remove.
 */
function withoutImplied(cards: readonly Card[]): Card[] {
  const hard = cards.map(({ links }) => new Set(links.filter(({ kind }) => kind === 'hard').map(({ to }) => to)))
  for (const [from, own] of hard.entries()) {
    for (const to of [...own]) {
      if (cards[from].isSubject && cards[to].finding !== undefined) continue
      own.delete(to)
      const reached = new Set(own)
      for (const c of reached) for (const next of hard[c]) reached.add(next)
      if (!reached.has(to)) own.add(to)
    }
  }
  return cards.map((card, c) => ({
    ...card,
    links: card.links.filter(({ to, kind }) => kind !== 'hard' || hard[c].has(to)),
  }))
}
