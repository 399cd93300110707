/** The file behind a scenario. A doubt needs it to name the line that ends it, and to try that line. */

import { hasErrors, type Problem, type SourceText } from '../base/diagnostics/index.js'
import type { ScenarioEdit } from '../results/index.js'
import { type Scenario, type SourceOfScenario, type Workload, WRITTEN_FILE } from './scenario.js'
import { looksLikeDraft } from './text/draft-marks.js'
import { valueAt, withEdit } from './text/edit-tree.js'
import { type PlaceholderUse, usesOfPlaceholders } from './text/placeholders.js'
import { flowOf, printText } from './text/print-tree.js'
import { inLongForm, type MapTree, type Path, type Tree, treeWith } from './text/tree.js'
import { VALUES } from './text/values.js'

type ReadTree = (tree: MapTree, problems: Problem[]) => { readonly scenario: Scenario }

export class WrittenFile implements SourceOfScenario {
  readonly #tree: () => MapTree
  readonly #read: ReadTree

  /** @param tree gives the file, merged with its bases and with its values written out */
  constructor(tree: () => MapTree, read: ReadTree) {
    this.#tree = tree
    this.#read = read
  }

  get tree(): MapTree {
    return this.#tree()
  }

  /** Null if the edits are refused, or change nothing. So a search that applies edits in turn ends. */
  withEdits(edits: readonly ScenarioEdit[]): Scenario | null {
    const isNew = ({ path, value }: ScenarioEdit): boolean => {
      const old = valueAt(this.tree, path)
      return old?.place.guess !== undefined || (old === undefined ? null : flowOf(old)) !== value
    }
    if (!edits.some(isNew)) return null
    const problems: Problem[] = []
    const edited = edits.reduce((tree, edit) => withEdit(tree, asWritable(tree, edit)), this.tree)
    const { scenario } = this.#read(edited, problems)
    return hasErrors(problems) ? null : scenario
  }
}

export function placeholdersOf({ [WRITTEN_FILE]: file }: Scenario): PlaceholderUse[] {
  return file === undefined ? [] : usesOfPlaceholders(file.tree)
}

export const isWritten = ({ [WRITTEN_FILE]: file }: Scenario, path: Path): boolean =>
  valueAt(file?.tree, path) !== undefined

export function keysWritten({ [WRITTEN_FILE]: file }: Scenario, path: Path): string[] {
  const map = valueAt(file?.tree, path)
  return map?.kind === 'map' ? map.entries.map(({ key }) => key) : []
}

/** The path of a workload or a call. Attempts that a service passes on have that of the requests which it got. */
export function pathOfRequests(scenario: Scenario, requests: Workload): Path {
  const { services, workloads, [WRITTEN_FILE]: file } = scenario
  const w = workloads.findIndex(({ id }) => id === requests.id)
  const outer = requests.forwarded && workloads.find(({ forwards }) => forwards?.includes(w))
  if (outer) return pathOfRequests(scenario, outer)
  if (requests.caller === undefined) return ['workload', requests.id]
  const { id, calls } = services[requests.caller]
  const callsAt = (path: Path): Path[] => {
    const part = valueAt(file?.tree, path)
    if (part?.kind === 'list') return part.items.flatMap((_, i) => callsAt([...path, `${i + 1}`]))
    return part === undefined ? [] : [path, ...callsAt([...path, 'fallback'])]
  }
  const path = ['services', id, 'calls']
  return callsAt(path)[calls!.stages.flat().findIndex(({ workload }) => workload === w)] ?? path
}

/** The map for which a word or a list is short, as `protocol: mysql` is for `protocol: { mysql: {} }`. */
function opened(key: string, short: Tree): MapTree {
  const long = inLongForm(key, short)
  if (long.kind === 'map') return long
  if (/^(calls|fallback|\d+)$/.test(key)) return treeWith('to', long)
  if (key === 'connections') return treeWith('count', long)
  const value: Tree =
    key === 'depends-on'
      ? { kind: 'scalar', place: long.place, text: 'hard', type: 'text', offset: null }
      : { kind: 'map', place: long.place, entries: [] }
  const names = long.kind === 'list' ? long.items : [long]
  const entries = names.flatMap(name =>
    name.kind === 'scalar'
      ? [{ key: name.text, keyPlace: name.place, value }]
      : name.kind === 'map'
        ? name.entries
        : [],
  )
  return { kind: 'map', place: long.place, entries }
}

