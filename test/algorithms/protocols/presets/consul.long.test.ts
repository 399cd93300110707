import { describe, expect, it } from 'vitest'
import { failsAfter } from '../../../../src/algorithms/protocols/presets/lock/serf-health.js'
import { mean, quantile } from '../../../../src/base/distributions/index.js'
import { loadScenario } from '../../../../src/scenario/index.js'
import { sized } from '../../../support/effort.js'
import { downtimes, type Setup, scenarioOf, textOf } from '../support/presets.js'

/** The shortest and the longest downtime, in seconds. */
function rangeOf(setup: Setup, trials = sized(2, 20)): [number, number] {
  const times = downtimes({ horizon: '50s', ...setup }, trials).map(time => time / 1000)
  return [Math.min(...times), Math.max(...times)]
}

function isDown(setup: Setup, least: number, most: number): void {
  const [shortest, longest] = rangeOf(setup)
  expect(shortest).toBeGreaterThanOrEqual(least)
  expect(longest).toBeLessThanOrEqual(most)
}

const configOf = (protocol: string) => scenarioOf({ protocol: `{ ${protocol} }` }).services[0].redundancy.config
const codesOf = (protocol: string) =>
  loadScenario(textOf({ protocol: `{ ${protocol} }` }), 'a.yaml')
    .problems.map(({ code }) => code)
    .filter(code => /S(26|33[45])/.test(code))

describe('the servers of Consul', () => {
  const killed = (keys: string) => ({
    protocol: `{ consul: { raft_multiplier: 1, ${keys} } }`,
    faults: ['at: 1s, kill-leader: s, for: 1h'],
    horizon: '10s',
  })

  it('elect when both followers have left the leader, after 1 to 3 timeouts', () => {
    const [shortest, longest] = rangeOf(killed(''), 12)
    expect([shortest > 0.9, shortest < 1.9, longest < 3]).toEqual([true, true, true])
  })

  it('need an election timeout more without pre-vote, because the first term is spoilt', () => {
    expect(rangeOf(killed('pre-vote: false'), 12)[0]).toBeGreaterThan(1.9)
  })

  it('lose their leader without pre-vote when a follower returns from a partition', () => {
    const rest = 'operations: [{ at: 1s, service: s, transfer: db-1 }]'
    const cut = (keys: string) => ({ ...killed(keys), faults: ['at: 2s, partition: [db-3], for: 4s'], rest })
    expect([rangeOf(cut(''))[1] < 0.1, rangeOf(cut('pre-vote: false'))[1] > 0.5]).toEqual([true, true])
  })
})

describe('a lock in Consul', () => {
  const lock = (fault: string, keys = '') => ({
    protocol: `{ consul-lock: { store: aux, ttl: 10s, lock-delay: 3s, ${keys} } }`,
    count: 2,
    horizon: '30s',
    faults: [`at: 1s, ${fault}`],
  })

  // The first probe comes within 4 s, and fails after 1 s. The suspicion lasts 4 s.
  it.each(['crash', 'pause'])("ends with the check of the holder's agent after a %s", fault => {
    isDown(lock(`${fault}-leader: s, for: 1h`), 5 + 3, 9.1 + 3)
  })

  it.each([
    ['kill-leader: s, for: 1h', ''],
    ['hang-leader: s, for: 1h', ''],
    ['crash-leader: s, for: 1h', 'serf-health: false'],
    ['crash-leader: s, for: 1s', ''],
    ['kill-leader: s, for: 1s', ''],
  ])('lasts for twice its ttl after { %s } %s', (fault, keys) => {
    isDown(lock(fault, keys), 15 + 3, 20.1 + 3)
  })

  it('ends with the check if the killed holder is a server, and so its own agent', () => {
    const protocol = '{ consul-lock: { ttl: 60s, lock-delay: 0s, raft_multiplier: 1 } }'
    isDown({ protocol, faults: ['at: 1s, kill-leader: s, for: 1h'], horizon: '12s' }, 5, 7.1)
  })

  it('lasts while any server reaches the agent', () => {
    const cut = (servers: string) => ({
      ...lock(`partition: [[db], [${servers}]], for: 10s`, 'agents: 5'),
      horizon: '20s',
    })
    const long = (setup: Setup) => ({ ...setup, protocol: setup.protocol.replace('10s', '60s') })
    for (const servers of ['aux-1, aux-2', 'aux-3']) isDown(long(cut(servers)), 0, 0)
  })

  it('fails later among more agents: the suspicion lasts 4 s for each power of ten', () => {
    expect([5, 10, 100, 1000].map(agents => quantile(failsAfter(agents), 0) / 1e6)).toEqual([5, 5, 9, 13])
    // Four agents leave a fifth unprobed for 1, 2 and 3 s with the chances (3/4)⁴, (2/4)⁴ and (1/4)⁴.
    expect(mean(failsAfter(5)) / 1e6).toBeCloseTo(5 + (81 + 16 + 1) / 256, 9)
  })
})

it('a restarted holder waits for the end of its lease in etcd', () => {
  const faults = ['at: 1s, kill-leader: s, for: 100ms']
  isDown({ protocol: '{ etcd-lock: { store: aux-1, ttl: 6s } }', faults, horizon: '10s' }, 4, 6.6)
})

describe('ZooKeeper', () => {
  it('waits a second for the port of its leader before 3.6', () => {
    const faults = ['at: 1s, kill-leader: s, for: 1h']
    const [shortest] = rangeOf({ protocol: '{ zookeeper: { release: 3.5, promotion: 0s } }', faults, horizon: '5s' }, 6)
    expect(shortest).toBeCloseTo(0.2 + 1, 1)
  })

  it('gives up leading within a tick after its followers are killed', () => {
    const faults = ['db-1', 'db-2'].map(node => `at: 1s, kill-process: ${node}, for: 3s`)
    // They return at 4 s, and need an election and a second connection.
    isDown({ protocol: '{ zookeeper: { promotion: 0s } }', faults, horizon: '9s' }, 3.2, 3.8)
  })
})

describe('the release', () => {
  it.each([
    ['consul: {}', true],
    ['consul: { release: 1.19 }', false],
    ['consul: { release: 1.20 }', true],
    ['consul: { release: 1.20, pre-vote: false }', false],
    ['etcd: {}', false],
    ['etcd: { release: 3.4 }', false],
    ['etcd: { release: 3.5 }', true],
    ['consul-lock: { release: 1.7.3 }', false],
    ['etcd-lock: { release: 3.4 }', false],
    ['etcd-lock: {}', true],
  ])('of %s has pre-vote: %s', (protocol, preVote) => {
    const config = configOf(protocol)
    expect((config.raft ?? config).preVote).toBe(preVote)
  })

  it.each([
    ['consul: { release: 1.19, pre-vote: true }', ['S265']],
    ['consul-lock: { release: 1.20, ttl: 5s }', ['S260']],
    ['consul-lock: { release: 1.20, ttl: 5s, session_ttl_min: 5s }', []],
    ['consul-lock: { ttl: 5s }', ['S335']],
    ['consul-lock: { release: 1.20, lock-delay: 2m }', ['S334']],
    ['etcd-lock: { release: 3.5, ttl: 1s }', ['S334']],
    ['etcd: {}', ['S335']],
    ['etcd: { pre-vote: false }', []],
  ])('of %s gives %j', (protocol, codes) => expect(codesOf(protocol)).toEqual(codes))
})
