import { say, words } from '../../base/diagnostics/index.js'
import { unsampled } from '../sampled-traffic.js'
import type { Scenario } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'

/** Reports what prevents sampled traffic in a scenario. */
export function refuseUnsampled(scenario: Scenario, written: Located<unknown>, reading: Reading): void {
  const [first] = unsampled(scenario)
  if (first === undefined) return
  report(reading, 'S230', written.place, say`sampled traffic does not support ${first.of}: ${words(first.why)}`, {
    help: [words('write `traffic: full` or leave out the key to simulate every request')],
  })
}
