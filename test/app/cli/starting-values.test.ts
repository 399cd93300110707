import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { findPlaceholder } from '../../../src/base/diagnostics/index.js'
import { rangesText } from '../../../src/results/report/format/ranges.js'
import { imported } from '../../scenario/import/importing.js'
import { fake, nines } from './fake-environment.js'

async function explained(words: string): Promise<string> {
  const on = fake({})
  await nines(`explain ${words}`, on)
  return on.out()
}

it('a draft has the figures of the table, and says where they are explained', async () => {
  const { text, comments } = await imported({ 'compose.yaml': 'services:\n  web: { image: shop/web }\n' })
  const values = Object.entries(parse(text).values).map(([name, value]) => [name, `${value.placeholder}`])
  expect(values).toContainEqual(['host-mtbf', '294d'])
  for (const [name, value] of values) expect(findPlaceholder(name), name).toMatchObject({ name, value })
  expect(comments).toMatch(/nines explain NAME.*Starting values/)
})

it.each([
  ['hang-mtbf', /^placeholder hang-mtbf: 180d.*is a guess.*To measure yours.*sum_over_time.*#starting-values/s],
  ['web-pre-stop', /^placeholder PART-pre-stop/],
  ['promotion', /^key .*placeholder promotion: 10s/s],
  ['starting values', /zone-mtbf +6y +measured/],
])('nines explain %s', async (words, expected) => {
  expect(await explained(words)).toMatch(expected)
})

it('takes no metric for a placeholder', async () => {
  expect(await explained('request-availability')).toMatch(/^metric (?!.*placeholder)/s)
})

it.each([
  ['hang-mtbf', 'nines explain hang-mtbf'],
  ['db.mttr', 'nines explain starting values'],
])('the advice to measure %s first says how', (first, command) => {
  const ranges = { meeting: 0.5, low: 0.4, high: 0.6, draws: 100, skipped: 0, trials: 0, first }
  expect(rangesText({ ranges })).toContain(`matters most; see ${command}`)
})
