import { describe, expect, it } from 'vitest'
import { histogramQuantile } from '../../src/base/statistics/index.js'
import { timeOnly } from '../../src/scenario/index.js'
import { compile, startWorld, summarise } from '../../src/simulate/cluster/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import {
  agreementOf,
  fromRates,
  generatedStore,
  outcomeOf,
  STANDBY,
  scenarioFrom,
  store,
} from '../support/replicated-requests.js'

const INSTANT = 'network: { default: { latency: 0s } }'
const kinds = [
  ['with a primary', STANDBY],
  ['without a primary', undefined],
] as const

describe.each(kinds)('requests %s', (_, service) => {
  costly.each([2, 3, 4])('wait for an order statistic of three round trips with acks: %i', acks => {
    const replication = `acks: ${acks}, lag: { exponential: 10ms }`
    const { users, data } = outcomeOf(store({ service, replication, members: 4, workload: 'arrivals: 1000/s' }))
    // The gaps between three exponential times have the means 10/3, 10/2 and 10 ms. Network and disk add 4 ms.
    const gaps = [10 / 3, 5, 10].slice(0, acks - 1)
    const mean = 4 + gaps.reduce((sum, gap) => sum + gap, 0)
    const error = Math.hypot(...gaps) / Math.sqrt(data.acknowledged)
    expect(Math.abs(data.waited / data.acknowledged / 1000 - mean)).toBeLessThan(4 * error)
    // At the p99 of the clients, whose own trips take 2 ms, enough of the three are back for 99% of the writes.
    const p = 1 - Math.exp(-(histogramQuantile(users.latency, 0.99) / 1000 - 6) / 10)
    const enough = [1 - (1 - p) ** 3, 3 * p * p - 2 * p ** 3, p ** 3][acks - 2]
    expect(Math.abs(enough - 0.99)).toBeLessThan(4 * Math.sqrt(0.0099 / users.requests))
  })

  it.each([2, 3])('read stale data in (n − 1)/n · (1 − e^(−rate · lag)) of cases among %i members', members => {
    const workload = 'arrivals: 200/s, reads: 50%, keys: { uniform: 10 }'
    const replication = 'read-from: any, lag: 100ms'
    const { data } = outcomeOf(store({ service, replication, members, workload, horizon: '2m', rest: INSTANT }))
    const [{ answered, stale }] = data.reads
    // Reads that follow the same write depend on each other, which at most doubles the variance here.
    const share = ((members - 1) / members) * (1 - Math.exp(-1))
    expect(Math.abs(stale / answered - share)).toBeLessThan(4 * Math.sqrt((2 * share * (1 - share)) / answered))
  })

  costly('are never stale with overlapping quorums, whatever fails', () => {
    const rest = `faults:
  crash: { mtbf: 10s, for: 1s..8s, crash: db-1 }
  pause: { mtbf: 10s, for: 100ms..3s, pause: db-2 }
  split: { mtbf: 10s, for: 1s..8s, partition: [[db-3], [db-1, db-2]] }`
    const readsOf = (readFrom: number) => {
      const replication = `acks: 2, read-from: ${readFrom}, lag: { exponential: 50ms }`
      const workload = 'arrivals: 50/s, reads: 50%, keys: { uniform: 3 }'
      return outcomeOf(store({ service, replication, workload, horizon: '3m', rest })).data.reads[0]
    }
    const overlapping = readsOf(2)
    expect(overlapping.answered).toBeGreaterThan(1000)
    expect(overlapping.stale).toBe(0)
    expect(readsOf(1).stale).toBeGreaterThan(100)
  })

  costly('agree with the figures from rates in generated scenarios', () => {
    for (let i = 0; i < sized(2, 6); i++) {
      const text = generatedStore(`s${i}`, service !== undefined)
      for (const { figure, counted, expected, error } of agreementOf(scenarioFrom(text), 4))
        expect(Math.abs(counted - expected), `${figure} of\n${text}`).toBeLessThan(4 * error)
    }
  })

  costly('keep a bounded state although each has a key of its own', () => {
    const workload = 'arrivals: 2000/s, keys: { uniform: 1000000 }'
    const scenario = store({ service, replication: 'lag: 10ms', members: 2, workload, horizon: '20s' })
    const world = startWorld(compile(scenario), scenario.seed, 1)
    world.run()
    const { latest, copies, history } = world.state.stores![0]!.counts!
    expect(latest.size + copies.size).toBeLessThanOrEqual(4096)
    expect(history.times.length).toBeLessThanOrEqual(16_384)
    expect(summarise(world).services[0].replication!.acknowledged).toBeGreaterThan(39_000)
  })
})

