import { afterEach, describe, expect, it } from 'vitest'
import * as lease from '../../../docs/own-protocol/majority-lease.mjs'
import { adoptProtocol, readOwnProtocol } from '../../../src/algorithms/protocols/index.js'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { compile, endMeasuring, runTrial, startWorld } from '../../../src/simulate/cluster/index.js'

const SECOND = 1_000_000
const MINUTE = 60 * SECOND

/** A protocol without a message: whoever starts serves. */
const believers = {
  name: 'believers',
  init: () => ({}),
  step() {},
  status: () => ({ role: 'leader', term: 1, leader: 0, serving: true, lastIndex: 0, commitIndex: 0, pending: 0 }),
  advance() {},
  describe: () => '',
}

function adopt(module: { readonly [name: string]: unknown }): void {
  const own = readOwnProtocol(module, { digest: '', file: 'own.mjs', url: '' })
  if (typeof own === 'string') throw new Error(own)
  adoptProtocol(own)
}

/** Three members, for ten minutes. */
function scenarioOf(protocol: string, rest: string): Scenario {
  const text = `version: 1
name: x
seed: x
horizon: 10m
trials: 1
nodes: { n: { count: 3, disk: { sync: 1ms } } }
network: { default: { latency: 1ms } }
services: { s: { on: n, protocol: ${protocol} } }
${rest}
`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

/** For how long two members serve at once. */
function dual(protocol: string, rest = ''): number {
  const scenario = scenarioOf(protocol, rest)
  return runTrial(compile(scenario), scenario.seed, 1).services[0].dual
}

/** Whoever leads is cut off from the others, and clients reach it. */
const cutOff = (one: number) =>
  `faults: { cut: { at: 1m, for: 5m, partition: [[n-${one}], [${[1, 2, 3].filter(n => n !== one).map(n => `n-${n}`)}]] } }`
const everyCut = (protocol: string) => [1, 2, 3].map(one => dual(protocol, cutOff(one)))

describe('two members that serve at once', () => {
  afterEach(() => adopt({ protocol: believers }))

  it('are counted in an own protocol, unless several are meant to', () => {
    adopt({ protocol: believers })
    expect(dual('{ own: { name: believers } }')).toBe(10 * MINUTE)
    adopt({ protocol: { ...believers, leaders: 'several' } })
    expect(dual('{ own: { name: believers } }')).toBe(0)
  })

  it('are counted where an old leader is cut off and goes on by itself, and not where it needs its quorum', () => {
    const stubborn = { ...lease.protocol, name: 'stubborn', step: neverLapse, aloneUntil: undefined }
    adopt({ protocol: stubborn, settings: lease.settings })
    // From a minute on, and 10 to 14 s later, when the grants have run out and another has asked for the lease.
    const [longest] = everyCut('{ own: { name: stubborn } }').sort((a, b) => b - a)
    expect(longest).toBeGreaterThan(9 * MINUTE - 14 * SECOND)
    expect(longest).toBeLessThan(9 * MINUTE - 8 * SECOND)
    adopt({ protocol: { ...stubborn, aloneUntil: () => 0 }, settings: lease.settings })
    expect(everyCut('{ own: { name: stubborn } }')).toEqual([0, 0, 0])
  })

  it('are counted in a lock on Paxos, whose holder keeps it while it is cut off', () => {
    const [longest, ...others] = everyCut('{ paxos: {} }').sort((a, b) => b - a)
    // The others notice within a second, and take a few messages and syncs.
    expect(longest).toBeGreaterThan(5 * MINUTE - 2 * SECOND)
    expect(longest).toBeLessThan(5 * MINUTE)
    expect(others).toEqual([0, 0])
  })

  it.each(['raft', 'multi-paxos', 'zab', 'vsr'])('are not where a leader of %s is cut off', protocol => {
    expect(everyCut(`{ ${protocol}: {} }`)).toEqual([0, 0, 0])
  })

  it.each([
    ['{ raft: { election-timeout: 10s..11s, heartbeat: 1s, reads: lease } }', 'transfer: n-1'],
    ['{ vsr: { keeps: disk, view-timeout: 10s..11s, heartbeat: 1s, reads: lease } }', 'snapshot: true'],
  ])('are where clocks make a lease last longer than the wait of the others: %s', (protocol, order) => {
    const rest = `operations: [{ at: 30s, service: s, ${order} }]\n${cutOff(1)}`
    const world = startWorld(compile(scenarioOf(protocol, rest)), 'x', 1)
    // By its slow clock the lease of 10 s lasts 11.1 s; by their fast ones the others wait for 9.1 to 10.
    for (const [n, drift] of [-0.1, 0.1, 0.1].entries()) world.state.nodes[n].drift = drift
    world.run()
    endMeasuring(world)
    expect(world.state.services[0].dual).toBeGreaterThan(SECOND)
    expect(world.state.services[0].dual).toBeLessThan(2.1 * SECOND)
  })
})

const neverLapse: typeof lease.protocol.step = (config, state, input, out) => {
  if (input.kind === 'timer' && input.name === 'lapse') return
  lease.protocol.step(config, state, input, out)
}
