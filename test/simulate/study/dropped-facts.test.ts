/** No verdict and no recommendation rests on a fact that the file states and the figures lack. */
import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { isSafe } from '../../../src/solve/advice/to-target.js'
import { folder } from '../../support/comparing.js'

const file = (text: string, horizon = '1y') => `version: 1\nname: it\nhorizon: ${horizon}\ntrials: 20\n${text}\n`
const answer = (command: string, text: string, options = '') =>
  folder({ 'a.yaml': text }).json(`${command} a.yaml ${options}`)

const pair = (replication: string, target: string, stale = 'any') =>
  file(`nodes: { db: { count: 2, mtbf: 30d, mttr: 10m } }
services: { s: { on: db, standby: { promotion: 1s, stale: ${stale} }, replication: { writes: 100/s, ${replication} } } }
expect: [${target}]`)
const crewed = (target: string, more = '') =>
  file(`crews: { office: { response: 1m } }
nodes: { db: { mtbf: 60d, mttr: 30m } }
services: { s: { on: db }, dns: { availability: 99.99% } }
expect: [availability(${target}) >= 99%]
${more}`)
const pods = (set: string, operations: string, more = '') =>
  file(
    `nodes: { w: { count: 2 } }
kubernetes: { deployments: { app: { on: w, start: 3h, pre-stop: 5s, readiness-probe: {}, ${set} } } }
services: { s: { on: app } }
operations: { ${operations} }
expect: [availability(s) >= 80%]
${more}`,
    '4d',
  )
const DRAIN = 'drain: { at: 1h, every: 1d, drain-nodes: { nodes: w, down: 5m } }'
const BUDGET = 'disruption-budget: { min-available: 1 }'
const paged = (target: string) =>
  file(`nodes: { web: { mtbf: 30d, mttr: { constant: 1h } } }
services: { s: { on: web } }
detectors:
  pager:
    service: s
    prometheus:
      rules:
        - { alert: Errors, expr: 'rate(errors_total[5m]) / rate(requests_total[5m]) > 0.01', for: 10m }
        - { alert: Disk, expr: 'disk_free < 3' }
expect: ['${target}']`)
const diskless = (settings: string, more = '') =>
  file(
    `nodes: { db: { count: 3, mtbf: 10d, mttr: 1m } }
services: { s: { on: db, protocol: { vsr: { ${settings} } }, replication: { acks: majority, lag: 1ms, writes: 9/s } } }
expect: [lost-writes(s) <= 0]
${more}`,
    '30d',
  )
const volume = (domains: string, spread: string) =>
  file(`${domains}
nodes: { w: { count: 2, ${spread} } }
kubernetes: { delete-lost-node: 5m, stateful-sets: { db: { on: w, start: 30s, volume: zonal } } }
services: { s: { on: db } }
faults: { lost: { at: 10d, for: 30d, crash: w-1 } }
expect: [availability(s) >= 50%]`)

const LOSES_NOTHING = 'lost-writes(s) <= 100000'
const IS_UP = 'availability(s) >= 99%'
const beside = (old: string) => (text: string, line: string) => text.replace(old, `${old}, ${line}`)
const insteadOf = (old: string) => (text: string, line: string) => text.replace(old, line)

