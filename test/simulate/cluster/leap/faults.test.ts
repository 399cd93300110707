import { describe, expect, it } from 'vitest'
import { raft } from '../../../../src/algorithms/protocols/index.js'
import type { ZabState } from '../../../../src/algorithms/protocols/zab/state.js'
import { constant } from '../../../../src/base/distributions/index.js'
import { MINUTE } from '../../../../src/base/units/index.js'
import { compileWithMessages, runTrial, startWorld } from '../../../../src/simulate/cluster/index.js'
import { type Setup, scenarioOf } from '../../../algorithms/protocols/support/presets.js'
import { everyNth } from '../../../support/costly.js'
import { costlyFaults } from '../support/fault-costs.js'
import { protocols } from '../support/long-faults.js'

// The long test has the whole table.
it.each(everyNth(5, Object.entries(protocols)))(
  'a long fault costs about as many events as a crash: %s',
  (name, protocol) => {
    expect(costlyFaults(name, protocol, 1)).toEqual([])
  },
)

const both = (setup: Setup) =>
  (['leap', 'full'] as const).map(fidelity =>
    runTrial(compileWithMessages({ ...scenarioOf(setup), fidelity }), 'faults', 1),
  )

it('members that depose each other across a cut link have all their outages', () => {
  const faults = ['at: 1s, for: 20s, partition: [[db-1], [db-2]]', 'at: 21s, for: 20s, partition: [[db-2], [db-3]]']
  const [leap, full] = both({ protocol: 'multi-paxos', faults, horizon: '45s' }).map(one => one.services[0].outages)
  expect(full).toBeGreaterThan(40)
  expect(leap).toBeGreaterThan(0.8 * full)
})

it.each(['', 'resync: 1.5s', 'elect: newest'])(
  'of two rival primaries the same one wins as without skipping: %s',
  keys => {
    const protocol = `{ standby: { ${keys} } }`
    // Constant latencies take no draws. A crash after each cut is an outage only if it hits the winner.
    const faults = [
      'at: 10s, every: 101s, for: 70s, partition: [[db-1], [db-2]]',
      'at: 85s, every: 101s, for: 9s, crash: db-1',
    ]
    const scenario = scenarioOf({ protocol, faults, horizon: '10m' })
    const classes = scenario.network.classes.map(link => ({ ...link, latency: constant(1000) }))
    const [leap, full] = (['leap', 'full'] as const).map(fidelity =>
      runTrial(compileWithMessages({ ...scenario, network: { ...scenario.network, classes }, fidelity }), 'faults', 1),
    )
    expect(leap.services).toEqual(full.services)
    expect(leap.events).toBeLessThan(0.7 * full.events)
  },
)

/** The processes of a trial with and without skipping, just before a fault of three minutes ends. */
const processesAtEndOf = (protocol: string, fault: string) =>
  (['leap', 'full'] as const).map(fidelity => {
    const scenario = scenarioOf({ protocol, faults: [`at: 1s, for: 179s, ${fault}`] })
    const world = startWorld(compileWithMessages({ ...scenario, fidelity }), 'faults', 1)
    world.run(world.plan.from + 3 * MINUTE - 1)
    return world.state.processes
  })

it('a leader of ZAB drops a paused follower, also if time is skipped', () => {
  for (const [, , leader] of processesAtEndOf('zab', 'pause: db-1')) {
    const { learners } = (leader.state as unknown as ZabState).leading!
    expect(learners.map(learner => learner !== null)).toEqual([false, true, false])
  }
})

