import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { exampleText } from '../../support/pinned.js'

/** The office is down 2h in 182d by power, and the rented rack 30m in 122d by its uplink: 19m 46s and 7m 23s a month. */
const rack = (prices = '', target = '99.999%') => `version: 1
name: The office or a rented rack
horizon: 1y
nodes: { db: { mtbf: 1y, mttr: 30m } }
services: { shop: { on: db } }
faults: { power-cut: { mtbf: 182d, for: 2h, crash: db } }
${prices && `costs: { currency: EUR, per-node-month: 100, per-outage-hour: ${prices} }`}
variants:
  office: {}
  rented:
    faults.power-cut: null
    faults.uplink: { mtbf: 122d, for: 30m, errors: { service: shop, share: 100% } }
    ${prices && 'costs.per-node-month: 400'}
expect: ["availability(shop) >= ${target}"]
`

async function reportOf(text: string, options = ''): Promise<string> {
  const { out, err } = await folder({ 'a.yaml': text }).nines(`compare a.yaml ${options}`)
  return (out || err).replace(/\s+/g, ' ')
}

const pageOf = async (text: string, options = '') =>
  (await reportOf(text, `--format html --light ${options}`)).replace(/<(style|script).*?<\/\1>/g, '')
const wordsOf = (page: string) => page.replace(/<[^>]*>/g, '')

describe('the reason for a difference', () => {
  it('is the cause by which the variants differ most', async () => {
    const report = await reportOf(rack())
    expect(report).toMatch(/rented: uplink \(100% errors in shop\) 75%.*office: db crashes \(power-cut\) 89%/)
    expect(report).toContain(
      'Most of the difference comes from "db crashes (power-cut)": 19m 46s a month with office, hardly any with rented.',
    )
  })

  it('is the failover, and not the crash that starts it', async () => {
    const report = await reportOf(
      exampleText('web-shop'),
      '--vary services.orders.standby.promotion=30s,30m --trials 30',
    )
    expect(report).toContain('Most of the difference comes from "failovers of orders"')
  })

  it('is a phase where all variants have the same cause', async () => {
    const text = server(
      'crews: { ops: { response: 2h } }\nvariants: { slow: {}, quick: { ops.response: 1m } }',
      'mtbf: 30d, mttr: 10m, crew: ops',
    )
    expect(await reportOf(text, '--trials 20')).toMatch(
      /all: web crashes.* comes from waiting for a person: (1h 5\d|2h)/,
    )
  })
})

describe('with prices', () => {
  // The rented rack saves 12m 24s a month, which is 0.207 hours.
  it.each([
    [
      '1000',
      '(207 EUR), so it does not pay for itself',
      'rented ranks first, but does not pay for itself',
      'Choose office: it costs least with its outages. It still misses',
    ],
    ['2000', '(413 EUR), so it pays for itself', 'rented is best', 'Choose rented'],
  ])('an outage of %s an hour decides whether the better variant pays', async (price, reason, answer, advice) => {
    const report = await reportOf(rack(price))
    expect(report).toContain(`rented costs 300 EUR a month more than office, and saves 12m 24s a month ${reason}`)
    expect(report).toContain(answer)
    expect(wordsOf(await pageOf(rack(price)))).toContain(advice)
  })

  it('a target comes before money', async () => {
    expect(wordsOf(await pageOf(rack('1000', '99.97%')))).toContain('rented is the cheapest way to 99.97%')
  })

  it('the reference may be either variant', async () => {
    expect(await reportOf(rack('1000'), '--reference office')).toContain(
      'saves 12m 24s a month (207 EUR), so it does not pay',
    )
  })
})

describe('a tie', () => {
  const tie = server('variants: { a: {}, b: { web.mtbf: 60d, web.mttr: 2h } }')

  it('has no best variant in words, and keeps `best` in JSON', async () => {
    expect(await reportOf(tie, '--trials 20')).not.toMatch(/best/)
    expect(wordsOf(await pageOf(tie, '--trials 20'))).toContain(
      'The results favour no variant: no difference was found',
    )
    const { best, tied } = await folder({ 'a.yaml': tie }).json('compare a.yaml --trials 20')
    expect([best, ...tied].sort()).toEqual(['a', 'b'])
  })
})

