import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { lostShare } from '../../../src/solve/model/failover/unelectable.js'
import { solveScenario } from '../../../src/solve/result/index.js'

/** Members that fail and are repaired one by one, and a leader among them, played out. */
function played(members: number, elect: number, commit: number, ratio: number, patient: boolean): number {
  const stream = new SeedTree('leaders').stream(`${members} ${elect} ${commit} ${ratio} ${patient}`)
  const up = Array.from({ length: members }, () => true)
  let [leader, all, lost] = [0, 0, 0]
  for (let i = 0; i < 400_000; i++) {
    const count = up.filter(Boolean).length
    const speed = count * ratio + (members - count)
    if (count < elect && count >= commit) {
      all += 1 / speed
      if (leader < 0) lost += 1 / speed
    }
    // Of all that may happen next, each by its rate.
    let left = stream.unit() * speed
    const next = up.findIndex(runs => {
      left -= runs ? ratio : 1
      return left < 0
    })
    up[next] = !up[next]
    const now = up.filter(Boolean).length
    if (next === leader || (!patient && now < commit)) leader = -1
    if (leader < 0 && now >= elect) leader = up.indexOf(true)
  }
  return lost / all
}

describe('a preferred primary', () => {
  it('costs a second promotion when it takes over again', () => {
    const solved = (failback: boolean) => {
      const text = `version: 1
name: x
horizon: 1y
nodes: { m: { count: 2, mtbf: 365d, mttr: { constant: 1h } } }
network: { default: { latency: 0s } }
services: { s: { on: m, standby: { failback: ${failback}, promotion: 10s, heartbeat: 2s, detector: { timeout: 6s } } } }
`
      const { scenario, problems } = loadScenario(text, 'x.yaml')
      if (scenario === null) throw new Error(JSON.stringify(problems))
      return solveScenario(scenario, { file: '', cutSets: null, reproduce: '' }).services[0].failover!
    }
    const [once, twice] = [solved(false), solved(true)]
    expect(once.length).toBeCloseTo(15_000_000, 3)
    expect(twice.length).toBeCloseTo(once.length, 3)
    // There is nothing to hand back after a failure of the second member, which leads for an hour in each cycle.
    const first = 365 / (365 + 1 / 24)
    expect(twice.unavailability / once.unavailability).toBeCloseTo((15 + 10 * first) / 15, 9)
  })
})

describe('a leader that cannot be replaced', () => {
  it.each([
    [6, 4, 3, 0.2, true],
    [6, 5, 2, 0.2, true],
    [6, 5, 2, 1, true],
    [6, 5, 2, 1, false],
    [5, 4, 2, 0.5, false],
  ])(
    'of %i members, %i to elect and %i to commit, is missing for the share that chance gives',
    (n, e, c, r, patient) => {
      const share = lostShare(n, e, c, r, patient ? 1 : c)
      expect(Math.abs(played(n, e, c, r, patient) - share)).toBeLessThan(0.02)
    },
  )

  it('of members that hardly ever fail is one of those whose loss left too few', () => {
    expect(lostShare(6, 4, 3, 1e-9, 1)).toBeCloseTo(1 / 4, 6)
  })

  it('leaves a promise open between what commits and what elects, and says so', () => {
    const text = (least: string) => `version: 1
name: x
horizon: 10y
nodes: { m: { count: 6, mtbf: 1d, mttr: 1d } }
services: { s: { on: m, protocol: { multi-paxos: { quorums: { elect: 4, commit: 3 } } } } }
expect: [availability(s) >= ${least}]
`
    const solved = (least: string) => {
      const { scenario, problems } = loadScenario(text(least), 'x.yaml')
      if (scenario === null) throw new Error(JSON.stringify(problems))
      return solveScenario(scenario, { file: '', cutSets: null, reproduce: '' })
    }
    const { services, notes } = solved('50%')
    const [{ unavailability, unreplaced }] = services
    // Each member is up half of the time: 22 of 64 states have fewer than three up, and 20 have three.
    expect(unavailability).toBeCloseTo(22 / 64, 12)
    expect(unreplaced!.most).toBeCloseTo(20 / 64, 12)
    expect(notes.map(({ code }) => code)).toContain('R426')
    const verdicts = ['30%', '50%', '70%'].map(least => solved(least).expectations[0].verdict)
    expect(verdicts).toEqual(['pass', 'unknown', 'fail'])
  })
})
