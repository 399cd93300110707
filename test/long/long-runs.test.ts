import { describe, expect, it } from 'vitest'
import { HOUR } from '../../src/base/units/index.js'
import type { TrialRow } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { type Downtimes, runStudy, type StudyOptions, type TrialStore } from '../../src/simulate/study/index.js'
import type { TrialSummary } from '../../src/simulate/tallies/index.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'

const server = (more = '') => `version: 1
name: One server
horizon: 1y
start: steady
nodes: { web: { mtbf: 200d, mttr: 1h } }
services: { shop: { on: web } }
${more}`

const run = (text: string, options: Partial<StudyOptions>) =>
  runStudy(loadScenario(text, 'server.yaml').scenario!, { file: 'server.yaml', seed: '1', workers: 1, ...options })

describe('a run whose trials are added up to batches', () => {
  costly('has the same bytes on two threads, from a store, and with rows', async () => {
    const trials = 20_011
    const stored = new Map<number, TrialSummary>()
    const store: TrialStore = {
      get: (_, trial) => stored.get(trial),
      put: (_, made) => made.forEach(one => void stored.set(one.trial, JSON.parse(JSON.stringify(one)))),
    }
    const rows: TrialRow[] = []
    let downtimes: Downtimes = {}
    const alone = await run(server(), { trials })
    const ways: Partial<StudyOptions>[] = [
      { workers: 2, onDowntimes: all => void (downtimes = all) },
      { store, onTrialRows: some => void rows.push(...some) },
      { store },
    ]
    for (const way of ways) expect(JSON.stringify(await run(server(), { trials, ...way }))).toBe(JSON.stringify(alone))
    expect(alone.trials.batches).toBe(157)
    expect(rows.map(({ trial }) => trial)).toEqual(Array.from({ length: trials }, (_, i) => i + 1))
    expect(downtimes.shop.map(({ downtime }) => downtime)).toEqual(rows.map(({ downtime }) => downtime))
    expect(rows.reduce((sum, { downtime }) => sum + downtime, 0)).toBe(alone.services[0].downtime)
  })

  costly.each([1000, 6000])('is that of its command after an interrupt near trial %i', async after => {
    const stop = { requested: false }
    const cut = await run(server(), {
      trials: 1e6,
      stop,
      onProgress: ({ done }) => void (stop.requested = done > after),
    })
    const again = await run(server(), { trials: cut.trials.done })
    expect(cut.trials.stopped).toBe('interrupted')
    expect({ ...cut, trials: null }).toEqual({ ...again, trials: null })
  })

  it('has an estimate in its progress from the first batch on', async () => {
    const highs: number[] = []
    const text = server().replace('200d', '10y')
    await run(text, { trials: 6000, onProgress: ({ unavailability }) => void highs.push(unavailability!.high) })
    expect(highs.at(-1)).toBeLessThan(highs[3])
  })

  costly('stops at a precision with the figures of so many trials', async () => {
    const precise = await run(server(), { trials: 1e6, precision: 0.02, workers: 2 })
    expect(precise.trials).toMatchObject({ stopped: 'precision', batches: expect.any(Number) })
    expect(precise.services).toEqual((await run(server(), { trials: precise.trials.done })).services)
  })

  it('counts and names a rare outage of a late trial', async () => {
    const rare = 'faults: { flood: { mtbf: 280y, probability: 2%, for: 30d, crash: web } }\n'
    const rows: TrialRow[] = []
    const result = await run(server(`${rare}expect: [longest-outage(shop) <= 10d]`), {
      trials: 30_000,
      onTrialRows: some => void rows.push(...some),
    })
    const flooded = rows.filter(({ longest }) => longest > 48 * HOUR)
    const [{ outages, causes }] = result.services
    expect(flooded.some(({ trial }) => trial > 5000)).toBe(true)
    expect(result.verdict).toBe('fail')
    expect(
      outages.worst
        .slice(0, flooded.length)
        .map(({ trial }) => trial)
        .sort(),
    ).toEqual(flooded.map(({ trial }) => trial).sort())
    expect(causes.find(({ id }) => id === 'flood')!.outages).toBe(flooded.length)
  })

  // An alternating renewal process is down for MTTR / (MTTF + MTTR). Exponential outages have the median MTTR × ln 2.
  costly('has intervals that cover the exact values', async () => {
    const seeds = sized(20, 80)
    const text = server(
      'expect:\n  - availability(shop) >= 99%\n  - outage-length(shop, p50) <= 1h\n  - mean-up(shop) >= 1d',
    )
    const exact = [1 / 4801, Math.LN2 * HOUR, 4800 * HOUR]
    const covered = [0, 0, 0]
    for (let seed = 0; seed < seeds; seed++) {
      const { expectations } = await run(text, { seed: `${seed}`, trials: 5001 })
      for (const [e, { observed }] of expectations.entries())
        if (observed!.low <= exact[e] && exact[e] <= observed!.high) covered[e]++
    }
    // Three standard deviations below 95%.
    for (const count of covered) expect(count).toBeGreaterThanOrEqual(0.95 * seeds - 3 * Math.sqrt(0.0475 * seeds))
  })
})
