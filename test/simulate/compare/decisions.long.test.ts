import { describe, expect, it } from 'vitest'
import { loadScenario, metrics } from '../../../src/scenario/index.js'
import type { ServiceSummary } from '../../../src/simulate/tallies/index.js'
import { folder, server, trap } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { ofService, trialsOf } from '../../support/trials.js'

const everything = `version: 1
name: Everything
horizon: 1y
nodes: { web: { count: 2, mtbf: 40d, mttr: 5d }, db: { count: 3, mtbf: 60d, mttr: 1h } }
services:
  shop: { on: web, depends-on: { lock: soft } }
  lock: { on: db, protocol: { paxos: {} } }
  ring: { on: web, shards: 3 }
  pair: { on: web, standby: {}, replication: { lag: 1s, writes: 1/s } }
  peers: { on: web, replication: { lag: 1s, writes: 1/s } }
detectors: { watch: { on: web, heartbeat: 1s, timeout: 5s } }
workload:
  users: { to: shop, arrivals: { poisson: 1/w }, service: { exponential: 10ms } }
  readers: { to: peers, arrivals: { poisson: 1/w }, reads: 50% }
expect: [availability(shop) >= 99%]
`
const queue = `version: 1
name: Idle servers
horizon: 5s
network: { default: { latency: 1ms } }
nodes: { web: { count: 2 } }
services: { shop: { on: web, concurrency: 100 } }
workload: { users: { to: shop, arrivals: { poisson: 20/s }, service: { exponential: 10ms } } }
`
const { nines, json, files } = folder({
  'one.yaml': server(),
  'trap.yaml': trap,
  'all.yaml': everything,
  'queue.yaml': queue,
})
const u = (minutes: number) => minutes / (30 * 24 * 60 + minutes)
const holds = ({ low, high }, truth: number) => low <= truth && truth <= high

describe('a ranking', () => {
  it('needs no trial where formulas are exact', async () => {
    const { best, events, variants } = await json('compare one.yaml --vary mttr=1h,30m')
    expect([best, events, variants[1].difference.finding]).toEqual(['mttr=30m', 0, 'worse'])
    expect(variants[1].difference.estimate.low).toBeCloseTo(u(60) - u(30), 15)
  })

  it.each([
    [`--vary start=new --vary 'mtbf={ weibull: { shape: 3, mean: 30d } }'`],
    ['--vary start=new --vary horizon=1d'],
    [`--vary 'faults.once={ at: 1d, for: 1h, crash: web }'`],
    [`--vary nodes.web.count=3 --vary services.shop.protocol=raft --vary horizon=1w`],
  ])('does not trust formulas with %s', async more => {
    const { variants } = await json(`compare one.yaml --vary mttr=1h,30m ${more} --max-trials 2`)
    expect(variants).toMatchObject([
      { exact: false, trials: 2 },
      { exact: false, trials: 2 },
    ])
  })

  it('gives further trials only to variants that are close', async () => {
    const { variants, stopped } = await json('compare one.yaml --vary mttr=5h,60m,59.7m --simulate')
    expect([stopped, ...variants.map(({ name }) => name)]).toEqual(['decided', 'mttr=59.7m', 'mttr=60m', 'mttr=5h'])
    expect(variants[2].trials).toBe(20)
    expect(variants[1].trials).toBeGreaterThan(40)
    expect(holds(variants[1].difference.estimate, u(60) - u(59.7))).toBe(true)
    expect(variants[2].estimate.value - variants[0].estimate.value).toBeCloseTo(
      variants[2].difference.estimate.value,
      15,
    )
  })

  it('ends early where the difference does not matter', async () => {
    const { variants, matters, code } = await json(
      'compare one.yaml --vary mttr=60m,59.7m --simulate --matters 3m/month',
    )
    expect([code, variants[1].trials]).toEqual([0, 20])
    expect(matters).toBeCloseTo(3 / 43_200, 15)
  })

  it('prefers higher values where they are better, and subtracts the chosen reference', async () => {
    const { variants } = await json('compare one.yaml --vary mtbf=10d,20d,30d --by mean-up(shop) --reference 20d')
    expect(variants.map(({ name, difference }) => `${name} ${difference?.finding}`)).toEqual([
      'mtbf=30d better',
      'mtbf=20d undefined',
      'mtbf=10d worse',
    ])
  })

  it('says what it would have seen, in 80 columns', async () => {
    const { out, code } = await nines('compare one.yaml --vary mtbf=30d,60d --with mttr=1h,2h --trials 30')
    expect(code).toBe(0)
    expect(out).toMatch(/no difference found between .* \(they\s+differ by less than \d+m( \d+s)? a month\)/)
    expect(out.split('\n').filter(line => line.length > 80)).toEqual([])
  })

  it('is repeated by the command that it prints after --time', async () => {
    const first = await json('compare one.yaml --vary mtbf=30d,60d --with mttr=1h,2h --simulate --time 1s', {
      tick: 100,
    })
    expect(first).toMatchObject({ stopped: 'limit', reproduce: expect.stringContaining('--max-trials') })
    expect(await json(first.reproduce.slice('nines '.length))).toEqual(first)
  })

  it('names the open variants in its progress, and reports the finished trials after Ctrl-C', async () => {
    const line = 'compare one.yaml --vary mttr=9h,60m,59.99m --simulate'
    const { code, out } = await nines(line, { tty: true, tick: 400 }, ({ environment, interrupt }) => {
      environment.stderr.write = text => text.includes('2 of 3 open: mttr=60m, mttr=59.99m') && interrupt()
    })
    expect([code, out]).toEqual([130, expect.stringContaining('INCOMPLETE')])
  })
})

