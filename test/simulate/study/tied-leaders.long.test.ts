import { expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { HOUR, scenarioWith } from '../../support/first-outage.js'

const SLOW = 'standby: { detector: { timeout: 5m }, promotion: 30m }'

// `db` has a long outage when a partition cuts off both leaders, so only while they are on the same side. Partitions then
// do that at 0.1 a day. Crashes of a leader, at 0.02 a day, move it to the other side. The mean times to the outage are
// together = (1 + 0.02 apart) / 0.12 and apart = 1 / 0.02 + together, which gives 20 and 70 days.
it('two leaders that begin on different sides of partitions have the first outage of their Markov chain', async () => {
  const text = `horizon: 500d
nodes: { n: { count: 4, mtbf: 100d, mttr: { constant: 1h } } }
services: { x: { on: [n-1, n-2], ${SLOW} }, y: { on: [n-4, n-3], ${SLOW} }, db: { of: [x, y], needs: any } }
faults: { f: { mtbf: 10d, for: 1h, partition: [[n-1, n-3]] }, g: { mtbf: 10d, for: 1h, partition: [[n-2, n-4]] } }`
  const scenario = scenarioWith(text, 'first-outage(db, 10m) >= 1d')
  const { low, high } = (await runStudy(scenario, { workers: 1, trials: 50 })).expectations[0].observed
  expect(low).toBeLessThan(70 * 24 * HOUR)
  expect(high).toBeGreaterThan(70 * 24 * HOUR)
  expect(high).toBeLessThan(2 * low)
})
