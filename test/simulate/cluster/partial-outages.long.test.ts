import { describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE } from '../../../src/base/units/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { recordTimeline, runStudy, traceOutage } from '../../../src/simulate/study/index.js'
import { loaded, risk } from '../../support/partial-outages.js'
import { trialsOf } from '../../support/trials.js'

const trialOf = (text: string) => trialsOf(loaded(text).scenario, 1)[0]
const studyOf = (text: string) => runStudy(loaded(text).scenario, { workers: 1, file: 'x.yaml' })
const minutesOf = (text: string) => trialOf(text).services.map(({ downtime }) => downtime / MINUTE)
const usersOf = (services: string, keys: string, faults: string, arrivals = 'poisson: 50/s') =>
  trialOf(`horizon: 20s
nodes: { n: { count: 3 } }
services: { ${services} }
workload: { users: { to: shop, arrivals: { ${arrivals} }, ${keys} } }
faults:${faults}`).workloads[0]
const site = 'services: { site: {} }\nfaults:'
const hundred = 'at: 1h, for: 100m'

describe('partial outages', () => {
  it('count their time by their share, in each phase', () => {
    const text = site + risk('a', 'at: 1h, repair: { detect: 30m, repair: 2h }', 'site', '20%')
    expect(trialOf(text).services[0]).toMatchObject({
      downtime: 30 * MINUTE,
      outages: 1,
      longest: { start: HOUR, length: 150 * MINUTE },
      charges: [
        { phase: 'detect', downtime: 6 * MINUTE },
        { phase: 'repair', downtime: 24 * MINUTE },
      ],
    })
  })

  it('that overlap are one outage, and share the requests that both would fail', () => {
    const [{ downtime, outages, causes }] = trialOf(
      site + risk('a', hundred, 'site', '20%') + risk('b', hundred, 'site', '50%'),
    ).services
    expect([downtime / MINUTE, outages, ...causes.map(one => one.downtime / MINUTE)]).toEqual([60, 1, 15, 45])
  })

  it('add nothing to a total outage', () => {
    expect(minutesOf(site + risk('a', hundred, 'site', '20%') + risk('b', 'at: 1h, for: 50m', 'site', '100%'))).toEqual(
      [60],
    )
  })

  it('are divided among months', () => {
    const { windows } = trialOf(site + risk('a', 'at: 29d, for: 3d', 'site', '10%')).services[0]
    expect(windows.slice(0, 3)).toEqual([DAY / 10, DAY / 5, 0])
  })

  it('are not rounded away if they are short', () => {
    const text = `horizon: 2ms\n${site}${risk('a', 'every: 1us, for: 1us', 'site', '20%')}`
    expect(trialOf(text).services[0].downtime).toBe(200)
  })

  it('begin their repair again if they strike during it', () => {
    expect(minutesOf(site + risk('a', 'at: [1h, 90m], repair: { detect: 40m, repair: 20m }', 'site', '50%'))).toEqual([
      45,
    ])
  })

  it('pass through hard dependencies once, and degrade by their share', () => {
    const { services } = trialOf(`services:
  dns: {}
  db: { depends-on: dns }
  shop: { depends-on: [db, dns] }
  page: { depends-on: { dns: hard, db: soft } }
faults:${risk('a', hundred, 'dns', '20%')}${risk('b', hundred, 'db', '50%')}`)
    expect(services.map(({ downtime }) => downtime / MINUTE)).toEqual([20, 60, 60, 20])
    expect(services[3].degraded).toBe(40 * MINUTE)
  })

  it('pass through services of services', () => {
    const members = 'of: [east, west, north]'
    const text = `services:
  east: {}
  west: {}
  north: {}
  any: { ${members} }
  all: { of: [east, west], needs: all }
  active: { of: [west, east], standby: { detector: { timeout: 3s } } }
  left: { depends-on: any }
  both: { depends-on: [left, any] }
faults:${risk('a', hundred, 'east', '20%')}${risk('b', hundred, 'west', '50%')}${risk('c', hundred, 'north', '100%')}`
    expect(minutesOf(text).slice(3)).toEqual([35, 60, 50, 35, 35])
  })

  it('have their time on the clock as their length', async () => {
    const { outages } = (await studyOf(`trials: 10\n${site}${risk('a', 'every: 9d, for: 1d', 'site', '2%')}`))
      .services[0]
    expect([outages.meanOutage?.value, outages.lengths?.p50]).toEqual([DAY, DAY])
    expect(outages.meanUp!.value / DAY).toBeCloseTo(9, 0)
  })

  it.each([
    ['50%', 'unknown'],
    ['0.01%', 'pass'],
  ])('that no trial saw count by formula: %s gives %s', async (share, verdict) => {
    const text = `trials: 5\nfidelity: full\nexpect: [availability(site) >= 99.999%]\n${site}${risk('a', 'mtbf: 200y, for: 5d', 'site', share)}`
    const result = await studyOf(text)
    expect([result.services[0].downtime, result.verdict]).toEqual([0, verdict])
  })

  it('continue from a snapshot', () => {
    const { scenario } = loaded(`horizon: 1d\n${site}${risk('a', 'mtbf: 2h, for: 1h', 'site', '33%')}`)
    const plan = compile(scenario)
    let world = startWorld(plan, 'seed', 1)
    for (let at = 0; at <= DAY; at += HOUR) {
      world.run(at)
      world = restoreWorld(plan, 'seed', JSON.parse(JSON.stringify(world.snapshot())))
    }
    expect(summarise(world).services).toEqual(runTrial(plan, 'seed', 1).services)
  })

  it('are drawn with their share', () => {
    const { scenario } = loaded(site + risk('a', hundred, 'site', '20%'))
    const { lines } = traceOutage(scenario, { file: '', trial: 1, outage: 1 })!
    expect(lines.map(({ text }) => text)).toContain('fails 20% of its requests')
    const { outage, changes } = recordTimeline(scenario, {
      file: '',
      trial: 1,
      from: HOUR,
      to: 160 * MINUTE,
      outage: true,
    })
    expect(outage?.isPartial).toBe(true)
    expect(changes).toContainEqual(expect.objectContaining({ run: 'partly down', phase: '20% of requests fail' }))
  })
})

