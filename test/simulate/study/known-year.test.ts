import { beforeAll, describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import type { RunResult } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

// Four equal years in which every fault has a fixed time and length, so that each figure can be worked out by hand.
const text = `
version: 1
name: a known year
horizon: 365d
trials: 4
zones: { a: {}, b: {} }
nodes: { web: { count: 2, spread: zones }, db: { in: a, boot: 1m } }
services:
  site: { on: web, needs: all, depends-on: [{ service: db, soft: true }] }
  db: { on: db }
detectors: { watch: { on: [web, db], heartbeat: 1s, timeout: 5s } }
faults:
  crash: { at: [10d, 40d, 41d], for: 29m, crash: [db] }
  dark: { at: 100d, for: 2h, power: a }
  cut: { at: 200d, for: 10m, network: b }
expect:
  - availability(site) >= 99.9%
  - availability(db) >= 99.97%
  - nines(db) >= 3
  - downtime(db) <= 3h
  - outages(db) <= 4
  - longest-outage(db) <= 2h
  - mean-outage(db) <= 1h
  - mean-up(db) >= 50d
  - degraded(site) <= 1%
  - months-broken(db) <= 20%
  - years-broken(db) <= 20%
  - availability(web-1) >= 99.9%
  - availability(b) >= 99.9%
`

const year = 365 * DAY
// The site loses web-1 for two hours and web-2 for ten minutes. The database is down for 30 minutes after each crash, boot included, and
// for two hours and a minute while zone a is dark.
const site = 2 * HOUR + 10 * MINUTE
const db = 3 * 30 * MINUTE + 2 * HOUR + MINUTE

let result: RunResult
beforeAll(async () => {
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  result = await runStudy(scenario, { workers: 1, file: 'x.yaml' })
})

describe('a study of a known year', () => {
  it('sums up what each service went through', () => {
    const found = result.services.map(({ id, kind, downtime, measured, phases, outages }) => {
      const { count, censored, lengths, longest, meanOutage, meanUp, meanBetweenStarts } = outages
      const means = [meanOutage?.value, meanUp?.value, meanBetweenStarts?.value]
      return {
        id,
        kind,
        downtime,
        measured,
        phases,
        count,
        censored,
        longest,
        means,
        min: lengths?.min,
        max: lengths?.max,
      }
    })
    expect(found).toEqual([
      {
        id: 'site',
        kind: '2 of 2',
        downtime: 4 * site,
        measured: 4 * year,
        phases: { detect: 0, decide: 0, restore: 0, repair: 4 * site },
        count: 8,
        censored: 0,
        longest: { trial: 1, start: 100 * DAY, length: 2 * HOUR },
        means: [site / 2, (year - site) / 2, year / 2],
        min: 10 * MINUTE,
        max: 2 * HOUR,
      },
      {
        id: 'db',
        kind: '1 of 1',
        downtime: 4 * db,
        measured: 4 * year,
        phases: { detect: 0, decide: 0, restore: 16 * MINUTE, repair: 4 * db - 16 * MINUTE },
        count: 16,
        censored: 0,
        longest: { trial: 1, start: 100 * DAY, length: 2 * HOUR + MINUTE },
        means: [db / 4, (year - db) / 4, year / 4],
        min: 30 * MINUTE,
        max: 2 * HOUR + MINUTE,
      },
    ])
  })

  it('charges downtime and outages to their faults, the greatest first', () => {
    const charges = result.services.map(({ causes }) => causes.map(c => [c.id, c.downtime / MINUTE, c.outages]))
    expect(charges).toEqual([
      [
        ['dark', 480, 4],
        ['cut', 40, 4],
      ],
      [
        ['dark', 484, 4],
        ['crash', 360, 12],
      ],
    ])
  })

  it('shows the five longest outages, those of earlier trials first among equals', () => {
    const worst = result.services[1].outages.worst.map(({ trial, start, length, causes, phases }) => [
      trial,
      start / DAY,
      length / MINUTE,
      causes.map(c => c.id),
      phases.restore / MINUTE,
    ])
    expect(worst).toEqual([
      [1, 100, 121, ['dark'], 1],
      [2, 100, 121, ['dark'], 1],
      [3, 100, 121, ['dark'], 1],
      [4, 100, 121, ['dark'], 1],
      [1, 10, 30, ['crash'], 1],
    ])
  })

  it('compares months of 30 days and the year with the promise', () => {
    // 0.1 % of a month is 43 minutes, and 0.03 % is 13: the site breaks its fourth month, the database its first, second and fourth.
    // Of the year, they are 526 and 158 minutes.
    const broken = result.services.map(({ months, years }) =>
      [months, years].map(p => [p?.total, p?.broken, p?.objective]),
    )
    expect(broken).toEqual([
      [
        [48, 4, 0.001],
        [4, 0, 0.001],
      ],
      [
        [48, 12, 0.0003],
        [4, 4, 0.0003],
      ],
    ])
    const { budget } = result.services[0]
    expect([budget?.window, budget?.windowLength, budget?.allowed]).toEqual(['month', 30 * DAY, 0.03 * DAY])
    expect(budget?.expected.value).toBeCloseTo((site * 30) / 365, 0)
  })

  it('judges every promise by its metric', () => {
    const observed = result.expectations.map(({ metric, subject, observed, verdict }) => [
      `${metric}(${subject})`,
      observed?.value,
      verdict,
    ])
    // Nothing is random, so no verdict is open.
    const near = (value: number) => expect.closeTo(value, 12)
    expect(observed).toEqual([
      ['availability(site)', near(site / year), 'pass'],
      ['availability(db)', near(db / year), 'fail'],
      ['nines(db)', near(-Math.log10(db / year)), 'pass'],
      ['downtime(db)', db, 'fail'],
      ['outages(db)', 4, 'pass'],
      ['longest-outage(db)', 121 * MINUTE, 'fail'],
      ['mean-outage(db)', db / 4, 'pass'],
      ['mean-up(db)', (year - db) / 4, 'pass'],
      // The site is up while the database is down, but for the two hours in which zone a is dark.
      ['degraded(site)', near((db - 2 * HOUR) / year), 'pass'],
      ['months-broken(db)', 0.25, 'fail'],
      ['years-broken(db)', 1, 'fail'],
      ['availability(web-1)', near((2 * HOUR) / year), 'pass'],
      ['availability(b)', near((10 * MINUTE) / year), 'pass'],
    ])
    expect(result.verdict).toBe('fail')
  })

  it('tells how often and how long nodes and zones did not serve', () => {
    const part = ({ id, kind, failures, unavailability }: RunResult['nodes'][number]) => [
      id,
      kind,
      failures,
      Math.round((unavailability.value * year) / MINUTE),
    ]
    expect(result.nodes.map(part)).toEqual([
      ['web-1', 'web', 4, 120],
      ['web-2', 'web', 4, 10],
      ['db', 'db', 16, 211],
    ])
    expect(result.domains.map(part)).toEqual([
      ['a', 'zone', 4, 120],
      ['b', 'zone', 4, 10],
    ])
  })

  it('counts detections, and suspicions of nodes that were only cut off', () => {
    const [{ detection, ...watch }] = result.detectors
    // Each of three crashes is seen by both web nodes, and the dark zone by web-2 alone, which misses two nodes.
    expect(detection?.count).toBe(4 * (3 * 2 + 2))
    // The last heartbeat came up to a second before the crash.
    expect(detection?.min).toBeGreaterThan(4 * SECOND)
    expect(detection?.max).toBeLessThan(5 * SECOND)
    // While zone b is cut off, web-2 and the two others suspect each other, each time from five seconds at most until the end.
    expect(watch).toMatchObject({ id: 'watch', pairs: 6, undetected: 0, falseSuspicions: 4 * 4 })
    expect(watch.falseSuspicionTime / 16).toBeGreaterThan(10 * MINUTE - 5 * SECOND)
    expect(watch.falseSuspicionTime / 16).toBeLessThan(10 * MINUTE)
  })

  it('says how it was made', () => {
    expect(result.trials).toEqual({ asked: 4, done: 4, incomplete: false, stopped: 'count' })
    expect(result.reproduce).toBe('nines run x.yaml --seed 0 --trials 4')
  })
})
