import { distance } from '../../base/diagnostics/index.js'

type Exports = { readonly [name: string]: unknown }

const isObject = (value: unknown): value is Exports => typeof value === 'object' && value !== null
const isFunction = (value: unknown): boolean => typeof value === 'function'
const holdsFunctions = (value: unknown): boolean =>
  isFunction(value) || (isObject(value) && Object.values(value).some(isFunction))

/**
 * A sentence about a name in a module that would switch off checks in silence; null if there is none. A module may
 * export helpers too. So a name counts only if it is close to one that is absent, and has a value of that kind.
 */
export function misspeltExport(exported: Exports): string | null {
  const { protocol } = exported
  if (!isObject(protocol)) return null
  for (const name of ['invariants', 'eventually', 'sometimes']) {
    if (exported[name] instanceof Map || exported[name] instanceof Set)
      return `\`${name}\` must be a plain object of functions`
  }
  const near = (owner: Exports, meant: string, edits: number, fits: (value: unknown) => boolean): string | undefined =>
    Object.keys(owner).find(
      name => distance(name.toLowerCase(), meant.toLowerCase(), edits) <= edits && fits(owner[name]),
    )
  const exports: readonly (readonly [string, number, (value: unknown) => boolean])[] = [
    ['invariants', 2, holdsFunctions],
    ['eventually', 2, holdsFunctions],
    ['sometimes', 2, holdsFunctions],
    ['workload', 2, value => typeof value === 'string' || (isObject(value) && ('model' in value || 'keys' in value))],
    ['settings', 1, value => isObject(value) && Object.values(value).some(one => isObject(one) && 'is' in one)],
    ['traits', 1, isObject],
    ['mutants', 1, isObject],
  ]
  for (const [meant, edits, fits] of exports) {
    if (exported[meant] !== undefined) continue
    const name = near(exported, meant, edits, fits)
    if (name !== undefined) return `the export \`${name}\` is ignored; did you mean \`${meant}\`?`
    // A protocol that spreads a built-in one, or its own module, may carry settings that it does not export.
    for (const owner of meant === 'settings' ? [] : ['protocol', 'default']) {
      const inner = isObject(exported[owner]) ? near(exported[owner], meant, edits, fits) : undefined
      if (inner !== undefined) return `\`${owner}.${inner}\` is ignored; export it from the module as \`${meant}\``
    }
  }
  for (const meant of ['budget', 'aloneUntil', 'describe']) {
    const name = protocol[meant] === undefined ? near(protocol, meant, 2, isFunction) : undefined
    if (name !== undefined) return `\`protocol.${name}\` is ignored; did you mean \`${meant}\`?`
  }
  return null
}
