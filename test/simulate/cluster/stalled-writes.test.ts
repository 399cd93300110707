import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { writesAwaitRepair } from '../../../src/simulate/cluster/data/stalls.js'
import { compile, startWorld } from '../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../support/nested.js'
import { crash, cut, outcomeOf, replicated } from '../../support/replicated.js'

const top = `warmup: 77s
network: { default: { latency: 0s } }
workload: { users: { to: db, arrivals: 100/s, reads: 0%, timeout: 5s } }`
const host = 'standby: { heartbeat: 10s, detector: { timeout: 10m } }'
const run = (keys, faults) =>
  outcomeOf(replicated(`acks: 2, ${keys}`, faults, { top, host, node: 'disk: { sync: 0s }', horizon: '10m' }))

it.each([
  [3, 3],
  [30, 5],
])('acknowledges after a stall of %i s the writes of its last %i s, which have waited half of that', (stall, last) => {
  const { acknowledged, waited } = run('', [cut(60, stall, 'db-1', 'db-2')])
  expect([acknowledged, waited / SECOND]).toEqual([100 * (600 - stall + last), (100 * last * last) / 2])
})

it.each([
  ['', 5000, 0, 0],
  ['', 5001, 100, 0],
  ['fall-back: 2s', 2000, 0, 0],
  ['fall-back: 2s', 2001, 2, 98],
])('waits for a round trip up to the timeout and the fall-back: %j, %i ms', (keys, by, downtime, asynchronous) => {
  const delay = `at: 1m, for: 100s, delay: { from: db-2, to: db-1, by: ${by}ms }`
  expect(run(keys, [delay])).toMatchObject({ downtime, asynchronous })
})

it('counts a second fall-back once the replica has been in sync again', () => {
  const found = run('fall-back: 2s', [cut(60, 10, 'db-1', 'db-2'), cut(100, 20, 'db-1', 'db-2')])
  expect(found).toMatchObject({ fallBacks: 2, downtime: 4, asynchronous: 8 + 18 })
})

// Only a random fault that is active at a steady start has begun long ago.
it.each(['at: 0s', 'every: 2m'])('stalls until the fall-back after a steady start, with a crash %s', when => {
  const settings = { host, top: 'start: steady', horizon: '10m' }
  const found = outcomeOf(replicated('acks: 2, fall-back: 2s', [`${when}, for: 3s, crash: db-2`], settings))
  expect([found.fallBacks > 0, found.downtime]).toEqual([true, 2 * found.fallBacks])
})

it.each([
  [3, '', 'db-1', false],
  [2, '', 'db-2', true],
  [2, 'fall-back: 1m', 'db-2', false],
  [3, 'awaits: first', 'db-2', true],
])('needs a repair only if no failover or fall-back ends the stall: %i members, %j, %s', (count, keys, down, needs) => {
  const plan = compile(scenarioOf(replicated(`acks: 2, ${keys}`, [crash(1, 60, down)], { count, host })))
  const world = startWorld(plan, 'stalls', 1)
  world.run(plan.from + 2 * SECOND)
  expect(writesAwaitRepair(world, 0)).toBe(needs)
})
