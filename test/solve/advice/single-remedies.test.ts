import { expect, it } from 'vitest'
import { blamesOf } from '../../../src/app/library/advice/blames.js'
import { overAnotherDomain } from '../../../src/solve/advice/another-domain.js'
import { fasterFailover } from '../../../src/solve/advice/failover-settings.js'
import { failureSettings } from '../../../src/solve/advice/failure-settings.js'
import { failingOverFaster } from '../../../src/solve/advice/instructions.js'
import { moreMembers } from '../../../src/solve/advice/more-members.js'
import { podSettings } from '../../../src/solve/advice/pod-settings.js'
import { productSettingsOf } from '../../../src/solve/advice/product-settings.js'
import { remediesFor } from '../../../src/solve/advice/remedies.js'
import { Model } from '../../../src/solve/model/index.js'
import { fileOf } from '../../support/durability.js'
import { load, servicesOf } from './taking-advice.js'

const loaded = (service, node = '', rest = '') =>
  load(
    fileOf(`nodes: { n: { count: 3, mtbf: 30d, mttr: 1h${node} } }\nservices: { s: { on: n, ${service} } }\n${rest}`),
  )

it.each([
  ['10s', '1m', ['detector: { timeout: 5s }', 'promotion: 30s']],
  ['5s', '1h', ['promotion: 30m']],
])('a timeout of %s and a promotion of %s are halved where that matters', (timeout, promotion, edits) => {
  const { scenario, draft } = loaded(`standby: { detector: { timeout: ${timeout} }, promotion: ${promotion} }`)
  const [setting] = fasterFailover(scenario.services[0])
  expect(setting.edits(draft).map(({ path, value }) => `${path.at(-1)}: ${value}`)).toEqual(edits)
})

it('a manual failover is named only where there is one', () => {
  expect(failingOverFaster('db', 20e6, 0.5)).toBe('Cut the failover of db (10s instead of 20s)')
  expect(failingOverFaster('db', 20e6, 0.5, 600e6)).toMatch(/, manual 5m instead of 10m\)$/)
})

it('a service without a target is told to roll a release back, like one that misses its target', () => {
  const release = 'faults: { release: { mtbf: 7d, for: 1h, errors: { service: s, share: 50% } } }'
  const [{ changes }] = servicesOf(load(fileOf(`services: { s: {} }\n${release}`)))
  expect(changes.map(({ instruction }) => instruction)).toContain('Roll release back in 30m instead of 1h')
})

it.each([false, true])('Patroni with synchronous_mode: %s is told to wait only if it does not', waits => {
  const { scenario, draft } = loaded(`protocol: { patroni: { synchronous_mode: ${waits} } }, replication: { lag: 1s }`)
  expect(productSettingsOf(scenario.services[0], draft)).toHaveLength(waits ? 0 : 1)
})

it('a wait for one crew and one stock gets its changes', () => {
  const rest = 'crews: { ops: { response: 8h } }'
  const [{ changes }] = servicesOf(loaded('needs: all', ', crew: ops, spares: { count: 1, restock: 1d }', rest))
  expect(changes.flatMap(({ names }) => names)).toContain('ops')
})

it('a fault is charged with the failovers between regions that it starts', () => {
  const causes = [
    { id: 'task', label: 'task', downtime: 10, failovers: [{ service: 'site', downtime: 8, outages: 1 }] },
  ]
  const blamed = of => blamesOf({ causes, downtime: 10 }, 0.01, { services: [{ id: 'site', of }] })
  expect(blamed([1, 2]).at(-1)).toMatchObject({ ids: ['task'], unavailability: 0.002, inFailovers: 0.008 })
  expect(blamed(undefined).at(-1)).toMatchObject({ ids: ['task'], inFailovers: 0 })
})

it.each([
  ['stateful-sets', true],
  ['deployments', false],
])('whether a single pod with data gets a standby in %s', (kind, getsStandby) => {
  const { scenario } = load(
    fileOf(`nodes: { n: { count: 3, mtbf: 30d, mttr: 1h } }
kubernetes: { ${kind}: { db: { on: n, replicas: 1 } } }
services: { s: { on: db, stateful: true } }`),
  )
  expect(podSettings(scenario, scenario.services[0]).some(({ kind }) => kind === 'members')).toBe(getsStandby)
})

it('a failover is cut no further than the least ttl of Consul allows', () => {
  const [{ changes }] = servicesOf(
    load(
      fileOf(`nodes: { n: { count: 3, mtbf: 30d, mttr: 10m }, aux: { count: 3 } }
services: { s: { on: n, protocol: { consul-lock: { store: aux, ttl: 14s, serf-health: false, lock-delay: 0s, promotion: 1ms } } } }`),
    ),
  )
  // 10 s are 71% of the ttl.
  expect(changes.map(({ what }) => what).join()).toMatch(/failover in 7\d% of the time/)
})

it('a rollout gets remedies for its own pods, among services with other pods and without any', () => {
  const { scenario, draft } = load(
    fileOf(`nodes: { n: { count: 3 } }
kubernetes: { deployments: { web: { on: n, replicas: 2, strategy: recreate }, api: { on: n, replicas: 2, strategy: recreate } } }
services: { s: { on: web, depends-on: [t, u] }, t: { on: api }, u: { on: n } }
operations: { update: { at: 30s, rollout: web } }`),
  )
  const design = { scenario, draft, model: new Model(scenario), s: 0, allowed: 0.001, excess: 0.5 }
  const cause = { ids: ['operations/update'], operation: { kind: 'rollout', of: 'web' }, unavailability: 0.002 }
  const advised = remediesFor(design, [cause]).flatMap(remedy => remedy.changes().map(one => one.instruction))
  expect(advised.filter(text => text.includes('rolling update'))).toEqual([expect.stringContaining('Give web')])
})

it.each([
  ['a', 1],
  ['[a, b]', undefined],
])('members that are added to %s are summed into one step only within one group', (on, added) => {
  const nodes = 'nodes: { a: { count: 2, mtbf: 30d, mttr: 1h }, b: { count: 2, mtbf: 30d, mttr: 1h } }'
  const { scenario, draft } = load(fileOf(`${nodes}\nservices: { s: { on: ${on} } }`))
  expect(moreMembers(draft, new Model(scenario), 0).map(change => change.added)).toEqual([added])
})

it('members move to an empty zone of their own region, and to none of another', () => {
  const zone = '{ mtbf: 1y, mttr: 2h }'
  const { scenario, draft } = load(
    fileOf(`regions: { far: { zones: { x: ${zone} } }, near: { zones: { a: ${zone}, b: ${zone} } } }
nodes: { n: { count: 2, in: near/a } }
services: { s: { on: n } }`),
  )
  expect(overAnotherDomain(draft, scenario, 0).map(one => one.instruction)).toEqual(['Put n-2 in zone near/b'])
})

it('a fault that waits to be detected is told to be detected sooner', () => {
  const fault = 'faults: { bug: { mtbf: 30d, crash: n, repair: { detect: 1h, repair: 10m } } }'
  const { faults } = loaded('', '', fault).scenario
  const settings = failureSettings({ of: 'fault', family: 'bug', written: faults }, false, 0)
  expect(settings.map(({ instruction }) => instruction)).toContain('Detect bug in 30m instead of 1h')
})
