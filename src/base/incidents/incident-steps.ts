/** Rows of a list that are not incidents of their own: copies, steps of one incident, or states. */
import { listing, say, words } from '../diagnostics/index.js'
import { SECOND } from '../units/index.js'
import { type Profile, tallyOf } from './cells.js'
import { rankOf } from './column-names.js'
import { ranked } from './columns.js'
import { valuesIn } from './filters.js'
import type { Incident } from './incident-list.js'
import { leaveNoGap, statesOrOutages } from './log-or-list.js'
import { addNote, cellAt, counted, optionFor, type Reading, refuse } from './reading.js'
import { MOST_LISTED_STATES } from './states.js'

/** `free` are the columns that give no times. */
export function distinctIncidents(
  reading: Reading,
  rows: readonly Incident[],
  free: readonly Profile[],
): readonly Incident[] {
  const incidents = withoutRepeats(reading, rows, free)
  if (incidents.some(({ start }) => start === null)) return incidents
  // Rows that cover all time are states, even if they have the same host.
  const spans = incidents
    .toSorted(byStart)
    .map(incident => ({ from: startOf(incident), to: endOf(incident), row: incident.row }))
  const isUnbroken = leaveNoGap(spans)
  for (const column of [
    ...ranked(free, 'id'),
    ...(isUnbroken ? [] : free.filter(({ kind }) => /text|number/.test(kind))),
  ]) {
    const joined = joinSteps(reading, incidents, column)
    if (joined !== null) return joined
  }
  if (isUnbroken) askForStates(reading, free)
  return incidents
}

/** Exports of audit logs have a row for each change of an incident, and joined exports overlap. The last row counts. */
export function withoutRepeats(
  reading: Reading,
  incidents: readonly Incident[],
  all: readonly Profile[],
): readonly Incident[] {
  const [id] = ranked(all, 'id')
  if (id === undefined) return incidents
  const places = new Map<string, number>()
  const kept: Incident[] = []
  for (const incident of incidents) {
    const key = cellAt(reading.table, incident.row, id.index)
    const at = places.get(key)
    const earlier = at === undefined || key === '' || incident.start === null ? undefined : kept[at]
    if (earlier?.start !== incident.start || !(earlier.open || incident.open || earlier.duration === incident.duration))
      places.set(key, kept.push(incident) - 1)
    else if (!incident.open) kept[at as number] = incident
  }
  const repeats = incidents.length - kept.length
  reading.used.add(id.name)
  if (repeats > 0)
    addNote(reading, say`Left out: ${counted(repeats, 'row')} with the ${id.name} and the times of another row.`)
  return kept
}

const startOf = ({ start }: Incident): number => start as number
const endOf = (incident: Incident): number => startOf(incident) + (incident.duration ?? 0)
const byStart = (a: Incident, b: Incident): number => startOf(a) - startOf(b)

/**
 * Joins the rows that have one value and follow each other; null if the column is not an id. A cause or a host comes back
 * at other times, and an id does not. Under the name of an id, rows may also overlap.
 */
function joinSteps(reading: Reading, incidents: readonly Incident[], { name, index }: Profile): Incident[] | null {
  const isNamed = rankOf('id', name) < Infinity
  const groups = Map.groupBy(incidents, ({ row }) => cellAt(reading.table, row, index) || `\n${row}`)
  const repeats = incidents.length - groups.size
  if (repeats < (isNamed ? 1 : 2)) return null
  const joined: Incident[] = []
  for (const own of groups.values()) {
    for (const [i, step] of own.sort(byStart).entries()) {
      const last = joined[joined.length - 1]
      const gap = i === 0 ? Infinity : startOf(step) - endOf(last)
      if ((isNamed ? gap : Math.abs(gap)) > SECOND) {
        joined.push(step)
      } else {
        const duration = Math.max(endOf(last), endOf(step)) - startOf(last)
        joined[joined.length - 1] = { ...last, duration, open: last.open || step.open }
      }
    }
  }
  const steps = incidents.length - joined.length
  if (steps < (isNamed ? 1 : 0.9 * repeats)) return null
  reading.used.add(name)
  addNote(
    reading,
    say`Rows with the same ${name} that follow each other are one incident, so ${counted(incidents.length, 'row')} are ${counted(joined.length, 'incident')}. ${optionFor('--ignore', name)} counts each row.`,
  )
  return joined.sort((a, b) => a.row - b.row)
}

function askForStates(reading: Reading, free: readonly Profile[]): void {
  const { table } = reading
  const candidates = free.filter(({ index }) => {
    const { length } = tallyOf(table, index)
    return length > 1 && length <= Math.min(MOST_LISTED_STATES, table.rows.length - 1)
  })
  const sign = say`the rows of ${table.file} follow each other without a gap`
  if (candidates.length === 0) {
    addNote(reading, words('The rows follow each other without a gap. If some are times of service, leave them out.'))
    return
  }
  const [state] = [...ranked(candidates, 'state'), ...candidates]
  const names = candidates.map(column => column.name)
  refuse(
    'S144',
    say`${sign}; does ${listing(names, 'or')} say which are outages?`,
    say`${state.name} has ${valuesIn(table, state.index)}`,
    ...statesOrOutages(candidates),
  )
}
