import { isAlias, isMap, isNode, isScalar, isSeq, parseAllDocuments, type YAMLMap } from 'yaml'
import { type SourceText, say, words } from '../../base/diagnostics/index.js'
import { type ImportPlace, Rejection, rejectTemplate } from './place.js'
import type { System, Vocabulary } from './system.js'
import type { WrittenSetting } from './values.js'

/** A value of a YAML file, after aliases and merge keys. Its place is that of its key. Collections have no text. */
export interface YamlField extends WrittenSetting {
  readonly kind: 'map' | 'list' | 'text' | 'null'
  readonly inner: readonly YamlField[]
  readonly tag?: string
  /** The number of values in it, with aliases expanded. */
  readonly size: number
}

const MOST_VALUES = 2_000_000

/** The field at a path of keys; undefined if it is absent or null. */
export function at(field: YamlField | undefined, ...path: string[]): YamlField | undefined {
  let found = field
  for (const key of path) found = found?.kind === 'map' ? found.inner.find(one => one.key === key) : undefined
  return found?.kind === 'null' ? undefined : found
}

export const textAt = (field: YamlField | undefined, ...path: string[]): string => at(field, ...path)?.text ?? ''

/** The items of a list or map. A single text counts as one item. */
export function itemsAt(field: YamlField | undefined, ...path: string[]): readonly YamlField[] {
  const found = at(field, ...path)
  return found?.kind === 'text' ? [found] : (found?.inner ?? [])
}

/** Records the keys of a map other than those in `used`, which are separated by blanks. */
export function skipOthers(system: System, field: YamlField | undefined, used: string, known: Vocabulary): void {
  if (field === undefined) return
  if (field.kind !== 'map') {
    rejectTemplate(field.place.source)
    throw new Rejection('S272', field.place, say`${field.key} must be a map`, 'write `key: value` lines below it')
  }
  const keys = used.split(/\s+/)
  for (const { key, kind, inner, place } of field.inner) {
    const isEmpty = kind !== 'text' && inner.length === 0
    if (!isEmpty && !keys.includes(key)) system.skip(place, key, known)
  }
}

/** Applies an override. Maps merge by key, items with a `name` by that name, and other items are appended. */
export function merged(base: YamlField | undefined, over: YamlField): YamlField {
  if (over.tag === '!reset') return { ...over, kind: 'null', inner: [] }
  if (base !== undefined && over.kind === 'null') return base
  const replaces = over.tag === '!override' || /^(command|entrypoint|args|test)$/.test(over.key)
  if (base?.kind !== over.kind || over.kind === 'text' || replaces) return over
  const id = (field: YamlField): string | YamlField =>
    over.kind === 'map' ? field.key : textAt(field, 'name') || field
  const inner = new Map(base.inner.map(field => [id(field), field]))
  for (const field of over.inner) inner.set(id(field), merged(inner.get(id(field)), field))
  return { ...base, inner: [...inner.values()] }
}

/** The documents of a YAML or JSON file. `expand` replaces variables in values. */
export function documentsOf(source: SourceText, expand = (text: string): string => text): YamlField[] {
  const anchors = new Map<string, YamlField>()
  // kubectl accepts a key that occurs twice, and uses the last value.
  return parseAllDocuments(source.text, { uniqueKeys: false, prettyErrors: false }).map(({ errors, contents }) => {
    if (errors.length === 0) return fieldOf(contents, '', placeOf(contents))
    rejectTemplate(source)
    // The parser quotes the file after a colon.
    const message = words(`invalid YAML: ${errors[0].message.split(': ')[0]}`)
    throw new Rejection('S271', { source, offset: errors[0].pos[0] }, message, 'check indentation and quotes')
  })

  function placeOf(node: unknown): ImportPlace {
    return { source, offset: (isNode(node) && node.range?.[0]) || 0 }
  }

  function fieldOf(node: unknown, key: string, place: ImportPlace): YamlField {
    if (isAlias(node)) {
      const target = anchors.get(node.source)
      if (target !== undefined) return { ...target, key, place }
      throw new Rejection('S271', placeOf(node), words('this alias has no anchor'), 'define `&name` before `*name`')
    }
    const { kind, text, inner } = contentOf(node, key)
    const size = inner.reduce((sum, one) => sum + one.size, 1)
    if (size > MOST_VALUES) throw new Rejection('S271', place, words('too many values'), 'nest fewer aliases')
    const field = { kind, text, inner, key, place, size, tag: isNode(node) ? node.tag : undefined }
    if (isNode(node) && node.anchor !== undefined) anchors.set(node.anchor, field)
    return field
  }

  function contentOf(node: unknown, key: string): Pick<YamlField, 'kind' | 'text' | 'inner'> {
    if (isSeq(node)) return { kind: 'list', text: '', inner: node.items.map(item => fieldOf(item, key, placeOf(item))) }
    // To YAML, a placeholder such as `{{ tag }}` is a map whose key is a map.
    if (isMap(node) && node.flow && isMap(node.items[0]?.key)) return { kind: 'text', text: '{{}}', inner: [] }
    if (isMap(node)) return { kind: 'map', text: '', inner: fieldsOf(node) }
    if (!isScalar(node) || node.value === null) return { kind: 'null', text: '', inner: [] }
    return { kind: 'text', text: expand(String(node.value)), inner: [] }
  }

  function fieldsOf(map: YAMLMap): YamlField[] {
    const fields = new Map<string, YamlField>()
    for (const { key, value } of map.items) {
      if (isMap(key)) rejectTemplate(source)
      const name = isScalar(key) && key.source === '<<' ? '<<' : fieldOf(key, '', placeOf(key)).text
      const field = fieldOf(value, name, placeOf(key))
      if (name !== '<<') {
        fields.set(name, field)
      } else {
        const shared = field.kind === 'list' ? field.inner.flatMap(one => one.inner) : field.inner
        for (const one of shared) if (!fields.has(one.key)) fields.set(one.key, one)
      }
    }
    return [...fields.values()]
  }
}
