// What one occurrence of a fault can do. Each expected value is derived by hand, with T, S and F as in `STANDBY`.
import { describe, expect, it } from 'vitest'
import { HOUR, MILLISECOND, SECOND } from '../../../src/base/units/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { consequences } from '../../../src/simulate/study/unseen/consequences.js'
import { failoverBound } from '../../../src/simulate/study/unseen/failover-bound.js'
import { boundAddedLag, boundLateness } from '../../../src/simulate/study/unseen/lateness.js'
import { outlasts } from '../../../src/simulate/study/unseen/silences.js'
import { chanceOfSplit } from '../../../src/simulate/study/unseen/split-votes.js'
import { scenarioOf } from '../../support/durability.js'
import { about, figures, impactIn, planOf, STANDBY } from './support/by-hand.js'

const [T, S, F] = [3, 2, 30]

/** The bound for a fault whose length has this distribution and this mean in seconds. */
function boundOf(
  consequence,
  fault,
  { seconds = 60, length = `constant: ${seconds}s`, nodes = 'count: 2', service = STANDBY, rest = '' } = {},
) {
  const plan = planOf(nodes, service, `faults: { f: { mtbf: 1y, for: { ${length} }, ${fault} } }\n${rest}`)
  const impact = impactIn(plan, seconds * SECOND)
  return consequences[impact.effect.kind][consequence](impact)
}

describe('the bound on a failover', () => {
  it.each([
    // Ten times the timeout.
    ['is the settling time if the promotion is quick', STANDBY, 10 * T],
    // Two attempts of both waits.
    ['is twice the waits if those are long', STANDBY.replace('0s', '100s, clients-learn: 20s'), 2 * (100 + 20)],
  ])('%s', (_, service, seconds) => {
    expect(failoverBound(planOf('count: 2', service), 0)).toEqual(about(seconds * SECOND))
  })

  it('of a site includes that of the standby between the sites', () => {
    const services = `a: { on: n-1 }, b: { on: n-2 }, both: { of: [a, b], ${STANDBY.replace('0s', '100s')} }`
    const plan = compile(scenarioOf(`nodes: { n: { count: 2 } }\nservices: { ${services} }`))
    // One detection, and a promotion each for the failover and the failback.
    expect(
      failoverBound(
        plan,
        plan.scenario.services.findIndex(({ id }) => id === 'a'),
      ),
    ).toEqual(about((T + 2 * 100) * SECOND))
  })
})

it('a repair of two exponential steps outlasts a time only if one step outlasts half of it', () => {
  const step = { law: { kind: 'exponential', mean: SECOND } }
  // Each step exceeds 5 s with the chance e⁻⁵.
  expect(outlasts({ source: { repair: [step, step] } }, 10 * SECOND)).toEqual(about(2 * Math.exp(-5)))
})

describe('the downtime of a pair', () => {
  // A heartbeat or its answer is lost, twice in a row. The run begins with the fault or after one of 3,600 heartbeats.
  const silences = 2 * (1 - 0.999 ** 2) ** 2 * (1 + 3600 * 0.999)
  // One of two ways takes over S / 2 = 10 means, for one of 1 + 60 heartbeats, on one of two links.
  const late = 2 * 2 * Math.exp(-10) * (1 + 60)
  // A stall with a mean of 0.5 s outlasts S.
  const noticed = Math.exp(-S / 0.5)
  const changes = noticed * (1 + 0.5 / T)

  it.each([
    [
      'under a partial loss is one failover for each silence on its two links',
      'loss: { probability: 0.1%, between: [n-1, n-2] }',
      { seconds: 3600 },
      { chance: silences, events: silences, part: (silences * F) / 3600, after: silences * F * SECOND },
    ],
    [
      'under a random delay is the whole fault if a heartbeat is late',
      'delay: { by: { exponential: 100ms }, between: [n-1, n-2] }',
      {},
      { chance: late, events: late * (1 + 60 / T), part: (late * (60 + S)) / 60 },
    ],
    // It is certain, and a further change of leader fits into each T.
    [
      'under a constant delay beyond the slack is the whole fault and a failover',
      'delay: { by: 5s, between: [n-1, n-2] }',
      {},
      { chance: 1, events: 1 + 60 / T, part: 1, after: F * SECOND },
    ],
    // Stalls that outlast S last S and one more mean.
    [
      'under short stalls is the time of those that outlast the slack',
      'disk-stall: n-1',
      { seconds: 0.5, length: 'exponential: 500ms' },
      { chance: noticed, events: changes, part: (noticed * (S + 0.5)) / 0.5, after: changes * F * SECOND },
    ],
    // Nine stalls of 1 s and one of 11 s: the long one has 11 of the 20 s.
    [
      'under stalls with a heavy tail is the time of the long ones',
      'disk-stall: n-1',
      {
        seconds: 2,
        length: 'mixture: [{ weight: 90%, law: { constant: 1s } }, { weight: 10%, law: { constant: 11s } }]',
      },
      { chance: 0.1, part: 11 / 20 },
    ],
    // A further outage begins after each 10 s of serving.
    [
      'under a crash loop has an outage for each start',
      'crash-loop: n-1, after: 10s',
      { nodes: 'count: 2, process: { supervisor: systemd }' },
      { events: 1 + 60 / 10, part: 0 },
    ],
  ])('%s', (_, fault, settings, bound) => {
    expect(boundOf('downtime', fault, settings)).toEqual(figures(bound))
  })

  it.each([
    [490, null],
    [510, figures({ chance: 1, part: 1 })],
  ])('with syncs of 1 ms slowed by %i counts only if four of them exceed the slack', (factor, bound) => {
    // 4 × 1 ms × 500 = S.
    const nodes = 'count: 2, disk: { sync: { constant: 1ms } }'
    expect(boundOf('downtime', `slow: n-1, factor: ${factor}`, { nodes })).toEqual(bound)
  })

  it('under a preset is the whole hang of a process that the product may not watch', () => {
    const bound = boundOf('downtime', 'hang-process: n-1', { service: 'protocol: keepalived' })
    expect(bound).toEqual({ chance: 1, part: 1, after: 0, events: 1, ofLeader: true })
  })
})

