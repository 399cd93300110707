import type { SolvedCutSets } from '../../index.js'
import type { Page } from '../document/page.js'
import { grouped, percent } from '../format/numbers.js'
import { probabilityText } from './facts.js'

/** `12 minimal sets: 3 of one, 9 of two`. */
export function countText({ maxOrder, count, byOrder }: Pick<SolvedCutSets, 'maxOrder' | 'count' | 'byOrder'>): string {
  const orders = byOrder.map(({ order, count: n }) => `${grouped(n)} of ${order}`)
  const shown = orders.length > 8 ? [...orders.slice(0, 8), '…'] : orders
  const size = maxOrder === null ? '' : ` of at most ${maxOrder}`
  return `${grouped(count)}${size}${orders.length === 0 ? '' : `: ${shown.join(', ')}`}`
}

/** The number of cut sets, and the most probable ones with their share of the total probability. */
export function cutSetLines(
  page: Page,
  cutSets: Pick<SolvedCutSets, 'maxOrder' | 'count' | 'byOrder' | 'sets'>,
  whole: number,
  label = 'cut sets',
): void {
  page.field(label, countText(cutSets))
  for (const { events, probability } of cutSets.sets) {
    page.field('', `${probabilityText(probability)} (${percent(probability, whole)})  ${events.join(' + ')}`)
  }
}
