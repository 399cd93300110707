type Fields = { [key: string]: unknown }

/**
 * Gives each distinct value of plain data a number. JSON texts would be simpler, but took most of the time of a search.
 * On Node 26, a search takes over twice as long with `for … in` over the copies as with `Object.keys`.
 */
export class Catalogue<T> {
  /** The values must not be changed. */
  readonly values: T[] = []
  /** Parts of all values, as a measure of their memory. */
  weight = 0
  /** By hash. A value whose hash is taken gets the next free one. */
  readonly #ids = new Map<number, number>()
  #parts = 0

  idOf(value: T): number {
    this.#parts = 0
    let hash = this.#hash(value, 0) >> 2
    for (let id = this.#ids.get(hash); id !== undefined; id = this.#ids.get(++hash))
      if (equal(this.values[id], value)) return id
    this.#ids.set(hash, this.values.length)
    this.weight += this.#parts
    return this.values.push(value) - 1
  }

  copyOf(id: number): T {
    return copy(this.values[id]) as T
  }

  #hash(value: unknown, before: number): number {
    this.#parts += 1
    let hash = before
    if (typeof value === 'number') return mix(hash, value | 0)
    if (typeof value === 'string') {
      for (let i = 0; i < value.length; i++) hash = mix(hash, value.charCodeAt(i))
    } else if (typeof value !== 'object' || value === null) {
      return value === undefined ? hash : mix(hash, value ? 1 : 0)
    } else if (Array.isArray(value)) {
      for (let i = 0; i < value.length; i++) hash = this.#hash(value[i], hash)
    } else {
      for (const key of Object.keys(value)) {
        if ((value as Fields)[key] !== undefined)
          hash = this.#hash((value as Fields)[key], mix(hash, key.charCodeAt(0)))
      }
    }
    return mix(hash, 0x5bd1e995)
  }
}

export const mix = (hash: number, value: number): number =>
  (Math.imul(hash ^ (hash >>> 15) ^ value, 0x9e3779b1) + 1) | 0

/** As in JSON, a field that is undefined counts as absent. */
function equal(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
    for (let i = 0; i < a.length; i++) if (!equal(a[i], b[i])) return false
    return true
  }
  let fields = 0
  for (const key of Object.keys(a)) {
    const part = (a as Fields)[key]
    if (!equal(part, (b as Fields)[key])) return false
    if (part !== undefined) fields += 1
  }
  for (const key of Object.keys(b)) if ((b as Fields)[key] !== undefined) fields -= 1
  return fields === 0
}

function copy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(copy)
  const fields: Fields = { ...value }
  for (const key of Object.keys(value)) {
    const part = (value as Fields)[key]
    if (typeof part === 'object' && part !== null) fields[key] = copy(part)
  }
  return fields
}
