import { expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { folder } from '../../support/comparing.js'
import { written } from '../../support/stories.js'

const shop = (queue, retries) => `nodes: { web: {} }
services: { shop: { on: web, queue: ${queue} } }
workload: { users: { to: shop, arrivals: 47/s, service: { exponential: 10ms }, timeout: 200ms, retries: ${retries} } }
traffic: { sampled: { precision: 30%, floor: 0.1% } }`

// If every request is simulated, a storm begins within hours at 47 a second, and never ends.
it.each([
  [100, 4, 'unknown'],
  [100, 0, 'pass'],
  [5, 4, 'pass'],
])('a sample with a queue of %i and %i retries is judged %s', async (queue, retries, expected) => {
  const text = `${shop(queue, retries)}\nexpect: ["request-availability(users) >= 95%"]`
  const { expectations } = await runStudy(written(text, '1d'), { trials: 2, workers: 1, file: '' })
  expect(expectations[0].verdict).toBe(expected)
  if (expected === 'unknown') expect(expectations[0].why).toContain('retries can keep shop overloaded')
})

it.each([
  [100, 'unknown', null, ['R448']],
  [5, 'pass', 'queue=5', []],
])('a comparison that a queue of %i wins is judged %s', async (queue, verdict, best, codes) => {
  const { json } = folder({ 'a.yaml': `version: 1\nname: a\nhorizon: 1d\n${shop(queue, 4)}` })
  const result = await json(`compare a.yaml --vary services.shop.queue=0,${queue} --trials 5`)
  expect(result).toMatchObject({ best, verdict })
  expect(result.notes.map(({ code }) => code).filter(code => code === 'R448')).toEqual(codes)
})
