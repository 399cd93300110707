import { type Phrase, say, words } from '../diagnostics/index.js'
import type { Profile } from './cells.js'
import { wordsOf } from './column-names.js'
import type { Columns } from './columns.js'
import { cellAt, type Reading, refuse } from './reading.js'

const SHOWN = 20

/** Refuses a table of totals, and repeats the availabilities that it states. */
export function refuseSummary({ table, options }: Reading, { all, start, ends, state }: Columns): void {
  if (options.startColumn !== undefined) return
  const named = (pattern: RegExp) => all.find(({ name }) => pattern.test(wordsOf(name)))
  const nagios = named(/^percent total time (?:up|ok)$/)
  // Beside the status of a monitor, a small number under `time` is its response time.
  const isLog = state !== null && !(Number(start?.[0].sample[0]) < 1e9)
  const hasTimes = start !== null && (start.length === 2 || start[0].kind === 'moment' || ends.length > 0 || isLog)
  if (nagios === undefined && hasTimes) return
  const isShare = ({ name, sample }: Profile) =>
    /\b(?:availability|uptime|up|ok|sla|verfugbarkeit)\b/.test(wordsOf(name)) &&
    sample.length > 0 &&
    sample.every(text => /^(?:100|\d\d?)(?:[.,]\d+)? ?%?$/.test(text)) &&
    sample.some(text => text.length > 1)
  const share = nagios ?? all.find(isShare)
  const count = named(/^(?:(?:number of|total|no of) )?(?:incidents|outages|downtimes)$|^(?:incident|outage) count$/)
  if (share === undefined && count?.kind !== 'number') return
  const names =
    nagios === undefined
      ? all.slice(0, 1)
      : all.filter(({ name }) => /^(?:host name|service description)$/.test(wordsOf(name)))
  const totals = all.flatMap(({ name, index }) => {
    const what = /^total time (up|down|unreachable|ok|critical)$/.exec(wordsOf(name))?.[1]
    return what === undefined ? [] : [{ what, index }]
  })
  const cell = (row: number, index: number) => cellAt(table, row, index).replace(/^"(.*)"$/, '$1')
  const figure = (row: number, index: number): Phrase =>
    /^[\d.,% ]{1,20}$/.test(cell(row, index)) ? words(cell(row, index)) : say`${cell(row, index)}`
  const line = (row: number, { index }: Profile): Phrase => {
    const seconds = totals.flatMap(
      (total, i) => say`${words(i === 0 ? '; ' : ', ')}${words(total.what)} ${figure(row, total.index)}s`,
    )
    return say`${names.map(column => cell(row, column.index)).join('/')}: ${figure(row, index)}${seconds}`
  }
  const stated =
    share === undefined
      ? []
      : [words('it states these availabilities:'), ...table.rows.slice(0, SHOWN).map((_, row) => line(row, share))]
  const more = share !== undefined && table.rows.length > SHOWN ? [words(`and ${table.rows.length - SHOWN} more`)] : []
  const what = words(nagios === undefined ? 'a summary' : 'an availability report of Nagios')
  const remedy =
    nagios === undefined
      ? words('months and MTTR need a row for each outage, with its start and end')
      : say`months and MTTR need the times of outages, which ${'nagios.log'} has`
  refuse('S141', say`${table.file} is ${what}, not a list of outages`, remedy, ...stated, ...more)
}
