import { say, words } from '../../base/diagnostics/index.js'
import type { Cases, Kind, Options } from '../../base/options/index.js'
import { printDuration } from '../../base/units/index.js'
import { listOf, mapOf, refine } from '../shape/collection.js'
import { type KeyField, type KeyFields, maybe, object, preset } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import {
  choice,
  count,
  duration,
  flag,
  integer,
  numberBetween,
  numberUpTo,
  percent,
  positiveDuration,
  text,
} from '../shape/scalar.js'
import type { Shape } from '../shape/shape.js'
import { taggedOrWord } from '../shape/tagged.js'
import type { PlainYaml } from '../text/tree.js'

const SECOND = 1_000_000
const most = 1_000_000_000

/** The key of an option: `maxFails` becomes `max-fails`. */
export const keyOf = (name: string): string => name.replace(/[A-Z]|\d+/g, part => `-${part.toLowerCase()}`)

/** The options that a policy or a health check describes, as keys of a map. */
export function fieldsOf(options: Options): KeyFields {
  const fields: { [key: string]: KeyField<unknown> } = {}
  for (const [name, option] of Object.entries(options)) {
    const shape = shapeOf(option)
    const byDefault = written(option)
    fields[keyOf(name)] =
      byDefault === null
        ? maybe(shape, option.about)
        : preset(shape, byDefault, option.about, { misspellings: misspellingsOf(name) })
  }
  return fields
}

/** Spellings of other tools: words run together, `maxfails`, or joined by `_`. */
function misspellingsOf(name: string): string[] {
  return [name, name.toLowerCase(), keyOf(name).replaceAll('-', '_')].filter(spelling => spelling !== keyOf(name))
}

/** The values under the names that its configuration uses. Unset options are left out. */
export function valuesOf(options: Options, read: { readonly [key: string]: unknown }): { [name: string]: unknown } {
  const values: { [name: string]: unknown } = {}
  for (const name of Object.keys(options)) {
    const value = read[keyOf(name)]
    if (value !== null && value !== undefined) values[name] = value
  }
  return values
}

export function shapeOf(kind: Kind): Shape<unknown> {
  switch (kind.type) {
    case 'flag':
      return flag
    case 'whole':
    case 'number':
      return inUnit(numeric(kind), kind.unit)
    case 'choice':
      return oneOfWords(kind.choices)
    case 'text':
      return text
    case 'list':
      return listOf(shapeOf(kind.of), 1)
    case 'counts':
      return refine(mapOf('zone', count(0, most)), entries =>
        Object.fromEntries(entries.map(({ name, value }) => [name, value])),
      )
    case 'group':
      return refine(object(fieldsOf(kind.options)), read => valuesOf(kind.options, read))
    case 'one-of':
      return cases(kind.tag, kind.cases)
  }
}

function oneOfWords(choices: readonly (string | number)[]): Shape<string | number> {
  const words = choice(choices.map(String))
  const shape = refine(words, word => choices.find(one => String(one) === word) ?? word)
  // YAML reads `401` as a number, and in quotes as a text.
  const numbers = choices.filter(one => typeof one === 'number')
  return numbers.length === 0 ? shape : { ...shape, schema: () => ({ enum: [...choices, ...numbers.map(String)] }) }
}

type Numeric = Extract<Kind, { type: 'whole' | 'number' }>

function numeric({ type, unit, least, most: limit, positive }: Numeric): Shape<unknown> {
  if (unit === 'µs') return least > 0 ? positiveDuration : duration
  if (unit === 's') return refine(duration, time => Math.round(time / SECOND), wholeSeconds)
  if (unit === '%') return percent(least, limit ?? most)
  if (positive === true) return numberUpTo(limit ?? most)
  if (type === 'number') return numberBetween(least, limit ?? most)
  const whole = least < 0 ? integer(least, limit ?? most) : count(least, limit ?? most)
  return unit === 'places' ? refine(whole, value => value, prime) : whole
}

/** The unit of plain numbers, for editors and the reference. */
const counted: { readonly [unit: string]: string } = {
  '‰': 'thousandths',
  requests: 'requests',
  servers: 'servers',
  points: 'points',
  places: 'places',
  bytes: 'bytes',
}

/** Adds the unit of a plain number to the schema. */
function inUnit(shape: Shape<unknown>, unit: string): Shape<unknown> {
  if (!Object.hasOwn(counted, unit)) return shape
  return { ...shape, schema: schemas => ({ ...shape.schema(schemas), title: counted[unit] }) }
}

const wholeSeconds: Parameters<typeof refine<number, number>>[2] = (time, tree, reading) => {
  if (time % SECOND !== 0)
    report(reading, 'S107', tree.place, say`${words('this must be a whole number of seconds')}${inWhere(reading)}`)
}

/** In a table of another size, some places would appear in no permutation. */
const prime: Parameters<typeof refine<number, number>>[2] = (size, tree, reading) => {
  for (let divisor = 2; divisor * divisor <= size; divisor++) {
    if (size % divisor !== 0) continue
    report(reading, 'S107', tree.place, say`${size} must be a prime, but is ${divisor} times ${size / divisor}`)
    return
  }
}

/** `leastconn`, or `{ random: { draws: 3 } }`. */
function cases(tag: string, of: Cases): Shape<{ readonly [name: string]: unknown }> {
  const names = Object.keys(of)
  const form = (name: string) =>
    refine(object(fieldsOf(of[name].options)), read => ({ [tag]: name, ...valuesOf(of[name].options, read) }))
  return taggedOrWord(
    'choice',
    Object.fromEntries(names.map(name => [name, { shape: form(name), about: of[name].about }])),
  )
}

/** A default in the notation of the file; null if there is none. */
function written(kind: Kind): PlainYaml | null {
  const { default: value } = kind
  if (value === null) return null
  if (kind.type === 'whole' || kind.type === 'number') {
    if (kind.unit === 'µs') return printDuration(value as number)
    if (kind.unit === 's') return printDuration((value as number) * SECOND)
    return kind.unit === '%' ? `${value as number}%` : (value as number)
  }
  return kind.type === 'list' ? (value as readonly (string | number)[]).map(String) : (value as PlainYaml)
}
