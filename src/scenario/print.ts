import { describePreset } from '../algorithms/protocols/index.js'
import { escapeControls } from '../base/diagnostics/index.js'
import { printDuration } from '../base/units/index.js'
import { fields, root } from './language/root.js'
import type { LoadedScenario } from './load.js'
import type { Scenario, Service } from './scenario.js'
import { productOf } from './services/failover-owners.js'
import { unvalidatedFaults } from './services/faults-of-presets.js'
import { flowOf, printTree, withOrigin } from './text/print-tree.js'
import {
  entryOf,
  type MapEntry,
  type MapTree,
  mapTree,
  type Path,
  type Tree,
  treeOf,
  withEntry,
  withText,
} from './text/tree.js'
import { VALUES } from './text/values.js'

/**
 * The scenario as YAML with its defaults. Each line has the origin of its value: `default` or `file:line`. The output
 * is a scenario file with the same meaning and the same verdicts. So guesses stay guesses, and a default that would end a
 * doubt if a file stated it is only a comment.
 *
 * @throws RangeError for a scenario that was loaded with errors
 */
export function printResolved({ tree, scenario }: Pick<LoadedScenario, 'tree' | 'scenario'>): string {
  if (tree === null || scenario === null) throw new RangeError('only a scenario without errors can be printed')
  const { stated, comments } = withoutDoubtedDefaults(root.complete(tree) as MapTree)
  let whole = withGuesses(stated)
  if (entryOf(whole, 'warmup') === undefined) {
    whole = inOrder(withEntry(whole, 'warmup', treeOf(printDuration(scenario.warmup), tree.place)))
  }
  // A stated number would keep the run from going on.
  if (scenario.defaultTrials !== undefined)
    whole = { ...whole, entries: whole.entries.filter(one => one !== entryOf(whole, 'trials')) }
  const presets = new Set(scenario.services.map(one => presetComment(scenario, one)))
  return printTree(whole, withOrigin) + comments + [...presets].join('')
}

const ZERO = /^(\{ constant: )?0s( \})?$/

/** Whether a target must also hold with a starting value while the file lacks this key. docs/model/slos.md has them. */
function isDoubted(path: Path, value: Tree): boolean {
  const key = path.at(-1)!
  if (path.at(-2) === 'mysql') return ['detector', 'promotion', 'manual'].includes(key)
  if (['promotion', 'start', 'boot', 'down', 'lag'].includes(key)) return ZERO.test(flowOf(value))
  // These two say that a member is drained.
  if (path.at(-2) === 'restart' && ['pre-stop', 'endpoint-lag'].includes(key)) return true
  if (path[0] === 'network') return key === 'latency'
  return DOUBTED_KEYS.includes(key)
}

// biome-ignore format: a list of words
const DOUBTED_KEYS = [
  'service', 'concurrency', 'queue', 'instances', 'drain', 'dead-after', 'connect-only', 'volume', 'access', 'mttr', 'write-size',
]

function withoutDoubtedDefaults(complete: MapTree): { readonly stated: MapTree; readonly comments: string } {
  const lines: string[] = []
  const visit = (tree: Tree, above: Path): Tree => {
    if (tree.kind === 'scalar') return tree
    if (tree.kind === 'list')
      return { ...tree, items: tree.items.map((item, i) => visit(item, [...above, `${i + 1}`])) }
    const entries = tree.entries.flatMap(entry => {
      const path = [...above, entry.key]
      if (!entry.value.place.byDefault || !isDoubted(path, entry.value))
        return { ...entry, value: visit(entry.value, path) }
      lines.push(`#   ${escapeControls(path.join('.'))}: ${flowOf(entry.value)}\n`)
      return []
    })
    return { ...tree, entries }
  }
  const stated = visit(complete, []) as MapTree
  const heading = '# The figures use these defaults too. Writing one states it, which can change a verdict:\n'
  return { stated, comments: lines.length === 0 ? '' : heading + lines.join('') }
}

/** Ranges and placeholders as the file has them. A named one keeps its name, because all its uses share one value. */
function withGuesses(complete: MapTree): MapTree {
  const named = new Map<string, MapEntry>()
  const whole = mapTree(complete, part => {
    const { guess, use } = part.place
    if (use === undefined) return guess ?? null
    const value = mapTree(part, inner => inner.place.guess ?? null)
    if (value === part) return part
    named.set(use.name, { key: use.name, keyPlace: value.place, value })
    return withText(part, `$${use.name}`)
  })
  return named.size === 0 ? whole : inOrder(withEntry(whole, VALUES, { ...complete, entries: [...named.values()] }))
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
