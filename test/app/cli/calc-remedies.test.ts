import { expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { fake } from './fake-environment.js'

/** The text of a refusal in one line. */
async function refusal(form: string, lines: readonly string[], ...flags: readonly string[]) {
  const on = fake({ files: { 'a.csv': lines.join('\n') } })
  expect(await main(['calc', form, 'a.csv', ...flags], on.environment)).toBe(2)
  return on.err().replace(/\s+/g, ' ')
}

const at = (minutes: number) => new Date(Date.UTC(2025, 2, 3) + minutes * 60_000).toISOString()

/** A log of changes whose second and fourth states last 60 and 30 minutes. */
const log = (...states: readonly string[]) => [
  'time,state',
  ...[0, 1000, 1060, 3000, 3030].map((minutes, i) => `${at(minutes)},${states[i]}`),
]

it('suggests every state that means down, and not to skip its rows', async () => {
  const known = await refusal('history', log('up', 'down', 'up', 'broken', 'up'))
  expect(known).toContain('--down "down,broken"` gives 2 incidents, 1h 30m of downtime')
  expect(known).not.toContain('--skip-invalid')
  const unknown = await refusal('history', log('green', 'red', 'green', 'amber', 'green'), '--state-column', 'state')
  expect(unknown).toContain('--down "red,amber"` gives 2 incidents, 1h 30m of downtime')
})

it('prints a long option in full', async () => {
  const long = 'a_state_whose_name_is_longer_than_other_words_of_a_file_may_be'
  expect(await refusal('history', log('up', long, 'up', 'up', 'up'))).toContain(`--down ${long}\` gives 1 incident`)
})

it('gives no figure for a column that may have the states', async () => {
  const rows = [`${at(0)},${at(1000)},A`, `${at(1000)},${at(1030)},B`, `${at(1030)},${at(3000)},A`]
  const text = await refusal('history', ['begin,end,mode', ...rows, `${at(3000)},${at(3010)},B`])
  expect(text).toMatch(/`mode` has `A` and `B`.*`--state-column`.*`--ignore`/)
  expect(text).not.toContain('gives')
})

it('suggests to skip rows only if half of them and an incident are left', async () => {
  const valid = `${at(0)},${at(60)}`
  const invalid = `${at(500)},${at(400)}`
  expect(await refusal('history', ['start,end', valid, invalid])).toContain('`--skip-invalid` gives 1 incident, 1h of')
  expect(await refusal('history', ['start,end', valid, invalid, invalid])).not.toContain('--skip-invalid')
  const states = ['time,state', `${at(0)},up`, 'soon,down', `${at(90)},up`]
  expect(await refusal('history', states)).not.toContain('--skip-invalid')
})

it('names the next error of an option, and drops one that changes nothing', async () => {
  const text = await refusal('history', ['start,duration', '01/02/2025 09:00,60'])
  expect(text).toMatch(/`--date-order dmy` gets further, and then stops: the duration `60` .* has no unit/)
  const values = [0, 60].map(time => [time, '0.25'])
  const range = JSON.stringify({ data: { resultType: 'matrix', result: [{ metric: {}, values }] } })
  expect(await refusal('history', [range])).not.toContain('--down 0')
})

it('drops an option whose reading does not fit the period, without a second error', async () => {
  const text = await refusal('history', ['start,end', '45670.4,45670.5'], '--from', '2025-01')
  expect(text).toContain('`--time-unit spreadsheet` gives 1 incident, 2h 24m of downtime')
  expect(text).not.toMatch(/--time-unit s`|no dates/)
})

it('suggests to leave out an option with which every incident counts as up', async () => {
  const lines = ['start,end,status', `${at(0)},${at(60)},up`, `${at(5000)},${at(5030)},up`]
  expect(await refusal('history', lines, '--state-column', 'status')).toMatch(
    /S145.*leaving out `--state-column` gives 2 incidents, 1h 30m of downtime/,
  )
})

it('asks about censored rows beside an unknown word, and suggests only them', async () => {
  const text = await refusal('fit', ['hours,outcome', '420,Fail.', '910,Censored', '990,Fail'])
  expect(text.match(/`--censored \S+`.*?\)/g)).toEqual([
    expect.stringContaining('outcome=Censored` gives up times (2 ended, 1 censored'),
  ])
})

it('says what each column of lifetimes gives', async () => {
  expect(await refusal('fit', ['time,days,dead', '120960000,1400,FALSE', '31622400,366,TRUE'])).toContain(
    '`--column days` gives up times (1 ended, 1 censored',
  )
  expect(await refusal('fit', ['date,days', '2020-01-01,900', '2020-02-01,700'])).toMatch(
    /S145.*`--column days --as life` gives up times \(2 ended, 0 censored/,
  )
})