describe('the rule on rare outages', () => {
  it.each(['', '--matters 10m/year'])('waits for ten of the rare outages %s', async matters => {
    const { best, variants } = await json(`compare trap.yaml --simulate ${matters}`)
    expect(best).toBe('often')
    expect(variants[0].trials).toBeGreaterThan(500)
  })

  it('refuses a ranking that it cannot afford', async () => {
    const { code, best, notes, variants } = await json('compare trap.yaml --trials 20 --fidelity full')
    expect([code, best]).toEqual([3, null])
    expect(notes.find(note => note.code === 'R432').message).toContain('501 trials')
    expect(variants.flatMap(({ difference }) => difference?.finding ?? [])).toEqual(['unknown'])
  })

  it('ignores a rare outage that all variants have', async () => {
    const shared = `'nodes.web.failures.fire={ mtbf: 200y, mttr: 100d }'`
    expect(
      await json(`compare one.yaml --vary web.mttr=1h,30m --vary ${shared} --trials 20 --fidelity full`),
    ).toMatchObject({
      code: 0,
      tied: [],
    })
  })
})

describe('shared draws', () => {
  it('divide the variance by (1 + c²) / (1 - c)² where repairs are c times as long', async () => {
    const { variants } = await json('compare one.yaml --vary mttr=2m,1m --trials 50')
    expect(variants[1].difference.pairing).toBeCloseTo(5, 1)
  })

  it('give a request the same work behind every balancer, with any number of servers', async () => {
    const vary = '--vary services.shop.balancer.policy=round-robin,random --vary count=2,5'
    const { out } = await nines(`compare queue.yaml ${vary} --by goodput(users) --trials 2 --format csv`)
    const rows = out.trim().split('\n').slice(1)
    expect([rows.length, new Set(rows.map(row => row.replace(/^[^,]*/, ''))).size]).toEqual([8, 2])
  })
})

costly('every metric has the difference that two runs show', async () => {
  const subjectOf = ({ name, subjects }) =>
    ['failover', 'two-at-once', 'time-to-decide'].includes(name)
      ? 'lock'
      : ({
          'shards-down': 'ring',
          'good-minutes': 'users, 5%',
          durability: 'ring',
          'lost-writes': 'pair',
          'data-loss': 'pair',
          conflicts: 'peers',
          'stale-reads': 'readers',
        }[name] ?? { service: 'shop', workload: 'users', detector: 'watch' }[subjects[0]])
  const texts = metrics.map(metric => `${metric.name}(${subjectOf(metric)}${metric.quantile ? ', p50' : ''})`)
  const promises = texts.map((text, i) => `"${text} <= ${metrics[i].example.split(' ').at(-1)}"`)
  files['a.yaml'] = everything.replace('99%]', `99%, ${promises}]`)
  files['b.yaml'] = files['a.yaml']
    .replace('mttr: 5d', 'mttr: 9d')
    .replace('10ms', '30ms')
    .replace('timeout: 5s', 'timeout: 9s')
  const asked = texts.map(text => `--expect 'difference(${text}, b, a) <= 0'`).join(' ')
  const { expectations } = await json(`compare a.yaml b.yaml --trials 14 ${asked}`)
  const [a, b] = [await json('run a.yaml --trials 14'), await json('run b.yaml --trials 14')]
  for (const [i, { name }] of metrics.entries()) {
    // A comparison counts failed requests in a latency, and takes maxima in each trial. These have their own tests.
    if (['latency', 'longest-outage', 'imbalance'].includes(name)) continue
    const [x, y] = [a, b].map(run => run.expectations[i + 1].observed.value)
    expect(Math.abs(expectations[i].observed.value - (y - x)), name).toBeLessThanOrEqual(1e-9 * y)
  }
})

