import { describe, expect, it } from 'vitest'
import { MILLISECOND, MINUTE } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'

/** Trial `trial` of a scenario of one hour. */
function run(text: string, trial = 1) {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\nhorizon: 1h\n${text}`, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return runTrial(compile(scenario), scenario.seed, trial)
}

/** Start and length of every outage of the first service, in minutes. */
const outages = (text: string, trial = 1) =>
  run(text, trial).services[0].records.map(({ start, length }) => [start / MINUTE, length / MINUTE])

describe('faults that overlap', () => {
  it('keep a node down that crashes again while it boots', () => {
    const text = `
nodes: { n: { boot: 2m } }
services: { s: { on: n } }
faults: { first: { at: 10m, for: 1m, crash: [n] }, second: { at: 12m, for: 10m, crash: [n] } }`
    // Without the second it would be up at 13 min; so it boots from 22 min on.
    expect(outages(text)).toEqual([[10, 14]])
  })

  it('last as long as the longer of two strikes of one fault', () => {
    const text = `
nodes: { n: {} }
services: { s: { on: n } }
faults: { f: { at: [10m, 10m30s], for: { empirical: [1m, 10m] }, crash: [n] } }`
    const lengths = new Set(Array.from({ length: 30 }, (_, i) => outages(text, i + 1)[0][1]))
    // A long one first stays long; a short one is prolonged by either.
    expect([...lengths].sort((a, b) => a - b)).toEqual([1.5, 10, 10.5])
  })

  it('multiply where both slow a node', () => {
    const text = `
nodes: { n: {} }
network: { default: { latency: 0s } }
services: { s: { on: n, concurrency: 10 } }
workload: { w: { to: s, arrivals: { regular: 1/s }, service: 10ms, timeout: 5s } }
faults: { two: { at: 10m, for: 20m, slow: [n], factor: 2 }, three: { at: 20m, for: 20m, slow: [n], factor: 3 } }`
    const { latency } = run(text).workloads[0]
    expect([latency.min, latency.max]).toEqual([10 * MILLISECOND, 60 * MILLISECOND])
  })

  it('do not age a rack while its zone has no power', () => {
    const text = `
zones: { z: { racks: { r: { mtbf: { constant: 20m }, mttr: { constant: 1m } } } } }
nodes: { n: { in: z/r } }
services: { s: { on: n } }
faults: { dark: { at: 10m, for: 15m, power: z } }`
    // Ten minutes of its life are left when the power is back at 25 min.
    expect(outages(text).slice(0, 2)).toEqual([
      [10, 15],
      [35, 1],
    ])
  })
})

describe('a service', () => {
  it('is down while anything that it depends on is, over two steps', () => {
    const text = `
nodes: { web: {}, api: {}, db: {} }
services: { site: { on: web, depends-on: [api] }, api: { on: api, depends-on: [db] }, db: { on: db } }
faults: { db: { at: 10m, for: 5m, crash: [db] }, api: { at: 12m, for: 10m, crash: [api] } }`
    const { services } = run(text)
    expect(services.map(({ downtime }) => downtime / MINUTE)).toEqual([12, 12, 5])
  })
})
