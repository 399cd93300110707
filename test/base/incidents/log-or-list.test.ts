import { describe, expect, it } from 'vitest'
import { MINUTE } from '../../../src/base/units/index.js'
import { listOf } from './support.js'

const at = (minutes: number) => new Date(Date.UTC(2025, 2, 3) + Math.round(minutes * 60_000)).toISOString()

/** A table of rows such as `0-60 up`, which are minutes and a state. */
const table = (rows: string, header = 'start,end,status') =>
  [
    header,
    ...rows.split(', ').map(row => {
      const [, from, to, state] = /^([\d.]+)-([\d.]*) (.*)$/.exec(row)
      const end = header.includes('end') ? at(Number(to)) : `${Number(to) - Number(from)}`
      return `${at(Number(from))},${to === '' ? '' : end},${state}`
    }),
  ].join('\n')

/** The kind of the file and the minutes of its incidents, or the code of the refusal. */
function read(text: string, options = {}) {
  const list = listOf(text, options)
  return 'code' in list ? list.code : [list.kind, ...list.incidents.map(({ duration }) => duration / MINUTE)].join(' ')
}

const sparse = (first: string, last = first) => `0-60 ${first}, 5000-5120 ${first}, 9000-9030 ${last}`

describe('incidents with the status of today', () => {
  it.each([
    ['start,end,status', 'operational', 'operational'],
    ['begin,end,current state', 'Online', 'Offline'],
    ['start,end,health', 'up', 'glitch'],
    ['start,end,app', 'running', 'stopped'],
    ['start,minutes,status', 'available', 'major outage'],
    ['date,duration_min,result', 'OK', 'OK'],
  ])('all count under %s with %s and %s', (header, first, last) => {
    const text = table(sparse(first, last), header)
    expect(read(text)).toBe('incidents 60 120 30')
    expect(listOf(text).notes.join()).toContain('Every row counts as an incident')
  })

  it('all count in JSON, and between spaces', () => {
    const record = { begin: at(0), end: at(90), last_update: { status: 'AVAILABLE' } }
    expect(read(JSON.stringify([record]))).toBe('incidents 90')
    expect(read(table(sparse('ok')).replaceAll(',', ' '))).toBe('incidents 60 120 30')
    expect(read(table(sparse('up'), 'start,minutes,status').replaceAll(',', ' '))).toBe('incidents 60 120 30')
    expect(read(`${at(0)} ${at(60)} ok / ${at(900)} ${at(905)} ok`, { endColumn: '2' })).toBe('incidents 60 5')
  })

  it('need a unit for their durations, and an end', () => {
    expect(read(table(sparse('up'), 'start,duration,status'))).toBe('S140')
    expect(read(table('0-60 operational, 5000- operational, 9000-9030 operational'))).toBe('S138')
  })

  it('are a log only if the options find an outage in it', () => {
    expect(read(table(sparse('up')), { stateColumn: 'status' })).toBe('S145')
    expect(read(table(sparse('up')), { down: ['red'] })).toBe('incidents 60 120 30')
    expect(read(table(sparse('up', 'down')), { stateColumn: 'status' })).toBe('states 30')
    expect(read(table(sparse('up', 'red')), { down: ['red'] })).toBe('states 30')
  })
})

