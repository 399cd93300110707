import { describe, expect, it } from 'vitest'
import { compile, divisionToReplay } from '../../../src/simulate/cluster/index.js'
import { divisionOf } from '../../../src/simulate/cluster/replay/subsystems.js'
import { scenarioOf } from '../../support/durability.js'
import { replayedAndSimulated } from '../../support/replays.js'

/** Shares, operations, maintenance, a crew, a standby between services and replicated data, on four subsystems. */
const SYSTEM = `horizon: 60d
zones: { z: { count: 2, mtbf: 20d, mttr: 1h } }
crews: { ops: { response: 10m } }
nodes:
  worker: { count: 3, spread: zones, mtbf: 10d, mttr: 1h }
  db: { count: 2, spread: zones, mtbf: 5d, mttr: 2h }
  web: { count: 2, mtbf: 5d, mttr: 1h }
kubernetes: { deployments: { api-pods: { on: worker, replicas: 2, start: 20s } } }
services:
  db: { on: db, standby: { promotion: 1m }, replication: { lag: 1s, writes: 5/s } }
  east: { availability: 99% }
  west: { availability: 99% }
  payments: { of: [east, west], standby: { promotion: 5m } }
  api: { on: api-pods, needs: 2, depends-on: [db, { payments: 30% }] }
  web: { on: web, needs: 2, depends-on: { api: hard, east: soft } }
faults:
  release: { mtbf: 3d, for: 2h, crew: ops, errors: { service: api, share: 40% } }
  slow-east: { mtbf: 3d, for: 5h, errors: { service: east, share: 10% } }
operations:
  rollout: { at: 1d, every: 1w, rollout: api-pods }
  patch: { at: 2d, every: 1w, service: web, restart: { down: 10m }, planned: true }
`

const servicesBySubsystem = (text: string) => {
  const scenario = scenarioOf(text)
  const all = divisionOf(scenario).subsystems.map(({ services }) => services.map(s => scenario.services[s].id).sort())
  return all.filter(ids => ids.length > 0).map(String)
}

const keysOf = (text: string) => divisionOf(scenarioOf(text)).subsystems.map(({ key }) => key)

describe('a replayed trial', () => {
  it.each([1, 2, 3])('equals trial %i in every figure and cause', trial => {
    const { replayed, simulated } = replayedAndSimulated(scenarioOf(SYSTEM), trial)
    const web = simulated.services.at(-1)
    expect([web.spared, web.degraded, web.unplanned.excluded.downtime].every(time => time > 0)).toBe(true)
    expect(replayed).toEqual(simulated)
  })

  it.each([
    ['restart', 'needs: 1', 'deploy: { at: 3h, every: 1d, service: other, restart: { down: 1m } }'],
    ['replacement', 'protocol: { raft: { members: [box-1, box-2, box-3] } }, replacement: { after: 5m }', ''],
  ])('is not changed by the %s of another subsystem', (_, settings, operation) => {
    const text = `horizon: 5d
nodes: { db: { count: 2, mtbf: 2d, mttr: 1h }, box: { count: 4, mtbf: 2d, mttr: 1h } }
services: { db: { on: db, standby: { promotion: 1m } }, other: { on: box, ${settings} } }
operations: { patch: { at: 9h, every: 2d, service: db, restart: { down: 5m } }, ${operation} }
`
    const { replayed, simulated } = replayedAndSimulated(scenarioOf(text), 1)
    expect(replayed).toEqual(simulated)
  })

  it('acknowledges no writes while a dependency of the database is down', () => {
    const text = SYSTEM.replace('db: { on: db,', 'db: { on: db, depends-on: [east],')
    const { replayed, simulated } = replayedAndSimulated(scenarioOf(text), 1)
    expect(servicesBySubsystem(text)).toContain('db,east,payments,west')
    expect(replayed).toEqual(simulated)
  })
})

describe('the subsystems of a scenario', () => {
  it('are not joined by dependencies, but by a standby between services', () => {
    expect(servicesBySubsystem(SYSTEM).sort()).toEqual(['api', 'db', 'east,payments,west', 'web'])
  })

  it.each([
    ['a crew', text => text.replace(/(db|web): \{ count: 2,/g, '$& crew: ops,')],
    ['a fault', text => text.replace('faults:', 'faults:\n  both: { mtbf: 1y, for: 1h, crash: [db-1, web-1] }')],
    ['a node', text => text.replace('web: { on: web,', 'web: { on: [web, db-1],')],
  ])('are joined by %s', (_, change) => {
    expect(servicesBySubsystem(change(SYSTEM))).toContain('db,web')
  })

  it.each([
    ['the share of a fault', 'share: 40%', 'share: 20%', 0],
    ['a dependency', 'api: hard', 'api: soft', 0],
    ['the length of a fault', 'for: 2h', 'for: 1h', 1],
    ['a further node', 'db: { count: 2', 'db: { count: 3', 1],
    ['a zone', 'mtbf: 20d', 'mtbf: 30d', keysOf(SYSTEM).length],
  ])('change with %s only where it acts', (_, from, to, changed) => {
    const before = keysOf(SYSTEM)
    expect(keysOf(SYSTEM.replace(from, to)).filter(key => !before.includes(key))).toHaveLength(changed)
  })
})

describe('a scenario is simulated whole', () => {
  const pair = `crews: { ops: {} }
nodes: { a: { mtbf: 9d, mttr: 1h, crew: ops }, b: { mtbf: 9d, mttr: 1h } }
services: { a: { on: a }, b: { on: b, depends-on: a } }
`
  const isReplayed = (text: string) => divisionToReplay(compile(scenarioOf(text))) !== null

  it.each([
    'start: steady',
    'zones: { z: { mtbf: 1y, mttr: 1h, crew: ops } }',
    'faults: { cut: { mtbf: 1y, for: 1h, partition: [[a], [b]] } }',
    'workload: { users: { to: b, arrivals: 1/h, service: 1ms } }',
    'expect: [first-outage(b) >= 1d]',
  ])('with %s', more => {
    expect([isReplayed(pair), isReplayed(pair + more)]).toEqual([true, false])
  })

  it('with a key that is new to the code', () => {
    const scenario = scenarioOf(pair)
    expect(divisionOf({ ...scenario, services: scenario.services.map(one => ({ ...one, novel: 1 })) })).toBeNull()
  })
})
