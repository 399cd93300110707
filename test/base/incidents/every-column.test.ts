import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { DAY, HOUR, MINUTE } from '../../../src/base/units/index.js'
import { fake } from '../../app/cli/fake-environment.js'

/** The JSON of an answer, or the text of a refusal. */
async function calc(form, lines, flags = '', more = {}) {
  const on = fake({ files: { 'a.csv': lines.join('\n') } })
  const args = ['calc', form, 'a.csv', '--format', 'json', ...flags.split(' ').filter(Boolean)]
  const code = await main(args, { ...on.environment, ...more })
  return code === 2 ? on.err().replace(/\s+/g, ' ') : JSON.parse(on.out())
}

const at = minutes => new Date(Date.UTC(2025, 2, 3) + minutes * 60_000).toISOString()
const times = (count, row) => Array.from({ length: count }, (_, i) => row(i)).flat()
const state = isDown => (isDown ? 'down' : 'up')
const minutesDown = async (lines, flags = '') => (await calc('history', lines, flags)).downtime / MINUTE
const meanOf = ({ samples }) => samples[0].fits.find(fit => fit.distribution === 'exponential').mean

describe('the series of a log', () => {
  const checks = (offset, from, to) =>
    times(24, i => [`${at(10 * i)},a,${state(i >= from && i < to)}`, `${at(10 * i + offset)},b,up`])

  it.each([
    ['time,endpoint,status', 0.1, 16, 120],
    ['time,ip,status', 5, 16, 120],
    ['', 0.1, 16, 120],
    ['time,app,status', 0, 5, 10],
  ])('are found under the header %j, with checks %d minutes apart', async (header, offset, to, minutes) => {
    expect(await minutesDown([header, ...checks(offset, 4, to)])).toBe(minutes)
  })

  it('are found in a log of changes, and within named ones', async () => {
    const changes = [`${at(0)},a,down`, `${at(5)},b,down`, `${at(10)},a,up`, `${at(30)},b,up`]
    expect(await minutesDown(['time,thing,status', ...changes])).toBe(30)
    expect(await minutesDown(['host,time,port,status', ...checks(1, 4, 16).map(row => `h,${row}`)])).toBe(120)
  })

  it.each([
    ['probes that take turns', i => ['London', 'Paris', 'Oslo'][i % 3]],
    ['a message', i => (i >= 10 && i < 20 ? 'no answer' : 'fine')],
    ['blocks of time', i => (i < 15 ? 'Monday' : 'Tuesday')],
    ['a latency', i => 20 + ((i * 7) % 5)],
  ])('are not %s', async (_, cell) => {
    const answer = await calc('history', [
      'time,x,status',
      ...times(40, i => `${at(i)},${cell(i)},${state(i >= 10 && i < 20)}`),
    ])
    expect([answer.downtime / MINUTE, answer.reading.unused]).toEqual([10, ['x']])
  })

  it('are asked for where the cells allow both readings', async () => {
    const lines = ['time,x,status', ...checks(5, 4, 5)]
    expect(await calc('history', lines)).toMatch(/S144.*add `--by x` = help: [^=]*add `--ignore x` $/)
    expect([await minutesDown(lines, '--by x'), await minutesDown(lines, '--ignore x')]).toEqual([10, 5])
  })
})

describe('rows that are not incidents', () => {
  const spans = (up, down) => [
    'begin,end,mode',
    ...[
      [0, 1000, up],
      [1000, 1030, down],
      [1030, 3000, up],
      [3000, 3010, down],
      [3010, 4000, up],
    ].map(([from, to, mode]) => `${at(from)},${at(to)},${mode}`),
  ]

  it('are found by words for up and down in any column', async () => {
    expect(await minutesDown(spans('Running', 'Stopped'))).toBe(40)
    expect(await minutesDown([`Up,${at(0)},10h`, `Down,${at(600)},30m`, `Up,${at(630)},10h`])).toBe(30)
  })

  it('are suspected where rows leave no gap', async () => {
    expect(await calc('history', spans('A', 'B'))).toMatch(/S144.*without a gap; does `mode`.*--state-column/)
    expect(await minutesDown(spans('A', 'B'), '--state-column mode --down B')).toBe(40)
    expect(await minutesDown(spans('A', 'B'), '--ignore mode')).toBe(4000)
  })

  it.each(['incident_id', 'ref'])('are steps of one incident if they share their %s', async name => {
    const steps = times(9, i => {
      const start = 1000 * Math.floor(i / 3) + 10 * (i % 3)
      return `k${Math.floor(i / 3)},${at(start)},${at(start + 10)},${['seen', 'known', 'mended'][i % 3]}`
    })
    const { incidents, mttr } = await calc('history', [`${name},start,end,step`, ...steps])
    expect([incidents, mttr]).toEqual([3, 30 * MINUTE])
  })
})