describe('a doubt names a line that ends it', () => {
  it.each([
    ['solve', 'fall-back: 10s', pair('acks: 2, fall-back: 1s, lag: 5s', LOSES_NOTHING), insteadOf('fall-back: 1s')],
    ['solve', 'fall-back: 10s', pair('acks: 2, fall-back: 1s, lag: 5s', IS_UP, 'refuse'), insteadOf('fall-back: 1s')],
    [
      'solve',
      'fall-back: 10s',
      pair('acks: 2, fall-back: 3s, lag: { exponential: 500ms }', LOSES_NOTHING),
      insteadOf('fall-back: 3s'),
    ],
    ['solve', 'fall-back: 30s', pair('acks: 2, min-acks: 1, lag: 1s', LOSES_NOTHING), beside('min-acks: 1')],
    ['solve', 'acks: 2', pair('fall-back: 10m, lag: 1ms', 'availability(s) >= 99.995%'), beside('lag: 1ms'), 'fail'],
    ['solve', 'crew: office', crewed('s').replace('response: 1m', 'response: 2d'), beside('mttr: 30m'), 'fail'],
    ['solve', 'crew: office', crewed('db').replace('response: 1m', 'response: 2d'), beside('mttr: 30m'), 'fail'],
    ['solve', 'recovery: crash-vector', diskless('recovery: liskov'), insteadOf('recovery: liskov')],
    [
      'solve',
      'keeps: disk',
      diskless('keeps: nothing', 'faults: { all: { mtbf: 1y, for: 5m, crash: db } }'),
      insteadOf('keeps: nothing'),
    ],
    ['run', 'disruption-budget: { max-unavailable: 1 }', pods(BUDGET, DRAIN), insteadOf(BUDGET), 'fail'],
    [
      'run',
      'meant: true',
      pods(`replicas: 2, ${BUDGET}`, `less: { at: 1m, scale: { app: 1 } }, ${DRAIN}`),
      beside(BUDGET),
    ],
    [
      'run',
      'max-unavailable: 1',
      pods('replicas: 2, anti-affinity: true', 'new: { at: 1h, every: 1d, rollout: app }'),
      beside('replicas: 2'),
    ],
    ['run', 'every: 2d', pods('replicas: 2', DRAIN.replace('5m', '15h')).replace('3h', '1m'), insteadOf('every: 1d')],
    [
      'run',
      'kind: zone',
      volume('domains: { a: { kind: site }, b: { kind: site } }', 'in: [a, b]'),
      (text: string, line: string) => text.replaceAll('kind: site', line),
    ],
    ['run', 'page: [Errors]', paged('false-suspicions(pager) <= 1'), insteadOf('rules:')],
    ['run', 'page: [Errors]', paged('detection(pager, p50) <= 5m'), insteadOf('rules:'), 'fail'],
  ])('%s: %s (%#)', async (command, line, text, apply, verdict = 'pass') => {
    const [open] = (await answer(command, text)).expectations
    expect(open).toMatchObject({ verdict: 'unknown', why: expect.stringContaining(`\`${line}\``) })
    const mended = apply(text, line.startsWith('page') ? `${line}\n      rules:` : line)
    expect((await answer(command, mended)).expectations[0].verdict).toBe(verdict)
  })
})

it.each([
  ['the downtime of a service that promotes a stale replica', 'solve', pair('acks: 2, fall-back: 1s, lag: 5s', IS_UP)],
  ['a target that holds with the crew on every repair', 'solve', crewed('s')],
  ['a target that holds if a stalled drain were an outage', 'run', pods(BUDGET, DRAIN).replace('3h', '1m')],
  ['a stalled drain that is meant', 'run', pods(`${BUDGET}, meant: true`, DRAIN)],
  ['a provider beside an idle crew', 'solve', crewed('dns')],
  ['a crew that another variant uses', 'solve', crewed('s', 'variants: { now: {}, then: { nodes.db.crew: office } }')],
  ['a budget without a drain', 'run', pods(BUDGET, 'new: { at: 1h, rollout: app }')],
  ['a volume among racks', 'run', volume('racks: { a: {}, b: {} }', 'spread: racks')],
  ['a time to page that other alerts could only shorten', 'run', paged('detection(pager, p50) <= 30m')],
])('no doubt touches %s', async (_, command, text) => {
  expect((await answer(command, text)).verdict).toBe('pass')
})

it('a zonal volume stays in its region', async () => {
  const { services } = await answer('run', volume('regions: { a: {}, b: {} }', 'spread: regions'))
  expect(services[0].unavailability.value).toBeCloseTo(30 / 365, 3)
})

it.each([1, 1.01])(
  'formulas do not pass a Pareto life of shape %d, which fails 55 times in its first year',
  async shape => {
    const text = file(`nodes: { web: { mtbf: { pareto: { minimum: 1d, shape: ${shape} } }, mttr: 4h } }
services: { s: { on: web } }
expect: [availability(s) >= 99%]`)
    expect((await answer('solve', text)).verdict).toBe('unknown')
  },
)

