import { listing, type Phrase, say, words } from '../diagnostics/index.js'
import type { Profile } from './cells.js'
import type { Columns, TimeColumns } from './columns.js'
import { cellAt, type Reading } from './reading.js'
import { stateOf } from './states.js'
import { writtenTime } from './times.js'

const SHOWN_ROWS = 3
const SHOWN_COLUMNS = 12

export const nameOfTime = (columns: TimeColumns): string => columns.map(({ name }) => name).join('+')

/** Lines of help that show how a guess would read the first rows. They have no figure, since the guess may be wrong. */
export function firstRows(reading: Reading, { start, ends, duration, state }: Columns): Phrase[] {
  const { table, options } = reading
  const roles: { readonly role: string; readonly name: string; readonly show: (row: number) => Phrase }[] = []
  const addTime = (role: string, columns: TimeColumns): void => {
    roles.push({ role, name: nameOfTime(columns), show: row => shown(writtenTime(reading, row, columns)) })
  }
  const cell = (row: number, { index }: Profile): string => cellAt(table, row, index)
  if (start !== null) addTime(state === null ? 'start' : 'time', start)
  if (ends.length > 0) addTime('end', ends[0])
  else if (duration !== null && state === null)
    roles.push({ role: 'duration', name: duration.name, show: row => shown(cell(row, duration)) })
  if (state !== null) {
    const meaning = (row: number): Phrase => words(stateOf(cell(row, state), state.name, options) ?? 'up or down')
    roles.push({ role: 'state', name: state.name, show: row => say`${shown(cell(row, state))} (${meaning(row)})` })
  }
  const rows = table.lines.slice(0, SHOWN_ROWS).map((line, row) => {
    return say`row ${words(`${line}`)}: ${joined(roles.map(({ role, show }) => say`${words(role)} ${show(row)}`))}`
  })
  return [
    say`the guess is to read ${joined(roles.map(({ role, name }) => say`${name} as the ${words(role)}`))}`,
    ...rows,
  ]
}

/** Help for a row that cannot be read, which may mean that the wrong columns were taken. */
export function describeRoles({ start, ends, duration, state }: Omit<Columns, 'all'>): Phrase {
  const roles = [
    ...(start === null ? [] : [say`${nameOfTime(start)} as the ${words(state === null ? 'start' : 'time')}`]),
    ...ends.slice(0, 1).map(end => say`${nameOfTime(end)} as the end`),
    ...(duration === null ? [] : [say`${duration.name} as the duration`]),
    ...(state === null ? [] : [say`${state.name} as the state`]),
  ]
  return say`the command reads ${joined(roles)}`
}

const joined = (parts: readonly Phrase[]): Phrase => parts.flatMap((part, i) => (i === 0 ? part : say`, ${part}`))

const shown = (text: string): Phrase => (text === '' ? words('empty') : say`${text}`)

/** The names among which the user can choose. */
export function columnsToChoose({ table: { header, sure } }: Reading): Phrase {
  if (!sure) return words('it has no header, so its columns are called 1, 2 and so on')
  const names = header.filter(name => name !== '')
  const more = words(names.length > SHOWN_COLUMNS ? ', among others' : '')
  return say`its columns are ${listing(names.slice(0, SHOWN_COLUMNS), 'and')}${more}`
}
