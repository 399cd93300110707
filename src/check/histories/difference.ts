import type { Action } from './operation.js'
import { valueIn } from './reading/edn-reader.js'
import type { History } from './reading/history.js'
import { elementsOf, print, type Value } from './value.js'

const MOST_ELEMENTS = 8
const MOST_CHARACTERS = 40

/** Says where the first wrong read of an operation departs from the state. Long values are hard to compare by eye. */
export function differenceOf(
  { model, strings }: History,
  actions: readonly Action[],
  shown: (key: string) => string,
  concurrent: readonly Action[],
): string | null {
  if (model !== 'set' && model !== 'append' && model !== 'multi-register') return null
  const compare =
    model === 'set'
      ? (read: Value, held: Value) => ofSets(read, held, concurrent) ?? ofSets(read, held, [])
      : model === 'multi-register'
        ? ofValues
        : strings
          ? ofStrings
          : ofLists
  const changed = new Map<string, Value>()
  for (const { verb, key, value } of actions) {
    const held = (changed.has(key) ? changed.get(key) : valueIn(shown(key))) ?? null
    if (verb === 'write') changed.set(key, value)
    if (verb === 'append') changed.set(key, strings ? `${held ?? ''}${value}` : [...(elementsOf(held) ?? []), value])
    const found = verb === 'read' ? compare(value, held) : null
    if (found !== null) return `the read${key === '' ? '' : ` of key ${key}`} ${found}`
  }
  return null
}

const printed = (value: Value): string[] => (elementsOf(value) ?? []).map(print)

function listed(elements: readonly string[]): string {
  const more = elements.length - MOST_ELEMENTS
  return elements.slice(0, MOST_ELEMENTS).join(' ') + (more > 0 ? ` and ${more} more` : '')
}

function ofValues(read: Value, held: Value): string | null {
  return print(read) === print(held) ? null : `has ${print(read)} instead of ${print(held)}`
}

/** Leaves out elements that concurrent operations add or remove, because they would hide the one that was lost. */
function ofSets(read: Value, held: Value, concurrent: readonly Action[]): string | null {
  const open = new Set(concurrent.filter(({ verb }) => verb !== 'read').map(({ value }) => print(value)))
  const missing = new Set(printed(held).filter(element => !open.has(element)))
  const extra = printed(read).filter(element => !open.has(element) && !missing.delete(element))
  const parts = [
    ...(missing.size > 0 ? [`lacks ${listed([...missing])}`] : []),
    ...(extra.length > 0 ? [`has an extra ${listed(extra)}`] : []),
  ]
  return parts.length === 0 ? null : parts.join(', and ')
}

function ofLists(read: Value, held: Value): string | null {
  return ofSequences(printed(read), printed(held), 'element', listed)
}

function ofStrings(read: Value, held: Value): string | null {
  const quoted = (rest: readonly string[]): string =>
    print(rest.slice(0, MOST_CHARACTERS).join('')) + (rest.length > MOST_CHARACTERS ? '…' : '')
  return ofSequences([...String(read ?? '')], [...String(held ?? '')], 'character', quoted)
}

function ofSequences(
  read: readonly string[],
  held: readonly string[],
  unit: string,
  show: (rest: readonly string[]) => string,
): string | null {
  let same = 0
  while (same < read.length && read[same] === held[same]) same++
  const got = show(read.slice(same))
  const wanted = show(held.slice(same))
  if (same === read.length) return same === held.length ? null : `lacks ${wanted} at its end`
  if (same === held.length) return `has an extra ${got} at its end`
  return `has ${got} instead of ${wanted}, from ${unit} ${same + 1} on`
}
