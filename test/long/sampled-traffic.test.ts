import { afterAll, describe, expect, it } from 'vitest'
import { normalQuantile, studentQuantile, sum } from '../../src/base/numerics/index.js'
import type { Estimate } from '../../src/results/index.js'
import { runText } from '../simulate/study/support/run-text.js'
import { mmck } from '../simulate/support/queues.js'
import { costly, everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { commandOf, measuredPage, percent } from '../support/measured-page.js'
import { TROUBLED_HOURS } from './support/troubled-hours.js'

const page = measuredPage(
  'Sampled traffic',
  `Made by ${commandOf('sampled-traffic')}. It compares [sampled traffic](../../docs/method/simulation.md#sampled-traffic) with the
simulation of every request, where that is affordable, and with a closed form.`,
)

const deviation = ({ low, high }: Estimate): number => Math.log(high / low) / 2 / normalQuantile(0.975)
const share = ({ value, low, high }: Estimate): string => [value, low, high].map(u => u.toPrecision(3)).join(' / ')
const count = (n: number): string => String(Math.round(n)).replace(/\B(?=(\d{3})+$)/g, ',')
const users = (of: string) => `workload: { users: { to: shop, ${of} } }`

describe('a sample and every request', () => {
  const [seeds, trials] = [sized(5, 8), sized(2, 3)]
  const rows: string[][] = []

  it.each(sized(everyNth(9, TROUBLED_HOURS), TROUBLED_HOURS))(
    'fail equally many: paired t over seeds, at 0.1 %: $name',
    async ({ name, text }) => {
      const pairs = []
      for (let i = 0; i < seeds; i++) {
        const options = { seed: `paired ${i}`, trials, trialsOnly: true }
        const sampled = await runText(`${text}\ntraffic: { sampled: { requests: 100000 } }`, options)
        const full = await runText(`${text}\ntraffic: full`, options)
        pairs.push({ sampled: sampled.workloads[0].failed, full: full.workloads[0].failed })
      }
      const mean = sum(pairs.map(({ full }) => full)) / seeds
      const differences = pairs.map(({ sampled, full }) => (sampled - full) / mean)
      const bias = sum(differences) / seeds
      const error = Math.sqrt(sum(differences.map(one => (one - bias) ** 2)) / (seeds - 1) / seeds)
      rows.push([name, count(mean), percent(bias), `± ${percent(studentQuantile(0.975, seeds - 1) * error)}`])
      expect(mean).toBeGreaterThan(20)
      expect(Math.abs(bias)).toBeLessThan(studentQuantile(0.9995, seeds - 1) * error)
      expect(Math.abs(bias)).toBeLessThan(0.25)
    },
  )

  afterAll(() => {
    page.table(
      'Against every request',
      `${seeds} seeds with ${trials} short trials each, in which much goes wrong. Both sides have the same faults. The sample has a tenth of its usual size.`,
      ['scenario', 'failed in a run', 'difference of the sample', '95% interval'],
      rows,
    )
  })
})

it('never passes a target while retries can keep up a storm that chance starts', async () => {
  const text = `horizon: 10m
nodes: { web: { count: 2, failures: { hang: { mtbf: 12m, mttr: { constant: 10s }, effect: pause } } } }
services: { shop: { on: web, concurrency: 1, queue: 200, balancer: { policy: random } } }
${users('arrivals: 70/s, service: { exponential: 20ms }, timeout: 400ms, retries: 3')}
traffic: { sampled: { requests: 20000 } }
expect: [request-availability(users) >= 50%]`
  // With every request, about three quarters fail.
  for (let seed = 0; seed < sized(3, 10); seed++)
    expect((await runText(text, { seed: String(seed), trials: 4 })).verdict).not.toBe('pass')
})

describe('a year in closed form', () => {
  const [rate, work, servers, room, members] = [30, 0.1, 2, 4, 3]
  const [up, down, timeout, beat] = [30 * 86400, 8 * 3600, 3, 1]

  /**
   * Members fail on their own and exponentially, so that k are up with a binomial probability. Lots split the Poisson stream, so
   * that each of k is an M/M/2/4 queue, whose loss is Erlang's. And each crash loses what is sent there until it is noticed, a
   * time-out less half a period after it in the mean, and what was there.
   */
  function truth(): number {
    const a = up / (up + down)
    let failed = 0
    for (let k = 0; k <= members; k++) {
      const ways = [1, 3, 3, 1][k]
      const probability = ways * a ** k * (1 - a) ** (members - k)
      if (k === 0) {
        failed += probability
        continue
      }
      const { loss, time } = mmck(rate / k, 1 / work, servers, room)
      const noticed = timeout - beat / 2
      const there = (rate / k) * (1 - loss) * time
      // Of what is sent to the dead, the share that would have been lost in any case is counted above.
      const each = (rate / k) * noticed * (1 - loss) + there
      failed += probability * (loss + (k * each) / up / rate)
    }
    return failed
  }

  costly('holds to it: z at 0.1 %', async () => {
    const text = `
horizon: 1y
start: steady
nodes: { web: { count: 3, mtbf: 30d, mttr: 8h } }
services:
  shop: { on: web, concurrency: 2, queue: 2, balancer: { policy: random, health-check: { heartbeat: 1s, detector: { timeout: 3s } } } }
${users('arrivals: { poisson: 30/s }, service: { exponential: 100ms }, timeout: 10s')}
traffic: { sampled: { precision: 2%, floor: 0.005%, requests: 2000000 } }`
    const result = await runText(text, { trials: 300 })
    const { unavailability: u } = result.workloads[0]
    const exact = truth()
    const z = Math.log(u.value / exact) / deviation(u)
    const { simulated, represented, workloads } = result.sampled!
    const { variance } = workloads[0]
    page.table(
      'Against a closed form',
      `Three members with two slots and a queue of two, 30 requests a second of 100 ms each, a random balancer; 300 trials of a year. The closed form of the
failed share is Σ P(k up) · loss of M/M/2/4, plus the requests that crashes lose.`,
      ['closed form', 'sampled', 'z', 'simulated', 'for', 'variance: trials / steady state / changes'],
      [
        [
          exact.toPrecision(4),
          share(u),
          z.toFixed(2),
          count(simulated),
          count(represented),
          [variance.trials, variance.settled, variance.changes].map(part => part.toFixed(2)).join(' / '),
        ],
      ],
    )
    expect(Math.abs(z)).toBeLessThan(normalQuantile(0.9995))
  })

  afterAll(() => page.write('sampled-traffic'))
})