describe('Redis Sentinel, which declares no timers,', () => {
  const settings = { nodes: 'count: 3', service: 'protocol: { redis-sentinel: { load: 1s } }' }
  const plan = planOf(settings.nodes, settings.service)

  it('changes its leader at the start of a loss, and once in each settling time', () => {
    const seconds = (3 * plan.settle[0]) / SECOND
    const loss = 'loss: { probability: 1%, between: [n-1, n-2] }'
    expect(boundOf('downtime', loss, { ...settings, seconds })).toEqual(figures({ events: 1 + 3 }))
  })

  it('is down for one failover after a hang, because it loads its data', () => {
    expect(boundOf('downtime', 'hang-process: n-1', settings)).toEqual(figures({ after: failoverBound(plan, 0) }))
  })
})

it('a node of keepalived that preempts shares the address for one latency', () => {
  const service = 'protocol: { keepalived: { priority: { n-1: 150 } } }'
  const rest = 'network: { default: { latency: { constant: 300ms } } }'
  expect(boundOf('twoLeaders', 'crash: n-1', { service, rest })).toEqual(figures({ longest: 300 * MILLISECOND }))
})

it('a crash of a member delays decisions for its length and one failover', () => {
  expect(boundOf('decisions', 'crash: n-1')).toEqual(figures({ chance: 1, part: 1, after: F * SECOND }))
})

it('a crash of a member fails requests until the queue and the failover are over', () => {
  const service = `${STANDBY.replace('0s', '0s, resync: 40s')}, replication: { lag: 1s }, concurrency: 1, queue: 400`
  const rest = 'workload: { u: { to: s, arrivals: 1/s, service: 50ms, timeout: 1s } }'
  const { after } = boundOf('requests', 'crash: n-1', { nodes: 'count: 2, boot: 60s', service, rest })
  // Ten timeouts, 400 requests of 50 ms in the 95% of the slot that are free, and the failover. `unseen-recoveries` tests the boot and the resync.
  expect(after).toEqual(about((10 + (400 * 0.05) / 0.95 + F) * SECOND))
})

describe('three detectors', () => {
  const group = { nodes: 'count: 3', service: '', rest: 'detectors: { d: { on: n, heartbeat: 1s, timeout: 3s } }' }
  // Two ordered pairs each lose two heartbeats in a row, from the start or after one of 60.
  const silences = 2 * 0.01 ** 2 * (1 + 60 * 0.99)

  it.each([
    [
      'suspect once for each silence under a loss',
      'suspicions',
      'loss: { probability: 1%, between: [n-1, n-2] }',
      {},
      { chance: silences, events: silences },
    ],
    // The cut outlasts S with the chance e⁻², and then silences four ordered pairs.
    [
      'suspect together under a cut',
      'suspicions',
      'partition: [[n-1], [n-2, n-3]]',
      { seconds: 1, length: 'exponential: 1s' },
      { chance: Math.exp(-2), events: 4 * Math.exp(-2) },
    ],
    // The crash ends within T and one heartbeat with the chance 1 − e^(−4 / 40), and two nodes watch.
    [
      'suspect a crashed node late only if it returns soon',
      'suspicions',
      'crash: n-1',
      { seconds: 40, length: 'exponential: 40s' },
      { chance: 1 - Math.exp(-0.1), events: 2 * (1 - Math.exp(-0.1)) },
    ],
    // The pause outlasts S with the chance e⁻². The third node suspects both, and they suspect each other.
    [
      'suspect four times after a pause of two',
      'suspicions',
      'pause: [n-1, n-2]',
      { seconds: 1, length: 'exponential: 1s' },
      { chance: Math.exp(-2), events: (2 + 2) * Math.exp(-2) },
    ],
    // The timeout, and the delay that one message in 100 exceeds.
    [
      'detect differently until a delay has worn off',
      'detection',
      'delay: { by: { exponential: 1s }, between: [n-1, n-2] }',
      {},
      { after: (T + Math.log(100)) * SECOND },
    ],
  ])('%s', (_, consequence, fault, settings, bound) => {
    expect(boundOf(consequence, fault, { ...group, ...settings })).toEqual(figures(bound))
  })
})

