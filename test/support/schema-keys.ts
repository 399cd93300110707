// The keys of the language by their type, so that a test of a kind of key also has those that are added later.
import { readFileSync } from 'node:fs'

const schema = JSON.parse(readFileSync(new URL('../../scenario.schema.json', import.meta.url), 'utf8'))

/** The paths of all keys whose value is of this definition. A name or an item of a list is `*`. */
export function keysOf(definition, node = schema, path = [], above = []) {
  const name = node.$ref?.split('/').at(-1)
  if (name === definition) return [path.join('.')]
  if (name !== undefined)
    return [...above, 'law'].includes(name) ? [] : keysOf(definition, schema.definitions[name], path, [...above, name])
  const inner = [
    ...[...(node.anyOf ?? []), ...(node.oneOf ?? []), ...(node.allOf ?? [])].map(form => [form, path]),
    ...Object.entries(node.properties ?? {}).map(([key, value]) => [value, [...path, key]]),
    ...[node.additionalProperties, node.items].filter(Boolean).map(value => [value, [...path, '*']]),
  ]
  const isNested = path.filter(key => ['regions', 'zones', 'racks', 'domains'].includes(key)).length > 1
  return isNested || path[0] === 'variants'
    ? []
    : [...new Set(inner.flatMap(([form, at]) => keysOf(definition, form, at, above)))]
}

/** Two parts of a file as one. A null removes a key. */
export function merged(into, more) {
  if (typeof more !== 'object' || Array.isArray(more) || typeof into !== 'object') return more
  const entries = Object.entries(more).map(([key, value]) => [key, value && merged(into[key], value)])
  return Object.fromEntries(
    Object.entries({ ...into, ...Object.fromEntries(entries) }).filter(([, value]) => value !== null),
  )
}

/** Sets the key with this path. A `*` is the set `p`, the name `x`, or the first item of a list. */
export function withKey(file, key, value) {
  const steps = key.split('.')
  let owner = file
  for (const [i, step] of steps.entries()) {
    const anyName = Array.isArray(owner) ? 0 : 'p' in owner ? 'p' : 'x'
    const name = step === '*' ? anyName : step
    // Phases of a repair take the place of its length.
    if (step === 'repair') for (const length of ['mttr', 'for']) delete owner[length]
    owner = owner[name] = i === steps.length - 1 ? value : (owner[name] ?? {})
  }
  return file
}
