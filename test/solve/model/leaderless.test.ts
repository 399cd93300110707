import { describe, expect, it } from 'vitest'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { type OutageKind, OutageKinds } from '../../../src/solve/model/outage-kinds/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'

const SECOND = 1e6
const DAY = 86_400 * SECOND

function read(services: string, more = '') {
  const { scenario, problems, draft } = loadScenario(
    `version: 1
name: leaderless
horizon: 1y
start: steady
network: { default: { latency: 1ms } }
nodes:
  db: { count: 5, disk: { sync: 0ms }, failures: { gc: { mtbf: 10d, mttr: 10s, effect: pause }, crash: { mtbf: 300d, mttr: 1h } } }
services: { store: { on: db, ${services} } }
${more}`,
    'leaderless.yaml',
  )
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return { scenario, draft }
}

const loaded = (services: string, more = ''): Scenario => read(services, more).scenario

const named = (scenario: Scenario, label: string): OutageKind | undefined =>
  new OutageKinds(scenario).of(0).find(kind => kind.label === label)

describe('time without a leader', () => {
  // Four rivals draw from 150 to 300 ms: the least is 180 ms on average. A stop falls in the middle of a heartbeat interval, 25 ms
  // after the last one, which travelled 1 ms. Then two round trips, 4 ms.
  const failover = (180 - 25 + 1 + 4) * 1000

  it.each(['raft', 'multi-paxos'])('follows pauses of the leader, and lasts as long as a failover: %s', protocol => {
    const kind = named(
      loaded(`protocol: { ${protocol}: { election-timeout: 150ms..300ms, heartbeat: 50ms } }`),
      'db: gc',
    )
    // Each of five members leads for a fifth of the time, and pauses once in ten days.
    expect((kind?.rate ?? 0) * DAY).toBeCloseTo(0.1, 4)
    expect((kind?.unavailability ?? 0) / (kind?.rate ?? 1)).toBeCloseTo(failover, -1)
  })

  it('follows a fault that pauses whoever leads', () => {
    const protocol = 'protocol: { raft: { election-timeout: 150ms..300ms, heartbeat: 50ms } }'
    const kind = named(loaded(protocol, 'faults: { hang: { mtbf: 20d, for: 1s, pause-leader: store } }'), 'hang')
    expect((kind?.rate ?? 0) * DAY).toBeCloseTo(0.05, 4)
  })
})

describe('advice to add members', () => {
  const advised = (quorums: string): string[] => {
    const { scenario, draft } = read(`protocol: { multi-paxos: { ${quorums} } }`)
    const solved = solveScenario(scenario, { file: '', draft, cutSets: null, reproduce: '' })
    return [...new Set(JSON.stringify(solved).match(/\w+ more members?, \d+ in all/g))]
  }

  it('is not given where the file numbers the quorums, which would have to change too', () => {
    expect(advised('')).toEqual(['two more members, 7 in all'])
    expect(advised('quorums: { elect: 4, commit: 2 }')).toEqual([])
  })
})
