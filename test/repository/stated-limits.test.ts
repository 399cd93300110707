import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { ROOT } from '../support/sources.js'

// What the manual says is refused or warned of. Each row has words of the page, the code, and a scenario that earns it.

const nodes = (keys = '', count = 3) =>
  `nodes: { db: { count: ${count}, mtbf: 1h, mttr: 1m, ${keys} }, web: { count: 3 } }\n`
const service = (keys = '', ofNodes = '', count = 3) => `${nodes(ofNodes, count)}services: { s: { on: db, ${keys} } }\n`
const preset = text => service(`protocol: { ${text} }`)
const nested = keys =>
  `${nodes('effect: erase')}services: { s: { of: [a, b], ${keys} }, a: { on: db }, b: { on: web } }\n`
const calling = (keys, more = '') => `${nodes()}services: { s: { on: db, ${keys} }, t: { on: web, ${more} } }\n`
const users = (keys = '') =>
  `workload: { u: { to: s, ${keys.includes('arrivals') ? '' : 'arrivals: 5/s,'} ${keys} } }\n`
const sampled = keys => `${users(keys)}traffic: sampled\n`
const fault = keys => `${service()}faults: { f: { ${keys} } }\n`
const weight = (policy, value) =>
  `${service(`balancer: { policy: ${policy} }`)}${users()}operations: [{ at: 1m, service: s, weight: { db-1: ${value} } }]`
const pods = (keys, ofService = '') => `nodes: { w: { count: 3 } }
kubernetes: { deployments: { app: { on: w, ${keys} } } }
services: { s: { on: app, ${ofService} } }\n`
const WARNED = 'warning: { share: 90%, lead: 10m }'
const STORM = 'arrivals: 150/s, service: 10ms, timeout: 50ms, retries: 5'

