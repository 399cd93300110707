import { describe, expect, it } from 'vitest'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { sharesByTrials } from '../../../src/app/library/ranges/by-trials.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { availabilityOf, RoughVariant } from '../../../src/simulate/compare/index.js'
import { findDisasters, runStudy } from '../../../src/simulate/study/index.js'
import { fileOf } from '../../support/guesses.js'

const load = (text: string) => loadScenario(`version: 1\nname: x\nhorizon: 1y\n${text}`, 'x.yaml')

async function piecesFor(text: string, seed = '0') {
  const loaded = load(text)
  const run = await runStudy(loaded.scenario, { trials: 20, workers: 1, file: 'x.yaml', seed })
  const { services, expectations } = await withAdvice(run, loaded)
  const { steps, alternatives, trials } = services.find(({ id }) => id === expectations[0].subject).advice
  expect(trials).toBeGreaterThan(0)
  return [...steps, ...alternatives]
}

const byHand = (site: string, more = '') => `
regions: { site: ${site} }
nodes: { db: { count: 2, in: site, mtbf: 60d, mttr: 2h } }
services:
  orders: { on: db, standby: { manual: 20m..70m }${more && ', depends-on: payments'} }
  ${more}
expect: ["availability(orders) >= 99.98%"]`

describe('advice from trials', () => {
  it.each(['0', '1'])('counts a loss of the site that the trials of seed %s may lack', async seed => {
    const [first, second] = await piecesFor(byHand('{ mtbf: 100y, mttr: 14d }'), seed)
    expect(first.instruction).toMatch(
      /^Automate the failover of orders \(timeout 5s\), which brings [5-7](\.\d)? failovers a year$/,
    )
    // The site alone is down for 14 days in 100 years.
    expect(first.unavailability / (14 / 36_514)).toBeCloseTo(1, 1)
    expect(first.meets).toBe(false)
    expect(second).toMatchObject({ instruction: 'Put db-2 in a second region', meets: true })
  })

  it('leaves a site alone whose service has a twin on pods elsewhere', async () => {
    const [first] = await piecesFor(`
zones: { home: { mtbf: 5y, mttr: 5d }, cloud: {} }
nodes: { a: { in: home }, b: { in: cloud }, web: { in: cloud, mtbf: 20d, mttr: 1h } }
kubernetes: { deployments: { pods: { on: b, replicas: 1 } } }
services: { shop: { on: web, stateful: false, depends-on: site }, site: { of: [old, moved] }, old: { on: a }, moved: { on: pods } }
expect: ["availability(shop) >= 99.9%"]`)
    // Both web nodes are down once in 13 years, so a few trials give only a rough figure.
    expect(first).toMatchObject({ instruction: 'Add a second web node', isEstimate: true })
    // The site alone is down for 0.27% of the time.
    expect(first.unavailability).toBeLessThan(1e-4)
  })

  it('allows for two crashes at once, which its trials lack', async () => {
    const pieces = await piecesFor(`
nodes: { db: { count: 2, mtbf: 3000d, mttr: 3d }, web: { count: 2, mtbf: 30d, mttr: 1m } }
services:
  data: { on: db }
  shop: { on: web, depends-on: data, standby: { detector: { timeout: 1s }, heartbeat: 100ms, promotion: 100ms } }
faults: { late: { mtbf: 1y, for: 1m, delay: { between: [web-1, web-2], by: 1ms } } }
expect: ["availability(shop) >= 99.9999999%"]`)
    expect(pieces.length).toBeGreaterThan(0)
    // Each database node is down for 1/1,001 of the time.
    for (const { high } of pieces) expect(high).toBeGreaterThan(1 / 1001 ** 2)
  })

  it('stays below the cap of a provider', async () => {
    const pieces = await piecesFor(byHand('{}', 'payments: { availability: 99.99% }'))
    const own = pieces.filter(({ names }) => !names.includes('payments'))
    expect(own.some(({ meets }) => meets)).toBe(true)
    for (const { unavailability } of own) expect(unavailability).toBeGreaterThanOrEqual(1e-4)
  })

  it('keeps the wait of a disaster for its crew', async () => {
    // The fault comes at night, so its repair of two hours waits for nine more.
    const pieces = await piecesFor(`
crews: { ops: { hours: Mon-Fri 09:00-17:00 } }
services: { db: { availability: 99.99% } }
faults: { bug: { every: 360d, for: 2h, errors: { service: db, share: 10% }, crew: ops } }
expect: ["availability(db) >= 99.988%"]`)
    const withoutCrew = pieces.filter(({ edits }) => edits.every(({ path }) => path[0] !== 'crews'))
    for (const { meets } of withoutCrew) expect(meets).toBe(false)
    expect(pieces.some(({ edits }) => edits[0].path[0] === 'crews')).toBe(true)
  })

  it('ticks nothing that two rare faults together rule out', async () => {
    // Each site is down for 1/60 of the time, so both are for 0.028%, in one outage of 15 days every 150 years.
    const pieces = await piecesFor(`
start: steady
regions: { a: { mtbf: 5y, mttr: 31d }, b: { mtbf: 5y, mttr: 31d } }
nodes: { db: { count: 2, spread: regions, mtbf: 20d, mttr: 10m }, web: { mtbf: 10d, mttr: 1h } }
services: { data: { on: db }, shop: { on: web, stateful: false, depends-on: data, needs: 1 }, log: { on: db, standby: {} }, all: { depends-on: [shop, log] } }
expect: ["availability(all) >= 99.98%"]`)
    const [first] = pieces
    expect(first).toMatchObject({ instruction: 'Add a second web node', meets: false })
    expect(first.unavailability).toBeGreaterThan(2.7e-4)
  })
})

