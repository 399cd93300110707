import { type OwnProtocol, ownProtocol, ownProtocolNames } from '../../algorithms/protocols/index.js'
import { listing, makeSource, type Problem, say, suggest, words } from '../../base/diagnostics/index.js'
import { type KeyField, object, preset } from '../shape/object.js'
import { type Reading, readingAside, report, within } from '../shape/reading.js'
import { type JsonSchema, reportMismatch, type Shape } from '../shape/shape.js'
import { entryOf, type Tree, treeOf, withEntry } from '../text/tree.js'
import { plainShapeOf } from './protocol-settings.js'

/** A loaded protocol by name, with its settings. */
export interface OwnBody {
  readonly kind: 'own'
  readonly name: string
  readonly digest: string
  readonly settings: { readonly [key: string]: unknown }
}

/** The settings of one protocol as a map, with the defaults that it declares. */
function settingsOf({ settings }: OwnProtocol) {
  const fields: { [key: string]: KeyField<unknown> } = {}
  for (const [key, setting] of Object.entries(settings)) {
    fields[key] = preset(plainShapeOf(setting), setting.default, setting.about)
  }
  return object(fields)
}

const expected = 'the `name` of a protocol the protocols loaded with `--protocol`, and its `settings`'

/**
 * `{ name: majority-lease, settings: { lease: 10s } }`. The settings depend on the loaded modules, so this shape reads
 * them without a fixed description.
 */
export const ownBody: Shape<OwnBody> = {
  expected,
  read(tree, reading) {
    for (const { key, keyPlace } of tree.kind === 'map' ? tree.entries : []) {
      if (key !== 'name' && key !== 'settings') reportUnknownKey(key, keyPlace, reading)
    }
    const own = find(tree, reading)
    if (own === null || tree.kind !== 'map') return ownBody.fallback()
    const given = entryOf(tree, 'settings')?.value ?? treeOf({}, tree.place)
    const settings = settingsOf(own).read(given, within(reading, 'settings'))
    return { kind: 'own', name: own.name, digest: own.digest, settings }
  },
  fallback: () => ({ kind: 'own', name: '', digest: '', settings: {} }),
  complete(tree) {
    if (tree.kind !== 'map') return tree
    const name = entryOf(tree, 'name')?.value
    const own = name?.kind === 'scalar' ? ownProtocol(name.text) : undefined
    if (own === undefined) return tree
    const given = entryOf(tree, 'settings')?.value ?? treeOf({}, tree.place)
    return withEntry(tree, 'settings', settingsOf(own).complete(given))
  },
  schema: (): JsonSchema => ({
    type: 'object',
    properties: {
      name: { type: 'string', description: 'the name that its module declares' },
      settings: {
        type: 'object',
        additionalProperties: { type: ['string', 'number', 'boolean', 'object'] },
        description: 'the settings that its module declares',
      },
    },
    required: ['name'],
    additionalProperties: false,
  }),
}

/** The first setting whose default the language cannot read, or null. */
export function wrongDefault({ settings }: OwnProtocol): string | null {
  for (const [key, setting] of Object.entries(settings)) {
    const problems: Problem[] = []
    const place = { source: makeSource('', ''), start: 0, end: 0, byDefault: true }
    plainShapeOf(setting).read(treeOf(setting.default, place), readingAside(problems))
    if (problems.length > 0) return key
  }
  return null
}

function find(tree: Tree, reading: Reading): OwnProtocol | null {
  if (tree.kind !== 'map') {
    reportMismatch(expected, tree, reading)
    return null
  }
  const entry = entryOf(tree, 'name')
  if (entry === undefined) {
    report(reading, 'S102', tree.place, say`missing key ${'name'} in ${'own'}`)
    return null
  }
  if (entry.value.kind !== 'scalar') {
    reportMismatch('the name of a protocol', entry.value, reading)
    return null
  }
  const { text, place } = entry.value
  const own = ownProtocol(text)
  if (own !== undefined) return own
  const known = ownProtocolNames()
  const meant = suggest(text, known)
  const help =
    known.length === 0
      ? words('name its module on the command line: `--protocol my-protocol.mjs`')
      : meant === null
        ? say`loaded with ${words('`--protocol`')}: ${listing(known, 'and')}`
        : say`did you mean ${meant}?`
  report(reading, 'S215', place, say`no protocol ${text} was loaded`, { help: [help] })
  return null
}

function reportUnknownKey(key: string, place: Tree['place'], reading: Reading): void {
  report(reading, 'S101', place, say`unknown key ${key} in ${'own'}`, {
    help: [words('the keys here are `name` and `settings`')],
  })
}
