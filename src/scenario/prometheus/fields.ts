import { type Phrase, type Problem, say, words } from '../../base/diagnostics/index.js'
import { report } from '../shape/reading.js'
import { entryOf, isNull, type Place, type ScalarTree, type Tree } from '../text/tree.js'

/** The problems of a file in another program's format, and the code that they get. */
export interface Reporting {
  readonly problems: Problem[]
  readonly code: string
}

export function refuse(reporting: Reporting, place: Place, message: Phrase, ...help: string[]): undefined {
  report(reporting, reporting.code, place, message, { help: help.filter(line => line !== '').map(line => words(line)) })
}

/** The value at a path of keys; undefined if it is absent or null. */
export function valueAt(tree: Tree | undefined, ...path: string[]): Tree | undefined {
  const value = path.reduce((inner, key) => inner && entryOf(inner, key)?.value, tree)
  return value === undefined || isNull(value) ? undefined : value
}

export function listAt(tree: Tree | undefined, key: string, reporting: Reporting): readonly Tree[] {
  const value = valueAt(tree, key)
  if (value?.kind === 'list') return value.items
  if (value !== undefined) refuse(reporting, value.place, say`${key} must be a list`, 'begin each item with `- `')
  return []
}

export function scalarAt(tree: Tree | undefined, key: string, reporting: Reporting): ScalarTree | undefined {
  const value = valueAt(tree, key)
  if (value === undefined || value.kind === 'scalar') return value
  return refuse(reporting, value.place, say`${key} must be text`, 'put it in quotes')
}
