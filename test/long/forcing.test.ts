import { expect, it } from 'vitest'
import type { Estimate } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { compile, Forcing, runTrial } from '../../src/simulate/cluster/index.js'
import { shareFrom } from '../simulate/study/support/birth-death.js'
import { runText } from '../simulate/study/support/run-text.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'

const YEAR = 8760
const STEADY = 'horizon: 1y\nstart: steady\n'
const five = (keys: string): string => `nodes: { db: { count: 5, ${keys} } }\nservices: { db: { on: db, needs: 3 } }`
/** The binomial law: independent parts are down for the same share of time whatever their distributions. */
const independent = (fatal: number, n: number, up: number, repair: number): number =>
  shareFrom(
    fatal,
    n,
    down => (n - down) / up,
    down => down / repair,
  )
const errorsOff = ({ value, low, high }: Estimate, truth: number): number =>
  (4 * Math.abs(value - truth)) / (high - low)

const zone = 8 / (1000 * YEAR)

costly.each([
  [
    'Weibull lives and lognormal repairs',
    STEADY + five('mtbf: { weibull: { shape: 0.7, mean: 1y } }, mttr: { lognormal: { mean: 4h, cv: 2.47 } }'),
    independent(3, 5, YEAR, 4),
  ],
  [
    'one spare',
    STEADY + five('mtbf: 20y, mttr: 1s, spares: { count: 1, restock: 7d }'),
    shareFrom(
      4,
      6,
      orders => (5 - Math.max(0, orders - 1)) / (20 * YEAR),
      orders => orders / 168,
    ),
  ],
  [
    'a cold standby with heartbeats and one repairer',
    `horizon: 1y
crews: { site: {} }
nodes: { db: { count: 3, mtbf: 1y, mttr: 24h, crew: site } }
services: { db: { on: db, standby: { dormancy: 0%, promotion: 0s, resync: 0s, heartbeat: 10ms, detector: { timeout: 30ms } } } }
expect: [nines(db) >= 6.8]`,
    shareFrom(
      3,
      3,
      () => 1 / YEAR,
      () => 1 / 24,
    ) +
      0.03 / 3600 / YEAR,
  ],
  [
    'zones that fail once in 1,000 years beside nodes that fail monthly',
    `${STEADY}zones: { z: { count: 3, mtbf: 1000y, mttr: 8h } }
nodes: { db: { count: 6, spread: zones, mtbf: 30d, mttr: 30m, aging: always } }
services: { db: { on: db, needs: 3 } }`,
    independent(4, 6, 720, 0.5) + 3 * zone * independent(2, 4, 720, 0.5) + 3 * zone ** 2,
    // Fewer stated trials would limit the runs with forced failures.
    100,
  ],
])('side runs find the unavailability with %s', async (_, text, truth, trials = 10) => {
  const [{ unavailability, forcing }] = (await runText(text, { trials })).services
  expect(forcing!.unreached).toEqual([])
  expect(unavailability.high / unavailability.value).toBeLessThan(1.11)
  expect(errorsOff(unavailability, truth)).toBeLessThan(4)
})

it('side runs see the failbacks, which follow only those without a further fault', async () => {
  const { services } = await runText(`horizon: 1y
nodes:
  db: { count: 2, mtbf: 1000y, repair: { detect: { constant: 2h }, repair: { constant: 10m }, restore: { constant: 1m } }, boot: 10s }
services:
  db: { of: [a, b], standby: { promotion: { constant: 1m }, failback: true, heartbeat: 1ms, detector: { timeout: 2ms } } }
  a: { on: db-1 }
  b: { on: db-2 }`)
  // Each failure of the preferred member costs two promotions.
  expect(services[0].forcing).toBeDefined()
  expect(errorsOff(services[0].unavailability, 2 / 60 / (1000 * YEAR))).toBeLessThan(4)
})

costly('side runs agree with plain trials where no formula answers', () => {
  const { scenario } = loadScenario(
    `version: 1
name: new parts that fail young, a failover by hand, office hours and spares
horizon: 60d
crews: { site: { response: 1h..3h, hours: Mon-Fri 09:00-17:00 } }
nodes:
  db: { count: 3, mtbf: { weibull: { shape: 0.7, mean: 200d } }, mttr: 4h, boot: 10m, crew: site, spares: { count: 1, restock: 3d } }
services:
  db: { of: [a, b], standby: { dormancy: 30%, promotion: 1m, failback: true, resync: 1h, fails: 5%, manual: 2h } }
  a: { on: db-1 }
  b: { on: [db-2, db-3], needs: all }`,
    'test.yaml',
  )
  const [plan, forcing] = [compile(scenario!), new Forcing(scenario!, { service: 0, of: 'outages' })]
  const plain = Array.from({ length: sized(4000, 15_000) }, (_, t) => runTrial(plan, 'plain', t + 1).services[0])
  const forced = Array.from({ length: sized(110, 400) }, (_, t) => forcing.run('forced', t + 1).tallies)
  const meanOf = (values: number[]) => {
    const mean = values.reduce((a, b) => a + b) / values.length
    return { mean, error: Math.sqrt(values.reduce((all, x) => all + (x - mean) ** 2, 0)) / values.length }
  }
  for (const figure of ['downtime', 'outages'] as const) {
    const a = meanOf(plain.map(trial => trial[figure]))
    const b = meanOf(forced.map(tallies => tallies.reduce((all, tally) => all + tally[figure], 0)))
    expect(Math.hypot(a.error, b.error)).toBeLessThan(sized(0.2, 0.1) * a.mean)
    expect(Math.abs(a.mean - b.mean)).toBeLessThan(4 * Math.hypot(a.error, b.error))
  }
})

costly('a precision ends the trials early, and gives the same result on two threads', async () => {
  const text = `trials: 20\n${STEADY}${five('mtbf: 1y, mttr: 4h')}`
  const options = { trials: undefined, precision: 0.03 }
  const one = await runText(text, options)
  const { value, high } = one.services[0].unavailability
  expect(one.trials).toMatchObject({ asked: 2000, done: 20, stopped: 'precision' })
  expect(high / value).toBeLessThan(1.031)
  expect(await runText(text, { ...options, workers: 2 })).toEqual(one)
})
