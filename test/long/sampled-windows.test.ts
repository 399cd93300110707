import { afterAll, describe, expect, it } from 'vitest'
import { studentQuantile } from '../../src/base/numerics/index.js'
import { clopperPearson } from '../../src/base/statistics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { compile, runTrial, startWorld } from '../../src/simulate/cluster/index.js'
import { forecast, runStudy } from '../../src/simulate/study/index.js'
import { snapshotsHold } from '../simulate/cluster/support/leap-promises.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { commandOf, measuredPage } from '../support/measured-page.js'
import { chosen } from './support/sizes.js'

const page = measuredPage(
  'Sampled traffic in windows',
  `Made by ${commandOf('sampled-windows')}. It compares [windows of requests](../../docs/method/simulation.md#sampled-traffic) with the
simulation of every request, and with sums by hand.`,
)

function scenarioOf(text: string) {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\n${text}`, 'test.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

const users = (of: string) => `workload: { users: { to: shop, ${of} } }`
const watched = 'health-check: { heartbeat: 500ms, detector: { timeout: 1500ms } }'
const sum = (values: readonly number[]) => values.reduce((all, value) => all + value, 0)
const percent = (share: number) => `${Number((100 * share).toFixed(1)).toFixed(1)}%`

const kinds = Object.entries({
  calls: `
nodes: { web: { count: 3, mtbf: 10m, mttr: 1m }, data: { count: 2, mtbf: 10m, mttr: 30s } }
services:
  db: { on: data, concurrency: 10 }
  shop:
    on: web
    concurrency: 20
    calls: [{ to: db, share: 50%, timeout: 200ms, retries: 1 }]
    balancer: { policy: random, health-check: { haproxy: { inter: 1s, fall: 2, rise: 2 } } }
${users('arrivals: 10/s, service: { exponential: 30ms }')}`,
  'kills and hangs': `
nodes: { web: { count: 3, process: { start: 3s, supervisor: systemd } } }
services: { shop: { on: web, concurrency: 10, balancer: { ${watched} } } }
faults: { oom: { mtbf: 2m, kill-process: web-1 }, hang: { mtbf: 5m, for: 20s, hang-process: web-2 } }
${users('arrivals: 10/s, service: { exponential: 50ms }')}`,
  'rolling restarts': `
nodes: { web: { count: 3, process: { start: 3s } } }
services: { shop: { on: web, concurrency: 10 } }
operations: { roll: { every: 3m, service: shop, restart: { endpoint-lag: 1s..3s } } }
${users('arrivals: 10/s, service: { exponential: 50ms }')}`,
  rollouts: `
nodes: { worker: { count: 3, mtbf: 1h, mttr: 3m } }
kubernetes: { deployments: { web: { on: worker, replicas: 3, start: 5s, readiness-probe: {} } } }
services: { shop: { on: web, concurrency: 20 } }
operations: { release: { every: 3m, rollout: web } }
${users('arrivals: 10/s, service: { exponential: 50ms }')}`,
  'lost Kubernetes nodes': `
nodes: { worker: { count: 3, mtbf: 1h, mttr: 10m } }
kubernetes: { deployments: { web: { on: worker, replicas: 3, start: 5s, readiness-probe: {} } } }
services: { shop: { on: web, concurrency: 20 } }
${users('arrivals: 10/s')}`,
  etcd: `
nodes: { db: { count: 3, mtbf: 5m, mttr: 5s } }
services: { shop: { on: db, protocol: etcd } }
${users('arrivals: 5/s, timeout: 500ms, retries: 1')}`,
  'calls to Patroni': `
nodes: { db: { count: 2 }, etcd: { count: 3 }, web: {} }
services:
  store: { on: db, protocol: { patroni: { store: etcd } } }
  shop: { on: web, concurrency: 100, calls: [{ to: store, timeout: 300ms }] }
faults: { failure: { mtbf: 5m, for: 1m, crash-leader: store } }
${users('arrivals: 5/s, timeout: 500ms')}`,
  'partial outages by chance, with a back-off': `
nodes: { web: {} }
services: { shop: { on: web, concurrency: 100 } }
faults: { bad: { mtbf: 20s, probability: 10%, for: { exponential: 10s }, errors: { service: shop, share: 50% } } }
${users('arrivals: 10/s, retries: 1, back-off: 100ms')}`,
  shocks: `
nodes: { web: { count: 6 } }
services: { shop: { on: web, concurrency: 10, balancer: { policy: random, ${watched} } } }
faults: { shock: { mtbf: 2m, for: { exponential: 20s }, crash: web, hits: 40% } }
${users('arrivals: 10/s')}`,
  shards: `
nodes: { db: { count: 6, mtbf: 10m, mttr: 1m } }
services: { shop: { on: db, shards: 20, replicas: 3, needs: 2, concurrency: 10 } }
${users('arrivals: 10/s')}`,
  'failover between services': `
nodes: { e: { mtbf: 5m, mttr: 1m }, w: { mtbf: 5m, mttr: 1m } }
services:
  east: { on: e, concurrency: 20 }
  west: { on: w, concurrency: 20 }
  shop: { of: [east, west], standby: { detector: { timeout: 3s }, promotion: 10s } }
${users('arrivals: 10/s')}`,
  'an overload that builds slowly': `
nodes: { web: {}, data: { count: 2, mtbf: 30m, mttr: 8m } }
services:
  db: { on: data, concurrency: 1, queue: 300, balancer: { policy: least-connections, ${watched} } }
  shop: { on: web, concurrency: 1000, calls: [{ to: db, service: { exponential: 28ms }, timeout: 5s }] }
${users('arrivals: 40/s, timeout: 6s')}`,
  'an overload that outlasts its trigger': `
nodes: { web: {}, data: { count: 2 } }
services:
  db: { on: data, concurrency: 2, queue: 400 }
  shop: { on: web, concurrency: 5000, calls: [{ to: db, service: 60ms, timeout: 1s, retries: 3 }] }
faults: { slow: { mtbf: 1h, for: 15s, slow: data, factor: 4 } }
${users('arrivals: 35/s, timeout: 5s')}`,
  'a peak above the capacity': `
nodes: { web: {}, data: {} }
services:
  db: { on: data, concurrency: 2, queue: 50 }
  shop: { on: web, concurrency: 1000, calls: [{ to: db, service: { exponential: 50ms }, timeout: 1s }] }
${users('arrivals: { flash: { rate: 10/s, peak: 46/s, at: 10m, rise: 15m, for: 5m, fall: 15m } }, timeout: 2s')}`,
}).map(([name, text]) => ({ name, text: `horizon: 1h\ntrials: 20${text}` }))

describe('windows and every request', () => {
  const trials = sized(8, 12)
  const rows: string[][] = []

  it.each(chosen(kinds, ['calls', 'rollouts', 'partial outages by chance, with a back-off']))(
    'fail equally many: paired t over trials, at 0.1 %: $name',
    ({ name, text }) => {
      // The sample is small on purpose, so that few changes of each kind are simulated.
      const [sampled, every] = ['{ sampled: { requests: 20000, precision: 12% } }', 'full'].map(traffic => {
        const plan = compile(scenarioOf(`${text}\ntraffic: ${traffic}`))
        return Array.from({ length: trials }, (_, i) => runTrial(plan, 'windows', i + 1).workloads[0])
      })
      const mean = sum(every.map(({ failed }) => failed)) / trials
      const differences = sampled.map(({ failed }, i) => (failed - every[i].failed) / mean)
      const bias = sum(differences) / trials
      const error = Math.sqrt(sum(differences.map(one => (one - bias) ** 2)) / (trials - 1) / trials)
      const share = sum(sampled.map(({ sample }) => sample!.simulated)) / sum(every.map(({ requests }) => requests))
      const half = studentQuantile(0.975, trials - 1) * error
      rows.push([name, mean.toFixed(0), `${percent(bias)} ± ${percent(half)}`, percent(share)])
      expect(mean).toBeGreaterThan(20)
      expect(Math.abs(bias)).toBeLessThan(studentQuantile(0.9995, trials - 1) * error)
      expect(share).toBeLessThan(1)
    },
  )

  afterAll(() => {
    page.table(
      'Against every request',
      `${trials} trials of an hour in which much goes wrong, with the same seeds on both sides. The sample is far smaller than by default.
The difference of the failed requests has its 95% interval.`,
      ['scenario', 'failed in a trial', 'difference of the sample', 'requests simulated'],
      rows,
    )
  })
})

describe('a trial with windows', () => {
  costly('lets a log that is called skip its quiet time, and continues from any snapshot', () => {
    const scenario = scenarioOf(`
horizon: 1h
nodes: { web: {}, data: { count: 3 } }
services:
  db: { on: data, protocol: raft }
  shop: { on: web, calls: [{ to: db, share: 10% }], balancer: { health-check: haproxy } }
workload: { users: { to: shop, arrivals: 30/s } }
faults: [{ at: 20m, for: 1s, crash-leader: db }]
traffic: { sampled: { requests: 10000 } }`)
    const world = startWorld(compile(scenario), '0', 1)
    while (world.run(undefined, 2000) === 'events') world.check()
    expect(world.state.groups[0].leapt / scenario.horizon).toBeGreaterThan(0.9)
    expect(snapshotsHold(scenario, 'windows', 1)).toBe(1)
  })

  costly('is chosen by the forecast of a run that is too large otherwise', () => {
    const scenario = scenarioOf(kinds[0].text.replace('horizon: 1h', 'horizon: 1y'))
    expect(forecast(scenario, {}).notes.map(({ code }) => code)).toContain('R446')
  })
})

describe('the confidence interval of a year', () => {
  const seeds = sized(8, 40)
  const rows: string[][] = []
  const years = [
    {
      name: 'one request in five calls a database',
      text: `
nodes: { web: {}, data: { mtbf: 1000h, mttr: 30m } }
services:
  db: { on: data, concurrency: 50 }
  shop: { on: web, concurrency: 200, calls: [{ to: db, share: 20% }] }`,
      truth: (0.2 * 0.5) / 1000.5,
    },
    {
      // Half of the requests fail in the three seconds of a start, the millisecond of the fault, and that of their work.
      name: 'a process of two is killed every ten days',
      text: `
nodes: { web: { count: 2, process: { start: 3s } } }
services: { shop: { on: web, concurrency: 50, balancer: { policy: random } } }
faults: { oom: { mtbf: 10d, for: 1ms, kill-process: web-1 } }`,
      truth: (0.5 * 3.002) / (10 * 86_400),
    },
  ]

  costly.each(years)('contains the sum by hand: $name', async ({ name, text, truth }) => {
    const traffic = 'traffic: { sampled: { requests: 10000, precision: 15% } }'
    const scenario = scenarioOf(`horizon: 1y\ntrials: 8${text}\n${users('arrivals: 20/s, service: 1ms')}\n${traffic}`)
    const found = []
    for (let seed = 0; seed < seeds; seed++) {
      const { workloads } = await runStudy(scenario, { workers: 1, file: 'test.yaml', seed: String(seed) })
      found.push(workloads[0].unavailability)
    }
    const covered = found.filter(({ low, high }) => low <= truth && truth <= high).length
    const ratios = found.map(({ value }) => value / truth)
    const mean = sum(ratios) / seeds
    const error = Math.sqrt(sum(ratios.map(one => (one - mean) ** 2)) / (seeds - 1) / seeds)
    rows.push([name, truth.toPrecision(3), mean.toFixed(3), `${covered} of ${seeds}`])
    expect(clopperPearson(covered, seeds, 0.999).high).toBeGreaterThan(0.95)
    expect(Math.abs(mean - 1)).toBeLessThan(studentQuantile(0.9995, seeds - 1) * error)
  })

  afterAll(() => {
    page.table(
      'Against sums by hand',
      `Each seed is a run of 8 trials of a year at 20 requests a second.`,
      ['scenario', 'failed share', 'mean estimate, relative', 'covered by the 95% interval'],
      rows,
    )
    page.write('sampled-windows')
  })
})
