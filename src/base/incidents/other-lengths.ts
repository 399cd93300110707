/** A list may have both ends and durations. One mistyped end can then be seen, before it becomes most of the downtime. */
import { say, words } from '../diagnostics/index.js'
import { sum } from '../numerics/index.js'
import { formatRounded, MINUTE } from '../units/index.js'
import type { Profile } from './cells.js'
import type { Incident } from './incident-list.js'
import { addNote, attempt, type Reading } from './reading.js'
import { readLengths } from './times.js'

/** Totals that differ by less than this share give the same answer. */
const NOTABLE = 0.05

/** It refuses nothing, because tickets often close long after the outage. */
export function noteOtherLengths(reading: Reading, incidents: readonly Incident[], column: Profile): void {
  const lengths = attempt(() => readLengths({ ...reading, notes: [] }, column))
  if ('code' in lengths) return
  const rows = incidents.flatMap(({ row, duration, open }) => {
    const stated = lengths.values[row]
    if (open || duration === null) return []
    // Either may be rounded to minutes.
    const differs = stated !== null && Math.abs(stated - duration) > MINUTE
    return [{ row, byEnd: duration, stated: differs ? stated : duration }]
  })
  const gapOf = ({ byEnd, stated }: (typeof rows)[number]): number => Math.abs(byEnd - stated)
  const byEnds = sum(rows.map(({ byEnd }) => byEnd))
  const byColumn = sum(rows.map(({ stated }) => stated))
  if (sum(rows.map(gapOf)) <= NOTABLE * Math.min(byEnds, byColumn)) return
  const worst = rows.reduce((most, one) => (gapOf(one) > gapOf(most) ? one : most))
  const time = (length: number) => words(formatRounded(length))
  addNote(
    reading,
    say`The ends count, but ${column.name} contradicts them: it adds up to ${time(byColumn)} instead of ${time(byEnds)}. ${words(`Row ${reading.table.lines[worst.row]}`)} differs most, with ${time(worst.stated)} instead of ${time(worst.byEnd)}.`,
  )
}
