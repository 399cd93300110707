import { formatAvailability, nines, printAvailability } from '../../../base/units/index.js'
import { MOST_DECIMALS } from '../format/percent-text.js'
import { availabilityText, ninesText } from './facts.js'

/** Four digits, without an exponent where that is readable. */
export function plainNumber(x: number): string {
  return String(Number(x.toPrecision(4)))
}

/** A calculated availability, with four digits of its unavailability. */
export function calculatedText(unavailability: number): string {
  return availabilityText({ unavailability, given: false })
}

/**
 * The text of an availability, with more decimals if it would seem to be on the other side of a limit. An availability
 * that equals the limit keeps it.
 */
export function besideLimit(text: string, unavailability: number, allowed: number, isMissed: boolean): string {
  const limit = Number.parseFloat(printAvailability(allowed))
  let shown = text
  for (let decimals = 4; decimals < MOST_DECIMALS && Number.parseFloat(shown) < limit !== isMissed; decimals++)
    shown = formatAvailability(unavailability, decimals)
  return shown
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
