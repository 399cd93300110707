import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { project } from '../../repository/support/snippets.js'
import { costly } from '../../support/costly.js'

const { dir, remove } = project({
  'shop.yaml': `version: 1
name: x
horizon: 20s
trials: 4
nodes: { web: { count: 2 } }
services: { shop: { on: web, concurrency: 9, balancer: mine } }
workload: { users: { to: shop, arrivals: 20/s } }
faults: [{ at: 15s, for: 1s, crash: web }]`,
  'step.ts': 'export const step: number = 1',
  'mine.ts': `import { step } from './step.js'
export const policy = {
  name: 'mine',
  init: () => new Map(),
  pick: (members, { state }) => members.toSorted((a, b) => (state.get(a) ?? 0) - (state.get(b) ?? 0))[0],
  ended: (member, { state }) => state.set(member, (state.get(member) ?? 0) + step),
}`,
  'clock.mjs': `export const policy = {
  name: 'mine',
  init: () => ({ asked: 0 }),
  pick: (members, { state, now }) => members[Number((state.asked = now) >= 5e6)],
  ended(member, { state, now, latency }) { if (!(now >= state.asked && now >= latency)) throw new Error('no clock') },
}`,
  'timed.yaml': `version: 1
name: x
horizon: 20s
warmup: 0s
trials: 2
nodes: { web: { count: 2 } }
services: { shop: { on: web, concurrency: 9, balancer: { policy: mine, instances: 3 } } }
workload: { users: { to: shop, arrivals: { regular: 20/s } } }`,
  'faulty.mjs': `import { isMainThread } from 'node:worker_threads'
export const policy = { name: 'mine', pick: members => (isMainThread ? members[0] : members[9].name) }`,
})
afterAll(remove)

const nines = line =>
  spawnSync(process.execPath, [resolve('dist/cli/main.js'), ...line.split(' ')], { cwd: dir, encoding: 'utf8' })

it.each(['run', 'solve', 'trace', 'compare --balancers random,hash'])(
  '%s prints a command with the module',
  command => {
    const { stdout } = nines(`${command} shop.yaml --policy mine.ts --format json`)
    expect(JSON.parse(stdout).reproduce).toContain('--policy mine.ts')
  },
)

it('each instance of a policy gets the simulated time', () => {
  const { services } = JSON.parse(nines('run timed.yaml --policy clock.mjs --format json').stdout)
  // The first member gets the 100 requests of the first five seconds in each trial.
  expect(services[0].traffic.members[0].attempts).toBe(200)
})

costly('shards give the bytes of one run, and do not fit after a change of an import', () => {
  for (const i of [1, 2]) nines(`run shop.yaml --policy mine.ts --shard ${i}/2 -o ${i}.json`)
  const merge = 'merge 1.json 2.json --policy mine.ts --format json'
  expect(nines(merge)).toMatchObject({
    status: 0,
    stdout: nines('run shop.yaml --policy mine.ts --format json').stdout,
  })
  writeFileSync(join(dir, 'step.ts'), 'export const step = 2')
  expect(nines(merge).status).toBe(2)
})

it('an error in a worker thread names its place', () => {
  const { status, stderr } = nines('run shop.yaml --policy faulty.mjs --workers 2 --trials 100000')
  expect(stderr).toMatch(/^error: faulty.mjs:2:\d+: `pick` failed/m)
  expect(status).toBe(2)
})
