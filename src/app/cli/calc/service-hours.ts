import { type TimeZone, UTC } from '../../../base/incidents/index.js'
import { parseHours, type Refusal } from '../../../base/units/index.js'
import type { ServiceHours } from '../../../solve/calculator/history/index.js'
import { refuseArgument } from '../argument-error.js'
import type { CliExit, CliIo } from '../io.js'

/** One value of `--hours`. It is on the clocks of `zone`, unless it states its own offset. */
export function readServiceHours(text: string, zone: TimeZone, io: CliIo): ServiceHours {
  const hours = parseHours(text)
  if (!hours.ok) throw refuseHours(text, hours, io)
  // Hours with an offset are parsed into UTC. They are the ones that refuse a second, different offset.
  const withSecondOffset = parseHours(`${text}; +00:01`)
  if (withSecondOffset.ok) return { hours: hours.value, zone }
  if (withSecondOffset.kind === 'different-offsets') return { hours: hours.value, zone: UTC }
  throw refuseHours(text, withSecondOffset, io)
}

/** A scenario cannot name a zone, so the parser suggests a fixed offset. That would be wrong for half of the year. */
function refuseHours(text: string, refusal: Refusal, io: CliIo): CliExit {
  const forZone = { reason: 'the time zone belongs in --zone', suggestion: undefined, example: '--zone Europe/Berlin' }
  const shown = refusal.kind === 'named-zone' ? { ...refusal, ...forZone } : refusal
  return refuseArgument(io, { before: 'nines calc history --hours', text }, shown)
}
