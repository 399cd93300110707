/** Finds, by their cells, the columns that tell the series of a log apart. */
import { say } from '../diagnostics/index.js'
import type { Profile } from './cells.js'
import { rankOf } from './column-names.js'
import { cellAt, optionFor, type Reading, refuse } from './reading.js'
import { type State, stateOf } from './states.js'

interface LogRow {
  readonly at: number
  readonly state: State
  readonly row: number
}

/** A row whose state is known, with its series so far and its value in the column in question. */
interface Sample {
  readonly at: number
  readonly isDown: boolean
  readonly series: string
  readonly value: string
}

/** `keys` and those of the `free` columns that divide its series further. `rows` are in the order of time. */
export function seriesColumns(
  reading: Reading,
  rows: readonly LogRow[],
  keys: readonly number[],
  free: readonly Profile[],
): readonly number[] {
  const { table } = reading
  const known = rows.filter(({ state }) => state !== 'unknown')
  if (!known.some(({ state }) => state === 'down')) return keys
  let question: (() => never) | undefined
  for (const column of free.filter(({ kind, index }) => /text|number/.test(kind) && !keys.includes(index))) {
    const values = new Set(known.map(({ row }) => cellAt(table, row, column.index))).size
    if (values < 2 || values > known.length / 2) continue
    const samples = known.map(({ at, state, row }) => ({
      at,
      isDown: state === 'down',
      value: cellAt(table, row, column.index),
      series: keys.map(key => cellAt(table, row, key)).join('\n'),
    }))
    const joined = downtimeOf(samples, seriesOf)
    const divided = downtimeOf(samples, partOf)
    const role = Math.abs(divided - joined) <= SAME_DOWNTIME * joined ? 'other' : roleOf(samples, column)
    if (role === 'series') return seriesColumns(reading, rows, [...keys, column.index], free)
    if (role === 'other') continue
    const by = [...keys, column.index].map(key => table.header[key]).join('+')
    question ??= () =>
      refuse(
        'S144',
        say`does ${column.name} of ${table.file} name several things that are up or down?`,
        say`if so, add ${optionFor('--by', by)}`,
        say`if all rows are about one, add ${optionFor('--ignore', column.name)}`,
      )
  }
  return question?.() ?? keys
}

/** A smaller difference is not worth a question. */
const SAME_DOWNTIME = 0.01

const seriesOf = ({ series }: Sample): string => series
const partOf = ({ series, value }: Sample): string => `${series}\n${value}`

/** The time in which any series is down. */
function downtimeOf(samples: readonly Sample[], nameOf: (sample: Sample) => string): number {
  const down = new Set<string>()
  let sum = 0
  for (const [i, sample] of samples.entries()) {
    if (down.size > 0) sum += sample.at - samples[i - 1].at
    if (sample.isDown) down.add(nameOf(sample))
    else down.delete(nameOf(sample))
  }
  return sum
}

/** Beside series, a column may describe the state, as a message does, or name the observer, as a probe's place does. */
function roleOf(samples: readonly Sample[], column: Profile): 'series' | 'other' | 'unclear' {
  const [wholes, parts] = [seriesOf, partOf].map(nameOf => [...Map.groupBy(samples, nameOf).values()])
  const period = periodOf(parts)
  const downs = samples.filter(({ isDown }) => isDown).length
  const neverUp = parts.filter(own => own.every(({ isDown }) => isDown)).reduce((sum, own) => sum + own.length, 0)
  const { turns, inNextRow, inOwnRow } = continuationsIn(wholes)
  if (neverUp >= downs / 2) {
    // Or one of several things is down throughout.
    const isMessage =
      Math.min(rankOf('title', column.name), rankOf('state', column.name)) < Infinity ||
      column.sample.some(text => stateOf(text, 'state', {}) !== null)
    return period === null || turns < downs / 2 || isMessage ? 'other' : 'unclear'
  }
  // A log of changes never repeats the state of a series.
  const [before, after] = [wholes, parts].map(repeatsIn)
  if (before === 0) return 'other'
  if (after === 0) return 'series'
  if (period !== null && (inOwnRow > inNextRow || areCheckedAtOnce(wholes, period * (wholes.length / parts.length))))
    return 'series'
  if (inOwnRow > Math.max(inNextRow, 1) && inOwnRow >= turns / 2) return 'series'
  if (after < before / 2) return 'unclear'
  if (inNextRow > inOwnRow && inNextRow >= turns / 3) return 'other'
  return period !== null || column.kind === 'text' ? 'unclear' : 'other'
}

const repeatsIn = (series: readonly Sample[][]): number =>
  series.reduce((sum, own) => sum + own.filter(({ isDown }, i) => isDown === own[i - 1]?.isDown).length, 0)

/**
 * Of the rows that say down and are followed by another value: in how many the outage goes on in that next row, as it does
 * for the next observer of one thing, and in how many in the next row with the same value.
 */
function continuationsIn(wholes: readonly Sample[][]): Record<'turns' | 'inNextRow' | 'inOwnRow', number> {
  const counts = { turns: 0, inNextRow: 0, inOwnRow: 0 }
  for (const own of wholes) {
    const staysDown = new Map<string, boolean>()
    for (let i = own.length - 1; i >= 0; i--) {
      const { isDown, value } = own[i]
      if (isDown && i + 1 < own.length && own[i + 1].value !== value) {
        counts.turns++
        if (own[i + 1].isDown) counts.inNextRow++
        if (staysDown.get(value)) counts.inOwnRow++
      }
      staysDown.set(value, isDown)
    }
  }
  return counts
}

const gapsIn = (series: readonly Sample[][]): Float64Array =>
  Float64Array.from(series.flatMap(own => own.slice(1).map(({ at }, i) => at - own[i].at))).sort()

/** The interval at which every value has a row, as for regular checks; null if there is none. */
function periodOf(parts: readonly Sample[][]): number | null {
  const gaps = gapsIn(parts)
  const [low, usual, high] = [0.1, 0.5, 0.9].map(share => gaps[Math.floor(share * gaps.length)])
  const isRegular = gaps.length >= 2 * parts.length && low > 0.75 * usual && high < 1.25 * usual
  const spans = parts.map(own => [own[0].at, own[own.length - 1].at])
  // Values that come in blocks, such as the day of the week, do not take turns.
  const overlap = spans.filter(([from], i) => i > 0 && from < spans[i - 1][1]).length
  return isRegular && overlap >= (parts.length - 1) / 2 ? usual : null
}

/** Observers of one thing share the period evenly, so that their rows are `even` apart. */
function areCheckedAtOnce(wholes: readonly Sample[][], even: number): boolean {
  const gaps = gapsIn(wholes)
  return gaps[gaps.length >> 2] < even / 2
}