describe('a maximum is taken in each trial and averaged', () => {
  const sum = (terms: number[]) => terms.reduce((a, b) => a + b, 0)

  async function expectDifference(line: string, byHand: (trials: ServiceSummary[]) => number): Promise<void> {
    const { variants } = await json(`compare ${line} --trials 6`)
    const [x, y] = variants.map(({ text }) => byHand(ofService(trialsOf(loadScenario(text, 'a.yaml').scenario!, 6))))
    expect(variants[1].difference.estimate.value / (y - x)).toBeCloseTo(1, 9)
  }

  it('for the longest outage', () =>
    expectDifference(
      'one.yaml --vary mttr=1h,2h --by longest-outage(shop)',
      trials => sum(trials.map(({ records }) => Math.max(...records.map(({ length }) => length)))) / trials.length,
    ))

  it('for the busiest member, against the mean member', () =>
    expectDifference(
      'queue.yaml --vary services.shop.balancer.policy=round-robin,random --by imbalance(shop)',
      trials => {
        const work = trials.map(({ attempts }) => attempts!.members.map(({ busy }) => busy))
        return sum(work.map(busy => Math.max(...busy))) / sum(work.map(busy => sum(busy) / busy.length))
      },
    ))
})

it.each([
  ['difference(downtime(shop), 30m, 1h) <= -6h', '', 0],
  ['difference(downtime(shop), 30m, 1h) <= -7h', '', 1],
  ['difference(downtime(shop), 30m, 1h) <= -6h', '--trials 20', 3],
  ['difference(availability(shop), 30m, 1h) >= +0.06%', '', 0],
  ['difference(availability(shop)) >= -0.06%', '', 1],
  ['difference(availability(shop)) > 0', '--reference 1h', 0],
])('%s %s ends with %s', async (promise, more, code) => {
  expect((await nines(`compare one.yaml --vary mttr=1h,30m --expect '${promise}' ${more}`)).code).toBe(code)
})

describe('what matters', () => {
  // Unavailability is nearly proportional to the sum of the phases, whose variances are as 9 to 1.
  const phases =
    'mtbf: 60d, speed: { uncertain: 1..2 }, repair: { detect: { uncertain: 1m..2m }, repair: { uncertain: 1m..4m } }'

  const shares = async points => (await json(`compare many.yaml --what-matters ${points}`)).inputs.map(one => one.total)

  costly.each(['--points 100', '--points 40 --trials 2'])('has the shares of a sum, with %s', async more => {
    files['sum.yaml'] = server('', phases)
    const { inputs, fromTrials, trials } = await json(`compare sum.yaml --what-matters ${more}`)
    expect(inputs.map(({ name }) => name.split('.').at(-1))).toEqual(['repair', 'detect', 'speed'])
    expect([0.9, 0.1, 0].map((share, i) => holds(inputs[i].total, share))).toEqual([true, true, true])
    expect(fromTrials > 0).toBe(trials > 0)
  })

  it('keeps the shares and narrows their intervals where most inputs are negligible', async () => {
    const idle = Array.from({ length: 8 }, (_, i) => `  f${i}: { mtbf: { uncertain: 50y..99y }, for: 1s, crash: web }`)
    files['many.yaml'] = server(`faults:\n${idle.join('\n')}`, phases)
    const [rough, fine] = [await shares('--points 30'), await shares('--points 150')]
    expect([0.9, 0.1].map((share, i) => holds(fine[i], share))).toEqual([true, true])
    expect(fine[1].high - fine[1].low).toBeLessThan(rough[1].high - rough[1].low)
    expect(fine.map(({ method }) => method.match(/\d+/)[0])).toEqual(['150', '150', ...Array(9).fill('30')])
    expect(fine.slice(2).every(({ high }) => high <= 0.001)).toBe(true)
  })

  it('refuses too many inputs', async () => {
    const faults = Array.from({ length: 30 }, (_, i) => `  f${i}: { mtbf: ${50 + i}d, for: ${1 + i}m, crash: web }`)
    files['most.yaml'] = server(`faults:\n${faults.join('\n')}`)
    const { code, err } = await nines('compare most.yaml --what-matters')
    expect([code, err]).toEqual([2, expect.stringContaining('supports 1 to 50 inputs, and here are more')])
  })

  costly('scales all times where the file has no ranges, and names inputs without influence', async () => {
    files['slow.yaml'] = server('network: { default: { latency: { lognormal: { median: 1ms, p99: 2ms } } } }')
    const { out } = await nines('compare slow.yaml --what-matters --factor 3 --points 30 --details')
    expect(out).toMatch(/network.default.latency +1\/3..3 times +no influence found/)
    expect(out).toMatch(/nodes.web.mt(bf|tr) and nodes.web.mt(bf|tr) matter most/)
  })
})
