import type { MapEntry } from './tree.js'

export interface Pair {
  readonly key: string
  readonly value: string
}

/** The key and value of a line such as `name:R`, which YAML reads as one word; null for other lines. */
export function unspacedPair(line: string): Pair | null {
  const [, key, colon, value] = /^\s*(?:- )?([\w-]+)(:|\uff1a)(.+)$/.exec(line) ?? []
  if (key === undefined || (colon === ':' && /^[\s/:]/.test(value))) return null
  return { key, value: value.trim() }
}

/** The corrected form of an entry without a value whose key contains it: `{ mtbf:60d }`. */
export function spacedEntry({ key, keyPlace, value }: MapEntry): MapEntry | null {
  const pair = value.kind === 'scalar' && value.type === 'null' ? unspacedPair(key) : null
  if (pair === null) return null
  return {
    key: pair.key,
    keyPlace,
    value: { kind: 'scalar', place: keyPlace, text: pair.value, type: 'text', offset: null },
  }
}
