import type { EventImportance, SolvedCutSets } from '../../index.js'
import { type BarChart, type Block, factsBlock } from '../document/blocks.js'
import { grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { probabilityText } from './facts.js'

/** What the reports of scenarios and of fault trees share. */

const MOST_BARS = 6

/** What the columns of importances mean. */
export const IMPORTANCE_KEY = {
  label: 'importance',
  value:
    'Criticality and Fussell-Vesely: the share of the risk that disappears if it never fails. RAW (risk achievement worth): the factor on the risk while it is down. RRW (risk reduction worth): the divisor if it never fails.',
}

export function criticalityChart(
  parts: readonly Pick<EventImportance, 'id' | 'label' | 'criticality'>[],
): BarChart | undefined {
  const bars = parts
    .slice(0, MOST_BARS)
    .map(({ id, label, criticality }) => ({ label: label || id, value: criticality, text: percent(criticality, 1) }))
  if (bars.length === 0) return undefined
  const finding = `If “${bars[0].label}” never happens, the probability of failure falls by ${bars[0].text}`
  return { finding, key: 'Criticality of single components.', bars, full: 1 }
}

type CutSets = Pick<SolvedCutSets, 'maxOrder' | 'count' | 'byOrder' | 'sets'>

/** The number of cut sets, and the most probable ones with their share of the probability `whole`. */
export function cutSetBlocks(cutSets: CutSets | null, whole: number, label = 'cut sets'): Block[] {
  if (cutSets === null) return []
  const bars = cutSets.sets.map(({ events, probability }) => ({
    label: events.join(' + '),
    value: probability,
    text: probabilityText(probability),
  }))
  return [
    factsBlock([{ label, value: countText(cutSets) }]),
    {
      kind: 'ranking',
      titles: ['fail together', 'probability', 'share'],
      rows: bars.map(({ label, value, text }) => [label, text, percent(value, whole)]),
      bare: true,
      chart: bars[0] && { finding: `The most probable way to fail is “${bars[0].label}”`, bars },
    },
  ]
}

/** `12: 3 of 1, 9 of 2`. */
function countText({ maxOrder, count, byOrder }: CutSets): string {
  const orders = byOrder.map(({ order, count: n }) => `${grouped(n)} of ${order}`)
  const shown = orders.length > 8 ? [...orders.slice(0, 8), '…'] : orders
  const size = maxOrder === null ? '' : ` of at most ${maxOrder}`
  return `${grouped(count)}${size}${orders.length === 0 ? '' : `: ${shown.join(', ')}`}`
}
