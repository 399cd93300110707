import { describe, expect, it } from 'vitest'
import { histogramQuantile } from '../../../src/base/statistics/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, restoreWorld, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { putKey } from '../../../src/simulate/cluster/traffic/replicated/key-table.js'
import { outcomeOf, STANDBY, type Store, scenarioFrom, store, storeText } from '../../support/replicated-requests.js'

const TEN = 'arrivals: { regular: 10/s }'
const run = (settings: Store) => outcomeOf(store(settings))

/** In milliseconds. Histograms are right to within 1/256. */
const medianOf = ({ users }: ReturnType<typeof run>): number => Math.round(histogramQuantile(users.latency, 0.5) / 1000)

const FAR = 'faults: { far: { at: 0s, for: 1h, delay: { from: db-1, to: db-3, by: 20ms } } }'

describe('a write to a primary', () => {
  const standby = { service: STANDBY, workload: TEN, horizon: '2s' }

  it('waits for the round trip of as many replicas as it needs', () => {
    // The client's round trip is 2 ms. A replica takes the lag, 2 ms in the network, and 2 ms for its disk.
    const latency = (replication: string, rest = FAR): number => medianOf(run({ ...standby, replication, rest }))
    expect(latency('acks: 1, lag: 5ms')).toBe(2)
    expect(latency('acks: 2, lag: 5ms')).toBe(11)
    expect(latency('acks: 3, lag: 5ms')).toBe(31)
    expect(latency('acks: 2, awaits: first', FAR.replace('db-3', 'db-2'))).toBe(26)
  })

  const away = { ...standby, members: 2, horizon: '6s', rest: 'faults: { away: { at: 1s, for: 1h, crash: db-2 } }' }

  it('stalls without its replica, and is released by the fall-back if its client still waits', () => {
    const { errors, charges, data } = run({ ...away, replication: 'acks: 2, fall-back: 3s' })
    expect(errors).toEqual({ timeout: 20 })
    expect(charges).toEqual({ away: 20 })
    expect(data).toMatchObject({ counted: true, acknowledged: 40, lost: 0 })
    // Ten writes have waited 4 ms, and ten half a second on average.
    expect(Math.abs(data.waited - 5_040_000)).toBeLessThan(500_000)
  })

  it('is refused below min-acks, while reads go on', () => {
    const replication = 'acks: 2, fall-back: 500ms, min-acks: 2'
    expect(run({ ...away, replication }).errors).toEqual({ 'too-few-replicas': 50 })
    expect(run({ ...away, replication, workload: `${TEN}, reads: 100%` }).errors).toEqual({})
  })

  it('waits for a stalled disk', () => {
    const rest = 'faults: { disk: { at: 1s, for: 2s, disk-stall: db-2 } }'
    expect(run({ ...away, replication: 'acks: 2', rest }).charges).toEqual({ disk: 10 })
  })

  it('is lost if it was acknowledged after the fall-back', () => {
    const rest = `faults:
  link: { at: 1s, for: 3s, one-way: { from: db-1, to: db-2 } }
  crash: { at: 4s, for: 1h, crash: db-1 }`
    const service = 'standby: { detector: { timeout: 5s }, promotion: 1s }'
    const { data } = run({ ...away, service, horizon: '12s', replication: 'acks: 2, fall-back: 2s', rest })
    // One second of stalled writes is released, and another follows.
    expect(data.lost).toBe(20)
    expect(data.losses.map(({ writes }) => writes)).toEqual([20])
  })

  it.each([STANDBY, 'protocol: raft'])('fails during a failover under %s, and is lost within the lag', service => {
    const rest = 'faults: { crash: { at: 2s, for: 1h, crash-leader: db } }'
    const { users, charges, downtime, data } = run({ service, workload: TEN, replication: 'lag: 500ms', rest })
    expect(Math.abs(users.failed - downtime / 100_000)).toBeLessThanOrEqual(1)
    expect(Object.keys(charges)).toEqual(['db/failover'])
    expect(data.lost).toBe(5)
  })
})

