import type { TimeZone } from '../../../base/incidents/index.js'
import { DAY, HOUR, MILLISECOND, MINUTE, SECOND } from '../../../base/units/index.js'

/** The zone of an IANA name by the rules that Node has; null for an unknown name. */
export function zoneNamed(name: string): TimeZone | null {
  let format: Intl.DateTimeFormat
  try {
    format = new Intl.DateTimeFormat('en-US', { timeZone: name, timeZoneName: 'longOffset' })
  } catch {
    return null
  }
  const lookUp = (utc: number): number => {
    const [, sign, hours = 0, minutes = 0] = /GMT(?:([+-])(\d+):(\d+))?/.exec(format.format(utc / MILLISECOND)) ?? []
    return (sign === '-' ? -1 : 1) * (Number(hours) * HOUR + Number(minutes) * MINUTE)
  }
  // A look-up takes microseconds, so each day is looked up once, with the second at which its offset changes.
  const days = new Map<number, { readonly before: number; readonly after: number; readonly change: number }>()
  const offsetAt = (utc: number): number => {
    const midnight = Math.floor(utc / DAY) * DAY
    let day = days.get(midnight)
    if (day === undefined) {
      let early = midnight
      let change = midnight + DAY
      const before = lookUp(early)
      const after = lookUp(change)
      while (before !== after && change - early > SECOND) {
        const middle = early + Math.floor((change - early) / 2 / SECOND) * SECOND
        if (lookUp(middle) === before) early = middle
        else change = middle
      }
      day = { before, after, change }
      days.set(midnight, day)
    }
    return utc < day.change ? day.before : day.after
  }
  return { name: name.includes('/') ? name : format.resolvedOptions().timeZone, offsetAt }
}
