import { isFailureRate, printRatio } from '../base/units/index.js'
import type { ScenarioEdit } from '../results/index.js'
import type { Nested } from './language/domains.js'
import type { Root } from './language/root.js'
import { domainKinds } from './resolve/domains.js'
import { valueAt } from './text/edit-tree.js'
import { flowOf } from './text/print-tree.js'
import { scaled, withUpTime } from './text/scaling.js'
import { entryOf, type MapTree, type Path, type Tree } from './text/tree.js'

/** The times of a failure: `up` until it strikes, and `down` until it is over. */
export type FailureTime = 'up' | 'down'

/** One piece of advice may change the failures of thousands of groups. */
const families = new WeakMap<Root, Map<string, WrittenFailure[]>>()

const KEYS = { up: ['mtbf', 'every'], down: ['mttr', 'repair', 'for'] }

/**
 * The edits that multiply the times of a family of failures: `web: crash`, `zone: power`, or the id of a fault. Null if
 * some of the times are uncertain or stand in a CSV file.
 */
export function failureEdits(
  root: Root,
  tree: MapTree,
  family: string,
  time: FailureTime,
  factor: number,
): ScenarioEdit[] | null {
  const edits: ScenarioEdit[] = []
  for (const failure of writtenFailures(root, tree, family)) {
    const chance = root.faults.find(({ name }) => name === family)?.value.probability?.value
    // A team still releases every week, but fewer of its releases are bad.
    if (time === 'up' && chance !== undefined)
      return [{ path: [...failure.path, 'probability'], value: printRatio(chance / factor) }]
    for (const path of [...KEYS[time], 'availability'].map(key => [...failure.path, key])) {
      const written = valueAt(tree, path)
      if (written === undefined) continue
      const value = multiplied(written, path, time, factor)
      if (value === null) return null
      edits.push({ path, value: flowOf(value) })
    }
  }
  return edits.length === 0 ? null : edits
}

/** The places in the file of a family of failures. */
export function writtenFailures(root: Root, tree: MapTree, family: string): readonly WrittenFailure[] {
  if (!families.has(root)) {
    families.set(
      root,
      Map.groupBy(failuresIn(root, tree), failure => failure.family),
    )
  }
  return families.get(root)!.get(family) ?? []
}

/** The parts of a fault that advice halves by themselves. */
export type FaultPart = 'detect' | 'share'

/** The edit that halves a part of a fault. Null if it is uncertain or stands in a CSV file. */
export function halvingEdits(root: Root, tree: MapTree, fault: string, part: FaultPart): ScenarioEdit[] | null {
  const f = root.faults.findIndex(({ name }) => name === fault)
  const path = [...pathOfFault(root, tree, f), part === 'share' ? 'errors' : 'repair', part]
  const written = valueAt(tree, path)
  if (written === undefined) return null
  if (part === 'share') {
    return written.kind === 'scalar'
      ? [{ path, value: printRatio((root.faults[f].value.errors?.share ?? 0) / 2) }]
      : null
  }
  const value = multiplied(written, path, 'down', 0.5)
  return value && [{ path, value: flowOf(value) }]
}

/** The edits that multiply the times at those of the paths that the file has. Null if it has none, or one is uncertain. */
export function scalingEdits(tree: MapTree, paths: readonly Path[], factor: number): ScenarioEdit[] | null {
  const edits: ScenarioEdit[] = []
  for (const path of paths) {
    const written = valueAt(tree, path)
    if (written === undefined) continue
    const value = multiplied(written, path, 'down', factor)
    if (value === null) return null
    edits.push({ path, value: flowOf(value) })
  }
  return edits.length === 0 ? null : edits
}

const pathOfFault = ({ faults }: Root, tree: MapTree, f: number): Path => [
  'faults',
  entryOf(tree, 'faults')?.value.kind === 'list' ? `${f + 1}` : faults[f].name,
]

function multiplied(written: Tree, path: Path, time: FailureTime, factor: number): Tree | null {
  // A faster repair raises the availability, because the failures stay as frequent.
  if (path.at(-1) === 'availability') return withUpTime(written, time === 'up' ? factor : 1 / factor)
  if (namesFile(written)) return null
  return scaled(written, written.kind === 'scalar' && isFailureRate(written.text) ? 1 / factor : factor)
}

const namesFile = (tree: Tree): boolean =>
  tree.kind === 'map'
    ? tree.entries.some(({ key, value }) => key === 'csv' || namesFile(value))
    : tree.kind === 'list' && tree.items.some(namesFile)

interface WrittenFailure {
  readonly family: string
  readonly path: Path
}

function failuresIn(root: Root, tree: MapTree): WrittenFailure[] {
  return [
    ...ofDomains(root, []),
    ...root.nodes.flatMap(({ name, value }) => ofPart(name, value.effect ?? 'crash', value.failures, ['nodes', name])),
    ...root.faults.map(({ name }, f) => ({ family: name, path: pathOfFault(root, tree, f) })),
  ]
}

const ofDomains = (nested: Nested, above: Path): WrittenFailure[] =>
  domainKinds.flatMap(([level, kind]) =>
    nested[level].flatMap(({ name, value }) => {
      const path = [...above, level, name]
      return [...ofPart(value.kind ?? kind, value.effect, value.failures, path), ...ofDomains(value, path)]
    }),
  )

const ofPart = (kind: string, effect: string, others: readonly { name: string }[], path: Path): WrittenFailure[] => [
  { family: `${kind}: ${effect}`, path },
  ...others.map(({ name }) => ({ family: `${kind}: ${name}`, path: [...path, 'failures', name] })),
]
