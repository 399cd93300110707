/** Whose incidents a planned row excuses: those of the parts that it names, or all if it names none. */
import { type IncidentList, namesParts, type TimeSpan } from '../../../base/incidents/index.js'
import type { IncidentSpan } from './partial-outages.js'
import { unionOf, without } from './spans.js'

export interface Maintenance {
  /** The time that is taken out of the period: all maintenance, except while something else is down. */
  readonly ofWhole: readonly TimeSpan[]
  /** The column that names the parts; null if there is none, or no maintenance. */
  readonly column: number | null
  /** The maintenance that excuses an incident of all the parts in this row. */
  excusing(row: number): readonly TimeSpan[]
}

export function maintenanceOf(
  list: IncidentList,
  planned: readonly IncidentSpan[],
  incidents: readonly IncidentSpan[],
): Maintenance {
  const { table, series, partColumn = table.header.findIndex(namesParts) } = list
  // In a log, the time counts as long as any series is not in maintenance.
  const all = without(unionOf(planned), unionOf(series.flatMap(({ known }) => known)))
  if (all.length === 0 || list.kind === 'states' || partColumn < 0)
    return { ofWhole: all, column: null, excusing: () => all }
  const partsIn = (row: number): string[] =>
    (table.rows[row][partColumn] ?? '')
      .normalize()
      .toLowerCase()
      .split(/[,;]/)
      .map(name => name.trim())
  const byPart = Map.groupBy(
    planned.flatMap(span => partsIn(span.incident.row).map(part => ({ ...span, part }))),
    ({ part }) => part,
  )
  const known = new Map<string, TimeSpan[]>()
  const excusing = (row: number): TimeSpan[] => {
    const parts = partsIn(row)
    if (!known.has(`${parts}`)) {
      const others = parts.flatMap(part =>
        without(all, unionOf([...(byPart.get(part) ?? []), ...(byPart.get('') ?? [])])),
      )
      known.set(`${parts}`, without(all, unionOf(others)))
    }
    return known.get(`${parts}`)!
  }
  const unexcused = incidents.flatMap(span => without([span], excusing(span.incident.row)))
  return { ofWhole: without(all, unionOf(unexcused)), column: partColumn, excusing }
}
