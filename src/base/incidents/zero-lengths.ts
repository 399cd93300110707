import { say, words } from '../diagnostics/index.js'
import { namesOnlyRepairs } from './column-names.js'
import type { Incident, IncidentList } from './incident-list.js'
import { mayLieAhead } from './last-time.js'
import { addNote, counted, type Reading, refuse } from './reading.js'

const hasNoLength = ({ duration, open }: Incident): boolean => duration === 0 && !open

/** Status pages have a few real incidents whose start and end are the same minute, because they were entered afterwards. */
const RARE = 1 / 20

/** A table of days has a row with 0 for each good day. Such rows are not incidents, but show which time it covers. */
export function withoutZeroLengths(reading: Reading, list: IncidentList): IncidentList {
  const zeros = list.kind === 'incidents' ? list.incidents.filter(hasNoLength) : []
  if (zeros.length === 0) return list
  if (list.dated && !list.wholeDays && zeros.length < RARE * list.incidents.length) {
    addNote(reading, say`Counted although the length is zero: ${counted(zeros.length, 'incident')}.`)
    return list
  }
  const incidents = list.incidents.filter(incident => !hasNoLength(incident))
  if (incidents.length === 0) requireDowntime(reading, list)
  addNote(reading, say`Left out: ${counted(zeros.length, 'row')} with a length of zero.`)
  let covered = list.unfiltered
  for (const { start, row } of zeros) {
    if (start === null) continue
    covered = {
      from: Math.min(start, covered?.from ?? start),
      to: Math.max(start, covered?.to ?? start),
      lastPast: Math.max(mayLieAhead(list.table.rows[row]) ? 0 : start, covered?.lastPast ?? 0),
    }
  }
  return { ...list, incidents, unfiltered: covered }
}

/** If no row has a length, the lengths were more likely not recorded, unless the column is known to be the downtime. */
function requireDowntime({ table, options }: Reading, { uses }: IncidentList): void {
  const names = uses.flatMap(({ role, columns }) => (role === 'duration' ? columns : []))
  if (options.durationColumn !== undefined || names.some(namesOnlyRepairs)) return
  refuse(
    'S145',
    say`no row of ${table.file} has a length above zero`,
    words('the times of the outages may be in other columns, or be rounded too much'),
    say`name the right column with ${'--end-column'} or ${'--duration-column'}; the latter also confirms a downtime of 0`,
  )
}
