import type { ServiceResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted } from '../format/numbers.js'

/** `412 failures announced · 5,210 false alarms · 2,790 hand-overs`; none for a service that does not act on warnings. */
export function warningFacts({ warnings }: ServiceResult): Fact[] {
  if (warnings === undefined) return []
  const { announced, falseAlarms, handOvers, drains } = warnings
  const parts = [
    counted(announced, 'failure'),
    counted(falseAlarms, 'false alarm'),
    ...(handOvers > 0 ? [counted(handOvers, 'hand-over')] : []),
    ...(drains > 0 ? [counted(drains, 'drain')] : []),
  ]
  return [{ label: 'warnings', value: `${parts[0]} announced · ${parts.slice(1).join(' · ')}`, aside: 'in all trials' }]
}
