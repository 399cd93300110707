import { describe, expect, it } from 'vitest'
import type { RunResult } from '../../../src/results/index.js'
import { runReport } from '../../../src/results/report/run/report.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, obstacleToForcing } from '../../../src/simulate/cluster/index.js'
import { type ForcedTrials, unreachedBy, whyUntrusted } from '../../../src/simulate/study/forced/index.js'
import { outageKindsOf } from '../../../src/simulate/study/unseen/index.js'
import { shareFrom } from './support/birth-death.js'
import { runText } from './support/run-text.js'

const YEAR = 8760
const codes = ({ notes }: RunResult): string[] => notes.map(({ code }) => code)
const planOf = (text: string) => {
  const { scenario, problems } = loadScenario(`version: 1\nname: test\n${text}`, 'test.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return compile(scenario)
}

const five = (keys = '', more = ''): string => `horizon: 1y
crews: { site: {} }
nodes: { db: { count: 5, mtbf: 1y, mttr: 2h, crew: site${keys} }, other: {} }
services: { db: { on: db, needs: 3 } }
${more}`

describe('five nodes with one repairer', () => {
  const truth = shareFrom(
    3,
    5,
    down => (5 - down) / YEAR,
    () => 1 / 2,
  )
  const targets = 'expect: [nines(db) >= 9, availability(db) >= 99.99999995%, outages(db) <= 0.00001]'

  it('get their figures and verdicts from side runs', async () => {
    const result = await runText(five('', targets), { trialsOnly: true })
    const [{ unavailability, forcing, downtime, measured }] = result.services
    expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'pass'])
    expect(Math.abs(unavailability.value / truth - 1)).toBeLessThan(0.1)
    // Each outage ends with the next repair.
    expect(Math.abs(forcing!.outagesPerYear.value / ((truth * YEAR) / 2) - 1)).toBeLessThan(0.1)
    expect(forcing!.downtime / measured / unavailability.value).toBeCloseTo(1, 9)
    // Two of the three nodes wait.
    expect(forcing!.phases.crew! / forcing!.downtime).toBeCloseTo(2 / 3, 2)
    expect([downtime, forcing!.unreached, codes(result)]).toEqual([0, [], ['R503']])
    expect(JSON.stringify(runReport(result, 'text'))).toContain('["a db node crashes","100%"]')
  })

  it.each([
    ['with `fidelity: full`', five('', `fidelity: full\n${targets}`), 'unknown'],
    ['for a target that the trials decide', five('', 'expect: [nines(db) >= 2]'), 'pass'],
  ])('have none %s', async (_, text, verdict) => {
    const result = await runText(text, { trialsOnly: true })
    expect([result.verdict, result.services[0].forcing, codes(result)]).toEqual([verdict, undefined, ['R402']])
  })

  it('stay undecided beside a fault on a schedule, and say why', async () => {
    const result = await runText(five('', `faults: { patch: { at: 9d, for: 1m, crash: db-1 } }\n${targets}`))
    expect(result.verdict).toBe('unknown')
    expect(result.notes.find(({ code }) => code === 'R504')!.message).toBe(
      'no importance sampling for db: patch: it strikes on schedule',
    )
  })

  it('are interrupted during the side runs', async () => {
    const stop = { requested: false }
    const onProgress = ({ done, asked }: { done: number; asked: number }) => (stop.requested = done === asked)
    const { trials, verdict } = await runText(five('', targets), { stop, onProgress, trialsOnly: true })
    expect([trials.done, trials.incomplete, verdict]).toEqual([10, true, 'unknown'])
  })
})

it.each([
  ['f: { mtbf: 1y, for: 1h, crash: db, hits: 10% }', 'f strikes nodes at random'],
  ['f: { mtbf: 1y, for: 1h, partition: [[db-1]] }', 'f is a fault of the kind `partition`'],
  ['f: { at: 1d, for: 1h, crash: other, crew: site }', 'f: it strikes on schedule'],
  ['f: { at: 1d, for: 1h, crash: other }', null],
  ['f: { mtbf: 1y, for: 1h, slow: db, factor: 2 }', null],
])('the obstacle with %s is %s', (fault, obstacle) => {
  expect(obstacleToForcing(planOf(five('', `faults: { ${fault} }`)), { service: 0, of: 'outages' })).toBe(obstacle)
})

it('a failover inside a redundant service is an obstacle, but not to the service that has it', () => {
  const plan = planOf(`horizon: 1y
nodes: { db: { count: 3, mtbf: 1y, mttr: 1h } }
services: { db: { of: [pair, spare], needs: any }, pair: { on: [db-1, db-2], standby: { heartbeat: 1s, detector: { timeout: 3s }, promotion: 1s } }, spare: { on: db-3 } }`)
  const obstacles = [0, 1].map(service => obstacleToForcing(plan, { service, of: 'outages' }))
  expect(obstacles).toEqual(['pair has failovers inside a redundant service', null])
})

describe('a sample', () => {
  const sampleOf = (downtime: number[], more: Partial<ForcedTrials> = {}) => [
    {
      figures: { downtime },
      charges: [],
      reached: [],
      sideRuns: 1000,
      incomplete: 0,
      work: 0,
      ...more,
    } as ForcedTrials,
  ]
  const even = Array.from({ length: 100 }, (_, i) => 1 + (i % 2))

  it('is trusted only with even weights and complete side runs', () => {
    expect(whyUntrusted(sampleOf(even), 'downtime')).toBeNull()
    expect(whyUntrusted(sampleOf([...even, 17]), 'downtime')).toContain('uneven')
    expect(whyUntrusted(sampleOf(even, { incomplete: 1 }), 'downtime')).toContain('too many events')
  })

  it('leaves its bound to a kind that it has seldom, or far less of than its formula', () => {
    const plan = planOf(`horizon: 1y
start: steady
nodes: { db: { mtbf: 1000y, mttr: 1h } }
services: { db: { on: db } }`)
    const parts = [outageKindsOf(plan).partKind('db/crash')!]
    const left = (runs: number, hours: number): string[] => {
      const reached = [{ parts, hasFailover: false, hasWait: false, runs, downtime: hours * 3.6e9 }]
      return unreachedBy(plan, 0, sampleOf(even, { reached })).map(({ label }) => label)
    }
    // A hundred years have a tenth of an hour.
    expect([left(10, 0.1), left(9, 0.1), left(10, 0.01)]).toEqual([[], ['db: crash'], ['db: crash']])
  })
})
