import { types } from 'node:util'
import { loop } from './system.js'

/** `structuredClone`, with a result that belongs to this context. */
export function structuredClone(value: unknown): unknown {
  return adopted(loop.globals.structuredClone(value), new Map())
}

function adopted(value: unknown, seen: Map<unknown, unknown>): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (seen.has(value)) return seen.get(value)
  const noted = <T>(copy: T): T => seen.set(value, copy).get(value) as T
  if (types.isDate(value)) return noted(new Date(value.getTime()))
  if (types.isRegExp(value)) return noted(new RegExp(value.source, value.flags))
  if (types.isMap(value)) {
    const map = noted(new Map())
    for (const [key, part] of value) map.set(adopted(key, seen), adopted(part, seen))
    return map
  }
  if (types.isSet(value)) {
    const set = noted(new Set())
    for (const part of value) set.add(adopted(part, seen))
    return set
  }
  // The context shares the classes of bytes with Node, and takes its errors for its own.
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== loop.globals.Object.prototype) return value
  const copy = noted(Array.isArray(value) ? new Array(value.length) : {})
  for (const [key, part] of Object.entries(value)) {
    Object.defineProperty(copy, key, {
      value: adopted(part, seen),
      enumerable: true,
      writable: true,
      configurable: true,
    })
  }
  return copy
}
