import { formatAvailability } from '../../../base/units/index.js'
import type { RunResult } from '../../index.js'
import { simulatedTime } from '../format/duration-text.js'

/**
 * How much of the simulated time was skipped: `200 years, 99.9985% skipped, 41m 12s message by message`. Empty if the
 * scenario has no heartbeats to skip. Rounding never turns a part into all or nothing.
 */
export function fidelityLine({ fidelity, scenario }: RunResult): string {
  const { simulated, byMessage, groups } = fidelity
  if (byMessage === null || simulated === 0) return ''
  const all = simulatedTime(simulated, scenario.calendar)
  if (byMessage === simulated) return `${all}, all message by message`
  if (byMessage === 0) return `${all}; failovers are computed, without messages`
  const leapt = `${formatAvailability(byMessage / simulated)} skipped`
  const rest = `${simulatedTime(byMessage, scenario.calendar)} message by message`
  const mean = groups.length > 1 ? `, mean of ${groups.length} groups` : ''
  return `${all}, ${leapt}, ${rest}${mean}`
}

/** The skipped share in a forecast, with about as many digits as it has nines. */
export const leaptShare = (leapt: number): string => (leapt === 0 ? 'nothing' : formatAvailability(1 - leapt))