describe('counted losses', () => {
  const rest = `faults:
  link: { at: 1s, for: 40s, one-way: { from: db-1, to: db-2 } }
  crash: { at: 41s, for: 1h, crash: db-1 }`
  const cutOff = { service: 'standby: { detector: { timeout: 50s } }', members: 2, horizon: '1m', rest }

  costly('reach back beyond the history of single writes', () => {
    const { data } = outcomeOf(store({ ...cutOff, replication: 'acks: 1', workload: 'arrivals: { regular: 1000/s }' }))
    expect(Math.abs(data.lost - 40_000)).toBeLessThanOrEqual(1)
  })

  it('include the flow of `writes`', () => {
    const scenario = store({ ...cutOff, replication: 'writes: 90/s', workload: 'arrivals: { regular: 10/s }' })
    expect(outcomeOf(scenario).data.lost).toBeCloseTo(4000)
    expect(fromRates(scenario).lost).toBeCloseTo(4000)
  })
})

describe('requests to a replicated service', () => {
  it.each(['protocol: raft', STANDBY])('change no outage and stop no skipping under %s', service => {
    const rest = 'faults: { crash: { mtbf: 20s, for: 5s, crash-leader: db } }'
    const scenario = store({ service, replication: 'acks: 2', workload: 'arrivals: 20/s', horizon: '2m', rest })
    const [full, bare] = [outcomeOf(scenario), outcomeOf(timeOnly(scenario))]
    expect(full.downtime).toBeGreaterThan(0)
    expect([full.downtime, full.groups]).toEqual([bare.downtime, bare.groups])
  })

  it('fail in the share of shards that lack their quorum', () => {
    // Fixed placement puts half of the shards on each three members.
    const service = 'shards: 1000, replicas: 3, placement: fixed'
    const rest = 'faults: { two: { at: 0s, for: 1h, crash: [db-1, db-2] } }'
    const { users, charges } = outcomeOf(
      store({ service, members: 6, replication: 'acks: 2', workload: 'arrivals: 400/s', rest }),
    )
    expect(Math.abs(users.failed / users.requests - 0.5)).toBeLessThan(4 * Math.sqrt(0.25 / users.requests))
    expect(Object.keys(charges)).toEqual(['two'])
  })

  it('time out when the network loses a message to the only other replica, or its answer', () => {
    const rest = 'network: { default: { loss: 10% }, clients: { loss: 0% } }'
    const { users, charges } = outcomeOf(
      store({ members: 2, replication: 'acks: 2', workload: 'arrivals: 400/s, timeout: 20ms', rest }),
    )
    expect(Math.abs(users.failed / users.requests - 0.19)).toBeLessThan(4 * Math.sqrt((0.19 * 0.81) / users.requests))
    expect(Object.keys(charges)).toEqual(['message-loss'])
  })
})

describe('sampled requests', () => {
  costly('fail while writes are down, and are not counted', async () => {
    const rest = 'faults: { a: { mtbf: 5d, for: 10m, crash: db-1 }, b: { mtbf: 5d, for: 10m, crash: db-2 } }'
    const scenario = store({
      ...{ service: STANDBY, members: 2, horizon: '30d', replication: 'acks: 2, fall-back: 1m' },
      ...{ workload: 'arrivals: 50/s', rest: `${rest}\ntraffic: { sampled: { precision: 30% } }` },
    })
    const { workloads, services } = await runStudy(scenario, { workers: 1, trials: 3 })
    // The last second of each stall is released.
    expect(Math.abs(workloads[0].unavailability.value / services[0].unavailability.value - 59 / 60)).toBeLessThan(0.06)
    expect(services[0].replication.counted).toBeUndefined()
    expect(Math.round(workloads[0].latency.p50 / 1000)).toBe(6)
  })
})
