import type { ServiceResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted } from '../format/numbers.js'

/** `5.5 true warnings and 365 false alarms a year; 188 hand-overs` */
export function warningLines(
  { warnings, measured }: ServiceResult,
  period: { readonly isTrial: boolean; readonly length: number; readonly year: number },
): string[] {
  if (warnings === undefined) return []
  const length = period.isTrial ? period.length : period.year
  const often = (count: number, noun: string): string => {
    const rate = (count * length) / measured
    return counted(rate >= 10 ? Math.round(rate) : Number(rate.toPrecision(2)), noun)
  }
  const { announced, falseAlarms, handOvers, drains } = warnings
  const done = drains > 0 ? often(drains, 'drain') : handOvers > 0 ? often(handOvers, 'hand-over') : 'no reaction'
  const each = period.isTrial ? 'trial' : 'year'
  return [`${often(announced, 'true warning')} and ${often(falseAlarms, 'false alarm')} a ${each}; ${done}`]
}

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
