import { describe, expect, it } from 'vitest'
import { parse, parseDocument, stringify, visit } from 'yaml'
import { helpOf, messageOf } from '../../src/base/diagnostics/index.js'
import { DAY, HOUR } from '../../src/base/units/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { keyUses } from '../../src/scenario/key-help.js'
import { everyNth } from '../support/costly.js'

const REQUESTS = 'workload: { users: { to: shop, arrivals: 1/h } }'
const HEAD = 'version: 1\nname: x\n'
const ZONES = 'zones: { a: { mtbf: 1y, mttr: 2h }, b: { mtbf: 1y, mttr: 2h } }'

const fileOf = ({ node = '', service = '', top = '', zones = ZONES, horizon = 'horizon: 1y' }) => `${HEAD}${horizon}
${zones}
nodes:
  web: { mtbf: 60d, mttr: 10m, ${service.includes('count') ? '' : 'count: 2, '}${node} }
services:
  db: { on: web }
  shop:
    on: web
    ${service}
${top}
`
const onPods = keys => ({ node: 'spread: zones', top: `kubernetes: { deployments: { api: { on: web, ${keys} } } }` })
const fault = keys => ({ top: `faults: { x: { for: 10m, ${keys} } }` })
const problemsOf = text => loadScenario(text, 'x.yaml').problems
const errorsOf = text => problemsOf(text).filter(({ severity }) => severity === 'error')

const merged = (base, more) =>
  base?.constructor === Object && more.constructor === Object
    ? { ...base, ...Object.fromEntries(Object.entries(more).map(([key, value]) => [key, merged(base[key], value)])) }
    : more

/** The range of the innermost entry or item around a place that an example can replace. */
function entryAt(text, at, example) {
  const ranges = []
  visit(parseDocument(text), {
    Pair: (_, { key, value }) => void ranges.push([key.range[0], value.range[1]]),
    Seq: (_, { items }) => void ranges.push(...items.map(({ range }) => range.slice(0, 2))),
  })
  const around = ranges.filter(([start, end]) => start <= at && at < end).reverse()
  return (
    around.find(([start, end]) => errorsOf(text.slice(0, start) + example + text.slice(end)).length === 0) ?? around[0]
  )
}

/** Does what the help says, as a reader would. */
function corrected(text, problem) {
  const [edit] = problem.suggestion?.edits ?? []
  if (edit !== undefined) return text.slice(0, edit.span.start) + edit.replacement + text.slice(edit.span.end)
  const [, example] = /^write, for example, `(.*)`$/.exec(helpOf(problem)[0]) ?? []
  if (example !== undefined) {
    const [start, end] = entryAt(text, problem.span.start, example)
    return text.slice(0, start) + example + text.slice(end)
  }
  const [, removed, added = '{}'] = /^remove `(.*?)`(?:, and add (?:lines such as )?`(.*)` to the file)?$/.exec(
    helpOf(problem)[0],
  )
  let isRemoved = false
  const without = (key, value) => {
    if (key !== removed || isRemoved) return value
    isRemoved = true
  }
  const data = parse(text)
  // The last entry of that name is the one that the cases add.
  const reversed = value =>
    value?.constructor === Object
      ? Object.fromEntries(
          Object.entries(value)
            .reverse()
            .map(([key, inner]) => [key, reversed(inner)]),
        )
      : value
  return stringify(merged(reversed(JSON.parse(JSON.stringify(reversed(data), without))), parse(added)))
}

/** These warn of the design that the guess asks for, such as a quorum of two or a crew without work, however it is written. */
const OF_DESIGN = /whose majority is|nothing waits for the crew|while they are dormant|none needs the nodes/

const problemsAfter = (text, error) =>
  problemsOf(corrected(text, error))
    .map(messageOf)
    .filter(message => !OF_DESIGN.test(message))

