import { makeSource } from '../base/diagnostics/index.js'
import { languageSchema } from './json-schema.js'
import { parseTree } from './text/parse.js'
import { flowOf } from './text/print-tree.js'
import type { Tree } from './text/tree.js'
import { valuesIn } from './text/values.js'

/** The keywords that the schema of scenarios uses. */
interface Schema {
  readonly $ref?: string
  readonly allOf?: readonly Schema[]
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly items?: Schema
  readonly properties?: Readonly<Record<string, Schema>>
  readonly definitions?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema | boolean
  readonly type?: string | readonly string[]
  readonly enum?: readonly unknown[]
  readonly const?: unknown
  readonly examples?: readonly unknown[]
  readonly default?: unknown
  readonly description?: string
}

export interface KeyHelp {
  readonly description: string
  readonly keys: readonly { readonly key: string; readonly description: string }[]
  readonly values: readonly string[]
}

let root: Schema | undefined

/** What the schema says about the value at a path of keys. Lists do not appear in the path. */
export function helpAt(path: readonly string[]): KeyHelp {
  root ??= languageSchema() as Schema
  const inside = (forms: readonly Schema[], key: string): Schema[] =>
    formsOf(
      forms.flatMap(({ properties = {}, additionalProperties: other }) =>
        Object.hasOwn(properties, key) ? properties[key] : typeof other === 'object' ? other : [],
      ),
    )
  const forms = path.reduce(inside, [root])
  const keys = new Map(forms.flatMap(form => Object.entries(form.properties ?? {})))
  const values = forms.flatMap(form => [
    form.default,
    form.const,
    ...(form.enum ?? form.examples ?? []),
    ...([form.type].flat().includes('boolean') ? [true, false] : []),
  ])
  return {
    description: describe(forms),
    keys: [...keys].map(([key, schema]) => ({ key, description: describe(formsOf([schema])) })),
    values: [...new Set(values.filter(value => value !== undefined && typeof value !== 'object').map(String))],
  }
}

/** A key with its path, in which `NAME` stands for a name that the user chooses. */
export interface KeyUse {
  readonly path: string
  readonly description: string
}

let allUses: readonly KeyUse[] | undefined

/** All keys, shortest paths first. A map that several keys share is listed under the first of them. */
export const keyUses = (): readonly KeyUse[] => (allUses ??= listUses())

function listUses(): KeyUse[] {
  root ??= languageSchema() as Schema
  const uses: KeyUse[] = []
  const seen = new Set<Schema>()
  const open: [prefix: string, schema: Schema][] = [['', root]]
  for (const [prefix, schema] of open) {
    for (const form of formsOf([schema]).filter(one => !seen.has(one))) {
      seen.add(form)
      for (const [key, inner] of Object.entries(form.properties ?? {})) {
        const description = describe(formsOf([inner]))
        if (description !== '') uses.push({ path: prefix + key, description })
        open.push([`${prefix}${key}.`, inner])
      }
      if (typeof form.additionalProperties === 'object') open.push([`${prefix}NAME.`, form.additionalProperties])
    }
  }
  return uses
}

/** Schemas with all their alternatives and items. */
function formsOf(schemas: readonly Schema[]): Schema[] {
  const all = new Set(schemas)
  for (const { $ref, allOf = [], anyOf = [], oneOf = [], items } of all) {
    for (const inner of [root?.definitions?.[$ref?.split('/').at(-1) ?? ''], ...allOf, ...anyOf, ...oneOf, items])
      if (inner !== undefined) all.add(inner)
  }
  return [...all]
}

function describe(forms: readonly Schema[]): string {
  const { description = '', default: usual } = forms.find(form => form.description !== undefined) ?? {}
  return usual === undefined
    ? description
    : `${description} (default: ${typeof usual === 'string' ? usual : JSON.stringify(usual)})`
}

/** Whether the text of a file has the key of a `KeyUse`. */
export function usesKey(text: string, path: string): boolean {
  const has = (tree: Tree, keys: readonly string[]): boolean => {
    if (keys.length === 0 || tree.kind === 'scalar') return keys.length === 0
    if (tree.kind === 'list') return tree.items.some(item => has(item, keys))
    return tree.entries.some(({ key, value }) => [key, 'NAME'].includes(keys[0]) && has(value, keys.slice(1)))
  }
  const steps = path.split('.')
  const tree = text.includes(`${steps.at(-1)}:`) ? parseTree(makeSource('', text), []) : null
  return tree !== null && has(tree, steps)
}

/** The entries of `values` in the text of a file; none while it is not YAML. */
export function valuesInText(text: string): { readonly key: string; readonly text: string }[] {
  const tree = parseTree(makeSource('', text), [])
  const values = tree === null ? [] : (valuesIn(tree)?.values() ?? [])
  return [...values].map(({ key, value }) => ({ key, text: flowOf(value) }))
}
