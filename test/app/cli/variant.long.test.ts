import { describe, expect, it } from 'vitest'
import * as experiments from '../../../src/simulate/study/index.js'
import { fake, nines } from './fake-environment.js'

const orders = (count: number, variants = ''): string => `version: 1
name: Orders
question: Does a second node pay?
horizon: 1y
trials: 4
nodes:
  db: { count: ${count}, mtbf: 10d, mttr: 1d }
services:
  orders: { on: db, needs: 1 }
expect:
  - availability(orders) >= 50%
${variants}`

const STORE = `version: 1
name: Store
horizon: 1h
trials: 2
nodes: { db: { count: 2 } }
services:
  store: { on: db, standby: {}, replication: { acks: 2 } }
`

const files = {
  'orders.yaml': orders(
    1,
    'variants:\n  single: { db.count: 1 }\n  pair: { db.count: 2 }\n  wrong: { db.mttr: soon }\n',
  ),
  'other.yaml': orders(1, 'variants:\n  pair: { db.count: 2 }\n'),
  'spaces.yaml': orders(1, 'variants:\n  a pair: { db.count: 2 }\n'),
  'pair.yaml': orders(2),
  'store.yaml': STORE,
  'stores.yaml': `${STORE}variants:\n  fast: { replication.acks: 1 }\n`,
  'failing.yaml': STORE.replace('count: 2', 'count: 2, mtbf: 10y, mttr: 1h'),
  'rare.yaml': orders(2).replace('mtbf: 10d, mttr: 1d', 'mtbf: 1y, mttr: 1h'),
}

/** Runs the commands on one machine, and returns the code and the output of the last. */
async function outcomeOf(...lines: string[]): Promise<{ code: number; out: string; err: string }> {
  const on = fake({ files, experiments })
  let code = 0
  let start = 0
  for (const line of lines) {
    start = on.out().length
    code = await nines(line, on)
  }
  return { code, out: on.out().slice(start), err: on.err() }
}

const jsonOf = async (line: string) => JSON.parse((await outcomeOf(`${line} --format json`)).out)

describe('--variant', () => {
  it.each(['run', 'solve'])('gives %s the result of the variant written as a file', async command => {
    const opened = await jsonOf(`${command} orders.yaml --variant pair`)
    const written = await jsonOf(`${command} pair.yaml`)
    expect(opened.services).toEqual(written.services)
    expect(opened.scenario).toMatchObject({ variant: 'pair', digest: written.scenario.digest })
  })

  it.each([
    'run orders.yaml --variant pair --details',
    'solve orders.yaml --variant pair --details',
    'trace orders.yaml --variant pair',
    'check stores.yaml --variant fast --runs 2',
  ])('is in every command that `%s` prints', async line => {
    const { out } = await outcomeOf(line)
    const commands = out.match(/nines \w+ \w+\.yaml.*/g) ?? []
    expect(commands.length).toBeGreaterThan(0)
    for (const command of commands) expect(command).toMatch(/--variant (pair|fast)/)
  })

  it('is kept by shards', async () => {
    const shards = [1, 2].map(i => `run orders.yaml --variant pair --shard ${i}/2 -o ${i}.json`)
    const merged = await outcomeOf(...shards, 'merge 1.json 2.json')
    expect(merged.out).toBe((await outcomeOf('run orders.yaml --variant pair')).out)
  })

  it('prints a file without variants', async () => {
    const { out } = await outcomeOf('print orders.yaml --variant pair')
    expect(out).toMatch(/count: 2 +# orders.yaml:14/)
    expect(out).not.toContain('single')
  })

  it.each([
    ['run orders.yaml --variant pari', /did you mean `pair`\?\n.*`single`, `pair` and `wrong`/],
    ['solve pair.yaml --variant base', /it has no `variants`/],
    ['print orders.yaml --variant wrong', /orders.yaml:15:21/],
    ['trace spaces.yaml --variant pair', /`a pair` cannot be a name/],
    ['check stores.yaml --variant fast --refit', /--variant does not apply to --refit/],
  ])('refuses %s', async (line, message) => {
    expect(await outcomeOf(line)).toEqual({ code: 2, out: '', err: expect.stringMatching(message) })
  })

  it('runs the files that have the variant', async () => {
    const { code, out } = await outcomeOf('run orders.yaml pair.yaml other.yaml --variant pair -q')
    expect([code, out.match(/variant pair/g)?.length]).toEqual([2, 2])
  })
})

describe.each(['run', 'solve'])('%s', command => {
  it.each([
    ['orders.yaml', /Orders \(variant single\).*pay\?\n +To compare its 3 variants: nines compare orders.yaml\n/s],
    ['other.yaml', /Orders \(without its variants\)/],
    ['other.yaml --variant base', /Orders \(variant base\)/],
  ])('names the design of %s', async (file, expected) => {
    expect((await outcomeOf(`${command} ${file}`)).out).toMatch(expected)
  })

  it('refers to the checker only if nothing fails', async () => {
    const { out } = await outcomeOf(`${command} store.yaml`)
    expect(out).toContain('nines check store.yaml')
    expect(out).not.toContain('100%')
    expect((await outcomeOf(`${command} failing.yaml`)).out).not.toContain('nines check')
  })
})

it('a run with few outages shows the causes of its formula', async () => {
  const [rare] = (await jsonOf('run rare.yaml')).services
  expect(rare.formulaCauses).toEqual((await jsonOf('solve rare.yaml')).services[0].causes)
  expect(rare.causes).toEqual([])
  expect((await outcomeOf('run rare.yaml --details')).out).toMatch(
    /from the formula\n.* +caused by +a db node crashes +100%/s,
  )
  expect((await outcomeOf('run orders.yaml --details')).out).not.toMatch(/come from the formula/)
})
