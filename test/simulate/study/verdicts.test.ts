import { describe, expect, it } from 'vitest'
import { renderResults, renderSolved, solve } from '../../../src/app/library/index.js'
import { renderSolutions } from '../../../src/results/report/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { needsTrials } from '../../../src/simulate/study/verdicts/continuation.js'
import { verdictOn } from '../../../src/simulate/study/verdicts/verdicts.js'
import { OutageKinds } from '../../../src/solve/model/outage-kinds/index.js'
import { runText } from './support/run-text.js'

const load = (text: string) => loadScenario(`version: 1\nname: test\n${text}`, 'test.yaml')
const byTrials = async (text: string, options = {}) =>
  (await runText(text, { trialsOnly: true, ...options })).expectations[0]
const unstated = (text: string, options = {}) => runText(text, { trials: undefined, trialsOnly: false, ...options })

const server = (keys: string, target: string, more = ''): string => `horizon: 1y
nodes: { db: { ${keys} } }
services: { s: { on: db } }
expect: [${target}]
${more}`

describe('an exact formula', () => {
  it.each([
    [200, '99%', true],
    [201, '99%', false],
    [201, '99.999999%', true],
  ])('of %i nodes is worked out for a target of %s: %s', async (count, target, isUsed) => {
    const text = server(`count: ${count}, mtbf: 1y, mttr: 1h`, `availability(s) >= ${target}`).replace(
      'on: db',
      `on: db, needs: ${count - 4}`,
    )
    expect('formula' in (await runText(text, { trials: 20, fidelity: 'full' })).expectations[0]).toBe(isUsed)
  })

  const pair = (target: string, more = '') => server('count: 2, mtbf: 1y, mttr: 1h', target, more)

  it('decides what no trial has seen', async () => {
    const result = await unstated(pair('availability(s) >= 99.9999%'))
    expect(result).toMatchObject({ verdict: 'pass', trials: { done: 100 } })
    expect(result.expectations[0].formula! * 8761 * 8761).toBeCloseTo(1, 6)
    expect(result.services[0].formula).toBe(result.expectations[0].formula)
    expect(renderResults(result)).not.toContain('cross-check')
    expect(renderResults(result)).toMatch(/99\.999998\d*% \(exact formula\)/)
    expect(renderResults(result, 'markdown')).toContain('as a cross-check, the simulation gives')
  })

  it('decides nothing for parts that wear out and start new', async () => {
    const wearing = (more = '') =>
      server('mtbf: { weibull: { shape: 3, mean: 5y } }, mttr: 1h', 'availability(s) >= 99%', more)
    expect((await unstated(wearing())).expectations[0].formula).toBeUndefined()
    expect((await unstated(wearing('start: steady'))).expectations[0].formula).toBeCloseTo(1 / 43801, 9)
  })

  it('counts weekly windows as the long run has them', async () => {
    const text = server(
      'mtbf: 1y, mttr: 10m',
      'downtime(s) <= 14h',
      'faults: { patch: { at: 2h, every: 7d, for: 15m, crash: db } }',
    )
    const month = text.replace('horizon: 1y', 'horizon: 30d')
    const [target] = (await unstated(month)).expectations
    expect(target.verdict).toBe('pass')
    expect(target.formula! / 60e6).toBeCloseTo((15 * 365) / 7 + 10, 0)
    expect(await byTrials(month, { trials: 100 })).toMatchObject({
      verdict: 'unknown',
      why: expect.stringContaining('more of patch'),
    })
    expect((await byTrials(month.replace('14h', '12h'), { trials: 100 })).verdict).toBe('fail')
  })

  it('leaves the target open if the trials are those of another system', () => {
    const [plan, other] = ['1h', '3h'].map(mttr =>
      compile(load(server(`mtbf: 10d, mttr: ${mttr}`, 'availability(s) >= 90%')).scenario!),
    )
    const judged = of => {
      const trials = Array.from({ length: 30 }, (_, t) => runTrial(of, '0', t + 1))
      return verdictOn({ plan, trials }, plan.scenario.expectations[0]).result
    }
    expect(judged(plan).verdict).toBe('pass')
    expect(judged(other)).toMatchObject({ verdict: 'unknown', formula: expect.closeTo(1 / 241, 9), moreTrials: null })
  })
})

