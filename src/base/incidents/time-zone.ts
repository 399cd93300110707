import { DAY, dateOfDay, HOUR, MINUTE, printDate, SECOND } from '../units/index.js'

export interface TimeZone {
  readonly name: string
  /** Microseconds by which its clocks are ahead at a time in UTC. */
  readonly offsetAt: (utc: number) => number
}

export const UTC: TimeZone = { name: 'UTC', offsetAt: () => 0 }

const two = (n: number): string => String(Math.floor(n)).padStart(2, '0')

/** The zone of `UTC`, `+02:00`, `-0530` or `UTC+2`; null for other texts. */
export function fixedZone(text: string): TimeZone | null {
  if (/^(utc|gmt|z)$/i.test(text)) return UTC
  const found = /^(?:utc|gmt)? ?([+-])(1[0-4]|0?\d)(?::?([0-5]\d))?$/i.exec(text)
  if (found === null) return null
  const hours = Number(found[2])
  const minutes = Number(found[3] ?? 0)
  const offset = (found[1] === '-' ? -1 : 1) * (hours * HOUR + minutes * MINUTE)
  return { name: `UTC${found[1]}${two(hours)}:${two(minutes)}`, offsetAt: () => offset }
}

/** The time at which the clocks of a zone show `local`. Of a time that occurs twice, it is the first. */
export function utcOf({ offsetAt }: TimeZone, local: number): number {
  const before = offsetAt(local - DAY)
  const after = offsetAt(local + DAY)
  if (before === after || offsetAt(local - before) === before) return local - before
  return offsetAt(local - after) === after ? local - after : local - before
}

/** The later time at which the clocks show the same again, because they were put back; otherwise the time itself. */
export function repeated({ offsetAt }: TimeZone, utc: number): number {
  const later = utc + offsetAt(utc) - offsetAt(utc + DAY)
  return later > utc && offsetAt(later) === offsetAt(utc + DAY) ? later : utc
}

/** `2025-01-03 10:42` on the clocks of a zone, with seconds unless they are zero. */
export function printMoment(utc: number, zone: TimeZone): string {
  const local = utc + zone.offsetAt(utc)
  const day = Math.floor(local / DAY)
  const time = local - day * DAY
  const seconds = time % MINUTE < SECOND ? '' : `:${two((time % MINUTE) / SECOND)}`
  return `${printDate(dateOfDay(day))} ${two(time / HOUR)}:${two((time % HOUR) / MINUTE)}${seconds}`
}
