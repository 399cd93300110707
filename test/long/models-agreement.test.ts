import { afterAll, describe, expect, it } from 'vitest'
import { YEAR } from '../../src/base/units/index.js'
import { randomCluster } from '../solve/advice/random-designs.js'
import { agreements, type Case } from '../solve/model/agreement.js'
import { combinations, compared } from '../solve/model/random-agreement.js'
import { everyNth } from '../support/costly.js'
import { commandOf, measuredPage } from '../support/measured-page.js'

const DAY = 86_400e6

const cases: readonly Case[] = [
  { name: 'single-server', trials: 400 },
  { name: 'slow-repair-fast-detection', trials: 400 },
  { name: 'lanl-cluster', trials: 600, spread: 7 },
  { name: 'rack-power', trials: 400 },
  { name: 'rack-power', trials: 100, hotter: 200, horizon: YEAR },
  { name: 'two-zones-or-three', trials: 100 },
  { name: 'two-zones-or-three', trials: 20, hotter: 100, horizon: 200 * DAY },
  { name: 'web-shop', trials: 1000 },
  { name: 'web-shop', trials: 100, hotter: 50, horizon: YEAR },
  { name: 'raft-three-or-five', trials: 20 },
  { name: 'raft-three-or-five', trials: 30, hotter: 100, horizon: 100 * DAY },
  { name: 'raft-election-timeouts', trials: 20 },
  { name: 'lock-service', trials: 50 },
  { name: 'active-standby', trials: 20, hotter: 300, horizon: 60 * DAY, spread: 7 },
  // A router is often back before a timeout of 10s ends.
  { name: 'packet-loss-or-outages', trials: 4, hotter: 50, horizon: 100 * DAY, spread: 7, uncounted: ['timeout-10s'] },
]

/** Too few outages expected for a standard error to mean anything. */
const FEWEST = 10

const page = measuredPage(
  'Formula against simulation',
  `Made by ${commandOf('models-agreement')}. It compares \`nines solve\` with \`nines run\` on shipped
scenarios, from the steady state, with the seed \`agreement\`. Some structures fail too rarely to be seen. For those, all lifetimes are also shortened by
a factor, and pauses are left out. That changes the numbers and not the structure.`,
)
afterAll(() => page.write('solve-agreement'))

describe('agrees with simulation in shipped scenarios', () => {
  const shares: string[][] = []
  const failovers: string[][] = []
  const labelOf = ({ name, hotter }: Case): string => (hotter === undefined ? name : `${name}, lives ÷ ${hotter}`)

  it.each(everyNth(7, cases).map(one => [labelOf(one), one] as const))('%s', async (label, one) => {
    const before = shares.length + failovers.length
    for (const a of await agreements(one)) {
      if (a.expectedOutages >= FEWEST) {
        shares.push([
          ...[label, a.service.id, a.service.unavailability.toExponential(4), a.structural.toExponential(4)],
          ...[a.z.toFixed(2), Math.round(a.expectedOutages).toString(), `${a.outages}`, a.zOfOutages.toFixed(2)],
        ])
        expect(Math.abs(a.z), `${label} ${a.service.id}`).toBeLessThan(4)
        if (!one.uncounted?.includes(a.service.id))
          expect(Math.abs(a.zOfOutages), `${label} ${a.service.id}`).toBeLessThan(4)
      }
      if (a.service.failover !== null && a.expectedFailovers >= FEWEST) {
        const { length } = a.service.failover
        failovers.push([
          ...[label, a.service.id, Math.round(a.expectedFailovers).toString(), `${a.failovers}`],
          ...[`${(length / 1e3).toFixed(0)} ms`, `${(a.failoverLength / 1e3).toFixed(0)} ms`],
          ((100 * a.failoverLength) / length - 100).toFixed(1),
        ])
        expect(a.failoverLength / length).toBeGreaterThan(0.8)
        expect(a.failoverLength / length).toBeLessThan(1.25)
      }
    }
    expect(shares.length + failovers.length).toBeGreaterThan(before)
  })

  afterAll(() => {
    page.table(
      'Structures',
      `Share of time in which no member could serve; the simulation is without failovers. \`z\` assumes Poisson counts and a squared coefficient of variation
of 3 for the lengths of outages, or 7 for repairs as at Los Alamos. The outages that were seen include those that the leader's own return ended before a failover,
which the formula does not count; timeout-10s has many. Rows with fewer than 10 expected outages are left out.`,
      ['scenario', 'service', 'formula', 'simulation', 'z', 'outages by formula', 'seen', 'z'],
      shares,
    )
    page.table(
      'Failovers to first order',
      `Services with an estimate. The simulation also has split votes. After an election won by a short timeout, other followers keep a longer one, and the
simulation includes that.`,
      ['scenario', 'service', 'failovers by formula', 'seen', 'mean length by formula', 'seen', 'off by %'],
      failovers,
    )
  })
})

const DESIGNS = 200
const TRIALS = 40
const HORIZON = 1e12

it('agrees with simulation in random scenarios, or says by how much it may be off', () => {
  const found = Array.from({ length: DESIGNS }, (_, i) => {
    const design = randomCluster(i + 1)
    return { design, comparisons: compared(design, TRIALS, HORIZON, `random/${i + 1}`) }
  })
  const row = (name: string, has: (design: (typeof found)[number]['design']) => boolean): string[] => {
    const own = found.filter(({ design }) => has(design)).flatMap(({ comparisons }) => comparisons)
    const free = own.filter(({ bounded }) => !bounded).map(({ z }) => z)
    const bounded = own.filter(comparison => comparison.bounded)
    const off = bounded.map(c => Math.abs(c.simulated / c.formula - 1)).sort((a, b) => a - b)
    return [
      ...[name, `${free.length}`, rms(free).toFixed(3), Math.max(0, ...free.map(Math.abs)).toFixed(2)],
      ...[`${bounded.length}`, `${(100 * (off[off.length >> 1] ?? 0)).toFixed(1)}%`],
      Math.max(0, ...bounded.map(({ beyond }) => Math.abs(beyond))).toFixed(2),
    ]
  }
  const rows = [row('all', () => true), ...combinations.map(([name, has]) => row(name, has))]
  page.table(
    'Random scenarios',
    `${DESIGNS} random scenarios, ${TRIALS} trials each from the steady state. Compared are the share of time down, the share degraded, and the number of outages of
every service. Lifetimes and repairs follow exponential, constant, uniform, Weibull and lognormal distributions. Parts fail thousands of times more often than
real ones, so that approximations of the formula become visible.

\`z\` is the difference in standard errors of the simulation. Its root mean square is 1 where the two agree. The last three columns are for scenarios in
which several nodes of a service boot at random after a failure that they share. There \`solve\` states a bound (R423), and only a difference beyond it
counts.`,
    ['what comes together', 'compared', 'rms of z', 'largest', 'with a bound', 'median difference', 'beyond the bound'],
    rows,
  )
  const all = found.flatMap(({ comparisons }) => comparisons)
  for (const { beyond, figure, formula } of all) expect(Math.abs(beyond), `${figure} ${formula}`).toBeLessThan(5)
  expect(rms(all.filter(({ bounded }) => !bounded).map(({ z }) => z))).toBeLessThan(1.15)
})

const rms = (values: readonly number[]): number =>
  Math.sqrt(values.reduce((sum, value) => sum + value * value, 0) / Math.max(1, values.length))