describe('a simulated figure', () => {
  it('has its interval if it is rough, and otherwise only the digits that are known', async () => {
    const text = server('variants: { a: {}, b: { web.mttr: 9h } }')
    expect(await reportOf(text, '--trials 2 --by downtime')).toMatch(/downtime\(shop\) \d+h a year \(95% CI /)
    expect(await reportOf(text, '--trials 100 -q')).toMatch(
      /availability\(shop\) 99\.8\d\d?%, against 98\.\d\d?% for b/,
    )
  })

  it('gets trials until it is no longer rough', async () => {
    const text = server('variants: { a: {}, b: { web.mtbf: 5d } }', 'mtbf: 1y, mttr: 1h')
    const [{ estimate, trials }] = (await folder({ 'a.yaml': text }).json('compare a.yaml --simulate')).variants
    expect(trials).toBeGreaterThan(20)
    expect((estimate.high - estimate.low) / 2).toBeLessThan(0.25 * estimate.value)
  })
})

describe('the page', () => {
  it('has the keys that differ, and marks the parts that they concern', async () => {
    const [, office, rented] = (await pageOf(rack()))
      .split('<div class="design')
      .filter((part, i) => i === 0 || !part.startsWith('s'))
    expect(office).not.toContain('class="changed"')
    expect(rented).toContain('class="changed"')
    expect(wordsOf(rented)).toMatch(
      /faults.uplink: not set → \{ mtbf: 122d.*faults.power-cut: \{ mtbf: 182d.* → not set/,
    )
  })

  it('has the losses of a script for one trial, and recommends what meets the target with least downtime', async () => {
    const words = wordsOf(await pageOf(exampleText('fell-back')))
    expect(words).toContain('Choose refuses-stale: of those that meet the target, it is down least')
    expect(words).toContain('lost-writes(db) 2,400 in a trial of 10m')
  })

  it('draws the causes on one scale', async () => {
    const widths = [...(await pageOf(rack())).matchAll(/class="heat-\w"[^>]* width="([\d.]+)%" height="28"/g)].map(
      ([, width]) => Math.round(+width),
    )
    // The two causes of the worse variant fill the width together.
    expect(widths).toEqual([89, 11, 33, 11])
  })

  it('folds all but the reference and the best of many variants', async () => {
    const page = await pageOf(server(), '--vary mttr=2h,3h,10m,4h,5h')
    const names = [...page.matchAll(/<h3><code>(.*?)<\/code>|<summary>(\d other variants)/g)].map(
      ([, name, fold]) => name ?? fold,
    )
    expect(names).toEqual(['mttr=2h', 'mttr=10m', '3 other variants', 'mttr=3h', 'mttr=4h', 'mttr=5h'])
  })
})

costly('a hash modulo the number of caches moves most keys, and a ring those of the cache that leaves', async () => {
  const text = `version: 1
name: Caches
horizon: 30s
warmup: 30s
nodes: { cache: { count: 5 } }
services: { cache: { on: cache, cache: { entries: 400, miss: 5ms }, balancer: { policy: { haproxy: { balance: uri } } } } }
operations: { leaves: { at: 1s, service: cache, drain: cache-5 } }
workload: { users: { to: cache, arrivals: 100/s, service: 1ms, keys: { uniform: 400 } } }
variants: { modulo: {}, maglev: { services.cache.balancer.policy: { envoy: { policy: maglev } } } }
`
  const { variants } = await folder({ 'a.yaml': text }).json('compare a.yaml --trials 2')
  const moved = Object.fromEntries(variants.map(({ name, requests }) => [name, requests.keys.moved / 400]))
  // A key stays only if it has the same remainder by 5 and by 4, which 4 in 20 have.
  expect(Math.abs(moved.modulo - 16 / 20)).toBeLessThan(0.06)
  expect(Math.abs(moved.maglev - 1 / 5)).toBeLessThan(0.06)
})
