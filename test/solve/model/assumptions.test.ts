import { describe, expect, it } from 'vitest'
import { breaches } from '../../../src/scenario/assumptions/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { kindsOfNodes } from '../../../src/simulate/study/metrics/equivalent-nodes.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { loaded, written } from '../../support/stories.js'

const solved = (text: string, horizon = '1y') =>
  solveScenario(written(text, horizon), { file: '', cutSets: null, reproduce: '' })
const judged = (text: string, promise: string, horizon?: string) =>
  solved(`${text}\nexpect: ["${promise}"]`, horizon).expectations[0]

const pair = 'nodes: { web: { count: 2 } }\nservices: { web: { on: web } }'
const week = 7 * 24 * 60

describe('periodic faults', () => {
  const patched = (second: string, head = pair) =>
    `${head}\nfaults: { one: { every: 7d, for: 30m, crash: web-1 }, two: { ${second} } }`
  const same = 'every: 7d, for: 30m, crash: web-2'

  it('with the same times are one cause', () => {
    const [{ total, leftOut, outages, components }] = solved(patched(same)).services
    expect(total).toBeCloseTo(30 / (week + 30), 12)
    expect(outages?.meanOutage).toBeCloseTo(30 * 60e6, 0)
    expect([leftOut, components.map(({ label }) => label)]).toEqual([[], ['one and two']])
  })

  it('count once in series too', () => {
    const series = pair.replace('on: web', 'on: web, needs: all')
    expect(solved(patched(same, series)).services[0].total).toBeCloseTo(30 / (week + 30), 12)
  })

  it('are one cause as failures of nodes', () => {
    const text = pair.replace('count: 2', 'count: 2, mtbf: { constant: 7d }, mttr: { constant: 30m }')
    expect(solved(text).services[0].total).toBeCloseTo(30 / (week + 30), 12)
  })

  it('are independent with `start: steady`, which draws their phases', () => {
    expect(solved(`start: steady\n${patched(same)}`).services[0].total).toBeCloseTo((30 / (week + 30)) ** 2, 12)
  })

  it.each([
    ['another effect', 'every: 7d, for: 30m, pause: web-2'],
    ['a random length', 'every: 7d, for: { exponential: 30m }, crash: web-2'],
    ['a period that differs by a minute', 'every: 7d, for: 31m, crash: web-2'],
    ['every second time', 'every: 20190m, for: 30m, crash: web-2'],
  ])('keep the verdict open with %s', (_, second) => {
    expect(judged(patched(second), 'availability(web) >= 99.99%').verdict).toBe('unknown')
    expect(judged(patched(second), 'availability(web) >= 99%').verdict).toBe('pass')
    expect(solved(patched(second)).services[0].leftOut).toEqual([expect.stringContaining('one and two')])
  })

  it('pass if they do not meet within the horizon, and seldom in the long run', () => {
    expect(judged(patched('every: 11d, for: 30m, crash: web-2'), 'availability(web) >= 99.99%').verdict).toBe('pass')
  })

  it('of different services do not concern each other', () => {
    const apart = 'nodes: { web: { count: 2 } }\nservices: { a: { on: web-1 }, b: { on: web-2 } }'
    const { why } = judged(patched('every: 7d, for: 31m, crash: web-2', apart), 'availability(a) >= 99%')
    expect(why).toBe('exact')
  })
})

