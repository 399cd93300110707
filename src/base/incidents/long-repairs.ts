/** Refuses repairs that are so long that they are more likely lifetimes, or have the wrong unit. */
import { type Phrase, say, words } from '../diagnostics/index.js'
import { DAY, formatRounded, YEAR } from '../units/index.js'
import { namesOnlyRepairs } from './column-names.js'
import type { IncidentList } from './incident-list.js'
import { medianOf } from './log-or-list.js'
import { type Reading, refuse } from './reading.js'
import type { Remedy } from './remedy.js'

/** The limit for a fit of times whose name, such as `days` or `duration`, would suit lifetimes too. */
const LONGEST_UNNAMED_REPAIR = 90 * DAY

const closedLengths = ({ incidents }: IncidentList): number[] =>
  incidents.flatMap(({ duration, open }) => (open || duration === null ? [] : [duration]))

/** The column from which the lengths of incidents come. */
const lengthUse = ({ uses }: IncidentList): IncidentList['uses'][number] | undefined =>
  uses.find(({ role }) => role === 'end' || role === 'duration')

function refuseAbove(
  limit: number,
  { table }: Reading,
  name: string,
  lengths: readonly number[],
  ...help: readonly (Phrase | Remedy)[]
): void {
  const median = medianOf(lengths)
  if (!(median > limit)) return
  const message = say`by ${name} of ${table.file}, the median repair takes ${words(formatRounded(median))}`
  refuse('S145', say`${message}; these may be lifetimes, or have the wrong unit`, ...help)
}

/** `flags` read the same times as lifetimes. */
export function checkRepairTimes(
  reading: Reading,
  name: string,
  lengths: readonly number[],
  flags: Remedy['flags'],
): void {
  const limit = namesOnlyRepairs(name) ? YEAR : LONGEST_UNNAMED_REPAIR
  const help = say`if repairs do take this long, confirm that with ${'--as'}`
  const survivors = say`for lifetimes, ${'--censored'} names the rows of parts that have not failed`
  refuseAbove(limit, reading, name, lengths, help, survivors, { flags, when: say`if they are lifetimes` })
}

export function checkFittedIncidents(reading: Reading, list: IncidentList): void {
  const use = lengthUse(list)
  if (use === undefined) return
  const name = use.columns.join('+')
  const column = use.role === 'duration' ? { column: name } : {}
  checkRepairTimes(reading, name, closedLengths(list), { ...column, as: 'life' })
}

export function checkIncidentLengths(reading: Reading, list: IncidentList): void {
  const use = lengthUse(list)
  const { endColumn, durationColumn } = reading.options
  if (use === undefined || (endColumn ?? durationColumn) !== undefined) return
  refuseAbove(
    YEAR,
    reading,
    use.columns.join('+'),
    closedLengths(list),
    say`${'nines calc fit'} reads lifetimes`,
    say`if outages do last this long, name the column with ${`--${use.role}-column`}`,
  )
}
