import { describe, expect, it } from 'vitest'
import { solve } from '../../../src/app/library/solve.js'
import { YEAR } from '../../../src/base/units/index.js'
import { solveResultSchema } from '../../../src/results/solve/solve-schema.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { disks, fileOf, solvedLoss } from '../../support/durability.js'

const choose = (n: number, k: number): number => (k === 0 ? 1 : (n / k) * choose(n - 1, k - 1))
const THREE = 'shards: 1, replicas: 3'
const CREW = 'crews: { ops: { count: 1 } }'
const dying = (rebuild: string, mtbf = '50y') => `mtbf: ${mtbf}, repair: { repair: ${rebuild} }, effect: erase`
const once = (effect: string) => `faults: { blow: { at: 10d, for: 1d, erase: ${effect} } }`

/** The bounds hold the truth, and are at most this share apart. */
function expectBounds(text: string, truth: number, width: number): void {
  const { low, high } = solvedLoss(text)
  expect(low).toBeLessThanOrEqual(truth * (1 + 1e-9))
  expect(high).toBeGreaterThanOrEqual(truth * (1 - 1e-9))
  expect(high / low - 1).toBeLessThanOrEqual(width)
}

it('loses the data that a fault of no length erases', () =>
  expectBounds(disks(3, '', THREE, 'faults: { wipe: { mtbf: 2y, for: 0s, erase: disk } }'), 1 - Math.exp(-0.5), 0.01))

describe('published figures', () => {
  it.each([
    ['all at once', '', 5.552e9],
    ['one at a time', ', crew: ops', 2.776e9],
  ])('three copies that are rebuilt %s', (_, crew, years) => {
    const { low, high, rate } = solvedLoss(disks(3, dying('{ exponential: 24h }') + crew, THREE, crew && CREW))
    expect(1 / rate / YEAR / years).toBeCloseTo(1, 3)
    expect(low).toBe(high)
    expect(high * years).toBeCloseTo(1, 1)
  })

  it('Backblaze counts only losses within one of 56 periods, which is a quarter of them', () => {
    const p = 1 - Math.exp((-0.00405 * 6.5) / 365)
    const inPeriod = [4, 5, 6, 7].reduce((sum, k) => sum + choose(20, k) * p ** k * (1 - p) ** (20 - k), 0)
    const published = (365 / 6.5) * inPeriod
    expect(published / 7.354e-12).toBeCloseTo(1, 2)
    const { rate, low, high } = solvedLoss(disks(20, dying('156h', '0.00405/y'), 'shards: 1, replicas: 20, needs: 17'))
    expect((rate * YEAR) / 2.94e-11).toBeCloseTo(1, 2)
    expect((rate * YEAR) / published).toBeCloseTo(4, 1)
    // A new system has no erased disk, so its first 6.5 days count by a quarter.
    const first = 2.94e-11 * (1 - (0.75 * 6.5) / 365)
    expect([low < first * 1.001, high > first * 0.999, high / low < 1.005]).toEqual([true, true, true])
  })

  it('copysets: 1% of 5,000 nodes at once', () => {
    const q = choose(50, 3) / choose(5000, 3)
    const random = solvedLoss(disks(5000, '', 'shards: 10000000, replicas: 3', once('disk, hits: 50')))
    expect(random.value).toBeCloseTo(1 - (1 - q) ** 1e7, 7)
    expect(random.value).toBeCloseTo(0.9999, 4)
    const fixed = solvedLoss(disks(4998, '', 'shards: 9996, replicas: 3, placement: fixed', once('disk, hits: 50')))
    expect([fixed.low, fixed.high].map(chance => chance.toFixed(5))).toEqual(['0.00157', '0.00157'])
    expect(fixed.shardsLost / random.shardsLost).toBeCloseTo(1, 2)
  })
})

