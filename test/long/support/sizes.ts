import { FULL_SIZE } from '../../support/effort.js'
import { reportOf } from '../../support/pinned.js'

/** All cases at full size, and otherwise the named ones. */
export function chosen<T extends string | { readonly name: string }>(all: readonly T[], names: readonly string[]): T[] {
  const nameOf = (one: T): string => (typeof one === 'string' ? one : one.name)
  const unknown = names.filter(name => !all.some(one => nameOf(one) === name))
  if (unknown.length > 0) throw new Error(`no such case: ${unknown.join('; ')}`)
  return all.filter(one => FULL_SIZE || names.includes(nameOf(one)))
}

/** Below full size, a shipped scenario is simulated only if its study has fewer than 300,000 events. */
export const isAffordable = (name: string): boolean => FULL_SIZE || reportOf(name).events < 300_000
