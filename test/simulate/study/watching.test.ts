import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { refuseWatching } from '../../../src/simulate/study/run/event-budget.js'

const planOf = (nodes: number, horizon: string, more = '') => {
  const text = `version: 1\nname: w\nhorizon: ${horizon}\nnodes: { web: { count: ${nodes}, mtbf: 60d, mttr: 2d } }
detectors: { d: { on: web, heartbeat: 1s, timeout: 5s } }\n${more}`
  return compile(loadScenario(text, 'w.yaml').scenario!)
}

describe('nodes that watch each other', () => {
  it.each([
    [1000, '1y', ''],
    [300, '1d', 'fidelity: full'],
  ])('%d of them for %s are refused before their pairs are set up %s', (nodes, horizon, more) => {
    expect(() => refuseWatching(planOf(nodes, horizon, more))).toThrow(
      /more than [\d,]+ events; the limit is 200,000,000/,
    )
  })

  it.each([
    [1000, '1h', ''],
    [100, '1y', ''],
    [10, '1d', 'fidelity: full'],
  ])('%d of them for %s are not %s', (nodes, horizon, more) => {
    expect(() => refuseWatching(planOf(nodes, horizon, more))).not.toThrow()
  })

  it.each([
    ['100d', ''],
    ['1h', 'fidelity: full'],
  ])('are not refused for events that a trial of %s does not have %s', (horizon, more) => {
    const { events } = runTrial(planOf(6, horizon, more), '1', 1)
    const limits = `limits: { events-per-trial: ${Math.max(1000, events)} }`
    expect(() => refuseWatching(planOf(6, horizon, `${more}\n${limits}`))).not.toThrow()
  })
})
