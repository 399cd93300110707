import { describe, expect, it } from 'vitest'
import { SECOND } from '../../src/base/units/index.js'
import { loadScenario } from '../../src/scenario/index.js'

function warmup(protocol: string): number {
  const text = `version: 1\nname: x\nhorizon: 1d\nnodes: { n: { count: 3 } }\nservices: { s: { on: n, protocol: ${protocol} } }\n`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario.warmup
}

describe('the warm-up, unless a scenario says', () => {
  // A ZooKeeper server gives up after init-limit ticks while it joins, and after sync-limit ticks from then on.
  it.each([
    ['{ zab: { tick-time: 1s, init-limit: 10, sync-limit: 5 } }', 100],
    ['{ zab: { tick-time: 1s, init-limit: 10, sync-limit: 20 } }', 200],
    ['{ raft: { election-timeout: 1s..2s } }', 20],
  ])('is ten times the longest wait of %s', (protocol, seconds) => {
    expect(warmup(protocol)).toBe(seconds * SECOND)
  })
})
