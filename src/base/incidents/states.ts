import type { CsvTable } from '../csv/index.js'
import { listing, say } from '../diagnostics/index.js'
import { fitsPattern, type Profile, tallyOf } from './cells.js'
import { wordsOf } from './column-names.js'
import type { IncidentOptions, RowSpan } from './incident-list.js'
import { cellAt, type Reading } from './reading.js'
import type { Remedy } from './remedy.js'

/** `unknown` is time in which nothing was measured. */
export type State = 'up' | 'down' | 'unknown'

const WORDS: readonly (readonly [State, RegExp])[] = [
  [
    'up',
    /^(?:up|on|ok|outage end|online|operational|available|healthy|running|success|successful|pass|passed|passing|alive|connected|reachable|normal|good|warning|warn|degraded|degraded performance|pending|unconfirmed|unconfirmed down)$/,
  ],
  [
    'down',
    /^(?:down|off|outage start|offline|critical|unreachable|unavailable|unhealthy|fail|failed|failing|failure|error|timeout|dead|disconnected|stopped|outage|(?:major|partial) outage|problem|firing|alerting)$/,
  ],
  ['unknown', /^(?:unknown|paused|started|resumed|maintenance|under maintenance|no ?data|nan|null|)$/],
]

/** These end an outage in a log. In a list with ends they describe the incident of their own row. */
const RECOVERED = /^(?:resolved|recovered|recovery|restored|cleared)$/

/** Names under which 1 means up. Under `state` and `value` it does not: Nagios and Zabbix write 1 for a problem. */
const ONE_IS_UP = /^(?:is )?(?:up|status|online|available|success|ok|alive|healthy)\b|^probe success/
const ONE_IS_DOWN = /^(?:is )?(?:down|offline|failed)$/

/** Under other names, such as `value`, 210 and 450 may be response times. */
const HTTP_STATUS = /status|state|code|http|result/

/** A state in the form in which it is compared. A cross is not an empty cell, and -1 is not 1. */
function spelling(text: string): string {
  const word = wordsOf(text.replace(/^(\d)\.0+$/, '$1'))
  const isSign = /^-\d/.test(text) || (word === '' && !/^[-–—?]*$/.test(text))
  return isSign ? text : word
}

/** Whether a value of `--down` with `*` stands for a state. A star alone is a mark, since no log is always down. */
export const fitsWildcard = (text: string, value: string): boolean =>
  value.includes('*') && /[^*\s]/.test(value) && fitsPattern(text, value)

/** The meaning of a cell in a column of states; null if it has none. */
export function stateOf(text: string, column: string, { down, stateColumn }: IncidentOptions): State | null {
  const word = spelling(text)
  const meant = WORDS.find(([, pattern]) => pattern.test(word))?.[0]
  if (down !== undefined) {
    if (down.some(one => spelling(one) === word || fitsWildcard(text, one))) return 'down'
    return meant === 'unknown' ? meant : 'up'
  }
  if (meant !== undefined) return meant
  if (RECOVERED.test(word)) return 'up'
  const name = wordsOf(column)
  if (/^(?:[2-5]\d\d|000)$/.test(word) && (stateColumn !== undefined || HTTP_STATUS.test(name)))
    return /^[23]/.test(word) ? 'up' : 'down'
  const isOne = /^(?:1|true|yes)$/.test(word)
  if (isOne || /^(?:0|false|no)$/.test(word)) {
    if (ONE_IS_DOWN.test(name)) return isOne ? 'down' : 'up'
    return ONE_IS_UP.test(name) ? (isOne ? 'up' : 'down') : null
  }
  // Uptime Kuma writes 2 while it retries, and 3 during maintenance.
  return name === 'status' && word === '2' ? 'up' : name === 'status' && word === '3' ? 'unknown' : null
}

