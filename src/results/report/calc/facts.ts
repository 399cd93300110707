import type { BudgetWindow, Calendar, CivilDate } from '../../../base/units/index.js'
import { formatAvailability, formatNines, nines, printAvailability } from '../../../base/units/index.js'

/** The values of `nines calc`. Times are in microseconds. */
export interface Calculation {
  readonly unavailability: number
  /** Whether the user gave the availability. It is then printed with all its digits. */
  readonly given: boolean
  readonly calendar: Calendar
  readonly start: CivilDate | null
  readonly budgets: readonly { readonly window: BudgetWindow; readonly length: number; readonly downtime: number }[]
  readonly cycle: CalculatedCycle | null
}

/** Mean up time, mean outage, and the value (if any) that was derived from the others. */
export interface CalculatedCycle {
  readonly meanUp: number
  readonly meanDown: number
  readonly derived: 'mean-up' | 'mean-down' | 'availability'
}

/**
 * The availability as a percentage: with all digits if it was given, otherwise with four digits of the unavailability.
 */
export function availabilityText({ unavailability, given }: Pick<Calculation, 'unavailability' | 'given'>): string {
  if (given || unavailability === 0 || unavailability === 1) return printAvailability(unavailability)
  const digits = Math.max(2, Math.floor(nines(unavailability)) + 2)
  return formatAvailability(unavailability, digits).replace(/\.?0+%$/, '%')
}

/** `5e-4`: the unavailability with four digits, or with all digits where four would round it to 1. */
export function shortNumber(x: number): string {
  const short = Number(x.toPrecision(4))
  return String(short === 1 ? x : short)
}

/** A window with its length: `a month of 30 days`. */
export function windowText({ window, length }: Calculation['budgets'][number]): string {
  return window === 'day' ? 'a day' : `a ${window} of ${length / 86_400e6} days`
}

/** `3.30 nines`, or `all nines`. */
export function ninesText(unavailability: number): string {
  return unavailability === 0 ? 'all nines' : `${formatNines(unavailability)} nines`
}
