import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { sized } from '../../support/effort.js'

async function detection(protocol, fault) {
  const { scenario } = loadScenario(
    `version: 1
name: half
horizon: 2m
nodes: { db: { count: 3 }, other: { count: 3 } }
services: { store: { on: db, protocol: { ${protocol} } } }
faults: [{ at: 10s, for: 2m, ${fault}-leader: store }]`,
    'half.yaml',
  )
  const { services } = await runStudy(scenario, { trials: sized(3, 60), workers: 1, file: 'half.yaml' })
  return services[0].failoverSteps.steps[0]
}

const cases = [
  ['redis-sentinel: { sentinels: other, down-after: Xms }', 'kill', 1000],
  ['redis-sentinel: { sentinels: other, down-after: Xms }', 'crash', 1000],
  ['consul: { raft_multiplier: X }', 'crash', 4],
  ['etcd: { election-timeout: Xs }', 'crash', 4],
  ['patroni: { store: other, ttl: Xs }', 'crash', 60],
  ['zookeeper: { syncLimit: X }', 'crash', 4],
]

it.each(cases.slice(0, sized(1, 6)))(
  'half of X in %s gains what was estimated, after a %s',
  async (protocol, fault, value) => {
    const [slow, fast] = await Promise.all([value, value / 2].map(x => detection(protocol.replace('X', x), fault)))
    expect(Math.abs(slow.owner.halving.gain / (slow.lengths.mean - fast.lengths.mean) - 1)).toBeLessThan(0.1)
  },
)
