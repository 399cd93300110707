import { describe, expect, it } from 'vitest'
import { helpOf } from '../../src/base/diagnostics/index.js'
import { isDefault, loadScenario, ownersOf, scenarioDigest } from '../../src/scenario/index.js'

const file = ({ node = 'mtbf: 60d, mttr: 1h', service = '', top = '' }) => `version: 1
name: x
horizon: 1y
nodes: { n: { count: 3, ${node} } }
services: { s: { on: n, ${service} } }
${top}
`
const load = (parts, options = {}) => loadScenario(file(parts), 'x.yaml', options)
const errorsOf = (parts, options = {}) => load(parts, options).problems.filter(({ severity }) => severity === 'error')
const fixOf = ({ suggestion }) => suggestion?.edits[0]?.replacement ?? null

describe('a mistake is one error, and one click never writes a guess', () => {
  it.each([
    [{ node: 'mtbf: 60, mttr: 1h' }, null, /`d`/],
    [{ node: 'mtbf: 50000, mttr: 1h' }, null, /`h`/],
    [{ node: 'mtbf: 60d, mttr: 1h, boot: 0' }, '0s', /`0s`/],
    [{ node: 'mtfb: 60d, mttr: 1h' }, 'mtbf', /`mtbf`/],
    [{ node: 'mtfb: 60, mttr: 1h' }, null, /`mtbf` takes/],
    [{ service: 'protocol: { raft: { heartbeat: 150 } }' }, null, /`ms`/],
    [{ service: 'replica: { lag: 1s }, standby: {}' }, null, /lists the keys/],
    [{ service: 'standby: true' }, null, /for example, `standby: \{ promotion: 30s \}`/],
    [{ service: 'standby: 1m' }, 'standby: { promotion: 1m }', /promotion/],
    [{ service: 'etcd: {}' }, 'protocol: { etcd: {} }', /`protocol/],
    [{ top: 'faults: { dies: { at: 2m, kill: n-1 } }' }, null, /`crash`/],
    [{ top: 'kubernetes: { etcd: { on: n } }' }, null, /`control-plane`/],
    [{ top: 'workload: { users: { to: s, arrivals: 200 } }' }, null, /`\/s`, `\/m`/],
  ])('%j', (parts, fix, help) => {
    const errors = errorsOf(parts)
    expect(errors.map(fixOf)).toEqual([fix])
    expect(helpOf(errors[0]).join()).toMatch(help)
  })

  it('also in a file that is extended', () => {
    const fixes = ['mtfb: 60d', 'mtfb: soon'].map(entry => {
      const readFile = () => ({ file: 'base.yaml', text: `nodes: { m: { ${entry}, mttr: 1h } }` })
      return errorsOf({ top: 'extends: base.yaml' }, { readFile }).map(fixOf)
    })
    expect(fixes).toEqual([['mtbf'], [null]])
  })

  it('and each of many typos keeps its correction', () => {
    const zones = Array.from({ length: 30 }, (_, z) => `z${z}: { mtfb: 1y, mttr: 1h }`)
    expect(errorsOf({ top: `zones: { ${zones.join(', ')} }` }).map(fixOf)).toEqual(zones.map(() => 'mtbf'))
  })
})

describe("a setting in the words of the product's own file", () => {
  const pods = keys => ({ top: `kubernetes: { deployments: { api: { on: n, ${keys} } } }` })
  const preset = keys => ({ service: `protocol: { ${keys} }` })

  it.each([
    [preset, 'redis-sentinel: { down-after-milliseconds: 5000 }', 'redis-sentinel: { down-after: 5s }'],
    [preset, 'redis-sentinel: { failover-timeout: 60000 }', 'redis-sentinel: { failover-timeout: 1m }'],
    [preset, 'redis-sentinel: { min-replicas-max-lag: 5 }', 'redis-sentinel: { min-replicas-max-lag: 5s }'],
    [preset, 'etcd: { election-timeout: 2500 }', 'etcd: { election-timeout: 2500ms }'],
    [preset, 'patroni: { ttl: 40, loop_wait: 5 }', 'patroni: { ttl: 40s, loop_wait: 5s }'],
    [preset, 'keepalived: { version: 3, advert_int: 0.5 }', 'keepalived: { version: 3, advert_int: 500ms }'],
    [preset, 'zookeeper: { tickTime: 500 }', 'zookeeper: { tickTime: 500ms }'],
    [preset, 'kubernetes-lease: { leaseDuration: 20s }', 'kubernetes-lease: { lease-duration: 20s }'],
    [preset, 'cassandra: { max_hint_window_in_ms: 60000 }', 'cassandra: { max_hint_window: 1m }'],
    [pods, 'tolerationSeconds: 30', 'toleration: 30s'],
    [
      pods,
      'readinessProbe: { periodSeconds: 5, failureThreshold: 2 }',
      'readiness-probe: { period: 5s, failure-threshold: 2 }',
    ],
  ])('%#: means the same', (partsOf, own, ours) => {
    expect(errorsOf(partsOf(own)).map(helpOf)).toEqual([])
    expect(scenarioDigest(load(partsOf(own)).scenario)).toBe(scenarioDigest(load(partsOf(ours)).scenario))
  })

  it('lends its unit to no other key', () => {
    expect(errorsOf(preset('redis-sentinel: { down-after: 5 }')).map(({ code }) => code)).toEqual(['S105'])
  })

  it('is the one that advice edits', () => {
    const path = ['kubernetes', 'deployments', 'api', 'toleration']
    const { draft } = load(pods('tolerationSeconds: 300')).draft.withEdits([{ path, value: '30s' }])
    expect(draft.edits).toEqual([{ path: [...path.slice(0, -1), 'tolerationSeconds'], value: '30s' }])
  })
})

it.each([
  ['keepalived', true],
  ['{ keepalived: { advert_int: 1s } }', false],
  ['{ redis-sentinel: { down-after-milliseconds: 30000 } }', false],
  ['{ redis-sentinel: { failover-timeout: 3m } }', true],
])('the timeout of `%s` is a default: %s', (protocol, expected) => {
  const { scenario } = load({ service: `protocol: ${protocol}` })
  const [service] = scenario.services
  expect(isDefault(scenario, service, ownersOf(service).detect)).toBe(expected)
})