describe('requests in a partial outage', () => {
  const always = 'at: 0s, for: 1h'
  const faults = risk('a', always, 'shop', '20%') + risk('b', always, 'db', '50%')
  it.each([
    ['by a dependency', 'db: {}, shop: { on: n, depends-on: db }', 0.6],
    ['once by a dependency that is called', 'db: { on: n }, shop: { on: n, depends-on: db, calls: [{ to: db }] }', 0.6],
    ['beside errors of members', 'db: {}, shop: { on: n, errors: 25% }', 0.4],
    ['at a replicated log', 'db: {}, shop: { on: n, protocol: raft }', 0.2],
    ['at a service of services', 'db: { on: n }, other: { on: n }, shop: { of: [db, other] }', 0.4],
    ['once by a shared dependency', 'db: {}, east: { on: n, depends-on: db }, shop: { of: east, depends-on: db }', 0.6],
    ['without nodes', 'db: {}, shop: { depends-on: db }', 0.6],
    ['by a call to a service without nodes', 'db: {}, shop: { on: n, calls: [{ to: db, retries: 2 }] }', 0.6],
    ['by each request of a call', 'db: {}, shop: { on: n, calls: [{ to: db, count: 2 }] }', 0.8],
    ['at members without nodes', 'db: {}, other: { on: n }, shop: { of: [db, other] }', 0.4],
    ['by the members of a dependency', 'db: {}, x: { on: n }, any: { of: [db, x] }, shop: { depends-on: any }', 0.4],
  ])('fail %s', (name, services, share) => {
    // Retries hide the errors of members, and may reach another member.
    const retries = /errors of members|^at (a service|members)/.test(name) ? 0 : 2
    const { failed, requests } = usersOf(services, `service: 1ms, retries: ${retries}`, faults)
    expect(Math.abs(failed / requests - share)).toBeLessThan(3.3 * Math.sqrt(0.25 / requests))
  })

  it('fail again whatever the retries, until the fault ends', () => {
    const fault = risk('a', 'at: 5s, for: 5s', 'shop', '50%')
    const [once, again, later] = ['', 'retries: 5', 'retries: 1, back-off: 6s'].map(
      keys => usersOf('shop: {}', `service: 0s, ${keys}`, fault).failed,
    )
    expect(once).toBeGreaterThan(100)
    expect([again, later]).toEqual([once, 0])
  })

  it('stay spared when they are retried for another reason', () => {
    const { failed, requests } = usersOf('db: {}, shop: { on: n, errors: 50% }', 'service: 1ms, retries: 20', faults)
    expect(Math.abs(failed / requests - 0.2)).toBeLessThan(3.3 * Math.sqrt(0.16 / requests))
  })
})

describe('requests to a service without nodes', () => {
  const down = risk('a', 'at: 5s, for: 5s', 'db', '100%')
  const services = 'db: {}, shop: { depends-on: db }'

  it('wait in no queue, and fail while a dependency is down', () => {
    const { errors, charges, requests } = usersOf(services, 'service: 2s, timeout: 2s', down, 'regular: 50/s')
    expect([errors, charges, requests]).toEqual([[{ kind: 'dependency', count: 250 }], [{ cause: 0, count: 250 }], 900])
  })

  it('time out, and draw a new service time for a retry', () => {
    const keys = 'service: 0s..2s, timeout: 1s, retries: 1'
    const { errors, requests } = usersOf(services, keys, down.replace('5s', '1h'))
    expect(errors.map(({ kind }) => kind)).toEqual(['timeout'])
    expect(Math.abs(errors[0].count / requests - 0.25)).toBeLessThan(3.3 * Math.sqrt(0.1875 / requests))
  })
})