it('a member that is cut from its leader keeps the phase of its elections', () => {
  const dueTimes = ['[[db-1], [db-2]]', '[[db-2], [db-3]]'].map(sides =>
    processesAtEndOf('{ etcd: { pre-vote: true } }', `partition: ${sides}`).map(processes =>
      processes
        .filter(({ status }) => status!.role === 'pre-candidate')
        .map(({ timers }) => timers.find(({ name }) => name === 'election')!.due),
    ),
  )
  const [leap, full] = [0, 1].map(fidelity => dueTimes.flatMap(both => both[fidelity]))
  expect(full.length).toBeGreaterThan(0)
  // The latencies are other draws.
  for (const [i, due] of full.entries()) expect(Math.abs(leap[i] - due)).toBeLessThan(1000)
})

describe('a paused node with a phi accrual detector wakes to a backlog that fills its window', () => {
  const phi = 'phi: { window: 30 }'
  const pause = { faults: ['at: 1m, for: 20m, pause: db-2'], horizon: '22m' }

  it('in a watch', () => {
    const rest = `detectors: { d: { on: db, heartbeat: 1s, ${phi} } }`
    const [leap, full] = both({ ...pause, protocol: '{ standby: {} }', rest })
    // The window has learnt that heartbeats come at once, so each later one is late.
    expect(full.detectors[0].falseSuspicions).toBeGreaterThan(100)
    expect(leap.detectors[0].falseSuspicions).toBe(full.detectors[0].falseSuspicions)
    expect(leap.events).toBeLessThan(full.events / 4)
  })

  it('in a standby', () => {
    const [leap, full] = both({ ...pause, protocol: `{ standby: { detector: { ${phi} } } }` })
    expect(full.services[0].outages + full.services[0].dual).toBeGreaterThan(0)
    expect(leap.services[0].outages).toBe(full.services[0].outages)
    expect(leap.events).toBeLessThan(full.events / 2)
  })
})

it('other code than the built-in protocols gets every message that waits for it', () => {
  const scenario = scenarioOf({ protocol: 'raft', faults: ['at: 1s, for: 1m, pause-leader: s'], horizon: '2m' })
  const [builtIn, other] = [scenario.services[0], { ...scenario.services[0], substitute: { ...raft } }].map(
    service => runTrial(compileWithMessages({ ...scenario, services: [service] }), 'faults', 1).events,
  )
  expect(other).toBeGreaterThan(10 * builtIn)
})

describe.each(['timeout: 500ms', 'timeout: 30s', 'phi: {}'])('a Paxos lock without a quorum, with %s', detector => {
  it.each([
    'crash: [db-1, db-2, db-3]',
    'crash: [db-3, db-4, db-5]',
    'partition: [[db-1, db-2], [db-3, db-4], [db-5]]',
  ])('skips its proposals, and suspects the same members as without skipping: %s', fault => {
    const protocol = `{ paxos: { detector: { ${detector} } } }`
    const scenario = scenarioOf({ protocol, count: 5, faults: [`at: 5s, for: 9m, ${fault}`] })
    const [leap, full] = (['leap', 'full'] as const).map(fidelity => {
      const world = startWorld(compileWithMessages({ ...scenario, fidelity }), 'faults', 1)
      world.run(world.plan.from + 4 * MINUTE)
      return { events: world.sim.dispatched, suspected: world.state.processes.map(({ state }) => state?.suspected) }
    })
    expect(leap.suspected).toEqual(full.suspected)
    expect(leap.events).toBeLessThan(full.events / 3)
  })
})

it.each(['crash: [db-1, db-2, db-3]', 'pause: [db-1, db-2, db-3]', 'partition: [[db-1], [db-2, db-3], [db-4, db-5]]'])(
  'the time to decide includes the proposals that were skipped: %s',
  fault => {
    const trials = both({
      protocol: 'paxos',
      count: 5,
      horizon: '3m',
      faults: ['at: 5s, for: 1h, crash-leader: s', `at: 5010ms, for: 2m, ${fault}`],
    })
    const [leap, full] = trials.map(({ services }) => Math.max(0, ...services[0].decisions) / MINUTE)
    expect(full).toBeCloseTo(2, 1)
    expect(leap).toBeCloseTo(2, 1)
  },
)
