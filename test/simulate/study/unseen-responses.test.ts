import { expect, it } from 'vitest'
import { HOUR } from '../../../src/base/units/index.js'
import { withPlacements } from '../../../src/simulate/study/unseen/placements.js'
import { ofCombinations, withoutFormula } from '../../../src/simulate/study/unseen/without-formula.js'
import { about, planOf } from './support/by-hand.js'
import { runText } from './support/run-text.js'

const CREW = 'crews: { ops: { response: 10h } }'

it('trials without a partition do not pass a split brain that is shorter than the response to one', async () => {
  const { expectations, services } = await runText(`horizon: 1y\n${CREW}
nodes: { n: { count: 2 } }
services: { s: { on: n, standby: {} } }
faults: { f: { mtbf: 100y, for: 1m, crew: ops, partition: [[n-1], [n-2]] } }
expect: [two-at-once(s) <= 10m]`)
  expect([services[0].dual, expectations[0].verdict]).toEqual([0, 'unknown'])
})

it.each(Object.entries({ withoutFormula, ofCombinations }))(
  '%s counts a response of 10 h once, beside a repair of 1 h',
  (_, rule) => {
    const fault = 'faults: { f: { mtbf: 1y, for: 1h, crew: ops, kill-process: n } }'
    const plan = planOf('process: { supervisor: systemd }', '', `${CREW}\n${fault}`)
    expect(rule(plan, [0])[0].longest).toEqual(about(11 * HOUR, 0.01))
  },
)

it('a scheduled crash of both replicas of a shard lasts for the response too', () => {
  const fault = 'faults: { f: { at: 1h, for: 1h, crew: ops, crash: [n-1, n-2] } }'
  const plan = planOf('count: 10', 'shards: 1, replicas: 2', `${CREW}\n${fault}`)
  expect(withPlacements(plan, [0], [])[0].longest).toBe(11 * HOUR)
})