describe('a natural guess gets one error, with lines that fix it', () => {
  // biome-ignore format: a table
  const guesses = [
    ...['cost: 200', 'price: $200/month', 'spread: [a, b]', 'zones: [a, b]', 'zones: 2', 'spread: a', 'spread: true', 'in: zones',
      'needs: 1', 'role: primary'].map(node => ({ node })),
    ...['replication: asynchronous', 'replication: sync', 'standby: true', 'standby: cold', 'standby: 1m', 'failover: manual',
      'mode: active-active', 'type: active-passive', 'count: 3', 'cost: 100', 'slo: 99.95%', 'in: a', 'spread: zones',
      'rto: 1h', 'primary: web-1', 'needs: [db]', 'needs: db', 'optional: [db]',
      'depends-on: [{ db: optional }]', 'depends-on: { db: required }', 'dependencies: [db]'].map(service => ({ service })),
    ...['balancer: true', 'load-balancer: round-robin', 'health-check: 10s', 'health-check: { interval: 5s, path: /up }',
      'health-check: envoy', 'balancer: { health-check: { interval: 30s } }', 'balancer: { retries: 2 }', 'pool: 10',
      'balancer: { health-check: { interval: 5s, timeout: 2s, failures: 3 } }', 'weights: { web-1: 2 }', 'latency: 15ms',
      'service-time: { p50: 20ms, p99: 200ms }', 'service-time: { p99: 1s }'].map(service => ({ service, top: REQUESTS })),
    ...['weight: 3', 'cpu: 4'].map(node => ({ node, top: REQUESTS })),
    ...['regions: { eu: { zones: [x, y] } }', 'regions: { eu: { zones: 3 } }', 'regions: [eu, us]',
      'providers: { stripe: { availability: 99.9% } }', 'slo: 99.9%', 'expect: 99.9%', 'expect: { shop: 99.9% }',
      'expect: [availability >= 99.9%]', 'expect: [shop >= 99.9%]', 'expect: [uptime(shop) >= 99.9%]',
      'expect:\n  - availability(shop): 99.9%', 'deployments: { api: { on: web } }', 'releases: { every: 1w }',
      'topology: { racks: { r: {} } }',
      '  both: { any-of: [db, shop] }', 'maintenance: Sundays', 'on-call: { response: 15m }'].map(top => ({ top })),
    { zones: 'regions: { eu: { mtbf: 3y, mttr: 4h } }\nzones: { a: { in: eu, mtbf: 1y, mttr: 2h } }' },
    { horizon: 'duration: 1y' },
    ...['backup: daily', 'backup: true'].map(service => ({ service, node: 'effect: erase' })),
    ...['at: 1h, every: weekly, crash: web', 'at: "02:00", crash: web', 'mtbf: 30d, crash: shop', 'mtbf: 30d, errors: shop',
      'mtbf: 30d, errors: 20%', 'mtbf: 30d, service: shop', 'mtbf: 30d, outage: a'].map(fault),
    ...['readiness-probe: true', 'spread: zones', 'topology-spread: zones', 'pdb: 1', 'depends-on: db',
      'zones: [a, b]', 'anti-affinity: zones', 'image: nginx'].map(onPods),
    ...['standby: { failover: 30s }', 'standby: { timeout: 10s }', 'standby: { detector: 10s }', 'failover-time: 1m',
      'requires: [db]', 'depends-on: db, db2\n  db2: { on: web }', 'needs: 50%', 'min-healthy: 1', 'sla: 99.9%', 'retries: 3',
      'health-check: 10s', 'circuit-breaker: true', 'owner: team-a'].map(service => ({ service })),
    { service: 'backup: { frequency: daily, restore: 1h }', node: 'effect: erase' },
    ...['frequency: monthly, crash: web', 'rate: 2/year, crash: web', 'cron: "0 2 * * 0", crash: web', 'mtbf: 30d, target: web',
      'mtbf: 30d, affects: shop', 'mtbf: 30d, crash: zone a', 'mtbf: 30d, errors: { service: shop }'].map(fault),
    ...['leader of db2', '{ leader-of: db2 }', 'primary(db2)'].map(leader =>
      ({ top: `  db2: { on: web, standby: {} }\nfaults: { x: { mtbf: 30d, for: 10m, crash: ${leader} } }` })),
    ...['drain-nodes: web', 'drain: web', 'rollout: { deployment: api }', 'deploy: api', 'rolling-restart: shop'].map(order =>
      ({ top: `kubernetes: { deployments: { api: { on: web } } }\noperations: { x: { at: 1h, ${order} } }` })),
    ...['crews: { ops: 2 }', 'network: { latency: 1ms }', 'workload: { u: { to: shop, rps: 100 } }', 
      'workload: { u: { service: shop, arrivals: 1/s } }'].map(top => ({ top })),
    ...['keepalived: { advert_int: 1s }', 'sentinel: { down-after: 5s }'].map(service => ({ service })),
  ]

  it.each(guesses)('%j', guess => {
    const text = fileOf(guess)
    const errors = errorsOf(text)
    expect(errors.map(helpOf)).toHaveLength(1)
    expect(problemsAfter(text, errors[0])).toEqual([])
  })

  it.each(['node', 'service'])('every key of the language, written on a %s, gets working lines or none', place => {
    const keys = [...new Set(keyUses().map(({ path }) => path.split('.').at(-1)))]
    for (const entry of everyNth(4, keys).flatMap(key => [`${key}: 3`, `${key}: 5s`])) {
      const text = fileOf({ [place]: entry, top: REQUESTS })
      const [error, ...others] = errorsOf(text)
      const [help = ''] = error?.code === 'S101' && others.length === 0 ? helpOf(error) : []
      if (/, and add /.test(help)) expect(problemsAfter(text, error), entry).toEqual([])
    }
  })
})