describe('a doubt', () => {
  it('about a heavy tail widens the upper end to the mean of the distribution', async () => {
    // σ = ln(144) / 2.326, so the mean is 10m × exp(σ² / 2) = 1.633h.
    const target = await byTrials(
      server('mtbf: 2y, mttr: { lognormal: { median: 10m, p99: 24h } }', 'availability(s) >= 99.9925%'),
      { trials: 100 },
    )
    expect(target.verdict).toBe('unknown')
    expect(target.observed!.high).toBeGreaterThan(1.633 / 17_521.6)
  })

  it.each(['db', 'a'])('about a heavy tail reaches a target on the node or zone %s', async part => {
    const times = 'mtbf: 2y, mttr: { lognormal: { median: 10m, p99: 24h } }'
    const text = server(
      part === 'db' ? times : 'in: a',
      `availability(${part}) >= 99.9925%`,
      part === 'db' ? '' : `zones: { a: { ${times} } }`,
    )
    const { observed } = await byTrials(text, { trials: 100 })
    expect(observed!.method).toContain('longer waits')
    expect(observed!.high).toBeGreaterThan(1.633 / 17_521.6)
  })

  it('about a heavy tail lowers the goodput', async () => {
    const text = server(
      'mtbf: 2m, mttr: { lognormal: { median: 1s, p99: 2m } }',
      'goodput(users) >= 1',
      'workload: { users: { to: s, arrivals: 2/s } }',
    ).replace('1y', '10m')
    expect((await byTrials(text, { trials: 10 })).observed!.method).toContain('longer waits')
  })

  it('about five weekly windows in 30 days keeps a node from failing', async () => {
    // A trial is down for 5h of 720h, which is 99.31%. The long run has 1h of 168h, which is 99.40%.
    const weekly = 'faults: { patch: { at: 1h, every: 1w, for: 1h, crash: db } }'
    const text = server('', 'availability(db) >= 99.35%', weekly).replace('1y', '30d')
    expect((await byTrials(text)).verdict).toBe('unknown')
  })

  it('about an outage at the end of a trial includes the boot, and a restart under way', async () => {
    const booting = server('boot: 2h', 'longest-outage(s) <= 8h', 'faults: { f: { at: 364d20h, for: 7h, crash: db } }')
    expect(await byTrials(booting)).toMatchObject({ verdict: 'unknown', observed: { high: 9 * 3600e6 } })
    const restart = 'operations: { upgrade: { at: 364d20h, service: s, restart: {} } }'
    const restarting = server('process: { start: 7h }', 'longest-outage(s) <= 5h', restart)
    expect(await byTrials(restarting)).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('upgrade') })
  })

  it('about an outage at the end of a trial reaches to the end of its fault', async () => {
    const moved = (at: string, limit: string) =>
      byTrials(server('', `longest-outage(s) <= ${limit}`, `faults: { move: { at: ${at}, for: 7h, crash: db } }`))
    expect(await moved('364d20h', '5h')).toMatchObject({
      verdict: 'unknown',
      observed: { value: 4 * 3600e6, high: 7 * 3600e6 },
    })
    expect((await moved('364d20h', '7h')).verdict).toBe('pass')
    expect((await moved('364d20h', '3h')).verdict).toBe('fail')
  })

  it('about a node to which a pod may move lasts until its crashes were seen', async () => {
    const text = `horizon: 30d
nodes: { new: { mtbf: 50y, mttr: 1h }, old: { mtbf: 1y, mttr: 8h } }
kubernetes: { stateful-sets: { web: { on: [new, old], replicas: 1, start: 20s, meant: true } } }
services: { s: { on: web } }
operations: { patch: { at: 1h, drain-nodes: { nodes: new, down: 10m } } }
expect: [availability(s) >= 99.99%]`
    const few = await byTrials(text, { trials: 3 })
    expect(few).toMatchObject({ verdict: 'unknown', why: 'old: crash is too rare for these trials' })
    expect(few.observed!.high).toBeGreaterThan(8 / 8768)
    expect((await byTrials(text, { trials: 200 })).verdict).toBe('fail')
  })

  it.each([
    ['3s', 'pass'],
    ['{ lognormal: { median: 3s, p99: 60s } }', 'unknown'],
  ])('about an endpoint lag of %s in a release gives %s', async (lag, verdict) => {
    const { expectations, workloads } = await runText(`horizon: 5m
nodes: { worker: { count: 3 } }
kubernetes:
  endpoint-lag: ${lag}
  deployments: { api: { on: worker, replicas: 3, start: 10s, pre-stop: 60s, termination-grace-period: 90s, readiness-probe: {} } }
services: { api: { on: api, concurrency: 50 } }
workload: { users: { to: api, arrivals: 5/s } }
operations: { release: { at: 30s, rollout: api } }
expect: [request-availability(users) >= 99.9%]`)
    expect([workloads[0].failed, expectations[0].verdict]).toEqual([0, verdict])
  })

  it('that changes no target is printed only with the details', async () => {
    const result = await runText(server('mtbf: 2y, mttr: 1h', 'availability(s) >= 90%'), { trialsOnly: true })
    expect(result.notes.map(({ code }) => code)).toContain('R403')
    expect(renderResults(result)).not.toContain('R403')
  })
})

