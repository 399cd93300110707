import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { HOUR, MINUTE } from '../../../src/base/units/index.js'
import { fake } from './fake-environment.js'

async function history(text: string, ...flags: string[]) {
  const machine = fake({ files: { 'a.csv': text } })
  const code = await main(['calc', 'history', 'a.csv', ...flags], machine.environment)
  return { code, out: machine.out().replaceAll('\n', ' '), err: machine.err().replace(/\n {2}(?!=)/g, ' ') }
}

async function json(text: string, ...flags: string[]) {
  const { out, err } = await history(text, ...flags, '--format', 'json')
  expect(err).toBe('')
  return JSON.parse(out)
}

/** The downtime and the time that counts. */
async function minutes(text: string, ...flags: string[]): Promise<number[]> {
  const { downtime, known } = await json(text, ...flags)
  return [downtime / MINUTE, known / MINUTE]
}

const OFFICE = ['--hours', 'Mon-Fri 09:00-17:00']
const PLANNED = ['--planned', 'Type=maintenance']
/** It begins on a Sunday, and has 21 weekdays. */
const JUNE = ['--from', '2025-06', '--to', '2025-07']
const JUNE_MINUTES = 30 * 1440

const INCIDENTS = `start,end,cause
2025-06-03 01:00,2025-06-03 04:00,backup
2025-06-04 16:40,2025-06-04 18:00,deploy
2025-06-13 16:55,2025-06-16 09:10,database
`

describe('service hours', () => {
  it('limit the downtime and the period, and say what they leave out', async () => {
    const answer = await json(INCIDENTS, ...OFFICE, '--target', '99%')
    expect(answer).toMatchObject({ known: 168 * HOUR, downtime: (20 + 5 + 10) * MINUTE, incidents: 2, outages: 2 })
    expect(answer.budget.allowed / MINUTE).toBeCloseTo(100.8, 9)
    expect(answer.months[0].partial).toBe(false)
    expect(answer.groups.map(group => [group.name, group.downtime / MINUTE])).toEqual([
      ['deploy', 20],
      ['database', 15],
    ])
    expect(answer.serviceTime).toMatchObject({ excludedIncidents: 1, excludedDowntime: (3 + 1 + 64) * HOUR })
    expect((await history(INCIDENTS, ...OFFICE)).out).toContain('(4080 min) of downtime, and 1 of 3 incidents')
  })

  it.each([
    [['22:00-02:00'], 60 + 3 * 240, 30 * 240],
    [['Fri 22:00-02:00'], 240, 4 * 240],
    [['Mon-Fri 09:00-12:00, 13:00-16:45; Sat 10:00-11:00'], 5 + 60 + 10, 21 * 405 + 4 * 60],
    [['Mon-Fri 09:00-13:00', 'Mon-Fri 12:00-17:00'], 35, 21 * 480],
    [['Mon-Fri 11:00-19:00 +02:00'], 35, 21 * 480],
    [['24/7'], 180 + 80 + 3855, JUNE_MINUTES],
  ])('may be %j', async (hours, down, counted) => {
    expect(await minutes(INCIDENTS, ...hours.flatMap(text => ['--hours', text]))).toEqual([down, counted])
  })

  it('follow the clocks of the zone, unless they have an offset', async () => {
    const text = 'start,minutes\n2025-03-28T07:30Z,20\n2025-03-31T07:30Z,10\n'
    const berlin = ['--zone', 'Europe/Berlin']
    expect(await minutes(text, ...berlin, ...OFFICE)).toEqual([10, 21 * 480])
    expect(await minutes(text, ...berlin, '--hours', 'Mon-Fri 07:00-15:00 UTC')).toEqual([30, 21 * 480])
  })

  it.each([
    ['2025-03-30', '2025-03-31', '00:00-06:00', 300],
    ['2025-03-30', '2025-03-31', '02:30-04:00', 60],
    ['2025-10-26', '2025-10-27', '00:00-06:00', 420],
    ['2025-10-26', '2025-10-27', '01:00-02:30', 120],
  ])('on %s, when the clocks change, to %s have of %s %i minutes', async (from, to, hours, counted) => {
    const flags = ['--zone', 'Europe/Berlin', '--from', from, '--to', to, '--hours', hours]
    expect(await minutes('start,end\n', ...flags)).toEqual([0, counted])
  })

  // The calendar repeats after 28 years. The US Office of Personnel Management derives its 2,087-hour divisor from these.
  it('give the published work hours of a year: 2,096 in 4 years, 2,088 in 17 and 2,080 in 7', async () => {
    const { months } = await json('start,end\n', '--from', '1990', '--to', '2018', ...OFFICE)
    const years = Array.from({ length: 28 }, (_, year) =>
      months.slice(12 * year, 12 * year + 12).reduce((sum, month) => sum + month.known / HOUR, 0),
    )
    expect([2096, 2088, 2080].map(hours => years.filter(total => total === hours).length)).toEqual([4, 17, 7])
  })

  it('warn of starts that may lack a time of day', async () => {
    const { out } = await history('start,minutes\n2025-06-03 00:00,30\n2025-06-04 10:00,5\n', ...OFFICE)
    expect(out).toContain('Starts at 00:00: 1 incident')
  })

  it('count an incident in the first month in which it has service time', async () => {
    const { months } = await json('start,end\n2025-05-31 10:00,2025-06-02 09:30\n', ...OFFICE)
    expect(months.map(month => [month.incidents, month.downtime / MINUTE])).toEqual([
      [0, 0],
      [1, 30],
    ])
  })

  it('apply to each series of a log, and to its gaps', async () => {
    const log = `time,host,state
2025-06-02 00:00,a,up
2025-06-02 00:00,b,up
2025-06-02 08:00,a,down
2025-06-02 08:30,b,down
2025-06-02 09:10,b,up
2025-06-02 10:00,a,up
2025-06-02 16:00,a,unknown
2025-06-02 16:00,b,unknown
2025-06-03 00:00,a,up
`
    const answer = await json(log, ...OFFICE)
    expect(answer).toMatchObject({ known: 7 * HOUR, downtime: HOUR, anySeriesUp: 1 - 10 / 420 })
    expect((await history(log, ...OFFICE)).out).toMatch(/no data +1h \(60 min\)/)
  })
})