it('advice adds no pod that would leave a rollout without room', () => {
  const [one, two] = [1, 2].map(
    n => loadScenario(pods(`replicas: ${n}, anti-affinity: true`, 'new: { at: 1h, rollout: app }'), 'a.yaml').scenario,
  )
  expect([isSafe(two, one), isSafe(one, two)]).toEqual([false, true])
})

describe('a comparison', () => {
  const web = (more: string) =>
    file(`nodes: { web: { count: 2, mtbf: 30d, mttr: 2h } }\nservices: { s: { on: web, needs: 2 } }\n${more}`)
  const priced = web(`variants:
  today: {}
  spare: { nodes.web.count: 3, costs.per-month: 70 }
  nights: { nodes.web.mttr: 5m, costs.per-month: 15000 }`)

  it('uses the prices that it has, and is open while a variant without one meets the target', async () => {
    expect(await answer('compare', priced, '--target 99.95%')).toMatchObject({ code: 0, best: 'spare' })
    expect(await answer('compare', priced, '--target 99%')).toMatchObject({ code: 3, open: ['today'] })
  })

  it('is open while a target on a difference has nothing to compare with', async () => {
    const text = web('variants: { today: {}, slow: { nodes.web.mttr: 1d } }\nexpect: [difference(downtime(s)) <= 5m]')
    const { nines } = folder({ 'a.yaml': text })
    expect(await nines('compare a.yaml -q')).toMatchObject({
      code: 3,
      out: expect.stringContaining('--reference today'),
    })
    expect((await nines('compare a.yaml --reference today')).code).toBe(1)
    expect((await nines('compare a.yaml --save-baseline old.json')).code).toBe(0)
  })

  it('refuses a price of outages that the order of the services would place', async () => {
    const text = file(`nodes: { a: { mtbf: 30d, mttr: 1h }, b: { mtbf: 30d, mttr: 1h } }
services: { s: { on: a }, t: { on: b } }
costs: { per-outage-hour: 1000 }
variants: { one: { nodes.a.count: 2 }, other: { nodes.b.count: 2 } }`)
    const { nines } = folder({ 'a.yaml': text, 'b.yaml': text.replace('1000', '{ s: 1000 }') })
    expect((await nines('compare a.yaml --by cost')).code).toBe(2)
    expect((await nines('compare b.yaml --by cost')).code).toBe(0)
  })

  it.each(['', '--by cost'])('does not rank a variant first whose drains never end (%s)', async options => {
    const variants = `variants: { today: {}, stuck: { kubernetes.deployments.app.${BUDGET} } }`
    const text = pods('replicas: 1', DRAIN, `costs: { per-outage-hour: 1000 }\n${variants}`)
    expect(await answer('compare', text, options)).toMatchObject({ code: 3, best: null })
  })
})

describe('an overload by the default concurrency', () => {
  const text = file(
    `nodes: { web: { count: 1 } }
services: { s: { on: web } }
workload: { u: { to: s, arrivals: 100/s, service: 20ms } }
expect: [request-availability(u) >= 99%]`,
    '4s',
  )

  it('gets the advice to state the key', async () => {
    const { advice } = (await answer('run', text)).expectations[0]
    expect(advice).toMatchObject({ steps: [], why: expect.stringContaining('`concurrency: 100`') })
  })

  it('recommends no further members', async () => {
    const variants = 'variants: { today: {}, more: { nodes.web.count: 4 } }'
    expect(await answer('compare', text + variants)).toMatchObject({ code: 3, best: null })
    expect((await answer('compare', text.replace('on: web', 'on: web, concurrency: 1') + variants)).best).toBe('more')
  })
})

it('puts no price on requests that may fail while their service is up', async () => {
  const text = file(`nodes: { app: { count: 1, mtbf: 5d, mttr: 2h } }\nservices: { s: { on: app } }
workload: { u: { to: s, arrivals: 2/h, service: 10ms } }\ncosts: { per-node-month: 100, per-outage-hour: 1000 }`)
  expect((await answer('compare', text, '--vary nodes.app.count=1,2 --by cost')).best).toBe('count=2')
})
