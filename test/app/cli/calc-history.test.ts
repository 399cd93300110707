import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { HOUR, MINUTE } from '../../../src/base/units/index.js'
import { fake } from './fake-environment.js'

async function history(text, ...flags) {
  const on = fake({ files: { 'a.csv': text } })
  const code = await main(['calc', 'history', 'a.csv', ...flags], on.environment)
  return { code, out: on.out(), err: on.err().replace(/\n {2}(?!=)/g, ' ') }
}

async function json(text, ...flags) {
  const { out, err } = await history(text, ...flags, '--format', 'json')
  expect(err).toBe('')
  return JSON.parse(out)
}

const minutes = answer => Object.fromEntries(answer.months.map(({ month, downtime }) => [month, downtime / MINUTE]))

const YEAR = `Start,End,Cause,Impact
2025-01-07 09:00,2025-01-07 09:30,deploy,major
2025-01-07 09:20,2025-01-07 10:00,database,minor
2025-01-31 23:50,2025-02-01 00:20,deploy,minor
2025-04-10 12:00,2025-04-10 12:20,database,minor
`

describe('nines calc history', () => {
  it('counts overlaps once, splits incidents between months, and lists quiet months', async () => {
    const answer = await json(YEAR)
    expect(minutes(answer)).toEqual({ '2025-01': 70, '2025-02': 20, '2025-03': 0, '2025-04': 20 })
    expect(answer.months[0].availability).toBeCloseTo(1 - 70 / 44_640, 14)
    expect(answer).toMatchObject({ incidents: 4, outages: 3, mttr: 30 * MINUTE, downtime: 110 * MINUTE })
    expect(answer.meanUp).toBe(((120 * 1440 - 110) * MINUTE) / 3)
    expect(answer.months.map(month => month.mayBePartial)).toEqual([true, false, false, true])
  })

  it('gives the budget of the period and of each month, and what spent it', async () => {
    const answer = await json(YEAR, '--target', '99.9%')
    expect(answer.budget.left / MINUTE).toBeCloseTo(172.8 - 110, 9)
    expect(answer.months[0].budgetLeft / MINUTE).toBeCloseTo(44.64 - 70, 9)
    expect(answer.groups.map(({ name, downtime }) => [name, downtime / MINUTE])).toEqual([
      ['database', 60],
      ['deploy', 60],
    ])
    expect(answer.largest[0]).toMatchObject({ start: '2025-01-07T09:20:00Z', row: 3 })
    const { out } = await history(YEAR, '--target', '99.9%')
    expect(out).toContain('99.9%, met; 1 of 4 months over the budget')
    expect(out.replaceAll('\n', ' ')).toMatch(/whatever its `Impact`.*upper bound/)
  })

  it('cuts incidents at the ends of the period, and marks partial months', async () => {
    const answer = await json(YEAR, '--from', '2025-01-07T09:45', '--to', '2025-03')
    expect(minutes(answer)).toEqual({ '2025-01': 25, '2025-02': 20 })
    expect(answer.months.map(month => month.partial)).toEqual([true, false])
  })

  it('keeps the period and the order of dates of the whole file when rows are filtered', async () => {
    expect(minutes(await json(YEAR, '--only', 'impact=MAJ*'))).toEqual({
      '2025-01': 30,
      '2025-02': 0,
      '2025-03': 0,
      '2025-04': 0,
    })
    const text = 'start,minutes,cause\n01/02/2025 10:00,5,a\n13/02/2025 10:00,7,b\n'
    expect(minutes(await json(text, '--except', 'cause=b'))).toEqual({ '2025-02': 5 })
  })

  it('counts an open incident to the last time in the file or to `--to`, and not in the MTTR', async () => {
    const text = `${YEAR}2025-04-30 20:00,,power,major\n`
    const answer = await json(text, '--target', '99%')
    expect(answer).toMatchObject({ open: 1, downtime: 110 * MINUTE, mttr: 30 * MINUTE, to: '2025-04-30T20:00:00Z' })
    expect(answer.budget.verdict).toBe('unknown')
    const stated = await json(text, '--to', '2025-04-30 21:00', '--target', '99%')
    expect(stated).toMatchObject({ downtime: 170 * MINUTE, budget: { verdict: 'pass' } })
    expect((await json(text, '--skip-open')).downtime).toBe(110 * MINUTE)
  })

  it.each(['--planned Type=maintenance', '--except Type=maintenance', '--only Type=outage', '--by Type'])(
    'does not take announced maintenance as time that has passed, with %s',
    async flags => {
      const text = `Start,End,Type
2025-01-02 09:00,,outage
2025-01-02 10:00,2025-01-02 10:30,outage
2025-06-01 02:00,2025-06-01 02:10,maintenance
`
      expect(await json(text, ...flags.split(' '))).toMatchObject({ downtime: 90 * MINUTE })
      const closed = text.replace('09:00,,', '09:00,2025-01-02 09:05,')
      expect((await json(closed, ...flags.split(' '), '--target', '99.9%')).budget.verdict).toBe('unknown')
    },
  )

  it('meets no target by the rest of a month, which may not have passed, and names the option that decides', async () => {
    const text = 'start,end\n2025-01-03 10:00,2025-01-03 10:20\n'
    const { out } = await history(text, '--target', '99.9%')
    expect(out).toContain('99.9%, inconclusive without --to')
    expect(out.replaceAll('\n', ' ')).toContain('`--to 2025-02-01`')
    expect((await history(text, '--target', '99.9%', '--to', '2025-02-01')).out).toContain('99.9%, met')
    expect((await history(text, '--target', '99%')).out).toContain('99%, met')
  })

  it('follows the clocks of a zone: a night of 3 hours in March has 2, and October has 745', async () => {
    const text = 'start,end\n2025-03-30 01:00,2025-03-30 04:00\n2025-10-31T23:30:00Z,2025-11-01T00:00:00Z\n'
    const answer = await json(text, '--zone', 'Europe/Berlin')
    expect(minutes(answer)).toMatchObject({ '2025-03': 120, '2025-10': 0, '2025-11': 30 })
    expect(answer.months.find(({ month }) => month === '2025-10').known).toBe(745 * HOUR)
    expect(minutes(await json(text, '--zone', '-05:00'))).toMatchObject({ '2025-03': 180, '2025-10': 30 })
  })

  it('lets incidents without a time of day follow each other', async () => {
    expect((await json('date,minutes\n2025-01-03,10\n2025-01-03,20\n')).downtime).toBe(30 * MINUTE)
  })

  it('puts an end into the second of two equal hours if the first is before its start', async () => {
    const answer = await json('start,end\n2025-10-26 02:50,2025-10-26 02:10\n', '--zone', 'Europe/Berlin')
    expect(answer.downtime).toBe(20 * MINUTE)
  })

  it('has months of 30 days for times since a start', async () => {
    const answer = await json('start_s,end_s\n600,1200\n2591940,2592060\n', '--to', '60d')
    expect(minutes(answer)).toEqual({ 'days 1-30': 11, 'days 31-60': 1 })
  })

  it('answers for an export without rows only if the period is given', async () => {
    expect((await history('start,end\n')).err).toContain('S143')
    expect((await json('{"incidents":[]}', '--from', '2025', '--to', '2026')).availability).toBe(1)
  })

  it('tells all up, the mean and any up apart, and leaves gaps out', async () => {
    const series = (instance, states) => ({
      metric: { __name__: 'up', job: 'web', instance },
      values: [...states].flatMap((state, i) => (state === '.' ? [] : [[1_735_689_600 + 60 * i, state]])),
    })
    const result = [series('a', '1001..1111'), series('b', '1100..11..')]
    const answer = await json(JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } }))
    expect(answer).toMatchObject({ known: 8 * MINUTE, downtime: 3 * MINUTE, anySeriesUp: 7 / 8 })
    expect(answer.meanOfSeries).toBeCloseTo((6 + 4) / (8 + 6), 14)
  })

  it('prints YAML with which `solve` gives the recorded availability', async () => {
    const { yaml, unavailability } = await json(YEAR)
    const on = fake({
      files: {
        's.yaml': `version: 1\nname: a\nhorizon: 1y\nnodes:\n  recorded:\n${yaml.replace(/^(?=.)/gm, '    ')}services: { s: { on: recorded } }\n`,
      },
    })
    expect(await main(['solve', 's.yaml', '--format', 'json'], on.environment)).toBe(0)
    expect(JSON.parse(on.out()).services[0].unavailability / unavailability).toBeCloseTo(1, 3)
  })

  it('fits 80 columns, and keeps the text of the file as text', async () => {
    const text = YEAR.replaceAll('deploy', `\u001b[31m<b>|${'停'.repeat(70)}`)
    const { out } = await history(text, '--target', '99.99%')
    expect(out).not.toContain('\u001b')
    expect(out.split('\n').filter(line => line.replaceAll('停', '..').length > 80)).toEqual([])
    const markdown = (await history(text, '--format', 'markdown')).out
    expect(markdown).toContain('\\<b>\\|')
    expect(markdown).toContain('```yaml\n')
  })

  it.each([
    [['--zone', 'Mars/Olympus'], 'such as Europe/Berlin'],
    [['--from', '01/02/2025'], 'such as 2025-01-31'],
    [['--from', '2025-02', '--to', '2025-02'], 'must end after'],
    [['--from', '2026'], 'covers no time of the period'],
    [['--to', '2300'], 'longer than 100 years'],
    [['--only', 'impact'], 'a column and its values'],
    [['--only', 'impact=high'], '`minor` and `major`'],
    [['--by', 'Cuase'], 'did you mean `Cause`'],
    [['--unit', 'parsec'], 'the units are'],
    [['--target', '100%'], 'leaves no budget'],
  ])('refuses %j', async (flags, reason) => {
    expect(await history(YEAR, ...flags)).toEqual({ code: 2, out: '', err: expect.stringContaining(reason) })
  })

  it('refuses a workbook, and durations without starts', async () => {
    expect((await history('PK\u0003\u0004')).err).toContain('save the sheet as CSV')
    expect((await history('minutes\n5\n7\n')).err).toContain('no column with the starts')
  })
})