const STATED = {
  'model/nodes.md': [
    ['`2/m` is an error', 'S106', 'nodes: { a: { mtbf: 2/m, mttr: 1h } }\nservices: { s: { on: a } }'],
    ['also needs `mttr`', 'S102', 'nodes: { a: { availability: 99.9% } }\nservices: { s: { on: a } }'],
  ],
  'model/services.md': [['cannot contain, depend on', 'S227', nested('').replace('on: db', 'on: db, depends-on: s')]],
  'model/failover.md': [
    ['Only `order` allows', 'S296', service('standby: { elect: newest, failback: true }')],
    ['`phi` is not supported', 'S229', nested('standby: { detector: { phi: { threshold: 8 } } }')],
    ['other protocols, shards, pods', 'S356', service('protocol: zab', WARNED)],
  ],
  'model/releases.md': [['percent sign is required', 'S106', fault('mtbf: 9d, for: 1h, crash: db, hits: 0.2')]],
  'model/faults.md': [
    ['takes no `for`', 'S110', fault('at: 1m, for: 1m, clock-step: { node: db-1, by: 1s }')],
    ['Named time zones', 'S106', fault('mtbf: 9d, for: 1h, crash: db, hours: Mon-Fri 09:00-17:00 Europe/Berlin')],
  ],
  'model/replication.md': [
    ['takes no `balancer`', 'S110', service('standby: {}, replication: {}, balancer: { policy: random }') + users()],
  ],
  'model/durability.md': [
    [
      'not supported with `placement: random`',
      'S170',
      service('shards: 5, replicas: 2', 'effect: erase, unreadable: 8%'),
    ],
    ['cannot be combined with `protocol`', 'S234', service('shards: 5, replicas: 2, protocol: raft')],
    ['`standby` or pods', 'S234', pods('replicas: 3', 'shards: 3, replicas: 2')],
    ['have no durability', 'S209', `${nested('')}expect: ["durability(s) >= 99%"]`],
  ],
  'model/requests.md': [
    ['closed loops', 'S230', service() + sampled('arrivals: { clients: { count: 5 } }')],
    ['more than 10 minutes', 'S230', service() + sampled('retries: 2, back-off: 20m')],
    ['keep the service overloaded', 'S230', service() + sampled(`${STORM}, back-off: 10ms`)],
    ['the metric `imbalance`', 'S230', `${service() + sampled()}expect: ["imbalance(s) <= 2"]`],
    ['`nearest` is not supported', 'S235', service('replication: {}, balancer: { policy: nearest }') + users()],
    ['and the only policy', 'S226', nested('balancer: { policy: random }') + users()],
    ['`prefer` is not supported', 'S110', service('protocol: { raft: { prefer: db } }', WARNED)],
  ],
  'model/calls.md': [
    ['`hedge` is not supported', 'S235', service('standby: {}') + users('hedge: 30ms')],
    ['in a cycle', 'S223', calling('calls: [t]', 'calls: [s]') + users()],
  ],
  'model/balancers.md': [
    ['| not supported |', 'S222', weight('jump', 5)],
    ['0 or the configured weight', 'S222', weight('{ haproxy: { balance: static-rr } }', 5)],
    ['up to 256', 'S222', weight('haproxy', 257)],
    ['together with `hedge`', 'S267', service('') + users('connections: 4, hedge: 30ms')],
    ['policies that need the responses', 'S268', service('balancer: ewma') + users('connections: 4')],
  ],
  'systems/README.md': [
    ['takes no `balancer`', 'S110', service('protocol: kafka, balancer: { policy: random }') + users()],
    ['can make `calls`', 'S224', calling('protocol: etcd, calls: [t]') + users()],
    ['outside the recorded range', 'S330', preset('etcd: { election-timeout: 40s, heartbeat-interval: 4s }')],
    ['would change or refuse', 'S260', preset('consul-lock: { release: 1.19, store: web, ttl: 2s }')],
    ['would change or refuse', 'S265', preset('patroni: { release: 2.1, store: web, failsafe_mode: true }')],
    ['before the known ones', 'S264', preset('patroni: { release: 1.6, store: web }')],
    ['the last known one applies', 'S336', preset('patroni: { release: 9.0, store: web }')],
    ['Without `release`', 'S335', preset('etcd: {}')],
  ],
  'systems/postgresql.md': [
    ['must not exceed `ttl`', 'S331', preset('patroni: { store: web, ttl: 20s }')],
    ['It assumes 1 KiB', 'S390', service('protocol: { patroni: { store: web } }, replication: { writes: 100/s }')],
  ],
  'systems/redis.md': [
    ['all must then vote', 'S333', preset('redis-sentinel: { sentinels: web, quorum: 2, gone: 1 }')],
  ],
  'systems/kafka-cassandra.md': [
    ['acknowledge alone', 'S370', preset('kafka: { acks: all }')],
    ['then changes nothing', 'S389', preset('kafka: { acks: 1, min.insync.replicas: 2 }')],
    ['`acks: 0` is not supported', 'S106', preset('kafka: { acks: 0 }')],
    ['takes no `shards`', 'S234', service('protocol: kafka, shards: 4')],
    ['such reads gets a warning', 'S371', preset('cassandra: {}') + users('reads: 50%')],
    ['the service needs [`shards`]', 'S177', preset('cassandra: { replication_factor: 2 }')],
  ],
  'systems/kubernetes.md': [
    ['must run on a StatefulSet', 'S252', pods('replicas: 3', 'protocol: raft')],
    ['before it ever serves', 'S325', pods('start: 5m, startup-probe: {}')],
    ['S328', 'S328', `${pods('replicas: 3')}faults: { f: { at: 1m, for: 1m, bad-release: app } }`],
  ],
  'protocols/paxos.md': [
    ['Other quorums are an error', 'S218', preset('multi-paxos: { quorums: { elect: 1, commit: 2 } }')],
    ['must be a majority of all', 'S220', preset('multi-paxos: { quorums: { witnesses: [db-2, db-3] } }')],
  ],
  'protocols/raft.md': [
    [
      'S310',
      'S310',
      `${preset('raft: { ways: etcd, reads: lease, check-quorum: true }')}faults: { f: { at: 1m, for: 5s, pause: db-1 } }`,
    ],
  ],
  'limits.md': [
    [
      'not supported with `mttr: never`',
      'S239',
      'start: steady\nnodes: { a: { mtbf: 1y, mttr: never } }\nservices: { s: { on: a } }',
    ],
    ['over 2% of the horizon', 'S254', `start: steady\n${service('standby: {}', WARNED)}`],
    ['`protocol` or `standby` | 31', 'S207', service('protocol: raft', '', 32)],
    ['`replication` | 31', 'S149', service('replication: {}', '', 32)],
    ['a set of pods | 500', 'S107', pods('replicas: 501')],
    ['at all levels | 100,000', 'S225', calling('calls: [{ to: t, count: 1000, retries: 100 }]') + users()],
    ['workload or call | 100', 'S107', service() + users('retries: 101')],
    ['in a trial | 1,000,000', 'S246', fault('at: 0s, every: 1ms, for: 1us, crash: db')],
  ],
}

describe.each(Object.entries(STATED))('docs/%s', (page, rows) => {
  const text = readFileSync(join(ROOT, 'docs', page), 'utf8').replace(/\s+/g, ' ')

  it.each(rows)('says "%s", and the code is %s', (words, code, scenario) => {
    expect(text.includes(words)).toBe(true)
    const { problems } = loadScenario(`version: 1\nname: a\nhorizon: 1h\n${scenario}`, 'a.yaml')
    expect(problems.map(problem => problem.code)).toContain(code)
  })
})