/** Whether a cell is a code that every tool uses in its own way. `stateOf` gives it the meaning that monitors do. */
export const isCode = (text: string, column: string): boolean =>
  /^status\b/.test(wordsOf(column)) && /^(?:\d(?:\.0+)?|true|false|yes|no)$/i.test(text)

/** These count as up, but a list of incidents has them too. */
const IMPAIRED = /^(?:warning|warn|degraded|degraded performance|pending|unconfirmed|unconfirmed down)$/

/** Whether a cell that counts as up also says so. `resolved` does only where another row has begun an outage. */
export function saysUp(text: string, hasDown: boolean): boolean {
  const word = wordsOf(text)
  return !IMPAIRED.test(word) && (hasDown || !(RECOVERED.test(word) || word === 'outage end'))
}

const MOST_STATES = 50

/**
 * Whether a column has states. `rows` says whether the other columns give lengths of incidents, make a log, or allow
 * either. With lengths, some state must plainly say up: otherwise `critical` and `warning` are severities.
 */
export function holdsStates(
  table: CsvTable,
  { index, name, sample }: Profile,
  rows: 'lengths' | 'log' | 'either',
  options: IncidentOptions,
): boolean {
  if (new Set(sample).size > MOST_STATES) return false
  const values = tallyOf(table, index).filter(([text]) => text !== '')
  if (values.length > MOST_STATES) return false
  const has = (pattern: RegExp) => values.some(([text]) => pattern.test(wordsOf(text)))
  if (options.down !== undefined) return values.some(([text]) => stateOf(text, name, options) === 'down')
  if (rows === 'lengths') return has(/^(?:up|online|operational|available)$/)
  const known = values.reduce((sum, [text, count]) => sum + (stateOf(text, name, options) === null ? 0 : count), 0)
  if (known <= table.rows.length / 2) return false
  if (rows === 'either') return has(/^(?:up|online|operational|available|ok|success|passed|pass|1|true|200)$/)
  return !values.every(([text]) => /^(?:critical|warning|error|normal|resolved|pending)$/.test(wordsOf(text)))
}

/** `OK` and `warning` are missing: in a list of incidents they are a status or a severity. */
export const SURELY_UP = /^(?:up|on|online|operational|available|healthy|running|alive|connected|reachable)$/

/** Whether a column of any name has words for up and for down, and little else. */
export function saysUpAndDown(table: CsvTable, { index, sample }: Profile, options: IncidentOptions): boolean {
  if (new Set(sample).size > MOST_STATES) return false
  const values = tallyOf(table, index)
  const known = values.reduce((sum, [text, count]) => sum + (text && stateOf(text, '', options) ? count : 0), 0)
  return (
    known > table.rows.length / 2 &&
    values.some(([text]) => SURELY_UP.test(wordsOf(text))) &&
    values.some(([text]) => stateOf(text, '', options) === 'down')
  )
}

/** More values than this are not states that a user would list. */
export const MOST_LISTED_STATES = 8

/**
 * The options that give a meaning to the unknown words in a certain column of states, if there are any. Most services are up most of the time, so of the unknown
 * words the one that lasts longest is taken as up. `--down` replaces the known words too, so it repeats them.
 */
export function downRemedies({ table }: Reading, { name, index }: Profile, spans: readonly RowSpan[]): Remedy[] {
  const times = new Map<string, number>()
  for (const { from, to, row } of spans) {
    const text = cellAt(table, row, index)
    times.set(text, (times.get(text) ?? 0) + to - from)
  }
  const texts = [...times].sort((a, b) => b[1] - a[1]).map(([text]) => text)
  const meanings = texts.map(text => stateOf(text, name, {}))
  const up = meanings.findIndex(meant => meant === 'up' || meant === null)
  const down = texts.filter((_, i) => meanings[i] === 'down' || (meanings[i] === null && i !== up))
  if (down.length === 0 || down.length > MOST_LISTED_STATES) return []
  return [{ flags: { stateColumn: name, down: down.join(',') }, when: say`if only ${listing(down, 'or')} means down` }]
}
