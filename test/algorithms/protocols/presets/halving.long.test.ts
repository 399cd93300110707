import { describe, expect, it } from 'vitest'
import { parseResult, writeResult } from '../../../../src/results/json/index.js'
import { renderText } from '../../../../src/results/report/index.js'
import { compile, startWorld } from '../../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../../src/simulate/study/index.js'
import { type Setup, scenarioOf } from '../support/presets.js'

const run = (setup: Setup) =>
  runStudy(scenarioOf({ count: 2, horizon: '1y', ...setup }), { trials: 1, workers: 1, file: 'a.yaml' })

const [slow, fast] = ['2s', '1s'].map(time => `{ keepalived: { advert_int: ${time}, priority: { db-1: 101 } } }`)

describe('the estimate for half of a setting, against a simulation with that half', () => {
  it('has the gain', async () => {
    const faults = ['mtbf: 3d, crash-leader: s, for: 1m']
    const result = await run({ protocol: slow, faults })
    const [before, after] = [result, await run({ protocol: fast, faults })].map(
      ({ services }) => services[0].failoverSteps!,
    )
    expect(before.steps[0].owner!.halving!.gain / (before.whole.mean - after.whole.mean)).toBeCloseTo(1, 1)
    expect(renderText(result).replace(/\s+/g, ' ')).toMatch(/5\.\d+s \(p5–p95 4.* advert_int 2s/)
    expect(parseResult(writeResult(result))).toEqual({ ok: true, value: result })
  })

  it.each([
    ['pauses', { faults: ['mtbf: 1d, pause-leader: s, for: { exponential: 3s }'] }],
    ['loss', { faults: ['at: 1d, crash-leader: s, for: 1m'], link: 'loss: 1.5%' }],
  ])('has the false failovers from %s', async (_, setup) => {
    const { services } = await run({ protocol: slow, ...setup })
    const { halved } = services[0].failoverSteps!.steps[0].owner!.halving!.falseFailovers!
    const plan = compile(scenarioOf({ protocol: fast, count: 2, horizon: '1y', ...setup }))
    let takeovers = 0
    const record = (_at: number, _level: string, node: string, what: string) => {
      if (node === 'db-2' && what === 'hand-over') takeovers++
    }
    startWorld(plan, 'half', 1, { story: true, detail: false, record }).run(plan.to)
    expect(takeovers).toBeGreaterThan(50)
    expect(Math.abs(takeovers - halved)).toBeLessThan(3 * Math.sqrt(halved))
  })
})
