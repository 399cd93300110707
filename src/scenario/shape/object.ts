import { type Phrase, say, suggest, words } from '../../base/diagnostics/index.js'
import { parseHours } from '../../base/units/index.js'
import { flowOf } from '../text/print-tree.js'
import { addSpellings } from '../text/spellings.js'
import {
  isNull,
  type MapEntry,
  type MapTree,
  type Place,
  type PlainYaml,
  spanOf,
  type Tree,
  treeOf,
  withText,
} from '../text/tree.js'
import { spacedEntry } from '../text/unspaced-colon.js'
import { failedSince, inWhere, type Reading, readingAside, report, within } from './reading.js'
import { atMostOne, exactlyOne, type KeyRule } from './rule.js'
import { type JsonSchema, reportMismatch, type Schemas, type Shape, saying } from './shape.js'

/** One key of a map with a fixed set of keys. */
export interface KeyField<T> {
  readonly shape: Shape<T>
  readonly about: string
  readonly required: boolean
  /** The default in the notation of the file; null if there is none. */
  readonly preset: PlainYaml | null
  /** Another name of the key. */
  readonly alias: string | null
  /** The unit of a bare number under the alias, such as `ms` for `down-after-milliseconds`. */
  readonly aliasUnit?: string
  /** Names that other tools use, for suggestions only. */
  readonly misspellings: readonly string[]
}

type Extras = { readonly alias?: string; readonly misspellings?: readonly string[] }

function field<T>(
  shape: Shape<T>,
  about: string,
  required: boolean,
  preset: PlainYaml | null,
  extras: Extras,
): KeyField<T> {
  return { shape, about, required, preset, alias: extras.alias ?? null, misspellings: extras.misspellings ?? [] }
}

export function required<T>(shape: Shape<T>, about: string, extras: Extras = {}): KeyField<T> {
  return field(shape, about, true, null, extras)
}

/** A key with a default. */
export function preset<T>(shape: Shape<T>, value: PlainYaml, about: string, extras: Extras = {}): KeyField<T> {
  return field(shape, about, false, value, extras)
}

/** An optional key, whose value is null if it is missing. */
export function maybe<T>(shape: Shape<T>, about: string, extras: Extras = {}): KeyField<T | null> {
  return field<T | null>(shape as Shape<T | null>, about, false, null, extras)
}

// biome-ignore lint/suspicious/noExplicitAny: the type of each field is recovered by FieldsOf
export type KeyFields = { readonly [key: string]: KeyField<any> }
export type FieldsOf<F extends KeyFields> = { readonly [K in keyof F]: F[K] extends KeyField<infer T> ? T : never }

/** Why a key that users may expect does not exist. */
export interface KeyRefusal {
  readonly code: string
  readonly why: Phrase
  readonly help: Phrase
}

export type Refusals = { readonly [key: string]: KeyRefusal }

/** A map with a fixed set of keys. `rules` connect keys, and `refused` has explanations for keys that do not exist. */
export function object<F extends KeyFields>(
  fields: F,
  rules: readonly KeyRule[] = [],
  refused: Refusals = {},
): Shape<FieldsOf<F>> {
  const keys = Object.keys(fields)
  const aliases = keys.flatMap(key => (fields[key].alias === null ? [] : [[fields[key].alias, key] as const]))
  if (aliases.length > 0) addSpellings(new Map([...keys.map(key => [key, key] as const), ...aliases]))
  return {
    expected: mapText(keys),
    read: (tree, reading) => read(fields, rules, refused, tree, reading) as FieldsOf<F>,
    fallback: () => Object.fromEntries(keys.map(key => [key, absent(fields[key])])) as FieldsOf<F>,
    complete: tree => complete(fields, tree),
    schema: schemas => schemaOf(fields, rules, schemas),
  }
}

