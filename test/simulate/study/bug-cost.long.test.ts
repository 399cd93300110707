import { describe, expect, it } from 'vitest'
import { builtIn, raft } from '../../../src/algorithms/protocols/index.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { DAY, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { bugCostFacts } from '../../../src/results/report/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { writeTimes } from '../../../src/simulate/study/bug-cost/write-times.js'
import { bugCost } from '../../../src/simulate/study/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { adopt, careful, hasty } from './support/hasty-primary.js'

adopt(hasty)

function scenarioOf(box: string, more = '', protocol = 'own: { name: hasty }', horizon = '5d') {
  const text = `version: 1
name: Cost
horizon: ${horizon}
warmup: 30s
network: { default: { latency: 20ms } }
nodes: { box: { ${box} } }
services: { db: { on: box, protocol: { ${protocol} } } }
${more}`
  const { scenario, problems } = loadScenario(text, 'cost.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

const effort = sized(0.1, 3)
const crashing = 'mtbf: 1d, mttr: { constant: 10s }, disk: { sync: 50ms }'
const workload = (rate: number, more = '') =>
  `workload: { users: { to: db, arrivals: { poisson: ${rate}/s }, service: 1ms${more} } }`
const textOf = cost =>
  bugCostFacts(cost)
    .map(({ label, value }) => `${label.padEnd(12)} ${value}`)
    .join('\n')

/** The estimate is within about three standard errors, and these are small. */
function expectNear({ low, value, high }, exact: number) {
  expect(Math.abs(value - exact)).toBeLessThan(0.75 * (high - low))
  expect(high - low).toBeLessThan(sized(1.5, 0.25) * exact)
}

describe('closed forms', () => {
  // A busy disk syncs a write after one and a half syncs on average.
  costly('a primary that acknowledges before it syncs loses crash rate × write rate × lag', () => {
    const cost = bugCost(scenarioOf(crashing), 0, { protocol: hasty, reference: careful, effort })
    expectNear(cost.writes.lost.perYear, 365 * 100 * 0.075)
    expectNear(cost.downtime.perYear, 365 * 10 * SECOND)
    expect(cost.reference).toMatchObject({ addedDowntime: null, lostWrites: { seen: false } })
    expect(textOf(cost)).toMatch(/without the bug: none seen\n +at 100\/s \(assumed\)/)
  })

  it('the disk is as busy at a rate of which few writes are simulated', () => {
    const cost = bugCost(scenarioOf(crashing, workload(5000)), 0, { protocol: hasty, effort })
    expectNear(cost.writes.lost.perYear, 365 * 5000 * 0.075)
  })

  it.each(sized([100], [100, 10_000]))(
    'a primary that acknowledges before it replicates loses one latency of %s writes a second',
    rate => {
      const fault = 'faults: { end: { at: 1d, crash: box-1, for: 9d, meant: true } }'
      const scenario = scenarioOf('count: 2', `${fault}\n${workload(2 * rate, ', reads: 50%')}`)
      // Messages in flight survive their sender, so the link fails with it.
      const cut = { ...scenario.faults[0], id: 'cut', effect: { kind: 'one-way', from: [0], to: [1] } }
      const { writes } = bugCost({ ...scenario, horizon: DAY + MINUTE, faults: [...scenario.faults, cut] }, 0, {
        protocol: hasty,
        effort,
      })
      expect(writes).toMatchObject({ rate, assumed: false })
      expectNear(writes.lost.perYear, 365 * rate * 0.02)
    },
  )

  // The backup takes over 2.5 s into a partition on average, and gives up 0.5 s after it. It gets half of the writes.
  it('a partition of a minute costs 58 s with two primaries, and the writes of one', () => {
    const fault = 'faults: { cut: { mtbf: 1d, partition: [[box-1], [box-2]], for: { constant: 1m }, meant: true } }'
    const cost = bugCost(scenarioOf('count: 2', fault), 0, { protocol: hasty, effort })
    expectNear(cost.twoAtOnce.perYear, 365 * 58 * SECOND)
    expectNear(cost.writes.lost.perYear, (365 * 58 * 100) / 2)
  })

  it('a start that takes 5 s longer adds that much downtime to each crash', () => {
    const step = (config, state, input, out) => {
      hasty.step(config, state, input, out)
      if (input.kind !== 'start') return
      state.serving = false
      out.after('silence', { kind: 'constant', value: 5 * SECOND })
    }
    const cost = bugCost(scenarioOf(crashing), 0, { protocol: { ...hasty, step }, reference: hasty, effort })
    expectNear(cost.reference.addedDowntime, 365 * 5 * SECOND)
    expect(textOf(cost)).toMatch(/ {2}effect of the bug: \+.* a year \(95% CI \+/)
  })

  it('weights add up to the writes of any interval', () => {
    const stream = new SeedTree('weights').stream()
    const writes = Array.from({ length: 3000 }, () => writeTimes(0, DAY, 100, 50_000, stream)).flat()
    for (const [from, to] of [
      [0, DAY],
      [0, SECOND],
      [DAY / 3, 0.8 * DAY],
      [DAY - 20_000, DAY],
      [DAY - MINUTE, DAY],
    ]) {
      const weight = writes.reduce((sum, { at, weight }) => (at >= from && at < to ? sum + weight : sum), 0)
      expect(weight / 3000 / ((100 * (to - from)) / SECOND)).toBeCloseTo(1, 1)
    }
  })
})

describe('built-in protocols', () => {
  const faults = `faults:
  crash: { mtbf: 1m, crash-leader: db, for: 1s..5s, meant: true }
  pause: { mtbf: 1m, pause-leader: db, for: 1s..5s, meant: true }
  cut: { mtbf: 1m, partition: [[box-1], [box-2, box-3]], for: 1s..5s, meant: true }`

  costly.each(sized(['raft'], ['raft', 'multi-paxos', 'zab', 'vsr']))('correct %s loses nothing', kind => {
    const scenario = scenarioOf('count: 3', faults, `${kind}: {}`, '2m')
    // Members that restart or fall behind then restore their state from snapshots.
    const operations = [
      { id: 'compact', times: [20, 50, 80].map(s => s * SECOND), service: 0, order: { kind: 'snapshot' } },
    ]
    const cost = bugCost({ ...scenario, operations }, 0, { protocol: builtIn[kind].protocol, effort: sized(0.05, 1) })
    expect(cost.writes.checked).toBeGreaterThan(100)
    const years = (cost.trials * cost.horizon) / (365 * DAY)
    expect(cost.writes.lost).toEqual({ seen: false, mostIncidents: expect.closeTo(-Math.log(0.05) / years, 2) })
  })

  costly('a mutant runs in place of Raft, with the same result each time', () => {
    const step = (config, state, input, out) => {
      if (input.kind === 'request') out.reply(input.id, { kind: 'done' })
      raft.step(config, state, input, { ...out })
    }
    const run = () =>
      bugCost(scenarioOf('count: 3', faults, 'raft: {}', '2m'), 0, { protocol: { ...raft, step }, effort: 0.05 })
    const cost = run()
    expect(cost.writes.lost.seen).toBe(true)
    expect(JSON.parse(JSON.stringify(run()))).toEqual(cost)
  })

  it('the interval of downtime allows for a loss of the quorum that no trial had', () => {
    const cost = bugCost(scenarioOf('count: 3, mtbf: 1000h, mttr: 1h', '', 'raft: {}', '60d'), 0, {
      protocol: raft,
      effort: 0.07,
    })
    expect(cost.downtime.perYear.value).toBeLessThan(10 * SECOND)
    expect(cost.downtime.perYear.high).toBeGreaterThan(2.99e-6 * 365 * DAY)
  })
})

describe('limits are stated', () => {
  const afterRestart = act => ({
    step(config, state, input, out) {
      hasty.step(config, state, input, out)
      if (input.kind === 'start' && state.log.length > 0) act(state, out)
    },
  })
  const fail = () => {
    throw new Error('broken')
  }
  const stuck = afterRestart(state => Object.assign(state, { serving: false }))
  const often = 'mtbf: 1m, mttr: 1s'

  it.each([
    ['an error', afterRestart(fail), crashing, '5d', /failed in trial 1 after .*\n +broken/],
    ['an error at the start', { listening: fail }, crashing, '5d', /failed in the warm-up/],
    ['no recovery', stuck, crashing, '5d', /limit of events\n.*while the service was down/],
    ['no recovery in short trials', stuck, often, '2m', /trials ended with the service down/],
    [
      'a loop of messages',
      { step: (_, __, ___, out) => out.readClock() },
      crashing,
      '5d',
      /limit of events\n +in the warm-up/,
    ],
    [
      'no leap',
      { listening: undefined },
      crashing,
      '5d',
      /unknown: \d faults? in .*\n.*\n.*does not declare its timers/,
    ],
    ['no leap, but frequent faults', { listening: undefined }, often, '5d', /trials were shortened/],
    ['no failures', {}, 'count: 1', '5d', /has no failures/],
    ['no leader', { init: (c, _, stored) => hasty.init(c, 1, stored) }, often, '2m', /never came up/],
    [
      'no state',
      { step: (c, s, i, out) => hasty.step(c, s, i, { ...out, apply() {} }) },
      crashing,
      '5d',
      /applied no writes/,
    ],
    [
      'a rare fault',
      {},
      `failures: { crash: { ${often} }, fire: { mtbf: 99y, mttr: 1d } }`,
      '2m',
      /never occurred: .*fire/,
    ],
  ])('%s', (_, change, box, horizon, said) => {
    const text = textOf(
      bugCost(scenarioOf(box, '', undefined, horizon), 0, { protocol: { ...hasty, ...change }, effort: 0.02 }),
    )
    expect(text).toMatch(said)
    expect(text).not.toMatch(/.{79}/)
  })

  it('regular faults keep the horizon, because short trials would have too few', () => {
    const scenario = scenarioOf('mtbf: { constant: 1h }, mttr: { constant: 1s }', '', undefined, '630m')
    const cost = bugCost(scenario, 0, { protocol: hasty, effort: 0.02 })
    expect(cost).toMatchObject({ shortened: false, trials: 4, faults: 40 })
  })

  it('refuses wrong arguments', () => {
    expect(() => bugCost(scenarioOf(crashing), 1, { protocol: hasty })).toThrow('runs no protocol')
    expect(() => bugCost(scenarioOf(crashing), 0, { protocol: hasty, effort: 0 })).toThrow('positive number')
  })
})
