import { nines } from '../../../base/units/index.js'
import { availabilityText, ninesText } from './facts.js'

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

/** The fields of an unavailability in documents. */
export function availabilityFields(unavailability: number) {
  return {
    availability: 1 - unavailability,
    unavailability,
    text: calculatedText(unavailability),
    nines: nines(unavailability),
  }
}