describe('columns beside lifetimes', () => {
  it.each(['failures', 'units', 'k'])('may be counts under the name %s', async name => {
    const lines = [`hours,${name}`, '100,6', '200,3', '800,1']
    expect(await calc('fit', lines)).toMatch(new RegExp(`S144.*--count-column ${name}.*10 ended`))
    expect(meanOf(await calc('fit', lines, `--count-column ${name}`)) / HOUR).toBeCloseTo(200)
    expect(meanOf(await calc('fit', lines, `--ignore ${name}`)) / HOUR).toBeCloseTo(1100 / 3)
  })

  it('are listed if nothing shows that they matter', async () => {
    const { unused, notes } = await calc('fit', ['hours,rack,model', '300,4,a', '100,2,b', '200,4,a', '50,7,b'])
    expect(unused).toEqual(['rack', 'model'])
    expect(notes).toContain('Columns that were not used: `rack` and `model`.')
  })

  it('may name a part whose ages the rows are', async () => {
    const ages = ['p,10,1', 'p,40,1', 'p,90,0', 'q,30,1', 'q,90,0']
    expect(meanOf(await calc('fit', ['serial,days,status', ...ages])) / DAY).toBeCloseTo(180 / 3)
    const lines = ['pump,days,status', ...ages]
    expect(await calc('fit', lines)).toMatch(/S144.*--by pump/)
    expect(meanOf(await calc('fit', lines, '--by pump')) / DAY).toBeCloseTo(180 / 3)
    expect(meanOf(await calc('fit', lines, '--ignore pump')) / DAY).toBeCloseTo(260 / 3)
  })
})

describe('a value that no row has', () => {
  const lines = ['start,end,impact', `${at(0)},${at(5)},minor`, `${at(60)},${at(70)},critical`]

  it('is refused if it is a slip, and otherwise named', async () => {
    expect(await calc('history', lines, '--only impact=minor,critcal')).toContain('did you mean `critical`?')
    expect((await calc('history', lines, '--only impact=major,critical')).notes.join()).toContain('No row has `major`')
    const log = ['time,state', `${at(0)},green`, `${at(5)},red`, `${at(9)},green`]
    expect(await calc('history', log, '--down rde')).toContain('`state` has `green` and `red`')
    expect(await calc('history', log, '--state-column state --down rde')).toContain('did you mean `red`?')
    expect((await calc('history', log, '--down red,black')).notes.join()).toContain('No row has `black`')
  })
})

it('suggests the rarer state as down, and doubts a service that is mostly down', async () => {
  const log = ['time,result', ...times(10, i => `${at(i)},${i === 4 ? 'False' : 'True'}`)]
  expect(await calc('history', log, '--state-column result')).toContain('--down False')
  expect((await calc('history', log, '--down True')).notes[0]).toContain('More than half')
})

it('counts failures at one moment in the observed mean', async () => {
  const { yaml } = await calc('fit', ['start', ...times(10, i => [at(60 * i * i), at(60 * i * i)])])
  expect(yaml).toMatch(/^mtbf: .*mean: 4\.263h/)
})

it.each([
  [['disk,age,status', 'a,n/a,failed', 'b,10h,failed', 'c,30h,failed']],
  [['disk,age,status', 'a,,failed', 'b,10h,failed', 'c,30h,failed']],
  [['a,n/a,failed', 'b,10h,failed', 'c,30h,failed']],
])('does not take a row without a value as the header: %j', async lines => {
  const answer = await calc('fit', lines)
  expect([meanOf(answer) / HOUR, answer.notes.join()]).toEqual([20, expect.stringContaining('1 row without a value')])
})

it('names the cause of a time that is too large or too early', async () => {
  expect(await calc('fit', ['hours', '1', '1e308'])).toContain('`1e308`')
  expect(await calc('history', ['start,duration', '1920-01-01 00:00,5m', `${at(0)},5m`])).toContain('before 1970')
})

it('refuses a file beyond the memory', async () => {
  const lines = ['hours', ...times(5000, i => `${i + 1}`)]
  expect(await calc('fit', lines, '', { heapLimit: () => 2 ** 20 })).toContain('--max-old-space-size')
})
