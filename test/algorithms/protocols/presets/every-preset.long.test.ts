import { describe, expect, it } from 'vitest'
import { check, finish } from '../../../../src/check/protocols/index.js'
import { loadScenario, printResolved } from '../../../../src/scenario/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../../src/simulate/cluster/index.js'
import { caseOf } from '../../../support/checking.js'
import { costly, everyNth } from '../../../support/costly.js'
import { sized } from '../../../support/effort.js'
import { ksTwoSample } from '../../../support/ks.js'
import { everyPreset, scenarioOf, textOf, trialsOf } from '../support/presets.js'

const LONG = 600_000
const checked = (protocol: string, runs: number) => finish(check(caseOf(textOf({ protocol })), { file: '', runs }))

describe.each(everyNth(2, everyPreset))('%s', (name, protocol) => {
  it('leaps over a year, also from a snapshot, and the steps of a failover sum to its length', () => {
    const faults = ['at: 100d, crash-leader: s, for: 1d']
    const plan = compile(scenarioOf({ protocol, horizon: '1y', faults, node: 'clock: { drift: 100ppm }' }))
    const trial = runTrial(plan, 'year', 1)
    const [{ failovers, failoverSteps, failoverData }] = trial.services
    expect(trial.events).toBeLessThan(30_000)
    expect(failovers).toEqual([failoverSteps!.reduce((sum, time) => sum + time)])
    expect(failoverData).toBeUndefined()
    const world = startWorld(plan, 'year', 1)
    world.run(plan.to, trial.events >> 1)
    const restored = restoreWorld(plan, 'year', JSON.parse(JSON.stringify(world.snapshot())))
    restored.run(plan.to)
    expect(summarise(restored)).toEqual(trial)
  })

  it('is printed with its source, as the same scenario', () => {
    const loaded = loadScenario(textOf({ protocol }), 'a.yaml')
    const printed = printResolved(loaded)
    expect(printed).toMatch(new RegExp(`# preset ${name}: .*validated against.*\\n#   source: `))
    expect(loadScenario(printed, 'b.yaml').scenario?.services).toEqual(loaded.scenario!.services)
  })

  it('survives a search', { timeout: LONG }, () => {
    expect(checked(protocol, sized(1, 20)).counterexample).toBeNull()
  })

  it('fails requests for about as long as it is down', { timeout: LONG }, () => {
    const rest = 'workload: { users: { to: s, arrivals: { poisson: 20/s }, timeout: 100ms } }'
    const [{ services, workloads }] = trialsOf(
      { protocol, horizon: '1m', faults: ['at: 10s, crash-leader: s, for: 1h'], rest },
      1,
    )
    const expected = (20 * services[0].downtime) / 1e6
    expect(Math.abs(workloads[0].failed - expected)).toBeLessThan(4 * Math.sqrt(expected) + 5)
  })

  costly('has the same failovers with and without the leap', { timeout: LONG }, () => {
    const faults = ['every: 2m..4m, crash-leader: s, for: 1m']
    const [leapt, full] = ['leap', 'full'].map(fidelity =>
      trialsOf({ protocol, horizon: '1h', faults, rest: `fidelity: ${fidelity}` }, sized(2, 5)),
    )
    expect(leapt[0].groups[0].leaps).toBeGreaterThan(10)
    const [a, b] = [leapt, full].map(trials => trials.flatMap(({ services }) => services[0].failovers))
    const { distance, critical } = ksTwoSample(a, b, 0.001)
    expect(distance).toBeLessThan(critical)
  })
})
