/** One unit for the availabilities of a comparison. */
import type { CompareResult, Estimate } from '../../index.js'
import { AVAILABILITY, estimateText, pointText, splitInterval, valueText } from '../compare/numbers.js'
import { availabilityInterval, availabilityValue } from '../format/numbers.js'

const isInNines = (estimate: Estimate): boolean => pointText(estimate, AVAILABILITY).endsWith(' nines')

/**
 * Text reports write a very high availability in nines, which saves columns. A page has room for the digits, so it
 * writes percentages unless all variants are in nines: `7.2 nines, against 99.9982%` cannot be compared at a glance.
 */
export function inOneUnit({ by, variants }: CompareResult, text: string): string {
  const all = variants.flatMap(one => (by.unit === 'unavailability' ? one.estimate : one.unavailability) ?? [])
  if (all.every(isInNines)) return text
  return all.filter(isInNines).reduce(inPercentOf, text)
}

function inPercentOf(text: string, estimate: Estimate): string {
  const isExact = estimate.low === estimate.high
  const inNines = estimateText(estimate, AVAILABILITY)
  const value = isExact ? valueText(estimate.value, AVAILABILITY, 2) : availabilityValue(estimate)
  const withInterval = isExact ? value : availabilityInterval(estimate)
  // A table has the ends of the interval in a column of their own.
  if (text !== '' && text === splitInterval(inNines)[1]) return splitInterval(withInterval)[1]
  const point = pointText(estimate, AVAILABILITY)
  return text.replace(/[\d.]+ nines(?: \([\d.]+% CI [^)]*\))?/g, found =>
    found === point ? value : found === inNines ? withInterval : found,
  )
}
