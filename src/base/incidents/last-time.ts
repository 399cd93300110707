/** How far a list shows that time has passed. No result may depend on the clock, so the file is the only evidence. */
import type { IncidentList } from './incident-list.js'

/** A cell that marks its row as maintenance. */
export const MAINTENANCE = /^(?:(?:planned|scheduled)[ _-]?)?maintenance$|^(?:planned|scheduled)$/i

/** Whether a row that is not an incident may announce work in the future. A heuristic, which errs towards yes. */
export const mayLieAhead = (cells: readonly string[]): boolean =>
  cells.some(cell => /maintenance|planned|scheduled|change/i.test(cell))

/**
 * The last time in a file, apart from maintenance, which is often announced ahead.
 *
 * @param starts replace those of the incidents
 */
export function lastTimeIn(list: IncidentList, starts?: readonly number[]): number {
  if (list.recorded !== null) return list.recorded.to
  let last = list.unfiltered?.lastPast ?? 0
  for (const [i, { start, duration, open, row }] of list.incidents.entries()) {
    const end = (starts?.[i] ?? start ?? 0) + (duration ?? 0)
    if (end > last && (open || !list.table.rows[row].some(cell => MAINTENANCE.test(cell.trim())))) last = end
  }
  return last
}
