import { languageSchema } from '../../../src/scenario/index.js'
import { productKeyOf } from '../../../src/scenario/language/product-keys.js'

/** A product's own spelling of a key is read as ours, so the generator needs only ours. */
function withoutProductKeys(_: string, form) {
  const aliases = Object.keys(form?.properties ?? {})
    .flatMap(key => productKeyOf(key) ?? [])
    .filter(alias => alias in form.properties)
  if (aliases.length === 0) return form
  for (const alias of aliases) delete form.properties[alias]
  const ours = alternatives => alternatives.filter(({ required }) => !required.some(key => aliases.includes(key)))
  const { allOf, ...plain } = form
  const rules = allOf.flatMap(({ not, oneOf, ...rule }) => {
    if (not) return ours(not.anyOf).length === 0 ? [] : { not: { anyOf: ours(not.anyOf) } }
    if (!oneOf) return rule
    if (ours(oneOf).length > 1) return { oneOf: ours(oneOf) }
    plain.required = [...(plain.required ?? []), ...ours(oneOf)[0].required]
    return []
  })
  return rules.length === 0 ? plain : { ...plain, allOf: rules }
}

export const SCHEMA = JSON.parse(JSON.stringify(languageSchema()), withoutProductKeys)

export const isMap = value => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Whether a file has one of the keys, at any depth. */
export function hasKey(file, ...keys: string[]): boolean {
  const text = JSON.stringify(file)
  return keys.some(key => text.includes(`"${key}":`))
}

const formsBySchema = new Map()

/** The alternatives of a schema, without references. A form from a named definition has that name as `definition`. */
export function formsOf(schema) {
  if (!formsBySchema.has(schema)) formsBySchema.set(schema, findForms(schema))
  return formsBySchema.get(schema)
}

function findForms(schema) {
  const reference = schema.$ref ?? schema.allOf?.[0].$ref
  if (reference === undefined) return schema.anyOf?.flatMap(formsOf) ?? [schema]
  const definition = reference.split('/').at(-1)
  return formsOf(SCHEMA.definitions[definition]).map(form => ({ definition, ...form }))
}

/** The schema of a key in a map, whether the language or the user names it. */
function schemaOfKey({ properties, patternProperties, additionalProperties }, key: string) {
  const byPattern = () =>
    Object.entries(patternProperties ?? {}).find(([pattern]) => new RegExp(pattern).test(key))?.[1]
  return properties?.[key] ?? byPattern() ?? additionalProperties
}

/**
 * Calls `visit` with each map of a file, its form and the path of its form, such as `nodes.disk`. A path leaves out
 * the user's names, and that of a definition begins there, as in `distribution.weibull`. Keys that `visit` adds are visited too.
 */
export function visitMaps(value, visit, schema = SCHEMA, path = '') {
  if (Array.isArray(value)) {
    const list = formsOf(schema).find(form => form.items)
    for (const item of list ? value : []) visitMaps(item, visit, list.items, path)
  }
  if (!isMap(value)) return
  const form = formsOf(schema).find(
    form => form.type === 'object' && Object.keys(value).every(key => schemaOfKey(form, key)),
  )
  if (form === undefined) return
  const place = form.definition ?? path
  visit(value, form, place)
  for (const [key, inner] of Object.entries(value))
    visitMaps(inner, visit, schemaOfKey(form, key), form.properties?.[key] ? pathOf(place, key) : place)
}

export const pathOf = (place: string, key: string) => (place === '' ? key : `${place}.${key}`)

/** The paths of all keys of the language. */
export function keysOfLanguage(): Set<string> {
  const keys = new Set<string>()
  const seen = new Set()
  function collect(schema, path: string) {
    for (const form of formsOf(schema)) {
      const place = form.definition ?? path
      if (form.items) collect(form.items, path)
      if (form.additionalProperties) collect(form.additionalProperties, place)
      for (const [key, inner] of Object.entries(form.properties ?? {})) {
        // Definitions may contain themselves.
        if (form.definition && seen.has(inner)) continue
        seen.add(inner)
        keys.add(pathOf(place, key))
        collect(inner, pathOf(place, key))
      }
    }
  }
  collect(SCHEMA, '')
  return keys
}
