import { beforeAll, describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import type { Estimate } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { chanceOfSplit } from '../../../src/simulate/study/unseen/split-votes.js'
import { folder } from '../../support/comparing.js'
import { sized } from '../../support/effort.js'

const DAYS = 365
const expectNear = (actual: number, wanted: number, scale = wanted) =>
  expect(Math.abs(actual - wanted), `${actual} against ${wanted}`).toBeLessThanOrEqual(0.01 * Math.abs(scale))

describe('an outage that no trial has', () => {
  /** A site that is lost for so many days once in so many years. */
  type Site = { readonly years: number; readonly days: number } | null

  const textOf = (mttr: string, site: Site) => `version: 1
name: A site
horizon: 1y
trials: 5
start: steady
zones: { z: { ${site === null ? '' : `mtbf: ${site.years}y, mttr: ${site.days}d`} } }
nodes: { web: { in: z, mtbf: 90d, mttr: ${mttr} } }
services: { shop: { on: web } }
costs: { per-outage-hour: 1000 }
`
  const shareOf = (site: Site) => (site === null ? 0 : site.days / (site.years * DAYS + site.days))

  async function intervals(a: Site, b: Site, by: string) {
    const { json } = folder({ 'a.yaml': textOf('1m', a), 'b.yaml': textOf('2m', b) })
    const { variants } = await json(`compare a.yaml b.yaml --trials 5 --reference a --by ${by}`)
    const [first, second] = ['a', 'b'].map(name => variants.find(variant => variant.name === name))
    return [first.estimate, second.estimate, second.difference.estimate]
  }

  const units = { cost: 720 * 1000, 'availability(shop)': 1, 'downtime(shop)': DAYS * 86_400e6 }

  it.each(Object.entries(units).slice(0, sized(1, 3)))(
    'moves only the end of an interval of %s that it can reach, by its share of time',
    async (by, unit) => {
      const random = new SeedTree('unseen').stream(by)
      const plain = await intervals(null, null, by)
      for (let i = 0; i < sized(1, 5); i++) {
        const site = { years: 50_000 + random.below(50_000), days: 1 + random.below(9) }
        const [longer, rarer] = [
          { ...site, days: 3 * site.days },
          { ...site, years: 3 * site.years },
        ]
        const u = shareOf(site)
        // Outages of equal rate strike both variants or neither, so only the excess counts.
        const cases: [Site, Site, below: number, above: number][] = [
          [site, null, u, 0],
          [null, site, 0, u],
          [site, rarer, u, u / 3],
          [longer, site, 2 * u, 0],
          [site, longer, 0, 2 * u],
        ]
        for (const [a, b, below, above] of cases) {
          const moves = [
            [0, shareOf(a)],
            [0, shareOf(b)],
            [below, above],
          ]
          for (const [k, { low, value, high }] of (await intervals(a, b, by)).entries()) {
            expect(value).toBe(plain[k].value)
            expectNear(plain[k].low - low, unit * moves[k][0], unit * u)
            expectNear(high - plain[k].high, unit * moves[k][1], unit * u)
          }
        }
      }
    },
  )

  it('raises only the upper ends of a run, for the service and its node', async () => {
    const site = { years: 50_000, days: 5 }
    const { json } = folder({ 'a.yaml': textOf('1m', null), 'b.yaml': textOf('1m', site) })
    const [plain, exposed] = [await json('run a.yaml'), await json('run b.yaml')]
    for (const parts of ['services', 'nodes']) {
      const [before, after] = [plain, exposed].map(result => result[parts][0].unavailability)
      expect([after.low, after.value]).toEqual([before.low, before.value])
      expectNear(after.high - before.high, shareOf(site))
    }
  })
})

describe.each(sized(['zab: {}'], ['zab: {}', 'vsr: {}', 'redis-sentinel: { down-after: 2s }']))(
  'a failover of %s that has no formula, and that no trial has',
  protocol => {
    const YEARS = 100
    const drill = 'faults: [{ at: 1m, for: 5m, crash-leader: s }]'
    const textOf = (failures: string, faults: string) => `version: 1
name: Rare failovers
horizon: 10m
trials: 4
nodes: { db: { count: 3, ${failures} } }
services: { s: { on: db, protocol: { ${protocol} } } }
${faults}
`
    const failing = `mtbf: ${YEARS}y, mttr: { constant: 5m }`
    const { json } = folder({
      'drilled.yaml': textOf('', drill),
      'both.yaml': textOf(failing, drill),
      'sound.yaml': textOf('', ''),
      'failing.yaml': textOf(failing, ''),
    })
    const unavailability = async (file: string) => (await json(`run ${file}.yaml`)).services[0].unavailability
    let drilled: Estimate
    beforeAll(async () => {
      drilled = await unavailability('drilled')
    })
    /** The share of time by the length of the drill's failover, which is all the downtime of its ten minutes. */
    const byHand = () => (drilled.value * 10) / (YEARS * DAYS * 1440)

    /** After a split vote, sentinels wait longer than the five minutes of the repair. */
    function ofSplitVotes() {
      const plan = compile(loadScenario(textOf(failing, ''), 'a.yaml').scenario)
      const { kind, config } = plan.scenario.services[0].redundancy
      return kind === 'redis-sentinel' ? (chanceOfSplit(plan, 0, config, false) * 5) / (YEARS * DAYS * 1440) : 0
    }

    it('raises the upper end by its rate times the length of the failovers that were seen', async () => {
      const both = await unavailability('both')
      expect([both.low, both.value]).toEqual([drilled.low, drilled.value])
      expectNear(both.high - drilled.high, byHand() + ofSplitVotes())
    })

    it.each([
      ['sound', 1],
      ['failing', -1],
    ])('is within the interval of a difference to the %s variant', async (reference, sign) => {
      const { variants } = await json(`compare sound.yaml failing.yaml --trials 4 --reference ${reference}`)
      const { low, high } = variants.find(({ name }) => name !== reference).difference.estimate
      expect(low).toBeLessThan(sign * byHand())
      expect(high).toBeGreaterThan(sign * byHand())
    })
  },
)

// Sentinel has no formula for its failovers, and ten times its timeout is only 100 s.
it('an unseen failover is within the interval of a difference if clients need long to learn of it', async () => {
  const { json } = folder({
    'a.yaml': `version: 1
name: Slow clients
horizon: 1m
start: steady
nodes: { db: { count: 3, mtbf: 100y, mttr: { constant: 1h } } }
services: { s: { on: db, protocol: { redis-sentinel: { down-after: 1s, clients-learn: 5m } } } }
`,
  })
  const { variants } = await json('compare a.yaml --vary db.mtbf=100y,100000y --reference 100000y --trials 2')
  const { high } = variants.find(({ difference }) => difference !== null).difference.estimate
  // Clients alone wait five minutes in a hundred years.
  expect(high).toBeGreaterThan((0.999 * 5) / (100 * DAYS * 1440))
})