const MAINTAINED = `Start,End,Type,Service
2025-06-10 16:00,2025-06-10 19:00,maintenance,api
2025-06-10 18:00,2025-06-10 20:00,Maintenance,web
2025-06-10 15:50,2025-06-10 20:15,incident,api
2025-06-10 17:00,2025-06-10 17:05,incident,web
`

describe('planned maintenance', () => {
  /** No column names a part, so each planned row excuses every incident. */
  const OF_ALL = MAINTAINED.replace('Service', 'Team')

  it('leaves the period once where rows overlap, and excuses only the time that it covers', async () => {
    const answer = await json(OF_ALL, ...PLANNED)
    expect(answer).toMatchObject({ downtime: 25 * MINUTE, known: (JUNE_MINUTES - 240) * MINUTE, incidents: 1 })
    expect(answer.serviceTime).toMatchObject({ planned: 4 * HOUR, plannedRows: 2, excludedIncidents: 1 })
  })

  it('is subtracted only within the service hours and the period', async () => {
    expect(await minutes(OF_ALL, ...PLANNED, ...OFFICE)).toEqual([10, 21 * 480 - 60])
    expect(await minutes(OF_ALL, ...PLANNED, '--from', '2025-06-10T19:30', '--to', '2025-06-11')).toEqual([15, 240])
  })

  it('follows a filter of another column, and says so', async () => {
    const flags = [...PLANNED, '--only', 'Service=api']
    expect(await minutes(MAINTAINED, ...flags)).toEqual([85, JUNE_MINUTES - 180])
    expect((await history(MAINTAINED, ...flags)).out).toContain('1 planned row. That time stays in the period')
  })

  it('stays where only incidents are chosen, by an option or by the type of ticket', async () => {
    const expected = [25, JUNE_MINUTES - 240]
    expect(await minutes(OF_ALL, ...PLANNED, '--only', 'type=incident')).toEqual(expected)
    expect(await minutes(OF_ALL.replace(/maintenance/gi, 'Change'), '--planned', 'Type=change')).toEqual(expected)
  })

  it('does not absorb an overrun with its id', async () => {
    const text = `Id,Start,End,Type
7,2025-06-10 16:00,2025-06-10 17:00,maintenance
7,2025-06-10 17:00,2025-06-10 17:20,overrun
`
    expect(await minutes(text, ...PLANNED)).toEqual([20, JUNE_MINUTES - 60])
  })

  it('does not hide the incidents of its day if rows have no time of day', async () => {
    const text = 'Date,Minutes,Type\n2025-06-10,120,maintenance\n2025-06-10,30,incident\n'
    expect(await minutes(text, ...PLANNED)).toEqual([30, JUNE_MINUTES - 120])
  })

  it('is a gap of its own series in a log', async () => {
    const log = `time,host,state
2025-06-02 00:00,a,up
2025-06-02 00:00,b,up
2025-06-02 01:00,a,patching
2025-06-02 01:10,b,down
2025-06-02 01:30,b,up
2025-06-02 02:00,a,up
2025-06-02 10:00,a,up
`
    const planned = ['--planned', 'state=patching']
    expect(await minutes(log, ...planned)).toEqual([20, 600])
    const alone = await json(log, ...planned, '--only', 'host=a')
    expect(alone).toMatchObject({ known: 9 * HOUR, serviceTime: { planned: HOUR } })
  })

  it('is proposed for a file that has some, and changes nothing unless it is named', async () => {
    expect((await history(MAINTAINED)).out).toContain('`--planned Type=maintenance` takes it out')
    expect(await json(MAINTAINED)).not.toHaveProperty('serviceTime')
  })
})

it.each([
  [INCIDENTS, ['--hours', 'Mon-Fri 9-5'], 'write `Mon-Fri 09:00-17:00`'],
  [INCIDENTS, ['--hours', 'Mon-Fri 09:00-17:00 Europe/Berlin'], 'the time zone belongs in --zone'],
  [INCIDENTS, [...OFFICE, '--from', '2025-06-07', '--to', '2025-06-09'], 'leave no time of the period'],
  ['date,minutes\n2025-06-10,30\n', OFFICE, 'has no times of day'],
  ['start (s),end (s)\n10,30\n', OFFICE, 'has no dates'],
  [MAINTAINED, ['--planned', 'maintenance'], 'such as Type=maintenance'],
  [MAINTAINED, ['--planned', 'Type=maintenace'], 'did you mean `maintenance`'],
  [MAINTAINED, ['--planned', 'Kind=maintenance'], 'Kind'],
  [
    `${MAINTAINED}2025-06-01 10:00,,maintenance,api\n`,
    [...PLANNED, ...JUNE],
    'row 6 of `a.csv` is planned, but has no end',
  ],
])('refuses what it cannot count (%#)', async (text, flags, reason) => {
  const { code, err } = await history(text, ...flags)
  expect(err).toContain(reason)
  expect(code).toBe(2)
})
