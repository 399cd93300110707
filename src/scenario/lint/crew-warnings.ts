import { say, words } from '../../base/diagnostics/index.js'
import { offeredLoadOf, repairLoadsOf } from '../faults/repair-loads.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import type { Warn } from './warn.js'

/** Warns of a crew that nothing uses, and of one that gets more work than it can do. */
export function warnOfCrews(root: Root, scenario: Scenario, warn: Warn): void {
  const loads = repairLoadsOf(scenario)
  for (const [c, crew] of (scenario.crews ?? []).entries()) {
    const { namePlace } = root.crews[c]
    const own = loads.filter(load => load.crew === c)
    const failsOver = scenario.services.some(({ manual }) => manual?.crew === c)
    if (own.length === 0 && !failsOver) {
      warn('S350', namePlace, say`nothing waits for the crew ${crew.id}`, [
        say`write ${`crew: ${crew.id}`} in the nodes, domains or faults that it repairs`,
      ])
    }
    const load = offeredLoadOf(crew, own)
    if (load <= 1) continue
    const share = words(`${Math.ceil(100 * load)}%`)
    warn('S351', namePlace, say`the crew ${crew.id} cannot keep up: repairs need ${share} of its time`, [
      say`parts stay down until few enough are left to fail; it takes ${`count: ${Math.floor(load * crew.count) + 1}`} or more${words(crew.hours === undefined ? '' : ', or longer hours')}`,
    ])
  }
}
