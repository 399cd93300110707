import type { LossAdvice, LossChange } from '../../index.js'
import { type Block, factsBlock } from '../document/blocks.js'
import { availabilityAfter } from '../format/exact.js'
import { percent } from '../format/percent-text.js'
import { joined } from './advice.js'

export function keptText({ remaining, meets }: LossChange): string {
  const lost =
    remaining === null ? 'fewer losses' : remaining === 0 ? 'no loss' : `${percent(remaining, 1)} of the loss`
  return meets ? `${lost} ✓` : lost
}

/** What a change does to the availability, which is its price. */
export function priceText({ unavailability, isBound, isTooLow }: LossChange, before: number | null): string {
  if (unavailability === null) return isTooLow ? 'misses the target on availability' : 'it may cost availability'
  const isSame = before === null || availabilityAfter(before) === availabilityAfter(unavailability)
  const from = isSame ? '' : ` instead of ${availabilityAfter(before)}`
  return `${isBound ? 'at least ' : ''}${availabilityAfter(unavailability)} available${isTooLow ? ', which misses its target' : from}`
}

export function lossAdviceBlock({ before, changes }: LossAdvice): Block {
  return factsBlock(
    changes.map((change, i) => ({
      label: i === 0 ? 'would help' : '',
      value: `${i === 0 ? change.instruction : joined('or', change)}: ${keptText(change)}`,
      aside: priceText(change, before),
    })),
  )
}