describe('sums by hand', () => {
  const rate = 3 * (1 / 50) ** 3 * (1 / 365) ** 2

  it.each(['24h', '12h..36h', '{ weibull: { shape: 2, mean: 24h } }'])(
    'parallel rebuilds of %s need only their mean',
    distribution => {
      expect((solvedLoss(disks(3, dying(distribution), THREE)).rate * YEAR) / rate).toBeCloseTo(1, 2)
    },
  )

  it('rebuilds one at a time need the mean of their square', () => {
    const found = solvedLoss(disks(3, `${dying('12h..36h')}, crew: ops`, THREE, CREW))
    expect((found.rate * YEAR) / rate).toBeCloseTo(13 / 12, 2)
    expect(found.high / found.low).toBeLessThan(1.02)
  })

  it('keeps the digits of 25 nines', () => {
    const { value } = solvedLoss(disks(6, dying('{ exponential: 1h }'), 'shards: 1, replicas: 6'))
    expect(value / (6 * (1 / 50) ** 6 * (1 / 8760) ** 5)).toBeCloseTo(1, 2)
  })

  it('separate groups are independent', () => {
    const node = dying('{ exponential: 5d }', '100d')
    const one = solvedLoss(disks(3, node, THREE)).value
    expectBounds(disks(30, node, 'shards: 10, replicas: 3, placement: fixed'), 1 - (1 - one) ** 10, 0)
  })

  it('parts that are never rebuilt', () =>
    expectBounds(disks(3, dying('200y', '2y'), THREE), (1 - Math.exp(-0.5)) ** 3, 1e-3))

  it('a shock that takes all copies is a Poisson process', () =>
    expectBounds(
      disks(3, '', THREE, 'faults: [{ mtbf: 10y, for: 1h, erase: disk, hits: 3 }]'),
      1 - Math.exp(-0.1),
      0.002,
    ))

  it('two copies are erased for a day, and the third fails before, or meanwhile', () =>
    expectBounds(disks(3, dying('1d'), THREE, once('[disk-1, disk-2]')), 2 / (50 * 365), 0.02))

  it('three nodes of twelve are in three racks with 64 of 220 cases', () => {
    const racks = `racks: { r: { count: 3 } }\n${once('disk, hits: 3')}`
    expectBounds(
      disks(12, 'spread: racks', 'shards: 10, replicas: 3, spread: racks', racks),
      (64 / 220) * (1 - (63 / 64) ** 10),
      0,
    )
  })

  it('a rack loses shards only without `spread`', () => {
    const inRacks = (keys: string) => disks(9, 'spread: racks', keys, `racks: { r: { count: 3 } }\n${once('r-1')}`)
    expect(solvedLoss(inRacks('shards: 50, replicas: 3, spread: racks')).high).toBe(0)
    expectBounds(inRacks('shards: 50, replicas: 3'), 1 - (83 / 84) ** 50, 0)
  })

  it('a shock also names nodes of other services', () => {
    const text = `nodes: { a: { count: 3 }, b: { count: 7 } }\nservices: { db: { on: a, ${THREE} } }\n${once('[a, b], hits: 4, probability: 50%')}`
    expectBounds(text, 7 / 210 / 2, 0)
  })

  it('gives no upper bound where waits have no formula', () => {
    const { low, high, because } = solvedLoss(disks(3, `${dying('1d')}, spares: { count: 0, restock: 30d }`, THREE))
    expect([low > 0, high, because]).toEqual([true, 1, 'waits for spares'])
  })
})

describe('a solved target', () => {
  const solved = (text: string) => solve(loadScenario(fileOf(text), 'x.yaml'))
  const text = (nines: number) =>
    disks(3, dying('{ exponential: 1d }'), 'replication: {}', `expect: [durability(db) >= ${nines} nines]`)

  it('is decided, with advice whose edits do what it says', () => {
    expect(solved(text(9)).verdict).toBe('pass')
    const result = solved(text(11))
    expect(solveResultSchema.parse(result).verdict).toBe('fail')
    const [step] = result.services[0].durability!.advice!.steps
    expect([step.instruction, step.meets]).toEqual(['Add a fourth disk node', true])
    expect(step.edits).toEqual([{ path: ['nodes', 'disk', 'count'], value: '4' }])
    expect(solved(text(11).replace('count: 3', 'count: 4')).expectations[0].observed).toBe(step.unavailability)
  })
})
