import { describe, expect, it } from 'vitest'
import { uniform } from '../../../src/base/distributions/index.js'
import { MINUTE, MILLISECOND as MS, SECOND } from '../../../src/base/units/index.js'
import type { Redundancy } from '../../../src/scenario/index.js'
import { costly, everyNth } from '../../support/costly.js'
import { ksOneSample, ksTwoSample } from '../../support/ks.js'
import { constant, exponential, link, nodes, nothing, scenario, service } from '../../support/scenarios.js'
import { trialsOf } from '../../support/trials.js'
import { scheduled, tracedWorld } from '../../support/worlds.js'
import { detectors, paxos, standby } from './support/leap-cases.js'

/**
 * What beats has beaten for long when measuring begins: a fault at a fixed time meets it anywhere in its period, whether it
 * strikes at ten seconds or a little later.
 */

const P = SECOND
const times = { electionTimeout: constant(3 * P), heartbeat: P }
const protocols: { readonly [name: string]: Redundancy } = {
  'a primary and its backup': standby(3, { kind: 'timeout', timeout: 3 * P }),
  'a lock': paxos(3, detectors['timeout']),
  // Two of three that wait alike would split their votes for ever: the range is as narrow as it may be.
  Raft: { kind: 'raft', config: { members: 3, ...times, electionTimeout: uniform(3 * P, 3.1 * P) } },
  'Multi-Paxos': { kind: 'multi-paxos', config: { members: 3, ...times, electionTimeout: uniform(3 * P, 3.1 * P) } },
  'Viewstamped Replication': {
    kind: 'vsr',
    config: { members: 3, viewTimeout: constant(3 * P), heartbeat: P, keeps: 'disk' },
  },
  // Its leader pings twice in a tick.
  ZAB: { kind: 'zab', config: { members: 3, tickTime: 2 * P, initLimit: 5, syncLimit: 3 } },
}

/** Outages of as many trials, in each of which the leader crashes at this time. */
function outages(redundancy: Redundancy, crashAt: number, trials = 100): number[] {
  const one = scenario({
    seed: `crash at ${crashAt}`,
    warmup: MINUTE,
    horizon: MINUTE,
    fidelity: 'leap',
    nodes: nodes(3),
    network: { classes: [link(constant(MS))], between: 0, clients: 0 },
    services: [service('s', [0, 1, 2], { redundancy })],
    faults: [scheduled('crash', [crashAt], 40 * SECOND, { kind: 'crash', nodes: [], leaderOf: 0 })],
  })
  return trialsOf(one, trials).map(({ services: [{ downtime }] }) => downtime)
}

describe('a leader that crashes at a fixed time', () => {
  it.each(everyNth(3, Object.entries(protocols)))('was anywhere between two heartbeats: %s', (_, redundancy) => {
    const [sharp, later] = [10 * SECOND, 10 * SECOND + 370 * MS].map(at => outages(redundancy, at))
    expect(Math.max(...sharp) - Math.min(...sharp)).toBeGreaterThan(0.7 * P)
    // Kolmogorov–Smirnov at level 1e-4.
    const { distance, critical } = ksTwoSample(sharp, later, 1e-4)
    expect(distance).toBeLessThan(critical)
  })

  costly('is replaced after the time-out, less a uniform part of the interval', () => {
    const redundancy = standby(3, { kind: 'timeout', timeout: 3 * P }, { promotion: nothing })
    const { distance, critical } = ksOneSample(
      outages(redundancy, 10 * SECOND, 300),
      x => Math.min(1, Math.max(0, (x - 2 * P - MS) / P)),
      1e-4,
    )
    expect(distance).toBeLessThan(critical)
  })
})

describe('a balancer that looks for outliers every ten seconds', () => {
  const servers = [{ name: 'n-1', weight: 1 }]
  it.each([
    ['envoy', { policy: { by: 'round-robin' }, outliers: {}, servers }],
    ['grpc', { policy: { by: 'round_robin' }, outliers: {}, servers }],
  ])('has done so at any moment before the first request: %s', (name, config) => {
    const use = { balancer: { config: { name, config }, monitor: null } }
    const one = scenario({ nodes: nodes(1), services: [service('s', [0], use)] })
    const firsts = Array.from({ length: 200 }, (_, trial) => {
      const { outliers } = tracedWorld(one, trial + 1).world.state.pools[0].balancer as unknown as {
        outliers: { due: number }
      }
      return outliers.due
    })
    const { distance, critical } = ksOneSample(firsts, x => x / (10 * SECOND), 1e-4)
    expect(distance).toBeLessThan(critical)
  })
})

describe('requests', () => {
  const first = (arrivals: object, trial: number): number => {
    const { world } = tracedWorld(
      scenario({
        nodes: nodes(1),
        services: [service('s', [0], { balancer: { config: { policy: 'random' }, monitor: null } })],
        workloads: [
          { id: 'w', service: 0, rate: 1, serviceTime: exponential(MS), timeout: SECOND, retries: 0, ...arrivals },
        ],
      }),
      trial,
    )
    while (world.state.attempts === 0) world.run(undefined, 1)
    return world.now
  }

  it.each([
    ['at regular times', { arrivals: { kind: 'regular' } }],
    ['of a client who thinks for a fixed time', { arrivals: { kind: 'clients', count: 1, think: constant(SECOND) } }],
  ])('%s begin anywhere between two', (_, arrivals) => {
    const firsts = Array.from({ length: 200 }, (_, trial) => first(arrivals, trial + 1))
    const { distance, critical } = ksOneSample(firsts, x => x / SECOND, 1e-4)
    expect(distance).toBeLessThan(critical)
  })
})