it.each([
  // Rows that follow each other, to the minute. Without an outage they must cover 12 hours.
  ['0-60 up, 61-70 down, 70-90 up, 9000-9010 up', 'states 9'],
  ['0-60 up, 62-70 down, 70-90 up, 9000-9010 up', 'incidents 60 8 20 10'],
  ['0-300 up, 300-720 up', 'states'],
  ['0-300 up, 300-719 up', 'incidents 300 419'],
  // After a long row, the next may be a hundredth late, but at most an hour.
  ['0-9000 up, 9060-9100 up', 'states'],
  ['0-9000 up, 9061-9100 up', 'S144'],
  // Rows with gaps that cover half of their time, and do not overlap.
  ['0-30 up, 80-100 down', 'states 20'],
  ['0-30 up, 81-100 down', 'incidents 30 19'],
  ['0-60 up, 50-100 down', 'incidents 60 50'],
  // Long rows that cover a quarter of their time may be either.
  ['0-360 up, 2520-2880 up', 'S144'],
  ['0-360 up, 2521-2881 up', 'incidents 360 360'],
  // The states of one thing never overlap. Rows that cover all time may be those of several.
  ['0-420 up, 60-480 up, 1200-1620 up', 'incidents 420 420 420'],
  ['0-1000 up, 0-1000 up', 'S144'],
  // Without any end, only an outage shows that the rows are states.
  ['0- up, 900- up', 'S144'],
  // Checks are short, or regular and frequent.
  ['0-0.16 up, 500-500.16 up', 'states'],
  ['0-0.25 up, 500-500.25 up', 'incidents 0.25 0.25'],
  ['0-1 up, 15-16 up, 30-31 up, 45-46 up', 'states'],
  ['0-1 up, 16-17 up, 32-33 up, 48-49 up', 'incidents 1 1 1 1'],
  ['0-1 up, 15-16 up, 30-31 up', 'incidents 1 1 1'],
  // Only outages have ends in this log, and only the latest incident is open in that list.
  ['0- up, 500-510 down, 510- up', 'states 10'],
  ['0-10 up, 500-510 up, 9000- down', 'incidents 10 10 0'],
])('reads the rows %s as %s', (rows, expected) => {
  expect(read(table(rows))).toBe(expected)
})

it('takes the status of the last update for no state, however much time the incidents cover', () => {
  const rows = '0-420 AVAILABLE, 500-920 SERVICE_DISRUPTION, 1000-1420 AVAILABLE'
  expect(read(table(rows, 'begin,end,most_recent_update.status'))).toBe('incidents 420 420 420')
})

it('takes a downtime in every row for that of the row, whatever its status says', () => {
  expect(read(table(sparse('success'), 'time,downtime_minutes,result'))).toBe('incidents 60 120 30')
  expect(read(table('0-0 up, 1440-1470 down, 2880-2880 up', 'time,downtime_minutes,status'))).toBe('incidents 30')
})

it('reads the results of rare jobs as a log', () => {
  expect(read(table(sparse('success'), 'time,minutes,result'))).toBe('states')
  expect(read(table(sparse('ok', 'failed'), 'time,minutes,result'))).toBe('states 30')
})

describe('a log without failures', () => {
  const log = table('0-1000 up, 1000-1030 maintenance, 1030-3000 up')

  it.each([{}, { stateColumn: 'status' }, { down: ['down'] }])('says how many rows are left out with %j', options => {
    expect(read(log, options)).toBe('states')
    expect(listOf(log, options).notes.join()).toMatch(/2 rows in which it is up, and 1 row without a known state/)
  })

  it('stays one where a filter leaves gaps, or the column is named', () => {
    const filters = [{ column: 'status', values: ['down'], keep: false }]
    expect(read(table('0-60 up, 60-5000 down, 5000-5060 up'), { filters })).toBe('states')
    expect(read(table('0-50000 up'), { stateColumn: 'status' })).toBe('states')
  })
})

it('gives no 100% beside a second time under an unknown name, unless the rows are checks', () => {
  const list = table(sparse('operational')).replace('start,end', 'start,wieder_da')
  expect(read(list)).toBe('S144')
  expect(read(list, { endColumn: 'wieder_da' })).toBe('incidents 60 120 30')
  expect(read(list, { ignore: ['wieder_da'] })).toBe('states')
  const log = table('0-0.05 up, 60-60.05 up, 120-120.05 up, 180-180.05 up').replace('start,end', 'start,received')
  expect(read(log)).toBe('states')
})
