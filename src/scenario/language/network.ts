import { say, suggest, words } from '../../base/diagnostics/index.js'
import { listOf, mapOf, type Named } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { object, preset, required } from '../shape/object.js'
import { inWhere, type Reading, report } from '../shape/reading.js'
import { reference } from '../shape/reference.js'
import { flag, share } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import {
  entryOf,
  type MapEntry,
  type MapTree,
  spanOf,
  type Tree,
  treeOf,
  withEntry,
  withoutKeys,
} from '../text/tree.js'

const classFields = {
  latency: preset(located(time), '500us', 'one way', { misspellings: ['delay', 'rtt'] }),
  loss: preset(share, 0, 'share of messages lost'),
  duplicate: preset(share, 0, 'share of messages delivered twice'),
  reorder: preset(share, 0, 'share of messages held back by a further latency, so that later ones overtake them'),
  overtaking: preset(
    flag,
    false,
    'whether a message may overtake an earlier one on the same link by drawing a shorter latency',
  ),
}

const linkClass = object(classFields)

const links = listOf(
  object({
    between: required(located(listOf(reference('a domain such as `eu`'))), 'two domains', {
      misspellings: ['from', 'pair'],
    }),
    ...classFields,
  }),
)

/** The classes by name, and those for pairs of domains. */
export interface LinkClasses {
  readonly classes: readonly Named<ReturnType<typeof linkClass.read>>[]
  readonly links: ReturnType<typeof links.read>
}

const form = /^(default|clients|links|within-.+|between-.+s)$/
const usual = [
  'default',
  'clients',
  'links',
  'within-zone',
  'between-zones',
  'within-rack',
  'between-racks',
  'within-region',
  'between-regions',
]
const classes = mapOf('link class', linkClass)

/** Link classes by name. Missing keys of a class have the values of `default`. */
export const network: Shape<LinkClasses> = {
  expected: 'a map of link classes such as `default`, `within-zone`, `between-zones`',
  read(tree, reading) {
    if (tree.kind !== 'map') return { classes: classes.read(tree, reading), links: [] }
    const known = tree.entries.map(entry => ({ ...entry, key: checkedKey(entry, tree, reading) }))
    const whole = inherit({ ...tree, entries: known })
    const pairs = entryOf(whole, 'links')?.value
    return {
      classes: classes.read(withoutKeys(whole, ['links']), reading),
      links: pairs ? links.read(pairs, reading) : [],
    }
  },
  fallback: () => ({ classes: [], links: [] }),
  complete(tree) {
    if (tree.kind !== 'map') return classes.complete(tree)
    const whole = inherit(withDefault(tree))
    const named = classes.complete(withoutKeys(whole, ['links']))
    const pairs = entryOf(whole, 'links')?.value
    return pairs && named.kind === 'map' ? withEntry(named, 'links', links.complete(pairs)) : named
  },
  schema: schemas => ({
    type: 'object',
    properties: {
      default: {
        ...linkClass.schema(schemas),
        description: 'for all other connections, and for missing keys of other classes',
      },
      clients: { ...linkClass.schema(schemas), description: 'between nodes and clients that have no `in`' },
      links: {
        ...links.schema(schemas),
        description: 'for pairs of domains, in both directions; the smallest pair goes first',
      },
    },
    patternProperties: { '^(within-.+|between-.+s)$': linkClass.schema(schemas) },
    additionalProperties: false,
  }),
}

function checkedKey(entry: MapEntry, tree: MapTree, reading: Reading): string {
  if (form.test(entry.key)) return entry.key
  const free = usual.filter(key => !tree.entries.some(e => e.key === key))
  const meant = suggest(entry.key, free)
  report(reading, 'S101', entry.keyPlace, say`unknown key ${entry.key}${inWhere(reading)}`, {
    help:
      meant === null
        ? [
            words(
              'the keys here are `default`, `clients`, `links`, `within-<kind>` and `between-<kind>s`, such as `between-zones`',
            ),
          ]
        : [],
    suggestion:
      meant === null
        ? null
        : { text: say`did you mean ${meant}?`, edits: [{ span: spanOf(entry.keyPlace), replacement: meant }] },
  })
  return meant ?? entry.key
}

function withDefault(tree: MapTree): MapTree {
  if (tree.entries.some(entry => entry.key === 'default')) return tree
  const value = treeOf({}, tree.place)
  return { ...tree, entries: [{ key: 'default', keyPlace: value.place, value }, ...tree.entries] }
}

function inherit(tree: MapTree): MapTree {
  const base = tree.entries.find(entry => entry.key === 'default')?.value
  if (base?.kind !== 'map') return tree
  const filled = (value: Tree): Tree => {
    if (value.kind === 'list') return { ...value, items: value.items.map(filled) }
    if (value.kind !== 'map' || value === base) return value
    const own = new Set(value.entries.map(entry => entry.key))
    return { ...value, entries: [...value.entries, ...base.entries.filter(entry => !own.has(entry.key))] }
  }
  return { ...tree, entries: tree.entries.map(entry => ({ ...entry, value: filled(entry.value) })) }
}