it.each([
  ['expect: ["availability(shop) >= 3 nines"]', 'nines(shop) >= 3'],
  ['expect: ["availability(shop) = 99.9%"]', 'availability(shop) >= 99.9%'],
  ['expect: ["shop.availability >= 99.9%"]', 'availability(shop) >= 99.9%'],
  ['expect: ["downtime(shop) <= 43m/month"]', 'downtime(shop) <= 516m'],
  ['expect: ["downtime(shop) < 4h per year"]', 'downtime(shop) < 4h'],
  ['faults: { x: { cron: "30 2 * * 1-5", for: 1h, crash: web } }', 'at: Mon-Fri 02:30'],
  ['faults: { x: { cron: "0 14 * * *", for: 1h, crash: web } }', 'at: daily 14:00'],
  ['  half: { on: web, needs: 51% }', 'needs: 2'],
])('the lines for `%s` keep its meaning', (top, lines) => {
  expect(errorsOf(fileOf({ top })).map(problem => /`(.*)`/.exec(helpOf(problem)[0])[1])).toEqual([lines])
})

describe('natural spellings', () => {
  const loaded = guess => loadScenario(fileOf(guess), 'x.yaml').scenario

  it.each([
    ['Mon-Fri 14:00', [0, 1, 2, 3, 4]],
    ['"Tue,Thu 14:00"', [1, 3]],
    ['weekends at 2pm', [5, 6]],
    ['daily 16:00 +02:00', [0, 1, 2, 3, 4, 5, 6]],
  ])('`at: %s` recurs every week', (at, days) => {
    const { times } = loaded({ ...fault(`at: ${at}, crash: web`), horizon: 'horizon: 2w' }).faults[0].when
    const expected = [...days, ...days.map(day => day + 7)].map(day => day * DAY + 14 * HOUR)
    expect(times.filter(time => time < 14 * DAY)).toEqual(expected)
  })

  it('`in` with `spread` stays within those domains, also in a variant', () => {
    const zones = 'regions: { us: { zones: { u: {} } }, eu: { zones: { a: {}, b: {} } }, empty: {} }'
    const text = fileOf({
      zones,
      node: 'in: eu, spread: zones',
      top: 'variants: { far: { nodes: { web: { in: us } } } }',
    })
    const placesOf = ({ scenario }) => scenario.nodes.map(({ domain }) => scenario.domains[domain].id)
    expect(placesOf(loadScenario(text, 'x.yaml'))).toEqual(['eu/a', 'eu/b'])
    expect(placesOf(loadScenario(text, 'x.yaml', { variant: 'far' }))).toEqual(['us/u', 'us/u'])
    expect(errorsOf(text.replace('in: eu', 'in: [eu, empty]')).map(({ code }) => code)).toEqual(['S211'])
  })

  it('a slip in the kind after `spread` is not taken for the name of a domain', () => {
    const text = fileOf({ node: 'spread: zonez' })
    const [{ replacement }] = errorsOf(text)[0].suggestion.edits
    expect(replacement).toBe('zones')
  })

  it('a balancer as one word keeps its policy where a variant adds to it', () => {
    const top =
      'workload: { users: { to: shop, arrivals: 1/s } }\nvariants: { v: { services.shop.balancer.connect-timeout: 1s } }'
    const balancerOf = service =>
      loadScenario(fileOf({ service, top }), 'x.yaml', { variant: 'v' }).scenario.services[1].balancer
    expect(balancerOf('balancer: random')).toEqual(balancerOf('balancer: { policy: random }'))
    expect(balancerOf('balancer: random')).not.toEqual(balancerOf('balancer: round-robin'))
  })
})

it('all missing keys of a map are reported at once', () => {
  expect(errorsOf('nodes: { web: {} }').flatMap(helpOf).join()).toMatch(/`version`.*`name`.*`horizon`/)
})

it.each([
  ['web', /the service `shop` runs on it/],
  ['disk', /has no service yet/],
])('a dependency on the node %s is told which service it has', (node, help) => {
  const services = `services: { shop: { on: web }, site: { depends-on: ${node} } }`
  const [problem] = errorsOf(`${HEAD}horizon: 1y\nnodes: { web: {}, disk: {} }\n${services}`)
  expect(helpOf(problem)[0]).toMatch(help)
})