/** The same edit as one line in a map that the file has. The last key `-` adds an item to a list. */
function asWritable(tree: MapTree, edit: ScenarioEdit): ScenarioEdit {
  const { path, value } = edit
  const isClosed = (i: number): boolean => {
    const part = valueAt(tree, path.slice(0, i + 1))
    return part?.kind !== 'map' && !(part?.kind === 'list' && /^\d+$/.test(path[i + 1]))
  }
  const depth = path.findIndex((_, i) => isClosed(i)) + 1 || path.length
  // Only `depends-on` has a short form from which an entry can be removed.
  if (depth === path.length || (value === null && path[depth - 1] !== 'depends-on')) return edit
  const outer = path.slice(0, depth)
  const old = valueAt(tree, outer)
  if (path[depth] === '-') {
    const items = old === undefined ? [] : old.kind === 'list' ? old.items : [old]
    return { path: outer, value: `[${[...items.map(flowOf), value].join(', ')}]` }
  }
  const map = old === undefined ? { ...tree, entries: [] } : opened(path[depth - 1], old)
  const changed = withEdit(map, asWritable(map, { path: path.slice(depth), value }))
  return { path: outer, value: changed.entries.length === 0 ? null : flowOf(changed) }
}

/** Further lines are counted. */
const MOST_LINES = 3

/** What to type for some edits, such as "write `promotion: 1m` under `services.db.standby` in base.yaml". */
export function linesToWrite({ [WRITTEN_FILE]: file }: Scenario, ...edits: readonly ScenarioEdit[]): string {
  let tree = file?.tree
  const changes = ({ path, value }: ScenarioEdit): boolean => value !== null || valueAt(tree, path) !== undefined
  const needed = edits.filter(edit => changes(tree === undefined ? edit : asWritable(tree, edit)))
  const lines = needed.slice(0, MOST_LINES).map(edit => {
    const line = lineFor(tree, edit)
    // The next line may go into a map that this one has begun.
    tree &&= withEdit(tree, asWritable(tree, edit))
    return line
  })
  const more = needed.length - lines.length
  return [...lines, ...(more > 0 ? [`do the same in ${more} more ${more === 1 ? 'place' : 'places'}`] : [])].join(
    ' and ',
  )
}

function lineFor(tree: MapTree | undefined, edit: ScenarioEdit): string {
  const isItem = edit.path.at(-1) === '-' && valueAt(tree, edit.path.slice(0, -1))?.kind === 'list'
  const { path, value } = tree === undefined || isItem ? edit : asWritable(tree, edit)
  const outer = path.slice(0, -1)
  const key = printText(path.at(-1)!)
  const { source } = (valueAt(tree, path) ?? valueAt(tree, outer))?.place ?? {}
  const file = whereToWrite(tree, source)
  if (isItem) return `add \`${value}\` to \`${dotted(outer)}\`${file}`
  if (valueAt(tree, outer)?.kind === 'list')
    return `write \`${value}\` as item ${path.at(-1)} of \`${dotted(outer)}\`${file}`
  const place = outer.length === 0 ? '' : ` under \`${dotted(outer)}\``
  return value === null && file !== OWN_FILE
    ? `remove \`${key}\`${place}${file}`
    : `write \`${key}: ${value}\`${place}${file}`
}

export function lineToState(scenario: Scenario, { name, path, text, value }: PlaceholderUse): string {
  if (value.place.use === undefined) return linesToWrite(scenario, { path, value: text })
  const file = whereToWrite(scenario[WRITTEN_FILE]?.tree, value.place.source)
  return `write \`${printText(name)}: ${text}\` under \`${VALUES}\`${file}`
}

const OWN_FILE = ' in your own file'

/** An import overwrites its draft, so a line for a draft goes into the file that extends it. */
function whereToWrite(tree: MapTree | undefined, source: SourceText | undefined): string {
  if (source === undefined || source === tree?.place.source) return ''
  return looksLikeDraft(source.text) ? OWN_FILE : ` in ${source.file}`
}

const dotted = (path: Path): string => path.map(key => (key.includes('.') ? JSON.stringify(key) : key)).join('.')