describe('a write to a replica', () => {
  const { scenario } = planOf(
    'count: 2, disk: { sync: { exponential: 10ms } }',
    `${STANDBY}, replication: { lag: 0s, writes: 10/s }`,
    'network: { default: { latency: { constant: 500ms } } }',
  )
  const link = { from: [0], to: [1], both: true }

  it.each([
    // Each way has about 5 s. Four losses take 3 s and five take 6.2 s.
    ['after five losses in a row on either way', { kind: 'loss', loss: 0.1, ...link }, 2 * 0.1 ** 5],
    // The latencies leave 10 s, which is five means of the slowed sync.
    [
      'if a slowed sync takes the time that the latencies leave',
      { kind: 'slow', factor: 200, nodes: [1] },
      Math.exp(-5),
    ],
  ])('misses a limit of 11 s %s', (_, effect, chance) => {
    expect(boundLateness(scenario, 0, effect, 11 * SECOND).chance).toEqual(about(chance))
  })

  it.each([
    // Waits of 0.2 s and 0.4 s have 2 and 4 writes, each lost once or twice. A third, 8 × 10⁻⁹, is negligible.
    [
      'a loss by its retransmissions',
      { kind: 'loss', loss: 0.001, ...link },
      { chance: 2 * 0.001, mean: (2 * 0.001 * 0.2 + 4 * 0.001 ** 2 * 0.4) * SECOND, longest: (0.2 + 0.4) * SECOND },
    ],
    // One delay in a million exceeds ln 10⁶ means.
    [
      'a random delay by its spread',
      { kind: 'delay', by: { kind: 'exponential', mean: SECOND }, ...link },
      { chance: 1, mean: Math.log(1e6) * SECOND, longest: Math.log(1e6) * SECOND },
    ],
  ])('lags under %s', (_, effect, lag) => {
    expect(boundAddedLag(scenario.services[0].replication!, effect, HOUR)).toEqual(figures(lag))
  })
})

it.each([
  ['falls silent', false, 1000],
  ['refuses connections', true, 72],
])(
  'three sentinels 2 ms apart split their votes in proportion to that time if the master %s',
  (_, isRefused, period) => {
    const network = 'network: { default: { latency: { constant: 2ms } } }'
    const plan = planOf('count: 3, disk: { sync: 0s }', 'protocol: { redis-sentinel: { down-after: 1s } }', network)
    const { config } = plan.scenario.services[0].redundancy
    // The margin, three sentinels within 2 ms of a period, and ticks that are equal or within 2 ms in 48.
    expect(chanceOfSplit(plan, 0, config, isRefused)).toEqual(about(1.5 * 3 * (2 / period) * (1 / 10 + (2 * 2) / 48)))
  },
)

it('a single sentinel has no rival for the votes', () => {
  const plan = planOf('count: 2', 'protocol: { redis-sentinel: { sentinels: n-1, quorum: 1 } }')
  expect(chanceOfSplit(plan, 0, plan.scenario.services[0].redundancy.config, false)).toBe(0)
})

it('a partial loss that ends within the slack silences nobody', () => {
  expect(boundOf('downtime', 'loss: { probability: 50%, between: [n-1, n-2] }', { seconds: S / 2 })).toBeNull()
})

it('a crash loop whose starts never serve is the one outage that formulas count', () => {
  const nodes = 'count: 2, process: { supervisor: systemd }'
  expect(boundOf('downtime', 'crash-loop: n-1, after: 0s', { nodes })).toBeNull()
})

it('whether a delay silences a member does not depend on the tail of its length', () => {
  const fault = 'delay: { by: { exponential: 100ms }, between: [n-1, n-2] }'
  const { part } = boundOf('downtime', fault, { length: 'lognormal: { mean: 60s, cv: 3 }' })
  expect(part).toEqual(about(boundOf('downtime', fault).part))
})
