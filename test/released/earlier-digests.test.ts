import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { timeOnly } from '../../src/scenario/traffic/time-only.js'
import { digestsOfReleases } from '../../src/stored/index.js'

const nodes = 'nodes: { db: { count: 3 }, other: { count: 2 }, spare: { count: 3 } }'
const fileOf = (protocol: string, rest = '') =>
  `version: 1\nname: x\nhorizon: 1d\n${nodes}\nservices:\n  s: { on: db, protocol: { ${protocol} } }\n${rest}`
const scenarioOf = (protocol: string, rest = '') => loadScenario(fileOf(protocol, rest), 'x.yaml').scenario!
const earlier = scenario =>
  digestsOfReleases(scenario)
    .slice(-2)
    .map(digest => digest.slice(0, 16))

// Version 0.12.0 printed these: its own digest, and the one for version 0.7.0.
describe('the digests of earlier releases', () => {
  it.each([
    ['consul: { raft_multiplier: 2 }', '', ['0bec97f50bb973e2', '0bec97f50bb973e2']],
    ['consul-lock: { ttl: 10s, store: other }', '', ['3eab3ec12b24ae19', '3eab3ec12b24ae19']],
    ['consul-lock: {}', 'warmup: 450s', ['dea399d67aca0efd', 'dea399d67aca0efd']],
    ['consul-lock: {}', '  t: { on: spare, standby: { promotion: 330s } }', ['c6897b65b5140864', '6c66ff45cfc0193d']],
    ['redis-cluster: { other-masters: other, other-replicas: spare }', '', ['ec4fd24f722d952a', 'ec4fd24f722d952a']],
  ])('are found for %s %s', (protocol, rest, digests) => {
    expect(earlier(scenarioOf(protocol, rest))).toEqual(digests)
  })

  it('keep a warm-up that rests on health checks which are left out', () => {
    const rest = [
      '  web: { on: spare, balancer: { health-check: { heartbeat: 1s, detector: { timeout: 40s } } } }',
      'workload: { users: { to: web, arrivals: 1/s, service: 20ms } }',
    ].join('\n')
    expect(earlier(timeOnly(scenarioOf('consul-lock: {}', rest)))).toEqual(['ad699afcb99301d9', 'ad699afcb99301d9'])
  })

  it.each(['agents: 1000', 'serf-health: false', 'pre-vote: false'])('are not those of a file without %s', setting => {
    expect(earlier(scenarioOf(`consul-lock: { ${setting} }`))).not.toContain(earlier(scenarioOf('consul-lock: {}'))[0])
  })
})
