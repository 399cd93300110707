import { types } from 'node:util'
import type { Plain } from '../../../algorithms/protocols/index.js'

/** A longer value is shown by its parts that changed, and by at most so many of them. */
const MOST_CHARACTERS = 40
const MOST_PARTS = 4

type Fields = { readonly [key: string]: Plain | undefined }

/** A value without its middle, if it is long. A list changes at its end. */
export function valueText(value: unknown, most = MOST_CHARACTERS): string {
  const characters = [...String(JSON.stringify(value))]
  if (characters.length <= most) return characters.join('')
  return [...characters.slice(0, most >> 2), '…', ...characters.slice((most >> 2) + 1 - most)].join('')
}

/** Lists and objects that one step changes and the next changes back, such as an outbox. */
export const undoneFields = (before: Fields, between: Fields, after: Fields): string[] =>
  keysOf(before, between).filter(
    key =>
      typeof before[key] === 'object' &&
      before[key] !== null &&
      !isSame(before[key], between[key]) &&
      isSame(before[key], after[key]),
  )

/** `until=12.98s` for a field with a time; null for any other. */
export const timeText = (key: string, value: unknown, times: readonly string[]): string | null =>
  times.includes(key) && typeof value === 'number' ? `${key}=${Math.round(value) / 1e6}s` : null

/** How the fields of a state have changed, such as `term=2` or `log[7].value=3`. */
export function changedFields(
  before: Fields,
  after: Fields,
  times: readonly string[],
  only = keysOf(before, after),
): string[] {
  return only.flatMap(key => {
    const time = isSame(before[key], after[key]) ? null : timeText(key, after[key], times)
    if (time !== null) return [time]
    const parts = changesAt(key, before[key], after[key])
    if (parts.length <= MOST_PARTS) return parts
    return [...parts.slice(0, MOST_PARTS - 1), `${parts.length - MOST_PARTS + 1} more changes in ${key}`]
  })
}

const MOST_DEPTH = 4

/** A copy of the data in an object of adapted code. Getters and instances of its classes are left out. */
export function dataOf(value: unknown, depth = 0): Plain | undefined {
  if (typeof value === 'bigint') return String(value)
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? undefined : (value as Plain)
  if (depth > MOST_DEPTH) return undefined
  const inner = (part: unknown): Plain | undefined => dataOf(part, depth + 1)
  if (Array.isArray(value) || types.isSet(value)) return Array.from(value, part => inner(part) ?? null)
  const isPlain = depth === 0 || Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null
  if (!isPlain && !types.isMap(value)) return undefined
  const parts = types.isMap(value)
    ? [...value]
    : Object.entries(Object.getOwnPropertyDescriptors(value)).map(([key, { value: part }]) => [key, part])
  return Object.fromEntries(
    parts
      .map(([key, part]) => [key, inner(part)])
      .filter(([key, part]) => typeof key !== 'object' && part !== undefined),
  )
}

const keysOf = (before: Fields, after: Fields): string[] => Object.keys({ ...after, ...before })

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

function changesAt(path: string, before: Plain | undefined, after: Plain | undefined): string[] {
  if (isSame(before, after)) return []
  if (after === undefined) return [`${path} removed`]
  if (JSON.stringify(after).length > MOST_CHARACTERS) {
    if (Array.isArray(after)) return changesOfList(path, Array.isArray(before) ? before : [], after)
    if (isFields(after)) {
      const old = isFields(before) ? before : {}
      return keysOf(old, after).flatMap(key => changesAt(`${path}.${key}`, old[key], after[key]))
    }
    if (typeof before === 'string' && typeof after === 'string') {
      const old = [...before]
      const characters = [...after]
      const differs = characters.findIndex((character, i) => character !== old[i])
      const from = Math.max(0, (differs < 0 ? characters.length : differs) - 8)
      const part = characters.slice(from, from + MOST_CHARACTERS).join('')
      return [`${path}=${JSON.stringify(`${from > 0 ? '…' : ''}${part}${after.endsWith(part) ? '' : '…'}`)}`]
    }
  }
  return [`${path}=${valueText(after)}`]
}

function changesOfList(path: string, before: readonly Plain[], after: readonly Plain[]): string[] {
  const fewer = before.length - after.length
  if (fewer > 0 && isSame(before.slice(fewer), after)) return [`${path} loses its first ${fewer} of ${before.length}`]
  return [
    ...(fewer > 0 ? [`${path} cut from ${before.length} to ${after.length}`] : []),
    ...after.flatMap((entry, i) => changesAt(`${path}[${i}]`, before[i], entry)),
  ]
}
