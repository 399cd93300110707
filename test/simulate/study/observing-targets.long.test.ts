import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { costly } from '../../support/costly.js'

const PROTOCOLS = {
  raft: 'raft: { election-timeout: 1s..2s, heartbeat: 250ms }',
  'multi-paxos': 'multi-paxos: { election-timeout: 1s..2s, heartbeat: 250ms }',
  zab: 'zab: {}',
  vsr: 'vsr: {}',
  etcd: 'etcd: {}',
  zookeeper: 'zookeeper: {}',
  consul: 'consul: {}',
  'redis-sentinel': 'redis-sentinel: { sentinels: other, down-after: 5s }',
  patroni: 'patroni: { store: other }',
}

const FAULTS = `
  lost: { at: 10s, for: 40s, crash-leader: store }
  cut: { at: 60s, for: 15s, partition: [[db-1], [db-2, db-3, other]] }
  paused: { at: 85s, for: 4s, pause: db-2, meant: true }
  stuck: { at: 95s, for: 5s, disk-stall: [db-2, db-3] }`

function studyOf({ protocol, service = '', workload = 'workload: { users: { to: store, arrivals: 2/s } }', ...more }) {
  const { faults = FAULTS, targets = [] } = more
  const text = `version: 1
name: targets
horizon: 2m
trials: 2
nodes: { db: { count: 3, disk: { sync: 2ms } }, other: { count: 3 } }
services: { store: { on: db, protocol: { ${protocol} }${service} } }
${workload}
faults: ${faults}
expect: ${JSON.stringify(targets)}`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return runStudy(scenario, { workers: 1, file: 'x.yaml' })
}

function figuresOf({ services: [store], workloads }) {
  const requests = workloads.map(({ requests, failed, latency }) => [requests, failed, latency?.p50, latency?.max])
  return { downtime: store.downtime, outages: store.outages.count, requests }
}

describe('a target on data', () => {
  costly.each(Object.entries(PROTOCOLS))('changes no figure of %s', async (_, protocol) => {
    const targets = ['lost-writes(store) <= 0', 'availability(store, reads) >= 90%']
    for (const workload of [undefined, '']) {
      const plain = figuresOf(await studyOf({ protocol, workload }))
      expect(plain.downtime).toBeGreaterThan(0)
      expect(figuresOf(await studyOf({ protocol, workload, targets }))).toEqual(plain)
    }
  })

  const workload = 'workload: { users: { to: store, arrivals: 2/s, reads: 50% } }'
  const crash = '{ lost: { at: 10s, for: 40s, crash-leader: store } }'
  const block = ', replication: { acks: majority, lag: 0s }'

  it.each([
    ['raft: { reads: index }', '', FAULTS, 'pass', /./],
    ['raft: { reads: lease }', '', crash, 'pass', /./],
    ['raft: { reads: lease }', '', FAULTS, 'unknown', /under its lease/],
    ['raft: { reads: lease }', block, FAULTS, 'unknown', /under its lease/],
    ['vsr: { reads: lease }', '', FAULTS, 'unknown', /under its lease/],
    ['zab: { reads: sync }', '', crash, 'pass', /./],
    ['zookeeper: {}', '', crash, 'unknown', /its own copy/],
  ])(
    'on stale reads of %s%s is decided only if the model sees them',
    async (protocol, service, faults, verdict, why) => {
      const targets = ['stale-reads(users) <= 0%']
      const [target] = (await studyOf({ protocol, service, workload, faults, targets })).expectations
      expect(target.verdict).toBe(verdict)
      if (verdict === 'unknown') expect(target.why).toMatch(why)
    },
  )
})
