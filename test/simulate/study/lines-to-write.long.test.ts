import { describe, expect, it } from 'vitest'
import { loadScenario, sampledTraffic } from '../../../src/scenario/index.js'
import { largerSample } from '../../../src/simulate/study/verdicts/larger-sample.js'
import { folder } from '../../support/comparing.js'
import { afterLines } from '../../support/printed-lines.js'

const fileOf = text =>
  `version: 1\nname: x\n${/^horizon/m.test(text) ? '' : 'horizon: 1y\n'}${/^trials/m.test(text) ? '' : 'trials: 3\n'}${text}\n`
const quiet = async (command, files) => {
  const { out, err, code } = await folder(files).nines(`${command} a.yaml -q`)
  return { line: out.replace(/\s+/g, ' '), err, code }
}

const nodes = (count = 2, keys = 'mtbf: 30d, mttr: 1h') => `nodes: { n: { count: ${count}, ${keys} } }`
const service = (keys, share = '99.9999%') =>
  `services: { s: { on: n, ${keys} } }\nexpect:\n  - availability(s) >= ${share}`
const pair = (keys, share = '99.997%') => `${nodes()}\n${service(keys, share)}`
const often = effect => `faults: { f: { mtbf: 2d, for: 6h, ${effect} } }`
const steady = (count, keys, more) => `${nodes(count, 'mtbf: 900d, mttr: 1m')}\n${service(keys, '99%')}\n${more}`
const two = (s, db, more = '', ofDb = 'count: 1, mtbf: 9d, mttr: 9h') =>
  `nodes: { n: { count: 2, mtbf: 90d, mttr: 1m }, m: { ${ofDb} } }
services: { s: { on: n, ${s} }, db: { on: m, ${db} } }\nexpect: [availability(s) >= 99.9%]\n${more}`
const users = (keys = 'service: 5ms') => `workload: { u: { to: s, arrivals: 20/s, ${keys} } }`
const requests = (parts, target = 'request-availability(u) >= 95%') => `horizon: 1m\n${parts}\nexpect: ["${target}"]`
const pods = (kind, keys, more = '') => `zones: { a: { mtbf: 30d, mttr: 9h }, b: { mtbf: 30d, mttr: 9h } }
nodes: { k: { count: 4, spread: zones, boot: 0s } }\nkubernetes: { ${more} ${kind}: { p: { on: k, ${keys} } } }
services: { s: { on: p } }\nexpect: [availability(s) >= 99%]`
const RAFT = 'protocol: { raft: { members: [n-1, n-2, n-3] } }'
const STORE = 'protocol: { kafka: { min.insync.replicas: 2, release: "4.1" } }'

