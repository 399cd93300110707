import { describePreset } from '../algorithms/protocols/index.js'
import { printDuration } from '../base/units/index.js'
import { fields, root } from './language/root.js'
import type { LoadedScenario } from './load.js'
import type { Scenario, Service } from './scenario.js'
import { productOf } from './services/failover-owners.js'
import { unvalidatedFaults } from './services/faults-of-presets.js'
import { printTree, withOrigin } from './text/print-tree.js'
import { entryOf, type MapTree, treeOf, withEntry } from './text/tree.js'

/**
 * The scenario as YAML with all defaults. Each line has the origin of its value: `default` or `file:line`. The output
 * is a scenario file with the same meaning.
 *
 * @throws RangeError for a scenario that was loaded with errors
 */
export function printResolved({ tree, scenario }: Pick<LoadedScenario, 'tree' | 'scenario'>): string {
  if (tree === null || scenario === null) throw new RangeError('only a scenario without errors can be printed')
  let whole = root.complete(tree) as MapTree
  if (entryOf(whole, 'warmup') === undefined) {
    whole = inOrder(withEntry(whole, 'warmup', treeOf(printDuration(scenario.warmup), tree.place)))
  }
  // A stated number would keep the run from going on.
  if (scenario.defaultTrials !== undefined)
    whole = { ...whole, entries: whole.entries.filter(one => one !== entryOf(whole, 'trials')) }
  return (
    printTree(whole, withOrigin) + [...new Set(scenario.services.map(one => presetComment(scenario, one)))].join('')
  )
}

function presetComment(scenario: Scenario, service: Service): string {
  const preset = productOf(service)
  if (preset === null) return ''
  const description = describePreset({ ...preset, ...unvalidatedFaults(scenario, service) })
  return `# preset ${preset.name}: ${description}\n#   source: ${preset.source}\n`
}

/** The keys in the order of the reference. */
function inOrder(tree: MapTree): MapTree {
  const order = Object.keys(fields)
  return { ...tree, entries: [...tree.entries].sort((a, b) => order.indexOf(a.key) - order.indexOf(b.key)) }
}
