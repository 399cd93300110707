import { describe, expect, it } from 'vitest'
import { MILLISECOND as MS } from '../../../src/base/units/index.js'
import type { World } from '../../../src/simulate/cluster/index.js'
import { newMeter, noteEnd, noteStart, reportOf } from '../../../src/simulate/cluster/traffic/load-meter.js'
import type { Job, MemberState } from '../../../src/simulate/cluster/traffic/state.js'

/** What a member with two slots reports after jobs that begin at `[start, length]`, milliseconds. */
function reportAfter(jobs: readonly (readonly [number, number])[]) {
  const member = { meter: newMeter(), working: [], waiting: [] } as unknown as MemberState
  const world = {
    now: 0,
    plan: { from: 0, scenario: { services: [{ concurrency: 2 }] } },
    state: { pools: [{ members: [member] }] },
  }
  for (const [start, length] of jobs) {
    world.now = start * MS
    noteStart(world as unknown as World, member)
    world.now = (start + length) * MS
    noteEnd(world as unknown as World, member, { began: start * MS } as Job)
  }
  return reportOf(world as unknown as World, 0, 0)
}

describe('a load report', () => {
  it('tells of the running stretch until one is complete', () => {
    const { latency, utilization, rate } = reportAfter([
      [0, 50],
      [400, 100],
    ])
    expect([latency, utilization, rate]).toEqual([75 * MS, 0.15, 4])
  })

  it('counts the last complete stretch only', () => {
    const first = Array.from({ length: 10 }, (_, i) => [100 * i, 50] as const)
    // The second stretch lasts from 1 s to 2 s, and the job at 2 s ends it.
    const { latency, utilization, rate } = reportAfter([...first, [1000, 0], [1200, 10], [1500, 30], [2000, 5]])
    expect(latency).toBeCloseTo((40 / 3) * MS, 6)
    expect([utilization, rate]).toEqual([0.02, 3])
  })
})