// biome-ignore format: a table
const DOUBTS = [
  ['states no `promotion`', 'solve', pair('standby: { detector: { timeout: 5s } }')],
  ['a failover of s takes no time', 'solve', pair('stateful: true, needs: any')],
  ['any election in s takes no time', 'solve', `${nodes(3, 'mtbf: 9d, mttr: 1m')}\n${service('stateful: true, needs: majority')}`],
  ['any election in s takes no time', 'solve', `${nodes(6, 'mtbf: 9d, mttr: 1m')}\n${service('shards: 4, replicas: 3, needs: majority')}`],
  ['MySQL has no failover', 'solve', pair('protocol: mysql', '99.99%')],
  ['states no `boot`', 'solve', `zones: { a: { mtbf: 1d, mttr: 1s } }\n${nodes(1, 'in: a')}\n${service('needs: any', '99.99%')}`],
  ['states no `start`', 'run', `horizon: 1d\n${nodes(1, 'process: { supervisor: systemd }')}\n${service('needs: any', '99.9%')}\nfaults: { f: { mtbf: 1h, kill-process: n } }`],
  ['which has no `mtbf`', 'solve', two('depends-on: db', 'needs: any', '', 'count: 1').replace('99.9%', '99.999%')],
  ['states no `mttr`', 'solve', 'services: { s: { availability: 99.9% } }\nexpect: [mean-outage(s) <= 1h]'],
  ['states no `volume`', 'run', pods('stateful-sets', 'replicas: 1, start: 0s', 'delete-lost-node: 5m,')],
  ['states no `access`', 'run', `trials: 50\nhorizon: 60d\n${pods('deployments', 'replicas: 1, start: 0s, volume: zonal').replace('count: 4,', 'count: 4, mtbf: 3d, mttr: { constant: 1h },').replaceAll('mtbf: 30d, mttr: 9h', '').replace('99%', '99.8%')}`],
  ['counts as a spare', 'solve', pair('balancer: { policy: { nginx: { servers: { n-2: { down: true } } } } }', '99.99%')],
  ['under `not-modelled`', 'solve', steady(2, 'needs: any', 'not-modelled: { s: [one host] }')],
  ['slows s down', 'solve', steady(2, 'needs: any', often('slow: n, factor: 9'))],
  ['strikes the links from the clients', 'solve', steady(2, 'needs: any', often('delay: { from: clients, to: n, by: 2s }'))],
  ['strikes the links among the members', 'solve', steady(3, 'needs: 2', often('partition: [n-1, n-2, n-3]'))],
  ['strikes the links among the members', 'solve', steady(3, 'needs: majority', often('loss: { between: [n-1, n-2], probability: 90% }'))],
  ['strikes the links among the replicas', 'solve', steady(3, 'replication: { lag: 1ms, acks: 2 }', often('loss: { between: [n-1, n-2], probability: 90% }'))],
  ['strikes the links from s to db', 'solve', two('depends-on: db', 'needs: any', often('loss: { between: [n, m], probability: 90% }'), 'mtbf: 9y, mttr: 1m')],
  ['acts only on the requests', 'solve', steady(2, 'needs: any', `${users()}\n${often('slow: n, factor: 9')}`)],
  ['only the cache misses', 'solve', two('cache: { entries: 9 }, calls: [db]', 'needs: any')],
  ['needs answers from 2', 'solve', two('calls: [{ to: db, each: true, needs: 2 }]', 'needs: any', '', 'count: 2, mtbf: 30d, mttr: 4h')],
  ['which needs s in turn', 'solve', two('calls: [db]', 'depends-on: s')],
  ['the call outlasts its caller', 'solve', two('concurrency: 9, calls: [{ to: db, optional: true }]', 'concurrency: 9', users())],
  ['the call outlasts its caller', 'solve', two('concurrency: 9, calls: [{ to: db, fallback: c }] }, c: { on: n', 'concurrency: 9', users())],
  ['take longer than they may', 'solve', steady(2, 'concurrency: 99', users('service: { exponential: 1s }'))],
  ['of its attempts with an error', 'solve', steady(2, 'errors: 5%', '')],
  ['gets more requests than', 'solve', steady(2, 'concurrency: 1', users('service: { constant: 500ms }'))],
  ['until the health check', 'solve', `${nodes(3, 'mtbf: 1h, mttr: 1m')}\n${service('balancer: { health-check: haproxy }', '99.9%')}`],
  ['until the health check', 'solve', `${nodes(2, 'mtbf: 1h, mttr: 1m')}\n${service('standby: { promotion: 0s, heartbeat: 10ms, detector: { timeout: 30ms } }, balancer: { health-check: haproxy }', '99.9%')}`],
  ['is in no zone', 'solve', `regions: { eu: { zones: { a: { mtbf: 1y, mttr: 1d } } } }\n${nodes(1, 'in: eu, mtbf: 1y, mttr: 1m')}\n${service('needs: any', '99.9%')}`],
  ['one erasure loses the data', 'solve', `${nodes(1, 'failures: { disk: { mtbf: 2y, mttr: 1h, effect: erase } }')}\n${service('needs: any', '99%')}`],
  ['while they are dormant', 'solve', `${nodes()}\nservices: { db: { on: n, standby: { dormancy: 0%, promotion: 1s } }, s: { on: n-2 } }\nexpect: [availability(s) >= 99.9%]`],
  ['nothing erases a node', 'solve', `nodes: { n: { count: 2 }, m: { mtbf: 1y, mttr: 1h, effect: erase } }\nservices: { s: { on: n, stateful: true }, t: { on: m } }\nexpect: [durability(s) >= 99%]`],
  ['does not model disk-stall', 'run', `horizon: 1d\n${nodes(3, 'boot: 0s')}\n${service(STORE, '99%')}\nfaults: { f: { at: 1h, for: { constant: 1h }, disk-stall: n-1 } }`],
  ['does not model one-way', 'run', steady(3, 'protocol: etcd', often('one-way: { from: n-1, to: n-2 }')).replace(/^/, 'horizon: 1h\n').replace('mtbf: 2d, for: 6h', 'at: 1m, for: 5m')],
  ['states no `lag`', 'solve', `${nodes()}\nservices: { s: { on: n, standby: { promotion: 1s }, replication: { writes: 9/s } } }\nexpect: [lost-writes(s) <= 9000]`],
  ['1KiB', 'run', `horizon: 60d\ntrials: 10\nnodes: { n: { count: 2, mtbf: 9d, mttr: 10m }, e: { count: 3 } }\n${service('protocol: { patroni: { store: e } }, replication: { writes: 300/s, lag: { constant: 3s } }', '99.99%')}`],
  ['copies its data in no time', 'run', `horizon: 2m\n${nodes(4, 'boot: 0s')}\n${service(`${RAFT}, replacement: { after: 5s }`, '90%')}\nfaults: { a: { at: 5s, for: 2h, crash: n-1 }, b: { at: 1m, for: 30s, crash: n-2 } }`],
  ['copies its data in no time', 'run', `horizon: 1m\n${nodes(5, 'boot: 0s')}\n${service(RAFT, '90%')}\noperations: { o: { at: 30s, service: s, members: [n-1, n-4, n-5] } }`],
  ['begins after the horizon', 'run', `horizon: 30d\n${steady(1, 'needs: any', 'operations: { o: { at: 40d, service: s, restart: { down: 9d } } }')}`],
  ['the horizon cuts off', 'run', `horizon: 30d\n${steady(1, 'needs: any', 'faults: { f: { at: 40d, for: 9d, crash: n } }')}`],
  ['states no latency', 'run', requests(`regions: { us: {}, eu: {} }\nnodes: { n: { in: eu } }\nservices: { s: { on: n, concurrency: 8 } }\n${users('in: us, service: { constant: 5ms }')}`, 'latency(u, p99) <= 80ms')],
  ['states no `drain`', 'run', requests(`nodes: { n: { count: 2 } }\nservices: { s: { on: n } }\n${users()}\noperations: { o: { at: 10s, service: s, restart: { down: 10s } } }`)],
  ['states no `dead-after`', 'run', requests(`nodes: { n: { count: 2 } }\nservices: { s: { on: n } }\n${users('service: 5ms, connections: 4')}\nfaults: { f: { at: 10s, for: 30s, pause: n-1 } }`, 'request-availability(u) >= 85%')],
  ['states no `connect-only`', 'run', requests(`nodes: { n: { count: 2 } }\nservices: { s: { on: n, queue: 100, balancer: { health-check: haproxy } } }\n${users()}\nfaults: { f: { at: 5s, for: 50s, hang-process: n-1 } }`, 'request-availability(u) >= 80%')],
  ['u states no `service`', 'run', requests(`nodes: { n: {} }\nservices: { s: { on: n } }\n${users('timeout: 5s')}`, 'latency(u, p99) <= 50ms')],
  ['s/db states no `service`', 'run', requests(`nodes: { n: {}, m: {} }\nservices: { s: { on: n, concurrency: 99, calls: [db] }, db: { on: m } }\n${users()}`, 'latency(u, p99) <= 100ms')],
  ['states no `keys`', 'run', requests(`nodes: { n: { count: 20 } }\nservices: { s: { on: n, concurrency: 1, queue: 5, balancer: rendezvous } }\n${users('service: { constant: 50ms }').replace('20/s', '160/s')}`, 'request-availability(u) >= 99%').replace('1m', '20s')],
  ['nothing waits for the crew', 'solve', `crews: { office: { hours: Mon 09:00-17:00 } }\n${nodes(1)}\n${service('needs: any', '99.5%')}`],
  ['can outlast its fall-back', 'solve', `${nodes()}\nservices: { s: { on: n, standby: { promotion: 1s }, replication: { writes: 9/s, acks: 2, fall-back: 1s, lag: 5s } } }\nexpect: [lost-writes(s) <= 9000]`],
  ['without a `fall-back`', 'solve', `${nodes(3)}\nservices: { s: { on: n, standby: { promotion: 1s }, replication: { writes: 9/s, acks: 2, min-acks: 1, lag: 1ms } } }\nexpect: [lost-writes(s) <= 0]`],
  ['a drain never ends', 'run', `horizon: 30d\ntrials: 100\nnodes: { k: { count: 2 } }\nkubernetes: { deployments: { p: { on: k, replicas: 1, start: 1m, disruption-budget: { min-available: 1 } } } }\nservices: { s: { on: p } }\noperations: { o: { at: 1d, drain-nodes: { nodes: k, down: 5d } } }\nexpect: [availability(s) >= 90%]`],
  ['only the cache misses', 'solve', two('cache: { entries: 9 }, calls: [db], depends-on: [{ a: 1% }, b] }, a: { on: n }, b: { on: n', 'needs: any')],
  ['still waited at the end', 'run', `horizon: 10s\nnodes: { n: {} }\nservices: { s: { on: n, concurrency: 1, queue: 9999 } }\n${users('service: 100ms, timeout: 30s')}\nexpect: [request-availability(u) >= 95%]`],
  ['twice as bad', 'solve', `values: { life: { placeholder: 60d } }\n${nodes(1, 'mtbf: $life, mttr: 1h')}\n${service('needs: any', '99.9%')}`],
]

