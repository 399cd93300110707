import { listing, type Problem, say, suggest, words } from '../../base/diagnostics/index.js'
import { fields } from '../language/root.js'
import { reportUnknownName } from '../resolve/context.js'
import { type Reading, readingAside, report } from '../shape/reading.js'
import { merge } from '../text/extend.js'
import { otherSpelling } from '../text/spellings.js'
import {
  entryOf,
  inLongForm,
  isNull,
  type MapEntry,
  type MapTree,
  mapTree,
  type Place,
  type Tree,
  withoutKeys,
} from '../text/tree.js'
import { VALUES, withValueOpened } from '../text/values.js'

/** Keys that all variants of a comparison share. */
const SHARED = ['version', 'extends', 'seed', 'trials', 'precision', 'variants']

/** Maps whose keys the author chooses. A path into them must not create a misspelt name. */
const NAMED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    nodes: 'group of nodes',
    services: 'service',
    regions: 'region',
    zones: 'zone',
    racks: 'rack',
    domains: 'domain',
    workload: 'workload',
    detectors: 'detector',
    faults: 'fault',
    failures: 'failure',
    operations: 'operation',
    values: 'value',
  }),
)

/** One key of a path, with its place. */
interface Step {
  readonly key: string
  readonly place: Place
}

/**
 * Applies changes to the tree of a file. A path such as `nodes.db.count` replaces one value. A top-level key is merged
 * as by `extends`.
 */
export function patched(tree: MapTree, changes: readonly MapEntry[], problems: Problem[]): MapTree {
  const reading = readingAside(problems)
  return changes.reduce((whole, change) => {
    if (SHARED.includes(change.key)) {
      report(reading, 'S240', change.keyPlace, say`${change.key} cannot vary, because all variants share it`)
      return whole
    }
    if (Object.hasOwn(fields, change.key)) return merge(whole, { ...tree, entries: [change] }, withoutRivals)
    const steps = fromTop(whole, change, reading)
    if (steps === null) return whole
    const path = steps.map(({ key }) => key)
    return replaced(withValueOpened(whole, path), steps, change.value, '', reading) as MapTree
  }, tree)
}

function stepsOf({ key, keyPlace }: MapEntry): Step[] {
  const literal = keyPlace.end - keyPlace.start === key.length
  let end = keyPlace.start - 1
  return key.split('.').map(part => {
    const start = end + 1
    end = start + part.length
    return { key: part, place: literal ? { ...keyPlace, start, end } : keyPlace }
  })
}

/** Completes the end of a path, such as `db.count`, if only one value in the file has it. Null after a report. */
function fromTop(tree: MapTree, change: MapEntry, reading: Reading): Step[] | null {
  const steps = stepsOf(change)
  if (Object.hasOwn(fields, steps[0].key)) return steps
  const paths: string[] = []
  mapTree(tree, (_, path) => {
    paths.push(path.join('.'))
    return null
  })
  const { key, keyPlace } = change
  const found = paths.filter(path => path.endsWith(`.${key}`))
  if (found.length === 1) return stepsOf({ ...change, key: found[0] })
  if (found.length > 1) {
    const help = [say`write the whole path: ${listing(found.slice(0, 6), 'or')}`]
    report(reading, 'S240', keyPlace, say`several values in the file have the name ${key}`, { help })
    return null
  }
  const top = suggest(steps[0].key, Object.keys(fields))
  const ends = paths.map(path => path.split('.').slice(-steps.length).join('.'))
  const meant = suggest(key, ends) ?? (top === null ? null : top + key.slice(steps[0].key.length))
  const help =
    meant === null ? words('write the keys from the top, as in `nodes.db.count`') : say`did you mean ${meant}?`
  report(reading, 'S240', keyPlace, say`the file has no value at ${key}`, { help: [help] })
  return null
}

/** @param parent the key of `tree` */
function replaced(tree: Tree, steps: readonly Step[], value: Tree, parent: string, reading: Reading): Tree {
  if (steps.length === 0) return value
  const [{ key: first, place }, ...inner] = steps
  if (tree.kind === 'list') {
    const chosen = (i: number): boolean => first === '*' || first === `${i + 1}`
    if (!tree.items.some((_, i) => chosen(i))) {
      report(
        reading,
        'S240',
        place,
        say`${parent} is a list: write a number from 1 to ${words(`${tree.items.length}`)}`,
      )
    }
    return {
      ...tree,
      items: tree.items.map((item, i) => (chosen(i) ? replaced(item, inner, value, '', reading) : item)),
    }
  }
  const map: MapTree = tree.kind === 'map' ? tree : { kind: 'map', place, entries: [] }
  const keys = map.entries.map(({ key }) => key)
  if (first === '*' && keys.length > 0)
    return keys.reduce<Tree>((all, key) => replaced(all, [{ key, place }, ...inner], value, parent, reading), map)
  // The keys of Kafka contain dots, also those that the file leaves at their defaults.
  const isKafka = parent === 'kafka'
  const { key, rest } = firstKey(steps, isKafka ? [steps.map(({ key }) => key).join('.')] : keys)
  const noun = NAMED.get(parent)
  const old = entryOf(map, (noun === undefined ? otherSpelling(key, keys) : undefined) ?? key)
  if (old === undefined && noun !== undefined && (rest.length > 0 || value.kind !== 'map' || parent === VALUES)) {
    reportUnknownName(reading, noun, { value: key, place }, keys)
    return tree
  }
  if (old !== undefined && rest.length === 0 && isNull(value)) return withoutKeys(map, [old.key])
  const inside: Tree = old === undefined ? { kind: 'map', place, entries: [] } : inLongForm(key, old.value)
  const entry = { key, keyPlace: place, value: replaced(inside, rest, value, noun === undefined ? key : '', reading) }
  if (old !== undefined) return { ...map, entries: map.entries.map(one => (one === old ? entry : one)) }
  return { ...map, entries: [...withoutRivals(map, [key]).entries, entry] }
}

/** A name may contain dots, so the longest beginning of a path that is a key counts. */
function firstKey(steps: readonly Step[], keys: readonly string[]): { key: string; rest: readonly Step[] } {
  const parts = steps.map(({ key }) => key)
  let length = parts.length
  while (length > 1 && !keys.includes(parts.slice(0, length).join('.'))) length--
  return { key: parts.slice(0, length).join('.'), rest: steps.slice(length) }
}

/** Keys that are alternatives. A change that adds one removes the others. */
const RIVALS = [
  ['mttr', 'repair'],
  ['mtbf', 'availability'],
  ['spread', 'in'],
  ['needs', 'standby', 'protocol'],
]

function withoutRivals(map: MapTree, keys: readonly string[]): MapTree {
  // Groups of nodes are often called `standby`. Only a service has `on` or `of`.
  const isService = (entryOf(map, 'on') ?? entryOf(map, 'of')) !== undefined
  const rivals = RIVALS.filter(group => !group.includes('standby') || isService)
  const touched = rivals.filter(group => group.some(key => keys.includes(key) && !entryOf(map, key))).flat()
  return withoutKeys(
    map,
    touched.filter(key => !keys.includes(key)),
  )
}
