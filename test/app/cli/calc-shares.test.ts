import { expect, it } from 'vitest'
import { fake, nines } from './fake-environment.js'

async function calc(line) {
  const on = fake()
  expect(await nines(`calc ${line} --format json`, on)).toBe(0)
  return JSON.parse(on.out())
}

it('an MTBF may be a rate', async () => {
  expect(await calc('--mtbf 1%/y --mttr 1h')).toEqual(await calc('--mtbf 100y --mttr 1h'))
})

it.each([
  ['60% --elapsed 10d', 0.4],
  ['150%', -0.5],
])('--spent %s leaves %d of the budget', async (spent, remaining) => {
  expect((await calc(`budget 99.9% --spent ${spent}`)).remaining).toBeCloseTo(remaining)
})