describe('reads beside a primary', () => {
  const rest = 'faults: { crash: { at: 1s, for: 1h, crash: db-1 } }'
  const reads = { service: STANDBY, workload: `${TEN}, reads: 100%`, horizon: '5s', rest }

  it('go on during a failover, unless they need the primary', () => {
    expect(run({ ...reads, replication: 'read-from: primary' }).users.failed).toBeGreaterThan(15)
    expect(run({ ...reads, replication: 'read-from: any' }).users.failed).toBe(0)
    expect(run({ ...reads, replication: 'read-from: majority' }).users.failed).toBe(0)
  })

  it('from replicas fail when the last one has taken over', () => {
    const { errors, charges } = run({ ...reads, members: 2, replication: 'read-from: replicas' })
    expect(Object.keys(errors)).toEqual(['too-few-replicas'])
    expect(Object.keys(charges)).toEqual(['crash'])
  })
})

describe('requests without a primary', () => {
  const ALL = 'arrivals: { regular: 50/s }'
  const SPLIT = 'faults: { split: { at: 1s, for: 2s, partition: [[db-1], [db-2]] } }'

  it('wait for their quorum, in which the coordinator counts at once', () => {
    const latency = (replication: string, reads: string): number =>
      medianOf(run({ replication, workload: `${TEN}, reads: ${reads}`, horizon: '1s' }))
    expect(latency('acks: 1', '0%')).toBe(2)
    expect(latency('acks: majority', '0%')).toBe(6)
    expect(latency('read-from: any', '100%')).toBe(2)
    expect(latency('read-from: majority', '100%')).toBe(4)
  })

  it('are refused by a coordinator that reaches too few', () => {
    const { errors, charges } = run({ replication: 'acks: 2', workload: TEN, members: 2, horizon: '4s', rest: SPLIT })
    expect(errors).toEqual({ 'too-few-replicas': 20 })
    expect(charges).toEqual({ split: 20 })
  })

  it('avoid a member that is down, unless a balancer without a health check sends them there', () => {
    const rest = 'faults: { away: { at: 0s, for: 1h, crash: db-1 } }'
    const away = { replication: 'acks: majority', workload: `${TEN}, timeout: 50ms`, horizon: '3s', rest }
    expect(run(away).errors).toEqual({})
    expect(run({ ...away, service: 'balancer: { policy: round-robin }' }).charges).toEqual({ away: 10 })
  })

  it('lose one write of each key that both sides of a partition have written', () => {
    const workload = `${ALL}, keys: { uniform: 3 }`
    const { data } = run({ replication: 'acks: 1', workload, members: 2, horizon: '4s', rest: SPLIT })
    expect(data).toMatchObject({ counted: true, conflicts: 3, lost: 3 })
  })

  it('lose the later write to a clock that is ahead', () => {
    // The members take turns, so the 50 writes of db-2 in the last two seconds lose.
    const rest = 'faults: { step: { at: 1s, clock-step: { node: db-1, by: 1m } } }'
    const service = 'balancer: { policy: round-robin }'
    const { data } = run({ replication: 'acks: 1', service, workload: ALL, members: 2, horizon: '3s', rest })
    expect(Math.abs(data.lost - 50)).toBeLessThanOrEqual(1)
    expect(data.conflicts).toBe(0)
  })

  /** All keys are written while db-2 is down, and only read after its return. */
  const staleAfterAbsence = (replication: string): number => {
    const text = storeText({
      ...{ replication, members: 2, horizon: '4s' },
      workload: 'arrivals: { flash: { rate: 1/y, peak: 50/s, at: 3s, for: 1s } }, reads: 100%',
      rest: 'faults: { away: { at: 500ms, for: 2s, crash: db-2 } }',
    }).replace(
      'workload: {',
      'workload: { writes: { to: db, arrivals: { flash: { rate: 1/y, peak: 50/s, at: 0s, for: 2s } } },',
    )
    return outcomeOf(scenarioFrom(text)).data.reads[1].stale
  }

  it('find a member stale after its absence, unless hints have kept all its writes', () => {
    expect(staleAfterAbsence('hints: 0s')).toBeGreaterThan(10)
    expect(staleAfterAbsence('hints: 1s')).toBeGreaterThan(10)
    expect(staleAfterAbsence('hints: 2s')).toBe(0)
    expect(staleAfterAbsence('read-from: all')).toBe(0)
  })
})