const mapText = (keys: readonly string[]): string =>
  `a map of ${[...keys.slice(0, 4).map(key => `\`${key}\``), ...(keys.length > 4 ? ['…'] : [])].join(', ')}`

const nowhere: Place = { source: { file: '', text: '', lineStarts: [0] }, start: 0, end: 0, byDefault: true }

/** The value of a missing key. Defaults belong to the language and are read without problems. */
function absent(of: KeyField<unknown>, place: Place = nowhere): unknown {
  if (of.preset === null) return of.required ? of.shape.fallback() : null
  return of.shape.read(treeOf(of.preset, place), readingAside())
}

function read(
  fields: KeyFields,
  rules: readonly KeyRule[],
  refused: Refusals,
  tree: Tree,
  reading: Reading,
): { [key: string]: unknown } {
  const before = reading.problems.length
  const value: { [key: string]: unknown } = {}
  if (tree.kind === 'map') {
    const present = match(fields, refused, tree, reading)
    for (const key of Object.keys(fields)) {
      const entry = present.get(key)
      if (entry !== undefined) value[key] = fields[key].shape.read(entry.value, within(reading, key))
      else value[key] = absent(fields[key], tree.place)
    }
    const missing = Object.keys(fields).filter(key => fields[key].required && !present.has(key))
    for (const key of missing) {
      reportMissingKey(key, fields[key], tree, reading)
      const madeUp = value[key]
      if (typeof madeUp === 'object' && madeUp !== null) reading.broken.add(madeUp)
    }
    for (const rule of rules) rule.check(present, tree, reading)
  } else {
    reportMismatch(mapText(Object.keys(fields)), tree, reading, inMainKey(fields, tree))
    for (const key of Object.keys(fields)) value[key] = absent(fields[key], tree.place)
  }
  if (failedSince(reading, before)) reading.broken.add(value)
  return value
}

/** `drain-nodes: worker` means the only key that the map must have, and `spares: 2` its count, if they take such a value. */
function inMainKey(fields: KeyFields, tree: Tree): string | null {
  const needed = Object.keys(fields).filter(name => fields[name].required)
  const key = 'count' in fields ? 'count' : needed.length === 1 ? needed[0] : null
  if (key === null || isNull(tree)) return null
  const trial = readingAside()
  fields[key].shape.read(tree, trial)
  return trial.problems.length === 0 ? `{ ${key}: ${flowOf(tree)} }` : null
}

/** Finds the entry of each key. A misspelt key is reported once and then read as the intended one. */
function match(fields: KeyFields, refused: Refusals, tree: MapTree, reading: Reading): Map<string, MapEntry> {
  const present = new Map<string, MapEntry>()
  const unknown: MapEntry[] = []
  for (const written of tree.entries) {
    const entry = apart(written, reading)
    const key = Object.keys(fields).find(name => name === entry.key || fields[name].alias === entry.key)
    if (key === undefined && Object.hasOwn(refused, entry.key)) {
      const { code, why, help } = refused[entry.key]
      report(reading, code, entry.keyPlace, say`${why}${inWhere(reading)}`, { help: [help] })
    } else if (key === undefined) {
      unknown.push(entry)
    } else if (!present.has(key)) {
      present.set(key, withUnitOfAlias(entry, fields[key]))
    } else {
      report(
        reading,
        'S104',
        entry.keyPlace,
        say`${entry.key} is another name for ${present.get(key)!.key}, which is also present`,
      )
    }
  }
  for (const entry of unknown) {
    if (present.has('hours') && isRestOfHours(entry)) {
      const help = [say`write the hours in quotes, such as ${'hours: "Sat,Sun"'}`]
      report(reading, 'S101', entry.keyPlace, say`inside braces, a comma ends the hours before ${entry.key}`, { help })
      continue
    }
    const free = Object.keys(fields).filter(key => !present.has(key))
    const wanted = [...free.filter(key => fields[key].required), ...free.filter(key => !fields[key].required)]
    const meant = free.find(key => fields[key].misspellings.includes(entry.key)) ?? suggest(entry.key, wanted)
    reportUnknownKey(entry, meant, fields, reading)
    if (meant !== null) present.set(meant, entry)
  }
  return present
}

/** `down-after-milliseconds: 5000` is read as `5000ms`. */
function withUnitOfAlias(entry: MapEntry, { alias, aliasUnit }: KeyField<unknown>): MapEntry {
  const { key, value } = entry
  if (key !== alias || aliasUnit === undefined || value.kind !== 'scalar' || !BARE_NUMBER.test(value.text)) return entry
  return { ...entry, value: withText(value, `${value.text}${aliasUnit}`) }
}

const BARE_NUMBER = /^\d+(\.\d+)?$/

/** YAML reads `{ hours: Sat,Sun }` as two keys. */
const isRestOfHours = ({ key, value }: MapEntry): boolean => isNull(value) && parseHours(key).ok

/** Corrects an entry without a space after its colon. */
function apart(entry: MapEntry, reading: Reading): MapEntry {
  const spaced = spacedEntry(entry)
  if (spaced === null) return entry
  const message = say`a space is missing after the colon in ${entry.key}${inWhere(reading)}`
  report(reading, 'S100', entry.keyPlace, message, { help: [say`write ${spaced.key}: with a space after it`] })
  return spaced
}

function reportUnknownKey(entry: MapEntry, meant: string | null, fields: KeyFields, reading: Reading): void {
  const keys = Object.keys(fields)
  const text = meant === null ? null : say`did you mean ${meant}?`
  // A variant misspells a key that its file already has.
  const taken = keys.find(key => fields[key].misspellings.includes(entry.key)) ?? suggest(entry.key, keys)
  report(reading, 'S101', entry.keyPlace, say`unknown key ${entry.key}${inWhere(reading)}`, {
    suggestion:
      text === null || meant === null
        ? null
        : {
            text,
            edits: [{ span: spanOf(entry.keyPlace), replacement: meant }],
            otherwise: [
              ...(hasSameLetters(entry.key, meant) ? [say`${meant} takes ${words(fields[meant].shape.expected)}`] : []),
              keyList(keys),
            ],
          },
    help: meant === null ? [...(taken === null ? [] : [say`did you mean ${taken}?`]), keyList(keys)] : [],
  })
}

/** Swapped or doubled letters leave no doubt about the key, even if its value is wrong too. */
const hasSameLetters = (a: string, b: string): boolean =>
  [...a, ...b].every(letter => a.includes(letter) && b.includes(letter))

const keyLists = new WeakSet<Phrase>()

/** Whether a help only lists the keys of a map. Rules that see the whole file replace it. */
export const isKeyList = (help: Phrase): boolean => keyLists.has(help)

function keyList(keys: readonly string[]): Phrase {
  const list = [`the allowed keys are ${keys.map(key => `\`${key}\``).join(', ')}`]
  keyLists.add(list)
  return list
}

function reportMissingKey(key: string, of: KeyField<unknown>, tree: MapTree, reading: Reading): void {
  report(reading, 'S102', tree.place, say`missing key ${key}${inWhere(reading)}`, {
    help: [[`\`${key}\`: ${of.about}`]],
  })
}

