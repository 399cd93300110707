import { readMoment } from '../csv/index.js'
import { say, words } from '../diagnostics/index.js'
import { SECOND } from '../units/index.js'
import { rankOf } from './column-names.js'
import type { IncidentOptions } from './incident-list.js'
import { addNote, counted, MOST_ROWS, refuse, type Source, tableOf } from './reading.js'
import { fitsWildcard, stateOf } from './states.js'

function linesOf(text: string, file: string): string[] {
  const lines = text.split(/\r\n?|\n/, MOST_ROWS + 2)
  return lines.length > MOST_ROWS + 1 ? refuse('S136', say`${file} has more than ${MOST_ROWS} rows`) : lines
}

const NAGIOS_LINE = /^\[(\d{9,10})(?:\.\d+)?\] (.*)/
const NAGIOS_STATE = /^(?:(?:CURRENT|INITIAL) (HOST|SERVICE) STATE|(HOST|SERVICE) ALERT): (.*)/

/** The hard states in a log of Nagios, Icinga or Naemon; null for another text. */
export function nagiosSource(text: string, file: string): Source | null {
  if (!NAGIOS_LINE.test(text.slice(0, 200).trimStart()) || !/\] (?:\w+ )?(?:HOST|SERVICE) (?:STATE|ALERT): /.test(text))
    return null
  const rows: string[][] = []
  const lines: number[] = []
  let lastRecord = 0
  let soft = 0
  for (const [i, line] of linesOf(text, file).entries()) {
    const [, time, entry = ''] = NAGIOS_LINE.exec(line.trim()) ?? []
    if (time !== undefined) lastRecord = Math.max(lastRecord, Number(time) * SECOND)
    const found = NAGIOS_STATE.exec(entry)
    if (found === null) continue
    const kind = (found[1] ?? found[2]).toLowerCase()
    const [host, ...rest] = found[3].split(';')
    const [service, state = '', type, , ...output] = kind === 'host' ? ['', ...rest] : rest
    if (type === 'SOFT' && state !== 'UP' && state !== 'OK') {
      soft++
    } else {
      rows.push([time, kind, host, service, state, output.join(';')])
      lines.push(i + 1)
    }
  }
  const notes: string[] = []
  if (soft > 0) addNote({ notes }, say`Left out: ${counted(soft, 'soft state')}. An outage begins with its hard state.`)
  if (text.includes(' DOWNTIME ALERT: ')) addNote({ notes }, words('Outages in scheduled downtime count like others.'))
  if (rows.some(row => row[1] !== rows[0][1]))
    addNote({ notes }, say`Hosts and services both count; ${'--only kind=host'} keeps the hosts.`)
  return {
    format: 'Nagios log',
    table: tableOf(file, ['time', 'kind', 'host', 'service', 'state', 'message'], rows, lines),
    notes,
    lastRecord,
  }
}

const STATE_WORD =
  /^(?:up|down|online|offline|ok|critical|reachable|unreachable|connected|disconnected|failed|fail|recovered|restored)$/i
const FILLER =
  /^(?:is|was|went|goes|has|came|now|back|again|still|status|state|to|changed|info|warn|warning|error|debug|notice|alert|[-=>|]*)$/i

/** The time, name and state in a line such as `2025-01-03 10:00:00 web-1 is DOWN`; null if it lacks time or state. */
function entryOf(line: string, down: readonly string[]): string[] | null {
  const parts = line
    .trim()
    .split(/ +/, 40)
    .map(part => part.replace(/^[[(]+|[\]):,.!]{1,3}$/g, ''))
  const at = parts.findIndex(
    (part, i) => i > 0 && (STATE_WORD.test(part) || down.some(one => one === part || fitsWildcard(part, one))),
  )
  for (let count = at; count > 0; count--) {
    const time = parts.slice(0, count).join(' ')
    if (readMoment(time, local => local).length === 0) continue
    const before = parts.slice(count, at)
    const isDenied = before.some(part => /^not$/i.test(part))
    const name = before.filter(part => !FILLER.test(part) && !/^not$/i.test(part)).join(' ')
    return [time, name, isDenied ? `not ${parts[at]}` : parts[at]]
  }
  return null
}

/** Whether a line is a header such as `start end status`. */
function namesLength(line: string): boolean {
  const names = line.split(/\s+/).filter(name => !STATE_WORD.test(name))
  const has = (role: 'start' | 'time' | 'end' | 'duration'): boolean =>
    names.some(name => rankOf(role, name) < Infinity)
  return !/\d/.test(line) && (has('start') || has('time')) && (has('end') || has('duration'))
}

/** A text without separators, most of whose lines have a time and then a word such as up or down; null for another. */
export function plainLogSource(text: string, file: string, { down = [] }: IncidentOptions): Source | null {
  const first = text
    .slice(0, 4000)
    .split(/[\r\n]+/)
    .filter(line => line.trim() !== '' && !line.startsWith('#'))
    .slice(0, 20)
  // With a second time, or below the name of an end or a duration, the lines are a table of incidents and their status.
  const entries = first.map(line => entryOf(line, down))
  const logged = entries.filter(entry => entry !== null && !/^\d+[-/:]\d/.test(entry[1]))
  if (logged.length <= first.length / 2 || first.slice(0, entries.findIndex(Boolean)).some(namesLength)) return null
  const rows: string[][] = []
  const lines: number[] = []
  let others = 0
  let unknownLine: number | null = null
  for (const [i, line] of linesOf(text, file).entries()) {
    const entry = entryOf(line, down)
    if (entry !== null) {
      rows.push(entry)
      lines.push(i + 1)
    } else if (line.trim() !== '') {
      others++
      if (/^[^#]*\d:\d\d/.test(line)) unknownLine ??= i + 1
    }
  }
  if (unknownLine !== null && down.length === 0 && rows.every(([, , state]) => stateOf(state, '', {}) === 'up')) {
    refuse(
      'S144',
      say`no line of ${file} says down, but line ${words(`${unknownLine}`)} has a time and no known state`,
      say`list the words that mean down with ${'--down'}`,
    )
  }
  const notes: string[] = []
  if (others > 0) addNote({ notes }, say`Left out: ${counted(others, 'line')} without a time and a state.`)
  // If no name ever changes its state, the words before the state are prose.
  const states = new Map<string, string>()
  const hasNames = rows.some(
    ([, name, state]) => name !== '' && (states.get(name) ?? (states.set(name, state) && state)) !== state,
  )
  const table = hasNames
    ? tableOf(file, ['time', 'name', 'state'], rows, lines)
    : tableOf(
        file,
        ['time', 'state'],
        rows.map(([time, , state]) => [time, state]),
        lines,
      )
  return { format: 'log', table, notes }
}