describe('events at given times', () => {
  const raft = 'nodes: { db: { count: 4 } }\nservices: { db: { on: db, protocol: { raft: {} } } }'

  it.each([
    'faults: [{ at: 1d, for: 9d, loss: { between: [[db-1, db-2], [db-3, db-4]], probability: 99% } }]',
    'faults: [{ at: 1d, for: 9d, disk-stall: db }]',
    'operations: [{ at: 1d, service: db, transfer: db-2 }]',
  ])('that disturb a protocol keep its verdict open: %s', more => {
    expect(judged(`${raft}\n${more}`, 'availability(db) >= 99.9%').verdict).toBe('unknown')
  })

  it('that only slow members do not change k of n, and keep its verdict open', () => {
    const text = `${pair}\nfaults: [{ at: 1d, for: 9d, slow: web, factor: 5 }]`
    expect(judged(text, 'availability(web) >= 99.9%')).toMatchObject({ verdict: 'unknown', withdrawn: 'pass' })
  })

  it('keep the verdicts of nodes and domains open', () => {
    const text = `zones: { a: {}, b: {} }\n${pair.replace('count: 2', 'count: 2, spread: zones')}
faults: [{ at: 1d, for: 9d, power: a }]`
    const verdicts = ['web-1', 'a', 'web-2', 'b'].map(id => judged(text, `availability(${id}) >= 99.9%`).verdict)
    expect(verdicts).toEqual(['unknown', 'unknown', 'pass', 'pass'])
  })

  it('that change the voters leave no formula', () => {
    expect(() => solved(`${raft}\noperations: [{ at: 1d, service: db, members: [db-1] }]`)).toThrow(
      'changes the voters',
    )
  })
})

describe('parts that start new', () => {
  // A mixture of two exponential lives has the renewal function t/m + (c² - 1)/2 in the limit:
  // m = 100.5 d and c² = 2.96 give 3.63 + 0.98 failures in a year.
  const text = `nodes: { db: { mtbf: { mixture: [{ weight: 0.5, law: { exponential: 1d } }, { weight: 0.5, law: { exponential: 200d } }] }, mttr: 1h } }
services: { db: { on: db } }`

  it('pass only with their early failures', () => {
    const { verdict, observed, high } = judged(text, 'downtime(db) <= 4h')
    expect(verdict).toBe('unknown')
    expect(high! / observed!).toBeCloseTo((3.63 + 0.98) / 3.63, 1)
    expect(judged(text, 'outages(db) <= 4').verdict).toBe('unknown')
    expect(judged(`start: steady\n${text}`, 'downtime(db) <= 4h').why).toBe('exact')
  })

  it('are exact with exponential lives', () => {
    const plain = 'nodes: { db: { mtbf: 100d, mttr: 1h } }\nservices: { db: { on: db } }'
    for (const horizon of ['1h', '1y', '100y']) expect(judged(plain, 'downtime(db) <= 4h', horizon).why).toBe('exact')
  })
})

describe('advice for parts in series', () => {
  const advice = (nodes: string, service: string) => {
    const { scenario, draft } = loaded(`nodes: { ${nodes} }\nservices: { site: { ${service} } }`)
    return solveScenario(scenario!, { file: '', draft, cutSets: null, reproduce: '' }).services[0]
  }
  const part = '{ mtbf: 100d, mttr: 1h }'

  it.each(['all', '3'])('lets no part stand in for another with `needs: %s`', needs => {
    const { total, changes, nextNine } = advice(
      `gate: ${part}, app: ${part}, db: ${part}`,
      `on: [gate, app, db], needs: ${needs}`,
    )
    // Even a perfect part leaves two thirds.
    expect(Math.min(...changes.map(({ unavailability }) => unavailability))).toBeGreaterThan((2 / 3) * total)
    expect(nextNine.steps.map(({ what }) => what).join()).not.toContain('more')
  })

  it('adds a spare to equal parts', () => {
    const { changes } = advice('web: { count: 3, mtbf: 100d, mttr: 1h }', 'on: web, needs: all')
    expect(changes[0].what).toBe('site: one more, 3 of 4')
  })
})

describe('the table of assumptions', () => {
  const supervised = `nodes:
  a: { count: 2, process: { supervisor: systemd, start: 1h } }
  b: { count: 2 }
services: { web: { on: [a, b] } }
faults: [{ mtbf: 1d, for: 1m, kill-process: [a, b] }]`

  it('tells each method what it needs', () => {
    const scenario = written(supervised)
    expect(breaches(scenario, 'fault-tree')).toMatchObject([{ assumption: 'independent-repairs', nodes: [0, 1] }])
    expect(breaches(scenario, 'steady-start')).toEqual([])
  })

  it('keeps nodes from sharing an interval whose processes restart differently', () => {
    expect(kindsOfNodes(compile(written(supervised)))).toEqual([0, 1, 2, 2])
  })
})
