import { say, words } from '../../base/diagnostics/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import type { RepairNeeds } from '../faults/crews.js'
import { nodesStruck, serviceStruck } from '../faults/fault-kinds.js'
import { nodesInside } from '../faults/nodes-inside.js'
import { offeredLoadOf, repairLoadsOf } from '../faults/repair-loads.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { providerFaultId } from '../services/providers.js'
import type { DoubtScope } from '../shape/reading.js'
import { printText } from '../text/print-tree.js'
import { entryOf, mapTree, type Tree } from '../text/tree.js'
import { scopeOfNodes } from './scope-of-nodes.js'
import { statesKey } from './states-key.js'
import type { Warn } from './warn.js'

/**
 * Warns of a crew that nothing uses, and of one that gets more work than it can do.
 *
 * @param file the file with its variants, and before any change by a comparison or by advice
 */
export function warnOfCrews(root: Root, scenario: Scenario, file: Tree, warn: Warn): void {
  const loads = repairLoadsOf(scenario)
  for (const [c, crew] of (scenario.crews ?? []).entries()) {
    const { namePlace } = root.crews[c]
    const own = loads.filter(load => load.crew === c)
    const failsOver = scenario.services.some(({ manual }) => manual?.crew === c)
    if (own.length === 0 && !failsOver) {
      const help = say`write ${`crew: ${crew.id}`} beside the ${'mttr'} of what it repairs, or remove the crew`
      // A crew that only some variants use has not been forgotten.
      const scope = statesKey(file, 'crew', text => text === crew.id)
        ? undefined
        : { ...scopeWithoutCrew(scenario), ...onEveryRepair(file, crew.id) }
      warn('S350', namePlace, say`nothing waits for the crew ${crew.id}`, [help], scope)
    }
    const load = offeredLoadOf(crew, own)
    if (load <= 1) continue
    const share = words(`${Math.ceil(100 * load)}%`)
    warn('S351', namePlace, say`the crew ${crew.id} cannot keep up: repairs need ${share} of its time`, [
      say`parts stay down until few enough are left to fail; it takes ${`count: ${Math.floor(load * crew.count) + 1}`} or more${words(crew.hours === undefined ? '' : ', or longer hours')}`,
    ])
  }
}

/** At worst the crew makes every repair that names none. */
function onEveryRepair(file: Tree, crew: string): DoubtScope {
  const lines: ScenarioEdit[] = []
  mapTree(file, (part, path) => {
    if (path.length > 0 && !OF_PARTS.includes(path[0])) return part
    const has = (key: string): boolean => entryOf(part, key) !== undefined
    const isRepaired = has('mttr') || (has('mtbf') && (has('repair') || has('for')))
    if (isRepaired && !has('crew')) lines.push({ path: [...path, 'crew'], value: printText(crew) })
    return null
  })
  return lines.length === 0 ? {} : { lines, isTried: true }
}

const OF_PARTS = ['regions', 'zones', 'racks', 'domains', 'nodes', 'faults']

/** The targets that depend on a repair or a manual failover that begins at once. */
function scopeWithoutCrew(scenario: Scenario): DoubtScope {
  const { domains, nodes, services } = scenario
  const inside = nodesInside(scenario)
  const lacksCrew = ({ crew }: RepairNeeds): boolean => crew === undefined
  // A fault on a timetable, such as a patch, has its length without anyone being called.
  const faults = scenario.faults.filter(fault => lacksCrew(fault) && fault.when.kind !== 'at')
  return scopeOfNodes(
    scenario,
    [
      ...nodes.flatMap(({ failures }, n) => (failures.some(lacksCrew) ? [n] : [])),
      ...domains.flatMap(({ failures }, d) => (failures.some(lacksCrew) ? inside[d] : [])),
      ...faults.flatMap(({ effect }) => nodesStruck(scenario, effect, inside)),
    ],
    [
      ...services.flatMap(({ manual }, s) => (manual !== undefined && lacksCrew(manual) ? [s] : [])),
      ...faults.flatMap(({ id, effect }) =>
        services.some(service => providerFaultId(service.id) === id) ? [] : [serviceStruck(effect)],
      ),
    ],
  )
}
