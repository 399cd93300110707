/** A part of a JSON Schema, as far as it names keys and words. */
export interface KeySchema {
  readonly $ref?: string
  readonly properties?: { readonly [key: string]: KeySchema }
  readonly additionalProperties?: KeySchema | boolean
  readonly items?: KeySchema | readonly KeySchema[]
  readonly anyOf?: readonly KeySchema[]
  readonly oneOf?: readonly KeySchema[]
  readonly allOf?: readonly KeySchema[]
  readonly enum?: readonly unknown[]
  readonly const?: unknown
}

/** Keys and words that one schema of the scenario language understands and a later one does not, by their place. */
export function keysMissing(before: KeySchema, now: KeySchema): string[] {
  const missing = new Set<string>()
  const compared = new Map<KeySchema, Set<KeySchema>[]>()
  /** True once a shape was compared with the same ones: domains hold domains without end. */
  const repeated = (old: KeySchema, current: readonly KeySchema[]): boolean => {
    const with_ = compared.get(old) ?? []
    compared.set(old, with_)
    if (with_.some(seen => seen.size === current.length && current.every(one => seen.has(one)))) return true
    with_.push(new Set(current))
    return false
  }
  const compare = (old: KeySchema, current: readonly KeySchema[], at: string): void => {
    if (repeated(old, current)) return
    const words = current.flatMap(wordsOf)
    for (const word of wordsOf(old)) if (!words.includes(word)) missing.add(`${at}: ${String(word)}`)
    for (const [key, shape] of Object.entries(old.properties ?? {})) {
      const found = current.flatMap(({ properties = {} }) => (Object.hasOwn(properties, key) ? [properties[key]] : []))
      if (found.length === 0) missing.add(`${at}.${key}`)
      else compareAll([shape], found, `${at}.${key}`)
    }
    compareAll(innerOf(old), current.flatMap(innerOf), `${at}.*`)
  }
  const compareAll = (old: readonly KeySchema[], current: readonly KeySchema[], at: string): void => {
    const variants = [...new Set(current.flatMap(one => variantsOf(one, now)))]
    for (const one of old.flatMap(shape => variantsOf(shape, before))) compare(one, variants, at)
  }
  compareAll([before], [now], '')
  return [...missing]
}

/** A shape itself and all that may stand in its place. */
function variantsOf(shape: KeySchema, root: KeySchema, found = new Set<KeySchema>()): KeySchema[] {
  const one = resolved(shape, root)
  if (found.has(one)) return []
  found.add(one)
  for (const other of [...(one.anyOf ?? []), ...(one.oneOf ?? []), ...(one.allOf ?? [])]) variantsOf(other, root, found)
  return [...found]
}

function resolved(shape: KeySchema, root: KeySchema): KeySchema {
  if (shape.$ref === undefined) return shape
  const path = shape.$ref.slice(2).split('/')
  return path.reduce((at, key) => (at as { [key: string]: KeySchema })[key], root)
}

const wordsOf = (shape: KeySchema): readonly unknown[] => shape.enum ?? ('const' in shape ? [shape.const] : [])

/** What stands under names of the user's own, or in a list. */
function innerOf({ additionalProperties, items }: KeySchema): KeySchema[] {
  return [additionalProperties ?? [], items ?? []].flat().filter(shape => typeof shape === 'object')
}