describe('the disasters of a service', () => {
  const PODS = 'kubernetes: { deployments: { api: { on: worker, replicas: 1 } } }\nservices: { api: { on: api } }'
  const SITE = '{ mtbf: 50y, mttr: 2d }'

  it.each([
    [
      'the only site of its pods',
      `regions: { a: ${SITE} }\nnodes: { worker: { count: 2, in: a } }\n${PODS}`,
      [2 / 18_252],
    ],
    [
      'no site that a pod can leave',
      `regions: { a: ${SITE}, b: ${SITE} }\nnodes: { worker: { count: 2, spread: regions } }\n${PODS}`,
      [],
    ],
    [
      'no site that the pods of its members can leave',
      `regions: { a: ${SITE}, b: ${SITE} }
nodes: { worker: { count: 2, spread: regions } }
kubernetes: { deployments: { pod: { on: worker, replicas: 1 } } }
services: { api: { of: [one, two] }, one: { on: pod }, two: { on: pod } }`,
      [],
    ],
    ['no fault that every trial has', 'nodes: { web: { mtbf: 30d, mttr: 1h } }\nservices: { api: { on: web } }', []],
    [
      'the share of a rare partial outage',
      'nodes: { web: {} }\nservices: { api: { on: web } }\nfaults: { bug: { mtbf: 10y, for: 1d, errors: { service: api, share: 25% } } }',
      [0.25 / 3651],
    ],
    [
      'the site of a majority',
      `regions: { a: ${SITE}, b: ${SITE} }\nnodes: { db: { count: 3, in: [a, a, b] } }\nservices: { api: { on: db, protocol: raft } }`,
      [2 / 18_252],
    ],
  ])('have %s', (_, text, shares) => {
    const { each } = findDisasters(compile(load(text).scenario), 0)
    expect(each.map(({ unavailability }, i) => unavailability / shares[i])).toEqual(
      shares.map(() => expect.closeTo(1, 1)),
    )
  })

  it.each([
    ['of: [old, twin]', true],
    ['of: [old, moved], needs: all', true],
    ['on: pods, depends-on: old', true],
    ['on: pods, depends-on: [old, either]', true],
    ['on: server-2, depends-on: moved', true],
    ['of: [old, moved]', false],
    ['of: [old, replaced]', false],
    ['on: pods, depends-on: either', false],
    ['on: pods, depends-on: { old: 10% }', false],
  ])('with `%s` have the site of old: %s', (keys, isFatal) => {
    const { scenario } = load(`
regions: { a: ${SITE}, b: {} }
nodes: { server: { count: 2, in: a }, worker: { in: b }, db: { count: 4, in: b } }
kubernetes: { deployments: { pods: { on: worker, replicas: 1 } } }
services:
  shop: { ${keys} }
  old: { on: server-1 }
  twin: { on: server-2 }
  moved: { on: pods }
  replaced: { on: db, protocol: { raft: { members: [db-1, db-2, db-3] } }, replacement: { after: 5m } }
  either: { of: [old, moved] }`)
    const shop = scenario.services.findIndex(({ id }) => id === 'shop')
    expect(findDisasters(compile(scenario), shop).each).toHaveLength(Number(isFatal))
  })
})

it('names the guess about a rare disaster as the input to measure first', async () => {
  // The site costs from 2 minutes to 7 hours a year, and the exits from 6 to 37 minutes.
  const file = fileOf(`version: 1
name: x
horizon: 1y
regions: { site: { mtbf: { uncertain: 10y..100y }, mttr: { uncertain: 4h..3d } } }
nodes:
  app:
    in: site
    process: { start: 1m, supervisor: systemd }
    failures: { oom: { mtbf: { uncertain: 10d..60d }, mttr: { constant: 0s }, effect: kill-process } }
services: { api: { on: app } }
expect: ["availability(api) >= 99.98%"]`)
  const run = await runStudy(file.scenario, { trials: 4, workers: 1, file: 'x.yaml' })
  const effort = { work: 60_000, stop: { requested: false } }
  const [{ first }] = await sharesByTrials(run, file, file.scenario.expectations, effort)
  expect(first).toMatch(/^regions\.site\./)
})

it('a change whose trial is too long has no figure', async () => {
  const { scenario } = load(
    'nodes: { n: { mtbf: 1m, mttr: 1s } }\nservices: { s: { on: n } }\nlimits: { events-per-trial: 10000 }',
  )
  expect(RoughVariant.of(scenario, availabilityOf('s'), { seed: '0' }, {})).toBeNull()
  expect(await RoughVariant.of(scenario, availabilityOf('s'), { seed: '0' }, { eventsPerTrial: 10 }).grow(3)).toBe(
    false,
  )
})

it('a change that loses fewer writes states its downtime, failovers included', async () => {
  const loaded = load(`nodes: { db: { count: 2, mtbf: 30d, mttr: { constant: 1h } } }
services: { s: { on: db, standby: { promotion: 20m }, replication: { every: 1h, lag: 0s, writes: 10/s } } }
operations: { patch: { at: 2d, every: 4w, service: s, restart: { down: 30m } } }
expect: [lost-writes(s) <= 1000]`)
  const run = await runStudy(loaded.scenario, { trials: 20, workers: 1, file: 'x.yaml' })
  const { before, changes, trials } = (await withAdvice(run, loaded)).services[0].lossAdvice
  expect(trials).toBeGreaterThan(0)
  // More frequent snapshots change no outage.
  const { unavailability } = changes.find(({ instruction }) => instruction.startsWith('Ship a snapshot'))
  expect(unavailability / before).toBeCloseTo(1, 6)
})
