import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { forecast } from '../../../src/simulate/study/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { constant, node, scenario, service } from '../../support/scenarios.js'
import { scheduled } from '../../support/worlds.js'
import { holdAgainstReport } from './support/forecasts.js'

describe('a forecast', () => {
  // test/long/forecasts.test.ts has the others.
  costly.each([
    ['single-server', 'exponential lives and repairs'],
    ['slow-repair-fast-detection', 'repairs with tails'],
    ...sized([], [['raft-election-timeouts', 'outages at fixed times that hardly vary']]),
    ['balancers', 'requests'],
  ])('tells the events of a study, and its width, to within a factor of 1.5: %s, %s', name => {
    holdAgainstReport(name)
  })

  /** Two requests a second from two minutes before measuring on; three outages, the last one never over. */
  const warm = scenario({
    horizon: 8 * MINUTE,
    warmup: 2 * MINUTE,
    nodes: [node('n')],
    services: [service('s', [0], { balancer: { config: { policy: 'round-robin' }, monitor: null } })],
    workloads: [
      {
        id: 'w',
        service: 0,
        rate: 2,
        timeout: SECOND,
        retries: 0,
        serviceTime: constant(1000),
      },
    ],
    faults: [scheduled('crash', [MINUTE, 3 * MINUTE, 7.5 * MINUTE], MINUTE, { kind: 'crash', nodes: [0] })],
  })

  it('counts what happens before measuring to the events, not to the outages, and an outage that does not end', () => {
    const told = forecast(warm, { trials: 1 })
    const { events, services } = runTrial(compile(warm), warm.seed, 1)
    expect(services[0].outages).toBe(3)
    expect(told.outagesPerTrial).toBe(3)
    expect(told.eventsPerTrial / events).toBeGreaterThan(0.9)
    expect(told.eventsPerTrial / events).toBeLessThan(1.1)
  })

  costly('that sees no more than the warm-up says nothing of outages, and still how many events there will be', () => {
    const long = { ...warm, warmup: 30 * HOUR }
    const told = forecast(long, {})
    const { events } = runTrial(compile(long), long.seed, 1)
    expect(told.relativeHalfWidth).toBeNull()
    expect(told.outagesPerTrial).toBe(0)
    expect(told.eventsPerTrial / events).toBeGreaterThan(1 / 1.5)
    expect(told.eventsPerTrial / events).toBeLessThan(1.5)
  })
})

describe('the trials for a precision', () => {
  it('are those of every service that an expectation names and that can fail, and of outages too rare for a look', () => {
    const { scenario: one } = loadScenario(
      `version: 1
name: looks
horizon: 1y
zones: { a: { mtbf: 25y, mttr: 3d } }
nodes: { often: { mtbf: 5d, mttr: 1h }, site: { in: a, mtbf: 30d, mttr: 10m }, calm: {} }
services: { often: { on: often }, site: { on: site }, calm: { on: calm } }
expect: [availability(often) >= 90%, availability(site) >= 99%, availability(calm) >= 99%]
`,
      'looks.yaml',
    )
    const told = forecast(one!, { precision: 0.2 }).trialsForPrecision!
    // The site makes up 3.3 parts in 5.6 of the downtime, in outages of exponential length every 25 years.
    const expected = 2 * 25 * (3.28 / 5.6) ** 2 * (1.96 / 0.2) ** 2
    expect(told / expected).toBeGreaterThan(0.9)
    expect(told / expected).toBeLessThan(1.1)
  })
})

describe('a forecast of a fleet of which half is down', () => {
  const fleet = (count: number, trials: number): Scenario => {
    const { scenario: one } = loadScenario(
      `version: 1
name: fleet
horizon: 1y
trials: ${trials}
nodes: { n: { count: ${count}, mtbf: 30d, mttr: 29d } }
services: { s: { on: n, needs: ${count / 2 + 1} } }
`,
      'fleet.yaml',
    )
    return one!
  }

  it('looks at no more trials than the study has', () => {
    expect(forecast(fleet(20, 3), {}).method).toContain('a look at 3 of the trials')
    expect(forecast(fleet(20, 3), { trials: 2 }).method).toContain('a look at 2 of the trials')
  })

  costly('looks at a part of a trial where each event is dear, and knows the outages all the same', () => {
    const told = forecast(fleet(3000, 10), {})
    const [, events] = /a look at 1 of the trials \((\d+) events\)/.exec(told.method)!
    expect(Number(events)).toBeLessThan(told.eventsPerTrial / 2)
    // Three trials of `nines run` had 464.
    expect(told.outagesPerTrial).toBeGreaterThan(464 / 3 / 1.3)
    expect(told.outagesPerTrial).toBeLessThan((464 / 3) * 1.3)
    expect(told.relativeHalfWidth).toBeLessThan(1)
  })
})
