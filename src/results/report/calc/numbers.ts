import { formatAvailability, nines } from '../../../base/units/index.js'
import { availabilityText, inOneUnit, ninesText } from './facts.js'

/** A share as a percentage of four digits. It has more digits where four would round it to 100%. */
export function shareText(share: number): string {
  if (share > 0.999 && share < 1) return formatAvailability(1 - share)
  return `${plainNumber(share * 100)}%`
}

/** Four digits, without an exponent where that is readable. */
export function plainNumber(x: number): string {
  return String(Number(x.toPrecision(4)))
}

/** A calculated availability, with four digits of its unavailability. */
export function calculatedText(unavailability: number): string {
  return availabilityText({ unavailability, given: false })
}

/** `99.95%  (3.30 nines)` */
export function withNines(unavailability: number): string {
  return `${calculatedText(unavailability)}  (${ninesText(unavailability)})`
}

/** A duration in one unit: `52.56 min`; `never` for Infinity. */
export function spanText(us: number): string {
  return us === Infinity ? 'never' : inOneUnit(us)
}

/** The fields of an unavailability in documents. */
export function availabilityFields(unavailability: number) {
  return {
    availability: 1 - unavailability,
    unavailability,
    text: calculatedText(unavailability),
    nines: nines(unavailability),
  }
}
