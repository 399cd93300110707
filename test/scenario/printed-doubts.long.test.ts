import { expect, it } from 'vitest'
import { loadScenario, printResolved, scenarioDigest } from '../../src/scenario/index.js'
import { findGaps } from '../../src/solve/model/index.js'
import { sized } from '../support/effort.js'
import { generate } from '../support/whole-language/generate.js'
import { load } from '../support/whole-language/subject.js'

/** All by which a verdict tells a stated value from a default. The marks of a failover's settings only change a report. */
const doubtedIn = scenario => ({
  digest: scenarioDigest(scenario),
  gaps: scenario.services.flatMap(({ id }) =>
    ['months-broken', 'outages'].flatMap(metric =>
      findGaps(scenario, { metric, subject: id, quantile: 0 }).map(gap => gap.id),
    ),
  ),
  stated: (scenario.statedSettings ?? []).filter(one =>
    / (concurrency|queue|service|instances|latency|volume|access|failover|boot)$/.test(one),
  ),
  drains: scenario.restarts?.map(({ drain }) => drain),
  lags: scenario.services.map(({ replication }) => replication?.lacksLag),
})

it('print states nothing of a generated file that a doubt asks for', () => {
  for (let n = 0; n < sized(150, 1500); n++) {
    const loaded = load(generate('printed', n))
    if (loaded.scenario === null) continue
    const text = printResolved(loaded)
    expect(doubtedIn(loadScenario(text, 'printed.yaml').scenario), text).toEqual(doubtedIn(loaded.scenario))
  }
})
