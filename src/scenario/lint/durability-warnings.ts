import { say, words } from '../../base/diagnostics/index.js'
import { isAbout } from '../../results/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { nodesByMember } from '../services/standby.js'
import { mayEraseDataOf } from '../services/storage.js'
import type { Warn } from './warn.js'

const LOST_DISK = '{ mtbf: 50y, mttr: 1d, effect: erase }'

/** Warns of a target on durability that cannot fail, because nothing erases a node of its service. */
export function warnOfDurability(root: Root, scenario: Scenario, warn: Warn): void {
  for (const { metric, subject } of scenario.expectations) {
    if (!isAbout(metric, 'durability')) continue
    const s = scenario.services.findIndex(({ id }) => id === subject)
    if (mayEraseDataOf(scenario, s)) continue
    const { group } = scenario.nodes[nodesByMember(scenario.services, s).flat()[0]] ?? {}
    const lines =
      group === undefined ? undefined : [{ path: ['nodes', group, 'failures', 'lost-disk'], value: LOST_DISK }]
    warn(
      'S384',
      root.services[s].namePlace,
      say`nothing erases a node of ${subject}, so its durability is 100%`,
      [words('a crash keeps the disk: give the failure that destroys it `effect: erase`, or add a fault with `erase`')],
      { services: [subject], families: ['durability'], lines },
    )
  }
}
