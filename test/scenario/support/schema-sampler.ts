import type { JsonSchema } from '../../../src/scenario/index.js'

/** What a YAML file holds once it is parsed. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json }

/** A whole number from 0 to below `n`. */
export type Draw = (n: number) => number

/** A way into a schema: keys of maps, places of forms under `anyOf`, and -1 for an item of a list. */
export type Path = readonly (string | number)[]

type Schemas = { readonly [key: string]: JsonSchema }

/** A value that has to stand somewhere in a sample. */
interface Wish {
  readonly path: Path
  readonly value: Json
}

const deepest = 8

const refOf = (of: JsonSchema): string | null => {
  const ref = of.$ref ?? (of.allOf as JsonSchema[] | undefined)?.[0]?.$ref
  return ref === undefined ? null : String(ref).replace('#/definitions/', '')
}

/** Makes values that a schema probably accepts, and finds its places. */
export class Sampler {
  readonly #schema: JsonSchema
  readonly #definitions: Schemas
  readonly #draw: Draw

  constructor(schema: JsonSchema, draw: Draw) {
    this.#schema = schema
    this.#definitions = schema.definitions as Schemas
    this.#draw = draw
  }

  /** The way to every place where a value may stand; into what is defined once, once. */
  places(): Path[] {
    const seen = new Set<string>()
    const within = (of: JsonSchema, path: Path): Path[] => {
      const ref = refOf(of)
      if (ref !== null && seen.has(ref)) return [path]
      if (ref !== null) seen.add(ref)
      return [path, ...this.#inside(this.#resolved(of)).flatMap(([step, each]) => within(each, [...path, step]))]
    }
    return within(this.#schema, []).slice(1)
  }

  /** The keys of the maps that may stand in a place, without second names, and those that a pattern allows. */
  keysAt(path: Path, map: object): { readonly named: readonly string[]; readonly allowed: RegExp } {
    // Of several forms, the program names the keys of the one that the map has.
    const forms = this.#forms(this.#at(path))
    const fitting = forms.filter(({ required }) => (required as string[] | undefined)?.every(key => key in map))
    const maps = fitting.length > 0 ? fitting : forms
    const properties = maps.flatMap(form => Object.entries((form.properties ?? {}) as Schemas))
    const named = properties.filter(([, { description }]) => !String(description).startsWith('The same as'))
    const patterns = maps.flatMap(form => Object.keys((form.patternProperties ?? {}) as Schemas))
    return { named: [...new Set(named.map(([key]) => key))], allowed: new RegExp(patterns.join('|') || '^$', 'u') }
  }

  /** A value that probably fits a place. */
  sampleAt(path: Path): Json {
    return this.#sample(this.#at(path), null, deepest - 1)
  }

  #at(path: Path): JsonSchema {
    return path.reduce<JsonSchema>(
      (at, step) => new Map(this.#inside(this.#resolved(at))).get(step) ?? {},
      this.#schema,
    )
  }

  #forms(of: JsonSchema): JsonSchema[] {
    const found = this.#resolved(of)
    return found.anyOf === undefined ? [found] : (found.anyOf as JsonSchema[]).flatMap(form => this.#forms(form))
  }

  /** Required keys, some others, and what the rules between keys ask for. Where the wish leads, its value stands. */
  sample(wish: Wish | null = null): Json {
    return this.#sample(this.#schema, wish, 0)
  }

  #resolved(of: JsonSchema): JsonSchema {
    const ref = refOf(of)
    return ref === null ? of : this.#resolved(this.#definitions[ref])
  }

  #inside({
    anyOf,
    properties,
    additionalProperties,
    patternProperties,
    items,
  }: JsonSchema): [string | number, JsonSchema][] {
    if (anyOf !== undefined) return [...(anyOf as JsonSchema[]).entries()]
    const free = additionalProperties || Object.values((patternProperties ?? {}) as Schemas)[0]
    return [
      ...Object.entries((properties ?? {}) as Schemas),
      ...(free
        ? [[patternProperties === undefined ? 'web' : 'within-zone', free as JsonSchema] as [string, JsonSchema]]
        : []),
      ...(items === undefined ? [] : [[-1, items as JsonSchema] as [number, JsonSchema]]),
    ]
  }

  #sample(schema: JsonSchema, wish: Wish | null, depth: number): Json {
    if (wish?.path.length === 0) return wish.value
    const of = this.#resolved(schema)
    const one = <T>(list: readonly T[]): T => list[this.#draw(list.length)]
    const next = wish === null ? null : { ...wish, path: wish.path.slice(1) }
    if (of.anyOf !== undefined) {
      const forms = of.anyOf as JsonSchema[]
      const form = wish === null ? (depth > deepest ? 0 : this.#draw(forms.length)) : Number(wish.path[0])
      return this.#sample(forms[form], next, depth)
    }
    if (of.const !== undefined) return of.const as Json
    if (of.enum !== undefined) return one(of.enum as Json[])
    if (of.examples !== undefined) return one(of.examples as Json[])
    const type = [of.type ?? 'string'].flat()[0]
    if (type === 'object') return this.#map(of, wish, next, depth)
    if (type === 'array') {
      const length = Math.max(Number(of.minItems ?? 0), wish === null ? this.#draw(3) : 1)
      return Array.from({ length }, (_, i) => this.#sample(of.items as JsonSchema, i === 0 ? next : null, depth + 1))
    }
    if (type === 'boolean') return one([true, false])
    if (type === 'string') return 'web'
    const least = Number(of.minimum ?? 0.5)
    const most = Number(of.maximum ?? 100)
    return type === 'integer' ? one([least, most, Math.min(most, least + 3)]) : one([most, (least + most) / 2])
  }

  #map(of: JsonSchema, wish: Wish | null, next: Wish | null, depth: number): Json {
    const inside = new Map(this.#inside(of))
    const optional = [...inside.keys()] as string[]
    const keys = new Set((of.required ?? []) as string[])
    const wanted = wish === null ? null : String(wish.path[0])
    if (wanted !== null) keys.add(wanted)
    const more = depth > deepest ? 0 : this.#draw(wish === null ? 4 : 2)
    for (let i = 0; i < more; i++) keys.add(optional[this.#draw(optional.length)])
    if (of.maxProperties === 1) {
      keys.clear()
      keys.add(wanted ?? optional[this.#draw(optional.length)])
    }
    // One rule may ask for what another forbids at first.
    for (let i = 0; i < 4; i++) this.#obey((of.allOf ?? []) as JsonSchema[], keys, wanted)
    return Object.fromEntries(
      [...keys].map(key => [key, this.#sample(inside.get(key) ?? {}, key === wanted ? next : null, depth + 1)]),
    )
  }

  /** Adds the keys that the rules of a map ask for, and takes away those that cannot stand beside others. */
  #obey(rules: readonly JsonSchema[], keys: Set<string>, wanted: string | null): void {
    const namesOf = (forms: unknown) => (forms as { readonly required: readonly string[] }[]).map(form => form.required)
    const pick = (names: readonly string[]) =>
      names.find(key => key === wanted) ?? names.find(key => keys.has(key)) ?? names[this.#draw(names.length)]
    for (const { oneOf, anyOf, not, dependencies } of rules) {
      if (anyOf !== undefined) for (const key of namesOf(anyOf)[0]) keys.add(key)
      const exclusive = oneOf === undefined ? [] : namesOf(oneOf).map(([key]) => key)
      const kept = exclusive.length === 0 ? null : pick(exclusive)
      for (const key of exclusive) keys.delete(key)
      if (kept !== null) keys.add(kept)
      for (const [first, second] of not === undefined ? [] : namesOf((not as JsonSchema).anyOf)) {
        if (keys.has(first) && keys.has(second)) keys.delete(second === wanted ? first : second)
      }
      for (const [key, others] of Object.entries((dependencies ?? {}) as Schemas)) {
        if (!keys.has(key)) continue
        const allowed = (others.propertyNames as { readonly enum: readonly string[] } | undefined)?.enum
        if (Array.isArray(others)) for (const other of others) keys.add(other)
        else if (allowed === undefined) keys.add(pick(namesOf(others.anyOf).map(([other]) => other)))
        else if (wanted !== null && !allowed.includes(wanted)) keys.delete(key)
        else for (const other of keys) if (!allowed.includes(other)) keys.delete(other)
      }
    }
  }
}

/** One change somewhere in a value: another value, a key more or less, a list where there was none. */
export function broken(value: Json, others: readonly Json[], keys: readonly string[], draw: Draw): Json {
  const one = <T>(list: readonly T[]): T => list[draw(list.length)]
  const isList = Array.isArray(value)
  const isMap = typeof value === 'object' && value !== null && !isList
  const entries: [string, Json][] = isList || isMap ? Object.entries(value as object) : []
  if (entries.length > 0 && draw(6) > 0) {
    const [at, inside] = one(entries)
    const changed = broken(inside, others, keys, draw)
    return isList ? value.with(Number(at), changed) : { ...(value as object), [at]: changed }
  }
  if (!isMap || draw(3) === 0) return one([one(others), [value], isList ? (value[0] ?? null) : one(others)])
  const gone = entries.length === 0 ? '' : one(entries)[0]
  return draw(2) === 0
    ? { ...value, [one(keys)]: one(others) }
    : Object.fromEntries(entries.filter(([key]) => key !== gone))
}
