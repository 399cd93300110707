import { describe, expect, it } from 'vitest'
import { describeShortRun, loadScenario, unsampled } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { folder } from '../../support/comparing.js'
import { scenarioOf } from '../../support/durability.js'
import { studyOf } from '../../support/studies.js'

/** A trial has 3,600 requests with four events each. */
const shop = ({
  limit = 10_000,
  service = '',
  load = '',
  more = '',
  target = 'request-availability(users)',
} = {}) => `version: 1
name: Shop
horizon: 1h
trials: 3
fidelity: full
limits: { events-per-trial: ${limit} }
nodes: { web: { count: 3, mtbf: 60d, mttr: 30m } }
services: { shop: { on: web, concurrency: 5, ${service} } }
workload: { users: { to: shop, arrivals: 1/s, service: 20ms, timeout: 1s, ${load} } }
expect: ["${target} >= 90%"]
${more}`

const codesIn = ({ notes }) => notes.map(({ code }) => code)

describe('too many requests', () => {
  it.each(['run a.yaml', 'compare a.yaml --vary nodes.web.count=3,4 --trials 2'])(
    'are sampled, with a note: %s',
    async line => {
      const { json, nines } = folder({ 'a.yaml': shop() })
      expect(codesIn(await json(line))).toContain('R446')
      expect((await nines(line)).out).toContain('too many requests to simulate each, so they are sampled')
    },
  )

  it('give the result of the flag, which the command to reproduce it has', async () => {
    const { json } = folder({ 'a.yaml': shop() })
    const [unasked, asked] = [await json('run a.yaml'), await json('run a.yaml --traffic sampled')]
    expect(unasked.workloads).toEqual(asked.workloads)
    expect(unasked.reproduce).toBe(asked.reproduce)
  })

  it('are sampled by shards and by a forecast too', async () => {
    const { json, nines } = folder({ 'a.yaml': shop() })
    await nines('run a.yaml --shard 1/1 -o part.json')
    expect(await json('merge part.json')).toEqual(await json('run a.yaml --trials 3'))
    expect(codesIn(await json('run a.yaml --dry-run'))).toContain('R446')
  })

  it('count towards the pace of a run, however short the parts of their sample are', async () => {
    let [planned, counted] = [0, 0]
    const onPlan = ({ events, isSample }) => (planned += isSample ? events : 0)
    await runStudy(loadScenario(shop(), 'a.yaml').scenario, {
      workers: 1,
      onPlan,
      onTurn: events => (counted += events),
    })
    expect(planned).toBeGreaterThan(10_000)
    expect(counted).toBeGreaterThanOrEqual(planned)
  })

  it('get no verdict from a study without their sample, which finds the same worst outage', async () => {
    const { scenario } = loadScenario(
      shop({ more: 'faults: { all: { mtbf: 20m, for: 1s..9s, crash: web } }' }),
      'a.yaml',
    )
    const whole = await runStudy(scenario, { workers: 1 })
    const { sampled, verdict, services } = await runStudy(scenario, { workers: 1, withoutSample: true })
    expect([sampled, verdict]).toEqual([undefined, 'unknown'])
    expect(services[0].outages.longest).toEqual({ ...whole.services[0].outages.longest, length: expect.any(Number) })
  })

  it('keep their method just within the limit', async () => {
    const { json } = folder({ 'a.yaml': shop({ limit: 16_000 }) })
    const result = await json('run a.yaml')
    expect(result.sampled).toBeUndefined()
    expect(result.events / 3).toBeGreaterThan(14_000)
  })

  it('are refused at the beginning of a trial that has less than twice the usual limit', async () => {
    const text = shop({ limit: 200_000_000, more: 'traffic: full' }).replace('1h', '2d').replace('1/s', '500/s')
    const { code, err } = await folder({ 'a.yaml': text }).nines('run a.yaml')
    expect([code, err]).toEqual([2, expect.stringContaining('a trial would make about 3')])
  })
})

it.each(['--what-matters', '--vary nodes.web.count=3,4 --by imbalance'])(
  'compare %s needs every request, and offers no sample',
  async flags => {
    const { code, err } = await folder({ 'a.yaml': shop() }).nines(`compare a.yaml ${flags}`)
    expect([code, err]).toEqual([2, expect.stringContaining('R410')])
    expect(err).not.toContain('--traffic sampled')
  },
)

const OBSTACLES = {
  'nothing, but `traffic: full`': { more: 'traffic: full' },
  connections: { load: 'connections: 10' },
  'connections, with `traffic: sampled`': { load: 'connections: 10', more: 'traffic: sampled' },
}
const REFUSED = Object.entries(OBSTACLES).flatMap(([name, parts]) =>
  ['request-availability(users)', 'availability(shop)'].map(target => [name, target, shop({ ...parts, target })]),
)

