import { listing, say, words } from '../../base/diagnostics/index.js'
import { type MapEntry, type MapTree, spanOf } from '../text/tree.js'
import { inWhere, type Reading, report } from './reading.js'
import type { JsonSchema } from './shape.js'

/** A condition that connects keys of a map. */
export interface KeyRule {
  check(present: ReadonlyMap<string, MapEntry>, tree: MapTree, reading: Reading): void
  readonly schema: JsonSchema
}

/** At most one of these keys. */
export function atMostOne(keys: readonly string[]): KeyRule {
  return {
    check(present, _tree, reading) {
      const found = keys.filter(key => present.has(key)).map(key => present.get(key)!)
      if (found.length < 2) return
      const [first, second] = [...found].sort((a, b) => a.keyPlace.start - b.keyPlace.start)
      report(
        reading,
        'S110',
        second.keyPlace,
        say`${second.key} cannot be combined with ${first.key}${inWhere(reading)}`,
        {
          secondary: [{ span: spanOf(first.keyPlace), text: words('first key') }],
          help: [say`keep one of ${listing(keys, 'or')}`],
        },
      )
    },
    schema: pairs(keys).length === 0 ? {} : { not: { anyOf: pairs(keys).map(pair => ({ required: pair })) } },
  }
}

/** At least one of these keys. */
export function atLeastOne(keys: readonly string[]): KeyRule {
  return {
    check(present, tree, reading) {
      if (!keys.some(key => present.has(key))) {
        const message = keys.length === 1 ? say`missing key ${keys[0]}` : say`one of ${listing(keys, 'or')} is missing`
        report(reading, keys.length === 1 ? 'S102' : 'S110', tree.place, say`${message}${inWhere(reading)}`)
      }
    },
    schema: { anyOf: keys.map(key => ({ required: [key] })) },
  }
}

/** Exactly one of these keys. */
export function exactlyOne(keys: readonly string[]): KeyRule {
  const least = atLeastOne(keys)
  const most = atMostOne(keys)
  return {
    check(present, tree, reading) {
      least.check(present, tree, reading)
      most.check(present, tree, reading)
    },
    schema: { oneOf: keys.map(key => ({ required: [key] })) },
  }
}

/** If `key` is present, one of `others` must be present too. */
export function needs(key: string, others: readonly string[]): KeyRule {
  return {
    check(present, _tree, reading) {
      const entry = present.get(key)
      if (entry === undefined || others.some(other => present.has(other))) return
      report(reading, 'S102', entry.keyPlace, say`${key} needs ${listing(others, 'or')}${inWhere(reading)}`)
    },
    schema: { dependencies: { [key]: { anyOf: others.map(other => ({ required: [other] })) } } },
  }
}

function pairs(keys: readonly string[]): string[][] {
  return keys.flatMap((a, i) => keys.slice(i + 1).map(b => [a, b]))
}
