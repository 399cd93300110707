import { describe, expect, it } from 'vitest'
import { sum } from '../../../src/base/numerics/index.js'
import { HOUR, MINUTE, SECOND, YEAR } from '../../../src/base/units/index.js'
import { compile, runTrial, startWorld } from '../../../src/simulate/cluster/index.js'
import { recordTraffic, trafficOfRun } from '../../../src/simulate/study/index.js'
import { intervalFor } from '../../../src/simulate/study/traffic-over-time/intervals.js'
import { runWithTraffic, scenarioIn, slowServer } from '../../support/traffic-over-time.js'

const { scenario, result, traffic } = await runWithTraffic(slowServer())
const plan = compile(scenario)
const trials = [1, 2, 3].map(trial => runTrial(plan, scenario.seed, trial))

describe('the traffic of a run', () => {
  it('is that of the trial with the most failed requests', () => {
    const failed = trials.map(({ workloads }) => workloads[0].failed)
    const trial = failed.indexOf(Math.max(...failed)) + 1
    expect(traffic).toMatchObject({ trial, worstFor: 'first', extent: 'trial', from: 0, to: 30 * SECOND })
    expect(result.workloads[0].worstTrial).toBe(trial)
  })

  it.each([0, 1])('adds up to the totals of that trial, for workload %i', w => {
    const { workloads, services } = trials[traffic.trial - 1]
    const { requests, failed, latency, members } = traffic.series[w]
    expect([sum(requests), sum(failed)]).toEqual([workloads[w].requests, workloads[w].failed])
    expect(latency).toEqual(workloads[w].latency)
    expect(members.map(({ attempts }) => sum(attempts))).toEqual(services[w].attempts!.members.map(({ sent }) => sent))
  })

  it('has the percentiles of a plain sort in every interval', () => {
    const { p50, p99 } = traffic.series[0]
    const latencies = p50.map((): number[] => [])
    const world = startWorld(plan, scenario.seed, traffic.trial)
    // The histogram keeps the exact sum, and an event answers at most one request.
    let [answered, total] = [0, 0]
    world.observers.push(() => {
      const { count, sumHigh, sumLow } = world.state.workloads[0].tally.latency
      if (count === answered) return
      const now = sumHigh * 2 ** 27 + sumLow
      latencies[Math.floor((world.now - plan.from) / traffic.interval)].push(now - total)
      ;[answered, total] = [count, now]
    })
    world.run()
    expect(latencies.flat()).toHaveLength(answered)
    for (const [i, all] of latencies.entries()) {
      const exact = (p: number) => all.sort((a, b) => a - b)[Math.ceil(p * all.length) - 1]
      expect(Math.abs(p50[i]! / exact(0.5) - 1)).toBeLessThanOrEqual(1 / 256)
      expect(Math.abs(p99[i]! / exact(0.99) - 1)).toBeLessThanOrEqual(1 / 256)
    }
  })

  it('has the span of the fault, in which the requests fail', () => {
    const { faults, failed } = traffic.series[0]
    expect(faults).toEqual([
      { kind: 'node', size: 1, subject: 'web-1', state: 'is slow', from: 10e6, to: 20e6, nodes: ['web-1'] },
    ])
    expect(sum(failed.slice(10e6 / traffic.interval))).toBeGreaterThan(0.9 * sum(failed))
  })

  it('is absent without requests', () => {
    expect(trafficOfRun(scenario, { ...result, workloads: [] })).toBeUndefined()
  })

  it('has the faults of called services and the operations on its own, and no others', async () => {
    const { traffic } = await runWithTraffic(`version: 1
name: Calls
horizon: 10s
trials: 1
nodes: { web: { count: 2 }, db: {}, other: {} }
services: { shop: { on: web, calls: [store] }, store: { on: db }, aside: { on: other } }
workload: { users: { to: shop, arrivals: 10/s, service: 1ms } }
faults: { a: { at: 2s, for: 1m, crash: db }, b: { at: 1s, for: 1s, crash: other } }
operations: { leave: { at: 1s, service: shop, drain: web-2 } }
`)
    const [users, calls] = traffic.series.map(({ faults }) => faults.map(one => [one.subject, one.from, one.to]))
    expect(users).toEqual([
      ['leave', 1e6, 1e6],
      ['db', 2e6, 10e6],
    ])
    expect(calls).toEqual([['db', 2e6, 10e6]])
  })
})

describe('the traffic of a long trial', () => {
  const late = slowServer('  crash: { at: 20h, for: 20s, crash: [web-2, web-3] }', '1d')
  const recorded = (text: string, events: number) =>
    recordTraffic([{ scenario: scenarioIn(text), workloads: [{ name: 'first', id: 'first' }] }], {
      ...{ seed: '0', trial: 1, worstFor: 'first', omitted: 0 },
      ...{ events, affordable: 30_000 },
    })

  it.each([
    ['simulated', late, 3e7],
    ['sampled', `${late}\ntraffic: sampled`, 100],
  ])('is an episode around the worst fault, if requests are %s', (_, text, events) => {
    const { extent, from, to, interval, series } = recorded(text, events)
    expect([extent, from, to]).toEqual(['episode', 20 * HOUR - 15 * SECOND, 20 * HOUR + 45 * SECOND])
    const [{ faults, failed, requests }] = series
    expect(faults).toMatchObject([{ subject: 'crash', from: 20 * HOUR, to: 20 * HOUR + 20 * SECOND }])
    expect(sum(requests) / (40 * 60)).toBeCloseTo(1, 1)
    // Round robin without health checks sends half of the requests to the two dead servers.
    const during = (values: readonly number[]) => sum(values.slice(16e6 / interval, 35e6 / interval))
    expect(during(failed) / during(requests)).toBeCloseTo(0.5, 1)
    expect(sum(failed.slice(0, 15e6 / interval))).toBe(0)
  })

  it('shows the largest fault begin, though a smaller one adds to it later', () => {
    const { from, to } = recorded(`${late}\n  more: { at: 72015s, for: 1s, crash: web-4 }`, 3e7)
    expect([from, to]).toEqual([20 * HOUR - 15 * SECOND, 20 * HOUR + 45 * SECOND])
  })

  const unsampleable = late.replace('cancel: true', 'connections: 8')

  it('is its beginning, if requests cannot be sampled', () => {
    const { extent, from, to, series } = recorded(unsampleable, 3e7)
    expect([extent, from]).toEqual(['start', 0])
    expect(to).toBeLessThan(2 * MINUTE)
    expect(series[0].faults.map(({ subject }) => subject)).toEqual(['web-1'])
  })

  it('ends at the limit of events, if they were underestimated', () => {
    const { extent, to, interval, series } = recorded(unsampleable, 5e6)
    expect(extent).toBe('start')
    expect(series[0].requests).toHaveLength(to / interval)
    // Each of the two workloads has at least four events for a request.
    expect(sum(series[0].requests)).toBeLessThan((2 * 30_000) / 8)
  })

  it('is empty if the warm-up alone is too long', () => {
    expect(recorded(unsampleable.replace('warmup: 2s', 'warmup: 1h'), 3e7).series).toEqual([])
  })
})

it.each([SECOND, 5 * MINUTE, 7 * HOUR, 10 * YEAR])('a time of %i µs has 10 to 120 intervals', time => {
  for (const requests of [0, 1000, 1e9]) {
    expect(time / intervalFor(time, requests)).toBeLessThanOrEqual(120)
    expect(time / intervalFor(time, requests)).toBeGreaterThanOrEqual(10)
  }
})