it.each(REFUSED)('what a refusal offers is not refused in turn: %s, %s', async (_, __, text) => {
  const { code, err } = await folder({ 'a.yaml': text }).nines('run a.yaml')
  expect(code).toBe(2)
  const flags = err.match(/--time-only|--(traffic|fidelity) \w+/g) ?? []
  const lines = [
    ...err.slice(err.indexOf('and write')).matchAll(/ ((?:horizon|trials): \w+$|faults: [\s\S]*?\} \})/gm),
  ].map(([, line]) => line.replace(/\s+/g, ' '))
  expect(flags.length + lines.length).toBeGreaterThan(0)
  for (const flag of flags) expect((await folder({ 'a.yaml': text }).nines(`run a.yaml ${flag}`)).code).not.toBe(2)
  if (!err.includes('and write')) return
  const short = `${text.replace(/^(horizon|trials|expect|traffic):.*$/gm, '')}\n${lines.join('\n')}`
  const result = await folder({ 'a.yaml': short }).json('run a.yaml')
  expect(result.workloads[0].failed).toBeGreaterThan(0)
  // Three nodes each fail every 60 days.
  expect(err.replace(/\s+/g, ' ')).toContain('For `web/crash`, multiply by 1.5,')
})

const STICKY = `nodes:
  tomcat:
    count: 6
    failures: { crash: { mtbf: 90d, mttr: 10m }, hang: { mtbf: 7d, mttr: 15m, effect: hang-process } }
services:
  portal: { on: tomcat, concurrency: 200, balancer: { sticky: true, health-check: { haproxy: {}, connect-only: true } } }
workload: { users: { to: portal, arrivals: 30/s, service: 50ms, timeout: 30s } }`

it('the short run of a hang gives the failed requests of a month', async () => {
  const recipe = describeShortRun(scenarioOf(`horizon: 30d\n${STICKY}`))
  const at = recipe.findIndex(line => line.includes('tomcat/hang'))
  const [, factor] = /or by (\d+)/.exec(recipe[at])
  const { workloads } = await studyOf([STICKY, ...[1, 2, at + 1].map(i => recipe[i].trim())].join('\n'))
  // Each server hangs for 15 minutes in 7 days, and its users stay with it.
  const byHand = (15 / (7 * 24 * 60)) * 30 * 30 * 86_400
  expect(((workloads[0].failed / 3) * Number(factor)) / byHand).toBeCloseTo(1, 1)
})

it('a recipe has each kind of failure, and its faults can be read', () => {
  const system = `zones: { a: { failures: { power: { mtbf: 1y, mttr: 1h }, uplink: { mtbf: 1y, mttr: 1m, effect: network } } } }
nodes:
  web: { count: 2, in: a, failures: { gc: { mtbf: 1d, mttr: 2s, effect: pause }, hot: { mtbf: 30d, mttr: 1h, effect: slow, factor: 3 } } }
  data: { mtbf: 60d, mttr: 1h }
  unused: { mtbf: 1d, mttr: 1h }
services: { shop: { on: web, depends-on: [db, pay] }, db: { on: data }, pay: { availability: 99.9% } }
workload: { users: { to: shop, arrivals: 100/s } }`
  const scheduled = `faults: { push: { at: 1h, every: 1d, probability: 10%, for: 1m, errors: { service: shop, share: 5% } } }
operations: { deploy: { at: 1h, every: 2d, service: shop, restart: {} } }`
  const recipe = describeShortRun(scenarioOf(`horizon: 30d\n${system}\n${scheduled}`))
  const faults = recipe.filter(line => line.startsWith('  faults:'))
  const kinds = faults.map(
    line => scenarioOf(`${system}\n${line.trim()}`).faults.find(({ id }) => id === 'once').effect.kind,
  )
  expect(kinds).toEqual(['pause', 'slow', 'crash', 'power', 'network', 'errors'])
  expect(recipe).toContain('For `web/gc`, multiply by 60:')
  expect(recipe).toContainEqual(expect.stringMatching(/`push`.*`at: 1m, for: 1m`.* by 3\.$/))
  expect(recipe).toContainEqual(expect.stringMatching(/`deploy`.* by 15\.$/))
})

it.each([
  ['circuit-breaker: {}', '', null],
  ['circuit-breaker: {}', 'errors: 1%', null],
  ['circuit-breaker: { window: 10, minimum: 10 }', 'errors: 6%', 'ordinary errors or timeouts'],
  ['circuit-breaker: { window: 5, minimum: 5 }, service: { exponential: 100ms }', '', 'ordinary errors or timeouts'],
  ['circuit-breaker: { open-for: 9m }', '', null],
  ['circuit-breaker: { open-for: 10m }', '', 'more than 10 minutes'],
])('a sample of a call with %s to a service with { %s }', (call, db, why) => {
  const text = shop({ service: `calls: [{ to: db, timeout: 300ms, ${call} }] }, db: { on: web, concurrency: 9, ${db}` })
  const reasons = unsampled(loadScenario(text, 'a.yaml').scenario).map(one => one.why)
  expect(reasons).toEqual(why === null ? [] : [expect.stringContaining(why)])
})

it.each([
  ['concurrency: 5', '700/s', []],
  ['concurrency: 5', '800/s', ['R553']],
  ['', '200/s', ['R544']],
])('a forecast names an overload: three servers with { %s } and %s of 20ms', async (slots, rate, codes) => {
  const text = shop({ limit: 1e6 }).replace('concurrency: 5, ', slots).replace('1/s', rate).replace('1h', '1s')
  expect(codesIn(await folder({ 'a.yaml': text }).json('run a.yaml --dry-run'))).toEqual(codes)
})
