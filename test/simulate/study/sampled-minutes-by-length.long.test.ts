import { expect, it } from 'vitest'
import { runText } from './support/run-text.js'

// A pause fails the requests of all but its last 15 s, and 9 s of failures make a minute bad. A quarter of the pauses are
// that long, and one begins in every second minute.
it('sampled minutes give each pause its own length', async () => {
  const { expectations } = await runText(`horizon: 6h
traffic: sampled
nodes: { app: {} }
services: { api: { on: app, concurrency: 1000, queue: 1000 } }
workload: { users: { to: api, arrivals: 5/s, service: 1ms, timeout: 15s } }
faults: { stall: { at: 5s, every: 2m, for: { uniform: 9s..29s }, pause: app } }
expect: ['good-minutes(users, 15%) >= 50%']`)
  const { low, high } = expectations[0].observed
  expect([low < 1 / 8, 1 / 8 < high, high < 0.17]).toEqual([true, true, true])
})
