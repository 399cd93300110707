/** Resolves the `hours` of services, and explains a target that states hours of its own. */
import { say, words } from '../../base/diagnostics/index.js'
import { formatDuration, openShare, openTimeUntil, parseHours, printTimeOfWeek } from '../../base/units/index.js'
import type { ServiceEntry } from '../language/services.js'
import type { Service } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import { hoursInTrial, type TrialCalendar } from './calendar.js'
import { type Line, reportPiece } from './expectation-line.js'

export function withServiceHours(
  services: readonly Service[],
  entries: readonly ServiceEntry[],
  calendar: TrialCalendar,
  reading: Reading,
): Service[] {
  return services.map((service, s) => {
    const written = entries[s].value.hours
    if (written === null || openShare(written.value) === 1) return service
    const hours = hoursInTrial(written.value, calendar)
    if (openTimeUntil(hours, calendar.horizon) === 0) {
      const message = say`a trial of ${formatDuration(calendar.horizon)} ends before the hours of ${service.id} begin`
      const start = words(`${printTimeOfWeek(calendar.start)} UTC`)
      report(reading, 'S286', written.place, message, {
        help: [say`a trial begins on ${start}; write ${'horizon: 1w'} or longer`],
      })
    }
    return { ...service, hours }
  })
}

/** What follows a threshold, as in `99.9% during Mon-Fri 07:00-19:00` or `99.9% Mon-Fri`. */
const AFTER_THRESHOLD = /\s+(?:(?<word>during|within|between|in|on|from)\s+)?(?<rest>\S.*)$/

/** Reports a threshold that is followed by hours, and returns whether it is. */
export function reportHoursInTarget(line: Line): boolean {
  const value = line.piece('value')!
  const found = AFTER_THRESHOLD.exec(value.text)
  if (found === null) return false
  const { word, rest } = found.groups!
  const areHours = parseHours(rest).ok
  if (!areHours && word !== 'during' && !/hours|days$/.test(rest)) return false
  const text = found[0].trimStart()
  const key = `hours: ${areHours ? (rest.includes(',') ? `"${rest}"` : rest) : 'Mon-Fri 09:00-17:00'}`
  const piece = { text, at: value.at + value.text.length - text.length }
  reportPiece(line, 'S286', piece, words('hours belong to a service, and not to a target'), null, [
    say`remove them here, and give the service ${key}`,
  ])
  return true
}
