import { expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { written } from '../../support/stories.js'

async function judged(service: string, concurrency: number) {
  const text = `nodes: { web: {} }
services: { shop: { on: web, queue: 100000, concurrency: ${concurrency} } }
workload: { users: { to: shop, arrivals: 50/s, service: { constant: ${service} }, timeout: 60s } }
expect: ["request-availability(users) >= 99%"]`
  const { expectations } = await runStudy(written(text, '20s'), { trials: 10, workers: 1, file: '' })
  return expectations[0]
}

it('requests that still wait at the end keep a verdict open', async () => {
  // The server answers 25 of 50 requests a second, and no time-out ends within a trial.
  const { verdict, why } = await judged('40ms', 1)
  expect(verdict).toBe('unknown')
  expect(why).toMatch(/^(49|50|51)% of the requests still waited/)
})

it('requests that are being served at the end do not', async () => {
  expect((await judged('2s', 1000)).verdict).toBe('pass')
})
