import { afterEach, expect, it } from 'vitest'
import { adoptedPolicies, adoptPolicy } from '../../../src/algorithms/balancers/index.js'
import { helpOf } from '../../../src/base/diagnostics/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { cached, figuresOf } from '../../support/overload.js'

afterEach(() => adoptedPolicies.clear())

const adopt = parts =>
  adoptPolicy({ file: 'mine.mjs', url: 'file:///mine.mjs', digest: '1' }, async () => ({
    policy: { name: 'mine', pick: members => members[0], ...parts },
  }))

const load = ({ node = '', on = 'web', balancer = 'mine', workload = '', top = '', horizon = '30s' } = {}) =>
  loadScenario(
    `version: 1\nname: x\nhorizon: ${horizon}\ntrials: 3\nnodes: { web: { count: 3, ${node} } }
services: { shop: { on: ${on}, concurrency: 9, balancer: ${balancer} } }
workload: { users: { to: shop, arrivals: 10/s, ${workload} } }\n${top}`,
    'x.yaml',
  )

async function run(parts, keys?, options?) {
  await adopt(parts)
  return runStudy(load(keys).scenario, { file: 'x.yaml', workers: 1, ...options })
}

/** The different lists of members that `pick` gets. */
async function offered(keys, textOf) {
  const seen = new Set()
  await run({ pick: members => seen.add(members.map(textOf).join(' ')) && members[0] }, keys)
  return [...seen]
}

it('members follow weights, drains and health checks', async () => {
  const balancer = '{ policy: { mine: { servers: { web-2: { weight: 3 } } } }, health-check: { heartbeat: 1s } }'
  const top = `operations: [{ at: 2s, service: shop, drain: web-1 }]
faults: [{ at: 5s, for: 1m, crash: web-3 }, { at: 15s, for: 1m, crash: web-2 }]`
  const lists = await offered({ balancer, top }, ({ name, weight }) => `${name}:${weight}`)
  expect(lists).toEqual(['web-1:1 web-2:3 web-3:1', 'web-2:3 web-3:1', 'web-2:3'])
})

it('only pods that run are members', async () => {
  const top = 'kubernetes: { deployments: { api: { on: web, replicas: 2 } } }'
  expect(await offered({ on: 'api', top }, ({ name }) => name)).toEqual(['api-1 api-2'])
})

it('`open` counts connections, which have no answers for `ended`', async () => {
  const keys = { workload: 'connections: { count: 3 }' }
  expect(await offered(keys, ({ open }) => open)).toEqual(['0 0 0', '1 0 0', '2 0 0'])
  await adopt({ ended() {} })
  expect(load(keys).problems.map(({ code }) => code)).toEqual(['S268'])
})

it('`ended` tells errors from answers', async () => {
  const outcomes = new Set()
  const top = 'faults: [{ at: 5s, for: 5s, errors: { service: shop, share: 100% } }]'
  await run({ ended: (_, { ok }) => outcomes.add(ok) }, { top })
  expect([...outcomes]).toEqual([true, false])
})

it('a state rules out sampled traffic, and a pass beside a fault that no trial has seen', async () => {
  const keys = { node: 'mtbf: 1y, mttr: 1m', top: 'expect: [request-availability(users) >= 90%]' }
  expect((await run({}, keys)).verdict).toBe('pass')
  const stateful = { init: () => ({}) }
  expect((await run(stateful, keys)).verdict).toBe('unknown')
  expect((await run(stateful, { top: `${keys.top}\nfaults: [{ at: 5s, for: 1s, crash: web-2 }]` })).verdict).toBe(
    'pass',
  )
  await expect(run(stateful, keys, { traffic: 'sampled' })).rejects.toThrow('has a state')
})

it('many short trials do not pass a policy that bans members for good', async () => {
  const banning = {
    init: () => new Set(),
    pick: (members, { state }) => members.find(({ name }) => !state.has(name)) ?? members[0],
    ended: ({ name }, { state, ok }) => ok || state.add(name),
  }
  const keys = { node: 'mtbf: 30s, mttr: 3s', horizon: '10s', top: 'expect: [request-availability(users) >= 95%]' }
  expect((await run(banning, keys, { trials: 40 })).expectations[0].why).toContain('may remember it')
  // Once all are banned, the first member gets every request, and it is down for 9% of the time.
  const { verdict, notes } = await run(banning, { ...keys, horizon: '10m' }, { trials: 8 })
  expect(verdict).toBe('fail')
  expect(notes.find(({ code }) => code === 'R451').message).toContain('a new state')
})

let turn = 0

it.each([
  ['taken by a built-in policy', { name: 'p2c' }],
  ['did you mean `ended`', { endet() {} }],
  ['remove `async`', { pick: async members => members[0] }],
  ['`pick` returned 0', { pick: () => 0 }],
  ['different members', { pick: members => members[turn++ % members.length] }],
  ['`init` failed: Math.random', { init: () => Math.random() }],
  ['`ended` failed: the real clock', { ended: () => Date.now() }],
  ['contains a function', { init: () => new Map([[1, () => {}]]) }],
])('a mistake is named: %s', async (words, parts) => {
  await expect(run(parts)).rejects.toThrow(new RegExp(`^mine.mjs: .*${words}`))
  expect(Date.now).not.toThrow()
})

it.each(['mine', '{ policy: { mine: {} } }'])('`balancer: %s` asks for its module', balancer => {
  expect(load({ balancer }).problems.flatMap(helpOf).join()).toContain('--policy FILE')
})

it.each([
  ['its own third of the keys', (members, { key }) => members[Number(key) % 3], 0],
  ['any third of the keys', (members, { random }) => members[Math.floor(3 * random())], 2 / 3],
])('each member of a cache begins with %s', async (_, pick, missed) => {
  await adopt({ pick })
  const keys = { memory: 'count: 3', users: 'arrivals: 200/s, keys: 300', db: 'concurrency: 40', faults: '' }
  const redis = 'on: memory, balancer: mine, cache: { entries: 100 }'
  const { callsTo, requests } = await figuresOf(cached({ ...keys, redis, top: 'horizon: 3s\ntrials: 1' }))
  expect(callsTo('db') / requests).toBeCloseTo(missed, 1)
})
