import { expect } from 'vitest'
import { SeedTree } from '../../../../src/base/random/index.js'
import { loadScenario } from '../../../../src/scenario/index.js'
import { compileWithMessages, runTrial } from '../../../../src/simulate/cluster/index.js'
import { costly } from '../../../support/costly.js'
import { sized } from '../../../support/effort.js'

/** With constant latencies no heartbeat takes a draw. So skipping must not move any outage at all. */
function randomStandby(seed: number): string {
  const random = new SeedTree('standbys').stream(String(seed))
  const one = (...choices: string[]) => choices[random.below(choices.length)]
  const keys = (...all: string[]) => all.filter(Boolean).join(', ')
  const replication = one('', '', 'acks: 1, lag: 2s', 'acks: 2', 'acks: 2, fall-back: 40s')
  const standby = keys(
    `heartbeat: 2s, detector: ${one('{ timeout: 9s }', '{ timeout: 1m }', '{ missed: 4 }')}`,
    one('', 'promotion: 25s', 'promotion: 1m..4m'),
    one('', 'resync: 3m'),
    one('', '', 'stale: refuse'),
    replication === '' ? one('', 'failback: true', 'elect: oldest', 'elect: random') : one('', 'failback: true'),
    one('', '', 'fails: 40%, manual: 2m..6m'),
  )
  const node = keys(
    `count: ${one('2', '3')}, mtbf: 40m, mttr: 6m`,
    one('', 'boot: 30s'),
    one('', 'disk: { sync: { constant: 300ms } }'),
    one('', '', 'crew: ops'),
    one('', '', 'warning: { share: 60%, lead: 2m, false-every: 1h }'),
  )
  const fault = one('', 'pause: db-1', 'partition: [[db-1], [db-2]]', 'one-way: { from: db-1, to: db-2 }')
  return `version: 1
name: Standby ${seed}
horizon: 2h
network: { default: { latency: { constant: ${one('1ms', '400ms', '900ms')} } } }
${node.includes('crew') ? 'crews: { ops: { count: 1, response: 2m } }' : ''}
nodes: { db: { ${node} } }
services: { s: { on: db, ${keys(`standby: { ${standby} }`, replication && `replication: { ${replication}, writes: 1/s }`)} } }
${fault && `faults: { f: { mtbf: 30m, for: 10s..3m, ${fault} } }`}`
}

costly.each(Array.from({ length: sized(25, 600) }, (_, seed) => seed))(
  'standby %i has the outages and lost writes of full simulation',
  seed => {
    const text = randomStandby(seed)
    const { scenario, problems } = loadScenario(text, 'standby.yaml')
    expect(scenario, JSON.stringify(problems)).not.toBeNull()
    const [full, leap] = (['full', 'leap'] as const).map(fidelity =>
      runTrial(compileWithMessages({ ...scenario, fidelity }), 'a', 1),
    )
    expect(leap.services, text).toEqual(full.services)
    expect(leap.events, text).toBeLessThan(0.5 * full.events)
  },
)