describe('an inconclusive target names a line', () => {
  it.each(DOUBTS)('that ends its doubt: %s (%#)', async (doubt, command, text) => {
    const files = { 'a.yaml': fileOf(text) }
    const before = await quiet(command, files)
    expect([before.code, before.line], before.line || before.err).toEqual([3, expect.stringContaining(doubt)])
    const changed = afterLines(before.line, files, 'a.yaml')
    const after = await quiet(command, changed)
    expect(after.code, `${before.line}\n${after.err}`).not.toBe(2)
    expect(after.line, after.line).not.toContain(doubt)
    // No line leads to a second line for the same part.
    expect(after.line).not.toMatch(/states no `promotion`/)
  })

  it('that keeps the other dependencies of a list', async () => {
    const text = two(
      'cache: { entries: 9 }, calls: [db], depends-on: [{ a: 1% }, b] }, a: { on: n }, b: { on: n',
      'needs: any',
    )
    expect((await quiet('solve', { 'a.yaml': fileOf(text) })).line).toContain(
      '`depends-on: { a: 1%, b: hard, db: 10% }`',
    )
  })

  it.each(['', 'traffic: sampled', 'traffic: { sampled: { requests: 20000 } }'])(
    'for a larger sample, after %j',
    traffic => {
      const files = { 'a.yaml': fileOf(`${traffic}\n${steady(2, 'needs: any', users())}`) }
      const { scenario } = loadScenario(files['a.yaml'], 'a.yaml')
      const sampled = { traffic: sampledTraffic(scenario), ...scenario }
      const { traffic: larger } = loadScenario(
        afterLines(largerSample(sampled), files, 'a.yaml')['a.yaml'],
        'a.yaml',
      ).scenario
      expect([larger.precision, larger.requests]).toEqual([sampled.traffic.precision / 2, 4 * sampled.traffic.requests])
    },
  )

  it('in the base that has its place', async () => {
    const files = { 'base.yaml': fileOf(DOUBTS[0][2]), 'a.yaml': 'extends: base.yaml\nname: y\n' }
    const { line } = await quiet('solve', files)
    expect(line).toMatch(/write `promotion: 60s\.\.120s` under `services\.s\.standby` in base\.yaml/)
    expect(afterLines(line, files, 'a.yaml')['base.yaml']).toContain('promotion: 60s..120s')
  })

  it('which `print` does not write', async () => {
    for (const [doubt, command, text] of DOUBTS.filter(([doubt]) => /states no|twice|MySQL|1KiB/.test(doubt))) {
      const { out } = await folder({ 'a.yaml': fileOf(text) }).nines('print a.yaml')
      expect((await quiet(command, { 'a.yaml': out })).line).toContain(doubt)
    }
  })
})
