import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { listOf, read } from './support.js'

it.each([
  ['time,state / 30,up / 10,down / 20,up / 40,down / 45,up', '10+10 40+5'],
  // Of two rows with one time the lower is the later, unless the newest row is on top.
  ['time,state / 10,down / 10,up / 20,up', '10+0'],
  ['time,state / 20,up / 10,down / 10,up', '10+10'],
  ['time,state / 10,down / 10,up', '10+0'],
  ['time,state / 10,down / 15,unknown / 20,down / 30,up', '10+5… 20+10'],
  ['time,state / 10,down / 15,unknown / 15,down / 30,up', '10+20'],
  ['time,state / 10,down / ,up / 30,up', 'S138'],
  ['time,state / 10,down / soon,up / 30,up', 'S138'],
  ['time,status,msg,ping / 10,0 / 15,2 / 20,0 / 25,3 / 30,1', '10+5 20+5…'],
  ['time,up / 10,0 / 15,2 / 30,1', 'S138'],
  ['time,up / 10,1 / 15,-1 / 30,1', 'S138'],
  ['time,state / 10,ok / 15,❌ / 30,ok', 'S138'],
  ['time,state / 10,down / 15,- / 30,up', '10+5…'],
  ['time,state / 10,firing / 15,resolved', '10+5'],
  // An end leaves a gap before the next row. A duration is rounded, so it counts only in the last row.
  ['start,end,state / 10,15,down / 20,30,up', '10+5'],
  ['start,end,state / 10,15,down / 2,10,up', '10+5…'],
  ['start,end,state / 10,25,down / 20,30,up', '10+10'],
  ['time,state,seconds / 10,down,9 / 20,up,10 / 30,down,4', '10+10 30+4…'],
  ['time,state,duration / 20,up,10s / 30,down,4s', '30+4…'],
  ['time,state,duration / 20,up,10 / 30,down,4', '30+0…'],
  ['time,host,service,state / 10,a,x,down / 15,a,y,up / 17,b,x,up / 20,a,x,up', '10+10'],
  ['time,host,state / 10,a,down / 15,b,up / 20,a,up', '10+10'],
])('reads the log %j as %j', (text, expected) => {
  expect(read(text)).toBe(expected)
})

it('tells one symbol from another', () => {
  expect(read('time,state / 10,✅ / 15,❌ / 30,✅', { down: ['❌'] })).toBe('15+15')
})

it('ends an outage of Nagios with a soft recovery, but begins none with a soft failure', () => {
  const alerts = ['DOWN;SOFT', 'DOWN;HARD', 'UP;SOFT', 'UP;HARD']
  expect(read(alerts.map((one, i) => `[17000000${i}0] HOST ALERT: a;${one};1;x`).join('\n'))).toBe('1700000010+10')
})

/** A range query with series such as `0=1 10=0`, which are times and values. */
function range(...series) {
  const values = text => text.split(' ').map(one => [Number(one.split('=')[0]), one.split('=')[1]])
  const result = series.map((text, i) => ({ metric: { instance: `${i}` }, values: values(text) }))
  return JSON.stringify({ data: { resultType: 'matrix', result } })
}

it.each([
  // A sample that is more than one and a half steps late follows a gap.
  [['0=1 10=1 20=0 35=1 45=1'], '20+15'],
  [['0=1 10=1 20=0 36=1 46=1'], '20+10…'],
  [['20=1 0=1 10=0 10=0 10=0'], '10+10'],
  // Series on one grid share its step. Others have their own, if they have two samples.
  [['3=1 13=1', '3=0 23=1'], '3+10…'],
  [['3=1 13=1', '4=0 24=1'], '4+20'],
  [['3=1 13=1', '4=0'], '4+10…'],
  [['-1=0 9=1'], 'S142'],
  [['8999999998=0 8999999999=1'], '8999999998+1'],
  [['8999999999=0 9000000000=1'], 'S142'],
])('reads the samples %j as %j', (series, expected) => {
  expect(read(range(...series))).toBe(expected)
})

describe('a pause in a log of checks', () => {
  /** Rows from `start` on, ten seconds apart; `d` is down. */
  const checks = (start: number, states: string, step = 10, more = ''): string[] =>
    [...states].map((state, i) => `${start + i * step},${state === 'd' ? 'down' : 'up'}${more}`)
  const known = (rows: readonly string[], header = 'time,state'): string =>
    listOf([header, ...rows].join('\n'))
      .series.map(one => one.known.map(({ from, to }) => `${from / SECOND}-${to / SECOND}`).join(' '))
      .join('; ')
  const ten = 'uuuuuduuuu'

  it.each([
    ['five intervals are held', [...checks(0, ten), ...checks(140, ten)], '0-240'],
    ['more are unknown', [...checks(0, ten), ...checks(141, ten)], '0-100 141-241'],
    ['after the first check', [...checks(0, 'u'), ...checks(900, ten)], '0-10 900-1000'],
    [
      'around lone checks',
      [...checks(0, ten), ...checks(1000, 'uuu', 1000), ...checks(4000, ten)],
      '0-100 1000-1010 2000-2010 3000-3010 4000-4100',
    ],
    ['a longer interval is no pause', [...checks(0, ten.repeat(9)), ...checks(1000, ten, 100)], '0-2000'],
    [
      'checks of three rows',
      [0, 100, 200, 300, 400, 5000, 5100, 5200].flatMap(at => checks(at, 'uuu', 1)),
      '0-500 5000-5300',
    ],
    ['changes that flap', [...checks(0, 'ududududu'), ...checks(900, 'du')], '0-Infinity'],
    ['only failures are repeated', [...checks(0, 'ddddddddu'), ...checks(900, 'ddddddddu')], '0-Infinity'],
    [
      'old changes before recent checks',
      [...checks(0, 'ududududu', 1000), ...checks(20_000, ten.repeat(9))],
      '0-20900',
    ],
  ])('%s', (_, rows, expected) => {
    expect(known(rows)).toBe(expected)
  })

  it('ends an outage, and is said', () => {
    const text = ['time,state', ...checks(0, 'uuuuud'), ...checks(660, ten)].join('\n')
    expect(read(text)).toBe('50+10… 710+10')
    expect(listOf(text).notes.join()).toContain('pause for 10m after row 7')
  })

  it('is found in a series that ends early, and in a column for each series', () => {
    const hosts = [...checks(0, ten, 10, ',a'), ...checks(0, ten.repeat(3), 10, ',b')]
    expect(known(hosts, 'time,state,host')).toBe('0-100; 0-300')
    const wide = [...checks(0, ten, 10, ',up'), ...checks(900, ten, 10, ',down')]
    expect(known(wide, 'time,web,db')).toBe('0-100 900-1000; 0-100 900-1000')
  })
})

it('takes `*` in the states that mean down', () => {
  const log = 'time,message / 10,Fine / 20,Site is slow / 25,Site is gone / 30,Fine'
  expect(read(log, { down: ['site is*'] })).toBe('20+10')
  expect(read(range('0=200 10=503 20=200'), { down: ['5*'] })).toBe('10+10')
  expect(read('time,state / 10,ok / 15,* / 30,ok', { down: ['*'] })).toBe('15+15')
})
