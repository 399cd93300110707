import { describe, expect, it } from 'vitest'
import { solve } from '../../src/app/library/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { presetDoubt } from '../../src/solve/model/index.js'
import { runText } from '../simulate/study/support/run-text.js'
import { folder } from '../support/comparing.js'

const QUORUM = 'cassandra: { consistency: QUORUM }'
const KAFKA = 'kafka: { min.insync.replicas: 2 }'
const delay = (by: string): string => `delay: { from: db, to: db, by: ${by} }`
const loss = (share: string): string => `loss: { from: db, to: db, probability: ${share} }`

const textFor = (
  protocol: string,
  fault: string,
  link = '',
  target = 'availability(s) >= 99.9%',
): string => `horizon: 1h
network: { default: { ${link} } }
nodes: { db: { count: 3 }, web: {} }
services: { s: { on: db, protocol: { ${protocol} } } }
faults: { ${fault && `f: { at: 10m, for: 30m, ${fault} }`} }
expect: ["${target}"]`

const loaded = (text: string) => loadScenario(`version: 1\nname: test\n${text}`, 'test.yaml')

const { json } = folder({ 'slow.yaml': `version: 1\nname: slow\n${textFor(QUORUM, delay('6s'))}` })

/** What the limits of presets add to a figure of zero. */
function addedBy(text: string): number {
  const scenario = loaded(text).scenario!
  return presetDoubt(scenario, scenario.expectations[0], { low: 0, high: 0 })?.high ?? 0
}

describe('slow and lossy links between replicas', () => {
  it.each([
    [QUORUM, delay('6s'), '', 'unknown'],
    [QUORUM, loss('90%'), '', 'unknown'],
    [QUORUM, '', 'latency: 3s', 'unknown'],
    [QUORUM, '', 'loss: 100%', 'unknown'],
    [QUORUM, delay('100ms'), 'latency: 30ms, loss: 0.1%', 'pass'],
    [QUORUM, loss('5%'), '', 'pass'],
    ['cassandra: { consistency: ONE }', delay('6s'), '', 'pass'],
  ])('give %s with %j and %j the verdict %s', async (protocol, fault, link, verdict) => {
    const text = textFor(protocol, fault, link)
    expect((await runText(text, { trials: 4 })).expectations[0].verdict).toBe(verdict)
    expect(solve(loaded(text)).expectations[0].verdict).toBe(verdict)
  })

  it.each([
    // A round trip has both ways, and the timeout of a write is 2 s.
    [QUORUM, delay('990ms'), '', 0],
    [QUORUM, delay('1s'), '', 1],
    [QUORUM, delay('600ms'), 'latency: 600ms', 1],
    [QUORUM, 'delay: { between: [web, db], by: 6s }', '', 0],
    // Reads have 5 s.
    ['cassandra: { read_consistency: ALL }', delay('2s'), '', 0],
    ['cassandra: { read_consistency: ALL }', delay('3s'), '', 1],
    // Three retransmissions take 1.4 s, so it takes four losses, in five ways, on the links to three copies.
    [QUORUM, loss('10%'), '', 3 * 5 * 1e-4],
    // `replica.lag.time.max.ms` is 30 s.
    [KAFKA, '', 'latency: 14s', 0],
    [KAFKA, '', 'latency: 16s', 1],
  ])('add to %s with %j and %j a share of %d', (protocol, fault, link, share) => {
    // A fault costs at most its half of the trial.
    expect(addedBy(textFor(protocol, fault, link))).toBeCloseTo(fault === '' ? share : Math.min(share, 0.5), 10)
  })

  it('lower the goodput by that share', () => {
    const text = textFor(QUORUM, loss('10%'), '', 'goodput(users) >= 1')
    const scenario = loaded(`${text}\nworkload: { users: { to: s, arrivals: 10/s } }`).scenario!
    const { low, high } = presetDoubt(scenario, scenario.expectations[0], { low: 10, high: 10 })!
    expect([low, high]).toEqual([expect.closeTo(10 * (1 - 3 * 5 * 1e-4), 9), 10])
  })

  it('open a metric that is no share, unless they are slight', () => {
    expect(addedBy(textFor(QUORUM, loss('1%'), '', 'outages(s) <= 1'))).toBe(0)
    expect(addedBy(textFor(QUORUM, loss('5%'), '', 'outages(s) <= 1'))).toBeGreaterThan(1)
  })

  it('keep a comparison from calling two levels equal', async () => {
    const result = await json('compare slow.yaml --vary consistency=ONE,QUORUM --trials 4')
    expect(result.notes.map(({ code }) => code)).toContain('R449')
  })
})

it.each([
  ['partition: [worker, master]', 0.5],
  ['one-way: { from: master, to: worker-1 }', 0.5],
  ['delay: { between: [worker, master], by: 6s }', 0.5],
  ['slow: worker-1, factor: 100', 0.5],
  ['delay: { between: [worker, master], by: 1s }', 0],
  ['loss: { between: [worker, master], probability: 10% }', 0],
  // The preset knows a node that is cut from everything.
  ['partition: [worker-1]', 0],
  ['slow: worker-1, factor: 10', 0],
])('pods under %j may be down for a further share of %d', (fault, share) => {
  const text = `horizon: 1h
nodes: { worker: { count: 2 }, master: {} }
kubernetes: { control-plane: { on: master }, deployments: { web: { on: worker, replicas: 2 } } }
services: { s: { on: web } }
faults: { f: { at: 10m, for: 30m, ${fault} } }
expect: [availability(s) >= 99.9%]`
  expect(addedBy(text)).toBe(share)
})
