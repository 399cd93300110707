import { say, words } from '../../base/diagnostics/index.js'
import { nodesStruck } from '../faults/fault-kinds.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'

/** Reports faults that rely on a supervisor where a node has none. The scenario must have no other errors. */
export function checkSupervision(root: Root, scenario: Scenario, reading: Reading): void {
  for (const [f, { effect }] of scenario.faults.entries()) {
    const { value, namePlace } = root.faults[f]
    const isInstant = effect.kind === 'kill-process' && value.for === null && value.repair === null
    if (!isInstant && effect.kind !== 'crash-loop') continue
    const alone = nodesStruck(scenario, effect, []).find(n => !scenario.nodes[n].process?.supervisor)
    if (alone === undefined) continue
    const { id, group } = scenario.nodes[alone]
    report(reading, 'S250', namePlace, say`${id} has no supervisor that restarts its process`, {
      help: [
        say`add ${'process: { supervisor: systemd }'} to ${group}`,
        ...(isInstant ? [words('or say with `for` how long the process stays down')] : []),
      ],
    })
  }
}