function complete(fields: KeyFields, tree: Tree): Tree {
  if (tree.kind !== 'map') return tree
  const entries: MapEntry[] = []
  for (const key of Object.keys(fields)) {
    const { alias, preset, shape } = fields[key]
    const written = tree.entries.find(e => e.key === key || e.key === alias)
    if (written !== undefined) {
      entries.push({ ...written, key, value: shape.complete(withUnitOfAlias(written, fields[key]).value) })
    } else if (preset !== null) {
      const value = shape.complete(treeOf(preset, tree.place))
      if (!isEmpty(value)) entries.push({ key, keyPlace: value.place, value })
    }
  }
  return { ...tree, entries }
}

function isEmpty(tree: Tree): boolean {
  return (tree.kind === 'map' && tree.entries.length === 0) || (tree.kind === 'list' && tree.items.length === 0)
}

function schemaOf(fields: KeyFields, rules: readonly KeyRule[], schemas: Schemas): JsonSchema {
  const properties: { [key: string]: JsonSchema } = {}
  for (const key of Object.keys(fields)) {
    const { shape, about, preset, alias, aliasUnit } = fields[key]
    const schema = shape.schema(schemas)
    // Draft 7 ignores other keys beside a $ref.
    const described = '$ref' in schema ? { allOf: [schema], description: about } : { ...schema, description: about }
    const empty = preset === null || (typeof preset === 'object' && Object.keys(preset).length === 0)
    properties[key] = empty ? described : { ...described, default: preset }
    if (alias === null) continue
    properties[alias] =
      aliasUnit === undefined
        ? { ...described, description: `The same as \`${key}\`.` }
        : {
            anyOf: [schema, ...bareNumbersFor(schema)],
            description: `The same as \`${key}\`. A bare number is in \`${aliasUnit}\`.`,
          }
  }
  const must = Object.keys(fields).filter(key => fields[key].required && fields[key].alias === null)
  const twice = Object.entries(fields).flatMap(([key, { alias, required }]) => {
    if (alias === null) return []
    return [(required ? exactlyOne([key, alias]) : atMostOne([key, alias])).schema]
  })
  const tied = [...rules.map(rule => withAliases(rule.schema, fields)), ...twice].filter(
    schema => Object.keys(schema).length > 0,
  )
  return {
    type: 'object',
    properties,
    additionalProperties: false,
    ...(must.length === 0 ? {} : { required: must }),
    ...(tied.length === 0 ? {} : { allOf: tied }),
  }
}

/** A duration without its unit, as a number or in quotes. A smaller number would be written with an exponent. */
function bareNumbersFor(duration: JsonSchema): JsonSchema[] {
  const positive = {
    type: ['number', 'string'],
    minimum: 1e-6,
    pattern: `(?=.*[1-9])${BARE_NUMBER.source}`,
    ...saying('a number such as 5000'),
  }
  const isPositive = JSON.stringify(duration).includes('positive-duration')
  return isPositive ? [positive] : [positive, { enum: [0, '0'] }]
}

/** A rule lists alternatives, each of which requires some keys. Every spelling of those keys becomes an alternative. */
function withAliases(rule: JsonSchema, fields: KeyFields): JsonSchema {
  const spellings = ([key, ...rest]: readonly string[]): string[][] =>
    key === undefined
      ? [[]]
      : [key, fields[key]?.alias ?? []].flat().flatMap(name => spellings(rest).map(others => [name, ...others]))
  return JSON.parse(JSON.stringify(rule), (name, part) =>
    name === 'anyOf' || name === 'oneOf'
      ? part.flatMap((one: { required?: string[] }) =>
          one.required ? spellings(one.required).map(required => ({ ...one, required })) : one,
        )
      : part,
  )
}
