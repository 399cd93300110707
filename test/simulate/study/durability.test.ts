import { describe, expect, it } from 'vitest'
import { parseResult, writeResult } from '../../../src/results/json/index.js'
import { compile, restoreWorld, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import '../../support/checked-snapshots.js'
import { disks, scenarioOf, simulatedLoss, solvedLoss } from '../../support/durability.js'

const THREE = 'shards: 1, replicas: 3'
const run = (text: string, trials = 12) =>
  runStudy(scenarioOf(`${text}\nexpect: [durability(db) >= 99.999%]`), { trials, workers: 1, file: 'x.yaml' })
const faults = (...all: string[]) => `faults: [${all.map(one => `{ ${one} }`).join(', ')}]`

describe('durability in a run', () => {
  it.each([
    ['all copies at once', ['at: 1h, for: 1h, erase: disk'], 'fail'],
    ['erasures that overlap', ['at: 1h, for: 2h, erase: [disk-1, disk-2]', 'at: 2h, for: 1h, erase: disk-3'], 'fail'],
    [
      'a rebuild that ends just in time',
      ['at: 2h, for: 1h, erase: disk-3', 'at: 1h, for: 1h, erase: [disk-1, disk-2]'],
      'pass',
    ],
    [
      'a crash of the last copy',
      ['at: 1h, for: 2h, erase: [disk-1, disk-2]', 'at: 2h, for: 1h, crash: disk-3'],
      'pass',
    ],
    ['a shock that is too small', ['at: 1h, for: 1h, erase: disk, hits: 2'], 'pass'],
  ])('is certain with %s', async (_, all, verdict) => {
    const text = disks(3, '', THREE, `horizon: 1d\n${faults(...all)}`)
    const result = await run(text, 2)
    expect([result.verdict, result.services[0].durability!.losses]).toEqual([verdict, verdict === 'fail' ? 2 : 0])
    expect(solvedLoss(text)).toMatchObject(verdict === 'fail' ? { low: 1 } : { high: 0 })
  })

  it('is unknown without a loss and without side runs, and names the figure of solve', async () => {
    const result = await run(disks(3, 'mtbf: 50y, mttr: 1d, effect: erase', THREE, 'horizon: 1y\nfidelity: full'))
    const why = 'no trial lost data; `nines solve` gives 99.999999982%'
    expect(result.expectations[0]).toMatchObject({ verdict: 'unknown', moreTrials: null, why })
    expect(parseResult(writeResult(result))).toMatchObject({ ok: true })
  })

  it('has no lower bound from trials that are shorter than a year', async () => {
    const { expectations } = await run(
      disks(3, 'mtbf: 50y, mttr: 1d, effect: erase', THREE, 'horizon: 30d\nfidelity: full'),
    )
    expect(expectations[0].observed).toMatchObject({ low: 0, high: 1 })
  })

  it('agrees with the Markov chain, over several years of each trial', () => {
    const scenario = scenarioOf(
      disks(2, 'mtbf: 150d, mttr: 10d, effect: erase', 'shards: 1, replicas: 2', 'horizon: 40y'),
    )
    const [{ lost, years }, p] = [simulatedLoss(scenario, 15), solvedLoss(scenario).value]
    expect(years).toBeGreaterThan(500)
    expect(Math.abs(lost - p * years)).toBeLessThan(3 * Math.sqrt(years * p * (1 - p)))
  })

  it('survives a snapshot', () => {
    const racks = 'racks: { r: { count: 3, mtbf: 60d, mttr: 10d, effect: erase } }'
    const plan = compile(
      scenarioOf(disks(9, 'spread: racks, mtbf: 60d, mttr: 20d, effect: erase', 'shards: 5, replicas: 3', racks)),
    )
    const whole = startWorld(plan, 'x', 1)
    whole.run(plan.to / 2)
    const restored = restoreWorld(plan, 'x', JSON.parse(JSON.stringify(whole.snapshot())))
    for (const world of [whole, restored]) world.run(plan.to)
    const { durability } = summarise(whole).services[0]
    expect(durability!.losses.length).toBeGreaterThan(1)
    expect(summarise(restored).services[0].durability).toEqual(durability)
  })
})