describe('the bound on rare outages, beyond the limits of counting', () => {
  const upperEnd = (text: string) =>
    new OutageKinds(load(`horizon: 1y\nstart: steady\n${text}`).scenario!)
      .of(0)
      .reduce((sum, kind) => sum + kind.unavailability, 0)

  it('has outages of four racks', () => {
    const high = upperEnd(`racks: { rack: { count: 9, mtbf: 99d, mttr: 1d } }
nodes: { web: { count: 27, spread: racks } }
services: { s: { on: web, needs: 18 } }
expect: [availability(s) >= 99.99995%]`)
    // At least four of nine, each with a chance of 1%.
    expect(high / 1.2104e-6).toBeCloseTo(1, 3)
  })

  it('knows that ten learners do not vote', () => {
    const high =
      upperEnd(`nodes: { voter: { count: 3, mtbf: 2y, mttr: 24h }, learner: { count: 10, mtbf: 2y, mttr: 24h } }
services: { s: { on: [voter, learner], protocol: { raft: { learners: learner } } } }
expect: [availability(s) >= 99.9999%]`)
    const u = 1 / 731
    expect(high).toBeGreaterThan(3 * u * u * (1 - u))
    expect(high).toBeLessThan(1.01 * 3 * u * u)
  })
})

describe('a run without stated trials', () => {
  // The fault that happens once rules a formula out. The truth is 1 / 2401 = 4.16e-4.
  const near = (target: string, more = '') =>
    server(
      'mtbf: 100d, mttr: 1h',
      `availability(s) >= ${target}`,
      `faults: { f: { at: 1d, for: 1s, crash: db } }\n${more}`,
    )

  it('ends after 100 if they decide clearly, with the result of 100 stated ones', async () => {
    expect(await unstated(near('99%'))).toEqual(await unstated(near('99%'), { trials: 100 }))
  })

  it('goes on until the target is decided, on any number of threads', async () => {
    const result = await unstated(near('99.9555%'))
    expect(result).toMatchObject({ verdict: 'pass', trials: { continuedAfter: 100, incomplete: false } })
    expect([400, 1600, 6400, 25_600]).toContain(result.trials.done)
    expect(result.expectations[0].observed).toMatchObject({
      level: 0.95,
      method: expect.stringContaining('repeated looks'),
    })
    expect(result.reproduce).toBe('nines run test.yaml --seed 0')
    expect(await unstated(near('99.9555%'), { workers: 2 })).toEqual(result)
  })

  it('has a wider interval than as many stated trials', async () => {
    const continued = await unstated(near('99.9555%'))
    const stated = await unstated(near('99.9555%'), { trials: continued.trials.done })
    expect(continued.fingerprint).toBe(stated.fingerprint)
    expect(continued.services[0].unavailability.high).toBeGreaterThan(stated.services[0].unavailability.high)
  })

  it('does not go on if the file or a program states the number', async () => {
    const result = await unstated(near('99.9555%', 'trials: 100'))
    expect(result).toMatchObject({ verdict: 'unknown', trials: { done: 100 } })
    expect(renderResults(result)).toMatch(/to decide +run [\d,]+ trials:\n +nines run test.yaml --trials \d+\n/)
    const changed = { ...load(near('99.9555%')).scenario!, trials: 20 }
    expect((await runStudy(changed, { workers: 1, file: 'x' })).trials.done).toBe(20)
  })

  it('does not go on for what the horizon cuts off', async () => {
    const text = near('99.9%')
      .replace('at: 1d, for: 1s', 'at: 400d, every: 400d, for: 1d')
      .replace('mttr: 1h', 'mttr: 1h, boot: 1s')
    expect(await unstated(text, { trialsOnly: true })).toMatchObject({ verdict: 'unknown', trials: { done: 100 } })
  })

  it('can be interrupted while it goes on', async () => {
    const stop = { requested: false }
    const onProgress = ({ isContinued }) => (stop.requested ||= isContinued)
    const { trials } = await unstated(near('99.9584%'), { stop, onProgress })
    expect(trials).toMatchObject({ incomplete: true, stopped: 'interrupted', continuedAfter: 100 })
  })
})

