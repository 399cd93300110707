/** Keys that only the simulation knows. Their entry in the table of keys is all that a new key needs to be safe. */
import type { Breach } from './assumptions.js'
import { simulatedOnly } from './key-table.js'

type Path = readonly string[]
type Part = { readonly [key: string]: unknown }

/** The paths of the keys that a table marks as `simulatedOnly`. */
export function markedPaths(table: object | typeof simulatedOnly | null, path: Path = []): Path[] {
  if (table === simulatedOnly) return [path]
  if (table === null || Array.isArray(table)) return []
  return Object.entries(table).flatMap(([key, entry]) => markedPaths(entry, [...path, key]))
}

/** The id of the innermost named part around each value at this path, through all lists. */
function findOwners(value: unknown, path: Path, owner: string): string[] {
  if (value === undefined || value === null) return []
  if (Array.isArray(value)) return value.flatMap(item => findOwners(item, path, owner))
  if (path.length === 0) return [owner]
  if (path[0] === 'byKind') return (value as Part).kind === path[1] ? findOwners(value, path.slice(2), owner) : []
  const { id = owner, [path[0]]: inner } = value as Part
  return findOwners(inner, path.slice(1), String(id))
}

const inKebabCase = (key: string): string => key.replace(/[A-Z]/g, capital => `-${capital.toLowerCase()}`)

/** A breach for each use of such a key. Nothing says what it acts on, so it concerns all nodes. */
export function findSimulatedOnly(scenario: { readonly nodes: readonly unknown[] }, paths: readonly Path[]): Breach[] {
  return paths.flatMap(path =>
    findOwners(scenario, path, 'the scenario').map(of => ({
      assumption: 'known-keys',
      reason: `only the simulation knows \`${inKebabCase(path.at(-1)!)}\` of ${of}`,
      of,
      nodes: [...scenario.nodes.keys()],
    })),
  )
}
