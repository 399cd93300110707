import { describe, expect, it } from 'vitest'
import { MINUTE, SECOND } from '../../../src/base/units/index.js'
import { compile, restoreWorld, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { causes } from '../../../src/simulate/study/unseen/index.js'
import { scenarioOf } from '../../support/nested.js'
import { tracedWorld } from '../../support/worlds.js'

/** A node that fails after so long, and is repaired in two minutes. */
const failing = (after: string, lead = '1m', share = '100%') =>
  `{ mtbf: { constant: ${after} }, mttr: { constant: 2m }, warning: { share: ${share}, lead: ${lead} } }`

const standby = (more = '') => `standby: { promotion: 20s, hand-over: 3s, ${more} }`

/** Outages as `[start, length]` in whole seconds, and downtime in seconds by cause. */
function story(nodes: string, service: string, top = '') {
  const scenario = scenarioOf(
    `horizon: 9m\nnodes: { ${nodes} }\nservices: { s: { on: [${[...nodes.matchAll(/\b([a-c]): \{/g)].map(found => found[1])}], ${service} } }\n${top}`,
  )
  const { world, records } = tracedWorld(scenario)
  while (world.run(world.plan.to, 200) === 'events') world.check()
  const { services, workloads } = summarise(world)
  const seconds = (time: number) => Math.round(time / SECOND)
  const causes = Object.fromEntries(
    services[0].causes.map(one => [world.plan.causes[one.cause].id, one.downtime / SECOND]),
  )
  const outages = services[0].records
    .map(({ start, length }) => [seconds(start), seconds(length)])
    .sort((a, b) => a[0] - b[0])
  const said = records.flatMap(({ source, time, fields }) =>
    'said' in fields ? [`${seconds(time - scenario.warmup)} ${source} ${fields.said}`] : [],
  )
  return { ...services[0], outages, causes, said, failed: workloads[0]?.failed }
}

describe('a warned primary', () => {
  it('hands over, and its failure costs nothing', () => {
    const { outages, causes, warnings, failovers, dual } = story(`a: ${failing('5m')}, b: {}`, standby())
    expect(outages).toEqual([[240, 3]])
    expect(Object.keys(causes)).toEqual(['hand-over/warning'])
    expect(warnings).toEqual({ announced: 1, falseAlarms: 0, handOvers: 1, drains: 0 })
    expect([failovers, dual]).toEqual([[], 0])
  })

  it('takes the time of a promotion without `hand-over`', () => {
    expect(story(`a: ${failing('5m')}, b: {}`, 'standby: { promotion: 20s }').outages).toEqual([[240, 20]])
  })

  it('is warned at once of a lifetime below the lead', () => {
    expect(story(`a: ${failing('8m', '1h')}, b: {}`, standby()).outages).toEqual([[0, 3]])
  })

  it('leaves a whole failover if it fails during the hand-over', () => {
    const { causes, warnings } = story(`a: ${failing('5m', '2s')}, b: {}`, standby())
    expect(causes['hand-over/warning']).toBeCloseTo(2, 3)
    expect(Math.abs(causes['a/crash'] - 24.5)).toBeLessThan(0.6)
    expect(warnings?.handOvers).toBe(0)
  })

  it('serves again if its heir fails during the hand-over', () => {
    const nodes = `a: ${failing('8m', '4m')}, b: ${failing('241s', '1s', '0%')}`
    const [[start, length], next] = story(nodes, standby()).outages
    expect(start).toBe(240)
    expect(length).toBeLessThanOrEqual(6)
    // The heir is back after two minutes, and copies for up to two heartbeats.
    expect(Math.abs(next[0] - 362)).toBeLessThanOrEqual(1)
  })

  it('stays while the other member is warned too', () => {
    const { causes } = story(`a: ${failing('5m')}, b: ${failing('8m', '5m')}`, standby())
    expect(causes['a/crash']).toBeGreaterThan(20)
  })

  it('passes over a warned member, also in a failback', () => {
    const nodes = `a: ${failing('6m', '2m')}, b: ${failing('530s', '6m')}, c: {}`
    const { outages, warnings } = story(nodes, standby('failback: true'))
    expect(outages.map(([, length]) => length)).toEqual([3, 3])
    expect(Math.abs(outages[1][0] - 481)).toBeLessThanOrEqual(1)
    expect(warnings?.handOvers).toBe(2)
  })

  it('needs no person where failovers do', () => {
    expect(story(`a: ${failing('5m')}, b: {}`, standby('manual: 1h')).outages).toEqual([[240, 3]])
  })

  it('fails on time after it has become a cold standby', () => {
    const { world, records } = tracedWorld(
      scenarioOf(
        `horizon: 9m\nnodes: { a: ${failing('5m')}, b: {} }\nservices: { s: { on: [a, b], ${standby('dormancy: 0%')} } }`,
      ),
    )
    world.run()
    const stops = records.filter(({ what }) => what === 'stopped')
    expect(stops.map(({ time }) => Math.round((time - world.plan.from) / MINUTE))).toEqual([5])
  })

  it('is warned later if its ageing stood still', () => {
    const top = 'faults: [{ at: 1m, for: 1m, crash: [a, b] }]'
    expect(story(`a: ${failing('5m')}, b: {}`, standby(), top).said).toContain('300 a is warned of its failure')
  })
})

describe('a warned leader', () => {
  const all = `a: ${failing('3m')}, b: ${failing('6m')}, c: ${failing('8m', '30s')}`.replaceAll('2m }', '10s }')

  it.each(['raft', 'etcd'])('of %s transfers its leadership, and has no failover', protocol => {
    const { warnings, failovers, downtime } = story(all, `protocol: ${protocol}`)
    expect(warnings?.handOvers).toBeGreaterThan(0)
    expect(failovers).toEqual([])
    expect(downtime).toBeLessThan(SECOND / 10)
  })
})

describe('a warned member behind a balancer', () => {
  const requests = 'workload: { users: { to: s, arrivals: 2/s, service: 1ms } }'

  it('gets no request from its warning to its repair', () => {
    const [warned, unwarned] = ['100%', '0%'].map(share =>
      story(`a: ${failing('5m', '1m', share)}, b: {}`, '', requests),
    )
    expect(warned.said).toEqual(['240 a is warned of its failure', '240 a is drained', '420 a gets requests again'])
    expect(warned.failed).toBe(0)
    expect(unwarned.failed).toBeGreaterThan(50)
  })

  it('may still fail without a warning, which trials must see too', () => {
    const plan = compile(
      scenarioOf(`horizon: 1d
nodes: { web: { count: 3, mtbf: 1h, mttr: 1m, warning: { share: 99%, lead: 1m, false-every: 30d } } }
services: { s: { on: web } }
${requests}`),
    )
    const seen = causes
      .requests(plan, 0)
      .flatMap(({ label, cutOff, perTrial }) => (cutOff || label !== 'web: crash' ? [] : perTrial))
    const [alarms, unannounced, all] = seen.sort((a, b) => a - b)
    expect(alarms).toBeCloseTo(3 / 30, 6)
    expect(unannounced / all).toBeCloseTo(0.01, 6)
  })

  it('gets requests while the service needs it', () => {
    const top = `${requests}\nfaults: [{ at: 250s, for: 20s, crash: b }]`
    expect(story(`a: ${failing('5m')}, b: {}`, '', top).said.slice(1, 4)).toEqual([
      '240 a is drained',
      '250 a gets requests again',
      '270 a is drained',
    ])
  })
})

describe('false alarms', () => {
  const scenario = scenarioOf(`horizon: 2h
nodes: { db: { count: 2, mtbf: 1h, mttr: 1m, warning: { share: 50%, lead: 1m..3m, false-every: 20m } } }
services: { db: { on: db, ${standby('dormancy: 50%')} } }`)

  it('are charged to a cause of their own, and survive a snapshot', () => {
    const plan = compile(scenario)
    let world = startWorld(plan, 'seed', 1)
    while (world.run(plan.to, 301) === 'events')
      world = restoreWorld(plan, 'seed', JSON.parse(JSON.stringify(world.snapshot())))
    const whole = startWorld(plan, 'seed', 1)
    whole.run()
    expect(summarise(world)).toEqual(summarise(whole))
    const charged = summarise(whole).services[0].causes.map(({ cause }) => plan.causes[cause].id)
    expect(charged).toContain('hand-over/false-alarm')
  })
})