describe('requests through other services', () => {
  const text = (services: string, rest = ''): string => `version: 1
name: layers
horizon: 6s
nodes: { web: {}, a: { disk: { sync: 2ms } }, b: { disk: { sync: 2ms } } }
network: { default: { latency: 1ms } }
services:
  east: { on: a }
  west: { on: b }
${services}
${rest}`
  const between = `  db: { of: [east, west], ${STANDBY}, replication: { acks: 2, fall-back: 3s, lag: 5ms } }`
  const direct = `workload: { users: { to: db, service: 0s, ${TEN} } }`

  it('wait for the standby of a service of services, and stall without it', () => {
    expect(medianOf(outcomeOf(scenarioFrom(text(between, direct))))).toBe(11)
    const { charges, data } = outcomeOf(
      scenarioFrom(text(between, `${direct}\nfaults: { away: { at: 1s, for: 1h, crash: b } }`)),
    )
    expect(charges).toEqual({ away: 20 })
    expect(data.acknowledged).toBe(40)
  })

  it('wait in a call, which passes on the keys of its caller', () => {
    const services = `  db: { on: [a, b], ${STANDBY}, replication: { acks: 2 } }
  web: { on: web, calls: [{ to: db, service: 0s }] }`
    const scenario = scenarioFrom(
      text(services, `workload: { users: { to: web, service: 0s, keys: { uniform: 7 }, ${TEN} } }`),
    )
    expect(scenario.services[2].replication!.load[0].keys).toEqual({ kind: 'uniform', count: 7 })
    expect(medianOf(outcomeOf(scenario))).toBe(8)
  })
})

describe('the state of replicated requests', () => {
  it.each([undefined, STANDBY])('continues from a snapshot with the same bytes (%s)', service => {
    const scenario = store({
      ...{ service, horizon: '3s', replication: 'acks: 2, read-from: 2, lag: 10ms..200ms' },
      workload: 'arrivals: 30/s, reads: 50%, keys: { uniform: 5 }',
      rest: 'faults: { away: { at: 500ms, for: 1s, pause: [db-2, db-3] } }',
    })
    const plan = compile(scenario)
    const world = startWorld(plan, scenario.seed, 1)
    world.run(plan.from + 1_200_000)
    const restored = restoreWorld(plan, scenario.seed, JSON.parse(JSON.stringify(world.snapshot())))
    for (const one of [world, restored]) one.run()
    expect(summarise(restored)).toEqual(summarise(world))
  })

  it('keeps only the keys on which members differ', () => {
    const table = { entries: {}, size: 0, sweepAt: 4096 }
    for (let key = 0; key < 10_000; key++) putKey(table, `:${key}`, key, one => one % 100 !== 0)
    expect(table.size).toBeLessThanOrEqual(4096)
    expect(Object.values(table.entries).filter(key => (key as number) % 100 === 0)).toHaveLength(100)
  })
})

describe('the reader', () => {
  const codesOf = (service: string, workload = TEN): string[] =>
    loadScenario(storeText({ replication: 'acks: 1', service, workload }), 'store.yaml').problems.map(
      ({ code }) => code,
    )

  it('refuses what clients of a primary do not use', () => {
    expect(codesOf(`${STANDBY}, balancer: { policy: random }`)).toContain('S110')
    expect(codesOf(STANDBY, `${TEN}, pause: 1s`)).toContain('S219')
  })

  it('gives a closed loop the rate at which its clients would write without waiting', () => {
    const workload = 'arrivals: { clients: { count: 10, think: 200ms } }'
    expect(store({ replication: 'acks: 1', workload }).services[0].replication!.load[0].rate).toBe(50)
  })

  it('does not warn that backups answer requests', () => {
    expect(codesOf('standby: { dormancy: 0% }')).not.toContain('S355')
  })
})
