import { flowOf, printText } from '../text/print-tree.js'
import { entryOf, type MapTree, type Tree } from '../text/tree.js'

/** An entry or an item of a file that has an error. */
export interface Written {
  readonly root: MapTree
  /** The keys from the top, its own included. Items of lists have `-`. */
  readonly path: readonly string[]
  /** The map or the list that has it. */
  readonly parent: Tree
  readonly tree: Tree
  /** Its key, and that of its parent as YAML, such as the name of a service. */
  readonly key: string
  readonly owner: string
  /** Its value as YAML in one line, and that of a scalar as text, which is otherwise empty. */
  readonly value: string
  readonly text: string
  /** Whether its value could not be read, and its shape knows no correction. */
  readonly isUnread: boolean
}

/** What to write. Without `instead`, the entry is to be removed. */
export interface Lines {
  readonly instead?: string
  /** An entry for the top of the file, beside what the section has already. */
  readonly add?: string
  readonly note?: string
  /** Whether the parent goes as a whole, and not only the entry. */
  readonly movesParent?: true
  /** Whether the note is all that can be said, because the entry may mean several things. */
  readonly isOnlyNote?: true
}

/** A pattern for paths with spaces between their keys, and the lines for what it matches, or null if it has none. */
export type Guess = readonly [path: RegExp, linesFor: (written: Written) => Lines | null]

export const keysOf = (tree: Tree | undefined): string[] =>
  tree?.kind === 'map' ? tree.entries.map(({ key }) => key) : []

export const sectionOf = (root: Tree, key: string): Tree | undefined => entryOf(root, key)?.value

export const isNameIn = (root: Tree, section: string, name: string): boolean =>
  keysOf(sectionOf(root, section)).includes(name)

/** Applies a guess only to a word, a number or a duration. */
export const ofScalar =
  (linesFor: Guess[1]): Guess[1] =>
  written =>
    written.text === '' ? null : linesFor(written)

/** The service that a line is most likely about: the last one, on which the others cannot yet depend. */
export const mainService = (root: MapTree): string => printText(keysOf(sectionOf(root, 'services')).at(-1) ?? 'shop')

/** A service on the group of nodes or the Deployment that has the entry, if possible one with a workload. */
export function findServiceOn({ root, owner }: Written): string | undefined {
  const services = sectionOf(root, 'services')
  const isOn = (name: string): boolean => {
    const on = sectionOf(sectionOf(services!, name)!, 'on')
    return on !== undefined && (on.kind === 'list' ? on.items : [on]).map(flowOf).includes(owner)
  }
  const found = keysOf(services).filter(isOn)
  const workloads = sectionOf(root, 'workload')
  const asked = keysOf(workloads)
    .flatMap(name => sectionOf(sectionOf(workloads!, name)!, 'to') ?? [])
    .map(flowOf)
  return found.find(name => asked.includes(name)) ?? found.at(0)
}

/** That service, or a new one, with one more entry. */
export function serviceOn(written: Written, entry: string): string {
  const { owner } = written
  const name = findServiceOn(written)
  return `services: { ${name === undefined ? `${owner}: { on: ${owner}, ` : `${printText(name)}: { `}${entry} } }`
}

/** The first group of nodes of the service that has the entry. */
export function nodesOf({ parent, owner }: Written): string {
  const on = sectionOf(parent, 'on')
  return on === undefined ? owner : flowOf(on.kind === 'list' ? (on.items[0] ?? on) : on)
}

/** The text if it is a duration or a range of them, and otherwise an example. */
export const durationOr = (text: string, example: string): string =>
  /^[\d.]+ ?[a-z]{1,7}(\.\.[\d.]+ ?[a-z]{1,7})?$/.test(text) ? text : example

export const shareOr = (text: string, example: string): string => (/^[\d.]+ ?%$/.test(text) ? text : example)

export const amountIn = (text: string): string => /\d+(\.\d+)?/.exec(text.replaceAll(',', ''))?.[0] ?? '100'