describe('a timeout without a fault', () => {
  it.each([
    ['load', 'concurrency: 1', 'arrivals: 50/s, service: 100ms', ''],
    ['service-time', 'concurrency: 100', 'arrivals: 5/s, service: { exponential: 400ms }', ''],
    [
      'network-latency',
      'concurrency: 100',
      'arrivals: 5/s, service: 10ms',
      'network: { clients: { latency: { exponential: 200ms } } }',
    ],
  ])('is charged to %s', async (cause, slots, load, network) => {
    const { workloads } = await runText(
      `horizon: 1m\nnodes: { web: {} }\nservices: { s: { on: web, ${slots} } }\nworkload: { w: { to: s, ${load}, timeout: 1s } }\n${network}`,
      { trials: 2 },
    )
    expect(workloads[0].charges[0]).toMatchObject({ id: cause })
    expect(workloads[0].charges[0].requests).toBeGreaterThan(0.95 * workloads[0].failed)
  })
})

describe('solve', () => {
  it('says UNKNOWN in every line of -q while a target has no formula', () => {
    const result = solve(load(server('mtbf: 1y, mttr: 1h', 'availability(s) >= 99%, longest-outage(s) <= 1s')))
    expect(result.verdict).toBe('unknown')
    expect(renderSolutions([result], 'text', { quiet: true })).toMatch(/^UNKNOWN/)
    expect(renderSolutions([result, result], 'text')).toMatch(/\nUNKNOWN {2}2 scenarios/)
  })

  it('prints a range and no figure where its bounds are far apart', () => {
    const result = solve(
      load(`horizon: 364d
nodes: { db: { count: 2, mtbf: 1y, mttr: 1h } }
services: { s: { on: db, standby: { detector: { timeout: 30s }, promotion: 5m } } }
faults:
  first: { at: 121h, every: 7d, for: 20m, crash: db-1 }
  second: { at: 122h, every: 7d, for: 20m, crash: db-2 }
expect: [availability(s) >= 99%]`),
    )
    const { low, high } = result.services[0].wideBounds!
    // Two failovers of 329.5 s in each week.
    expect([low < 1.09e-3, high > 1.09e-3]).toEqual([true, true])
    expect(renderSolved(result)).toMatch(/>= 99% +99\.\d+% to 99\.\d+%\n +down \S+ to .*`nines run` gives an estimate/s)
  })

  it('multiplies a pair with spares and shards that share nothing', () => {
    const { services } = solve(
      load(`horizon: 1y
nodes:
  db: { count: 2, mtbf: 30d, mttr: 1h, spares: { count: 1, restock: { exponential: 7d } } }
  disk: { count: 6, mtbf: 30d, mttr: 1d }
services:
  orders: { on: db }
  files: { on: disk, shards: 60, replicas: 3, needs: majority }
  shop: { depends-on: [orders, files] }`),
    )
    const [orders, files, shop] = ['orders', 'files', 'shop'].map(id => services.find(one => one.id === id)!)
    expect(1 - shop.total).toBeCloseTo((1 - orders.total) * (1 - files.total), 12)
    expect(shop.range).toBeUndefined()
  })
})

it('a run without outages continues only if a quarter of the trials that it needs are left', () => {
  const plan = compile(load(server('mtbf: 1000y, mttr: 1h', 'outages(s) <= 0.002')).scenario!)
  const study = { plan, trials: Array.from({ length: 30 }, (_, t) => runTrial(plan, '0', t + 1)), trialsOnly: true }
  const least = 30 + Math.ceil(verdictOn(study, plan.scenario.expectations[0]).result.moreTrials / 4)
  expect([least - 1, least].map(most => needsTrials(study, 1, most))).toEqual([false, true])
})

it('asks for no more trials where they contradict the formula', () => {
  const planOf = mttr => compile(load(server(`mtbf: 100h, mttr: ${mttr}`, 'availability(s) >= 98%')).scenario!)
  // The formula gives 99%, but these trials are of a server with 98%.
  const [plan, worse] = [planOf('1h'), planOf('122m')]
  const trials = Array.from({ length: 30 }, (_, t) => runTrial(worse, '0', t + 1))
  const { result } = verdictOn({ plan, trials }, plan.scenario.expectations[0])
  expect(result).toMatchObject({ verdict: 'unknown', moreTrials: null })
})
