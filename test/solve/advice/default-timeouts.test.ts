import { expect, it } from 'vitest'
import { editedText, loadScenario, ownersOf } from '../../../src/scenario/index.js'
import { fasterFailover } from '../../../src/solve/advice/failover-settings.js'

it.each([
  ...[
    'raft',
    'multi-paxos',
    'vsr',
    'zab',
    'etcd',
    'consul',
    'zookeeper',
    'redis-sentinel',
    'mongodb',
    'mysql',
    'kafka',
  ].map(name => [name, '']),
  ...['consul-lock', 'etcd-lock', 'kubernetes-lease', 'patroni'].map(name => [name, 'store: aux']),
  ['redis-cluster', 'other-masters: aux'],
])('advice lowers the default timeout of %s in a form that the file accepts', (name, keys) => {
  const text = `version: 1\nname: x\nhorizon: 1d\nnodes: { db: { count: 3 }, aux: { count: 3 } }
services: { s: { on: db, protocol: { ${name}: { ${keys} } } } }\n`
  const { scenario, draft } = loadScenario(text, 'x.yaml')
  const [setting] = fasterFailover(scenario.services[0])
  const changed = loadScenario(editedText(text, draft.withEdits(setting.edits(draft)).draft.edits), 'x.yaml')
  expect(changed.problems.filter(({ severity }) => severity === 'error')).toEqual([])
  const [before, after] = [scenario, changed.scenario].map(({ services }) => ownersOf(services[0]).detect.value)
  expect(after).toBeLessThan(before)
})
