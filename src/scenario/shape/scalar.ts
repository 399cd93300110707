import { say, suggest, words } from '../../base/diagnostics/index.js'
import {
  DRIFT_PATTERN,
  DURATION_PATTERN,
  type Parsed,
  POSITIVE_DURATION_PATTERN,
  POSITIVE_RATE_PATTERN,
  parseCorrecting,
  parseDate,
  parseDuration,
  parseMeanDuration,
  parsePartsPerMillion,
  parseRate,
  parseRatio,
  parseSignedDuration,
  parseSize,
  printDate,
  RATE_PATTERN,
  RATIO_PATTERN,
  type Refusal,
  SIZE_PATTERN,
} from '../../base/units/index.js'
import { isNull, partOf, type ScalarTree, spanOf, type Tree } from '../text/tree.js'
import { inWhere, type Reading, report } from './reading.js'
import { defined, type JsonSchema, rejectType, reportListOfValues, type Shape, saying } from './shape.js'

interface Scalar<T> {
  /** The name of its schema among the definitions, if many keys share it. */
  readonly name?: string
  readonly expected: string
  readonly parse: (text: string) => Parsed<T>
  readonly fallback: T
  readonly schema: JsonSchema
}

/** A value that is written as one word. */
export function scalar<T>(of: Scalar<T>): Shape<T> {
  const shape: Shape<T> = {
    expected: of.expected,
    read(tree, reading) {
      if (reportListOfValues(of.expected, text => of.parse(text).ok, tree, reading)) return of.fallback
      if (tree.kind !== 'scalar' || isNull(tree)) return rejectType(shape, tree, reading)
      const parsed = parseCorrecting(tree.text, of.parse)
      if (parsed.ok) return parsed.value
      reportRefusal(parsed, tree, of.expected, reading)
      return of.fallback
    },
    fallback: () => of.fallback,
    complete: tree => tree,
    schema(schemas) {
      const forms = (of.schema.anyOf as JsonSchema[] | undefined)?.map(form => ({ ...form, ...saying(of.expected) }))
      const schema = { ...of.schema, ...(forms === undefined ? saying(of.expected) : { anyOf: forms }) }
      return of.name === undefined ? schema : defined(of.name, schema, schemas)
    },
  }
  return shape
}

/** Reports a refusal of `base/units` at the characters that it concerns. */
export function reportRefusal(refusal: Refusal, tree: ScalarTree, expected: string, reading: Reading): void {
  const bare = /^[+-]?[\d._]+(e[+-]?\d+)?$/i.test(tree.text)
  const place = bare ? tree.place : partOf(tree, refusal.at ?? 0, Math.max(1, refusal.length ?? tree.text.length))
  const message = say`${words(refusal.reason)}: ${tree.text}${inWhere(reading)}`
  const { suggestion, most, units } = refusal
  if (units !== undefined) {
    const text = words(`write the unit after the number: ${units.map(unit => `\`${unit}\``).join(', ')}`)
    report(reading, bare ? 'S105' : 'S106', place, message, { help: [text] })
    return
  }
  if (most !== undefined) {
    report(reading, 'S203', tree.place, message, { suggestion: replacing(tree, most, say`the maximum is ${most}`) })
    return
  }
  if (suggestion === undefined) {
    report(reading, 'S106', place, message, { help: [words(`expected ${expected}`)] })
    return
  }
  const unitless = bare && suggestion.startsWith(tree.text)
  const text = unitless ? say`add a unit, for example ${suggestion}` : say`did you mean ${suggestion}?`
  report(reading, unitless ? 'S105' : 'S106', place, message, { suggestion: replacing(tree, suggestion, text) })
}

/** A change of the whole scalar. */
export function replacing(tree: ScalarTree, replacement: string, text: ReturnType<typeof say>) {
  const span = spanOf(tree.offset === null ? tree.place : partOf(tree, 0, tree.text.length))
  return { text, edits: [{ span, replacement }] }
}

/** Schema keywords that also allow `{ uncertain: 40d..90d }`. Such values are replaced before a shape reads them. */
const orUncertain = (...types: readonly unknown[]): JsonSchema => ({
  type: [...types, 'object'],
  required: ['uncertain'],
})

const durationSchema = {
  ...orUncertain('string'),
  pattern: DURATION_PATTERN,
  examples: ['250us', '5ms', '30s', '5m', '12h', '30d', '1y'],
}

/** A duration in microseconds. */
export const duration = scalar<number>({
  name: 'duration',
  expected: 'a duration such as `30s`',
  parse: parseDuration,
  fallback: 1_000_000,
  schema: durationSchema,
})

/** A parameter of a distribution in microseconds, which may be longer than a simulation. */
export const distributionDuration = scalar<number>({
  name: 'duration',
  expected: 'a duration such as `30s`',
  parse: parseMeanDuration,
  fallback: 1_000_000,
  schema: durationSchema,
})

/** A duration above zero, in microseconds. */
export const positiveDuration = scalar<number>({
  name: 'positive-duration',
  expected: 'a duration above zero such as `30s`',
  parse: text => above(parseDuration(text), 0, 'this must be a duration above zero'),
  fallback: 1_000_000,
  schema: { ...orUncertain('string'), pattern: POSITIVE_DURATION_PATTERN, examples: ['5ms', '30s', '5m', '1y'] },
})

export const signedDuration = scalar<number>({
  name: 'signed-duration',
  expected: 'a duration with a sign such as `-2s`',
  parse: parseSignedDuration,
  fallback: 1_000_000,
  schema: { type: 'string', pattern: DURATION_PATTERN.replace('^', '^(\\s*[+-])?'), examples: ['-2s', '150ms'] },
})

/** A share as a number between 0 and 1. */
export const share = scalar<number>({
  name: 'share',
  expected: 'a share such as `99.9%` or `0.999`',
  parse: text => {
    const parsed = parseRatio(text)
    return parsed.ok ? { ok: true, value: parsed.value.value } : parsed
  },
  fallback: 0,
  schema: {
    anyOf: [
      // An editor reports the first form, and `99.9` needs the message of this one.
      { ...orUncertain('string'), pattern: RATIO_PATTERN },
      { type: 'number', minimum: 0, maximum: 1 },
    ],
    examples: ['99.95%', '0.01%', 0.001],
  },
})

/** A rate above zero, per second. */
export const rate = scalar<number>({
  name: 'rate',
  expected: 'a rate such as `200/s`',
  parse: text => above(parseRate(text), 0, 'this must be a rate above zero'),
  fallback: 1,
  schema: { ...orUncertain('string'), pattern: POSITIVE_RATE_PATTERN, examples: ['200/s', '12/h'] },
})

/** A rate per second, possibly zero. */
export const rateOrNone = scalar<number>({
  name: 'rate-or-none',
  expected: 'a rate such as `200/s`, or `0/s`',
  parse: parseRate,
  fallback: 0,
  schema: { type: 'string', pattern: RATE_PATTERN, examples: ['200/s', '0/s'] },
})

/** A drift as a fraction: 10ppm is 1e-5. */
export const drift = scalar<number>({
  name: 'drift',
  expected: 'a drift such as `10ppm`',
  parse: text => {
    const parsed = parsePartsPerMillion(text)
    if (!parsed.ok) return parsed
    if (parsed.value < 0 || parsed.value > 100_000) return outside(text, 'a drift must be from `0ppm` to `100000ppm`')
    return { ok: true, value: parsed.value / 1_000_000 }
  },
  fallback: 0,
  schema: { type: 'string', pattern: DRIFT_PATTERN, examples: ['10ppm', '200ppm'] },
})

/** A size in bytes. */
export const size = scalar<number>({
  name: 'size',
  expected: 'a size such as `4KiB`',
  parse: parseSize,
  fallback: 0,
  schema: {
    type: 'string',
    pattern: SIZE_PATTERN,
    examples: ['512B', '4KiB', '1MiB'],
  },
})

/** A size, or a number of bytes as a product's own configuration has it. */
export const bytes = scalar<number>({
  name: 'bytes',
  expected: 'a size such as `1MiB`, or a number of bytes',
  parse: text => parseSize(/^\d+$/.test(text) ? `${text}B` : text),
  fallback: 0,
  schema: { type: ['string', 'integer'], minimum: 0, pattern: `^\\d+$|${SIZE_PATTERN}`, examples: ['1MiB', 1048576] },
})

export const textAs = (expected: string): Shape<string> =>
  scalar<string>({
    name: 'text',
    expected,
    parse: value => ({ ok: true, value: value.trim() }),
    fallback: '',
    schema: { type: ['string', 'number', 'boolean'] },
  })

/** Any word or number, as written. */
export const text = textAs('a text')

export const date = scalar<string>({
  name: 'date',
  expected: 'a date such as `2026-01-01`',
  parse: value => {
    const parsed = parseDate(value)
    return parsed.ok ? { ok: true, value: printDate(parsed.value) } : parsed
  },
  fallback: '2026-01-01',
  schema: { type: 'string', pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$', examples: ['2026-01-01'] },
})

/** A whole number. Its limits are part of the error message. */
export function count(low: number, high: number): Shape<number> {
  return ranged(`a whole number from ${low} to ${high}`, whole, value => value >= low && value <= high, low, {
    type: 'integer',
    minimum: low,
    maximum: high,
  })
}

/** A whole number that may be negative. */
export function integer(low: number, high: number): Shape<number> {
  const fits = (value: number) => value >= low && value <= high
  const schema = { type: 'integer', minimum: low, maximum: high }
  return ranged(`a whole number from ${low} to ${high}`, /^-?\d{1,15}$/, fits, 0, schema)
}

/** A decimal number without a unit, above zero (or at least zero with `orZero`). */
export function positiveNumber(orZero = false): Shape<number> {
  const expected = orZero ? 'a number, not negative' : 'a number above zero'
  const schema = orZero ? { type: 'number', minimum: 0 } : { type: 'number', exclusiveMinimum: 0 }
  const fits = (value: number) => Number.isFinite(value) && (orZero ? value >= 0 : value > 0)
  return ranged(expected, decimal, fits, 1, schema)
}

/** A decimal number without a unit, above zero and at most `high`. */
export function numberUpTo(high: number): Shape<number> {
  const fits = (value: number) => value > 0 && value <= high
  return ranged(`a number above 0, at most ${high}`, decimal, fits, 1, {
    type: 'number',
    exclusiveMinimum: 0,
    maximum: high,
  })
}

/** A decimal number without a unit, from `low` to `high` inclusive. */
export function numberBetween(low: number, high: number): Shape<number> {
  const fits = (value: number) => value >= low && value <= high
  return ranged(`a number from ${low} to ${high}`, decimal, fits, low, { type: 'number', minimum: low, maximum: high })
}

const PERCENT_PATTERN = '^\\s*([0-9]+\\.?[0-9]*|\\.[0-9]+)\\s*%\\s*$'
const PERCENT = new RegExp(PERCENT_PATTERN)

/** A percentage, which may be above a hundred. Its value is the number before the sign. */
export function percent(low: number, high: number): Shape<number> {
  return scalar<number>({
    name: 'percentage',
    expected: `a percentage such as \`${Math.min(high, Math.max(low, 50))}%\``,
    parse: written => {
      const found = PERCENT.exec(written)
      if (found === null) {
        // `0.5` may mean 0.5% or 50%.
        const suggestion = /^([2-9]|\d{2,})(\.\d+)?$/.test(written) ? `${written}%` : undefined
        return { ...outside(written, 'a percentage must be a number with `%`'), ...(suggestion && { suggestion }) }
      }
      const value = Number(found[1])
      if (value < low || value > high) return outside(written, `this must be from \`${low}%\` to \`${high}%\``)
      return { ok: true, value }
    },
    fallback: low,
    schema: { type: 'string', pattern: PERCENT_PATTERN, examples: ['50%', '150%'] },
  })
}

const whole = /^\d{1,15}$/
const decimal = /^\+?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/

/** Removes separators of thousands from `1_000`, `1 000` and `1,000`. */
const ungrouped = (text: string): string => text.replace(/(?<=^[1-9]\d{0,2}|\d{3})[_ ,'’](?=\d{3}(\D|$))/g, '')

function ranged(
  expected: string,
  form: RegExp,
  fits: (value: number) => boolean,
  fallback: number,
  schema: JsonSchema,
): Shape<number> {
  const shape: Shape<number> = {
    expected,
    read(tree: Tree, reading: Reading) {
      const numeric = tree.kind === 'scalar' && (tree.type === 'number' || /^[+-]?[\d.]/.test(tree.text))
      if (!numeric) return rejectType(shape, tree, reading)
      const value = Number(tree.text)
      if (form.test(tree.text) && fits(value)) return value
      const meant = [ungrouped(tree.text), String(value)].find(text => form.test(text) && fits(Number(text)))
      report(reading, 'S107', tree.place, say`expected ${words(expected)}, found ${tree.text}${inWhere(reading)}`, {
        suggestion: meant === undefined ? null : replacing(tree, meant, say`did you mean ${meant}?`),
      })
      return fallback
    },
    fallback: () => fallback,
    complete: tree => tree,
    // A number in quotes is accepted too, but the schema cannot check its size.
    schema: () => ({
      ...schema,
      ...(schema.type === 'number' ? orUncertain('number', 'string') : { type: [schema.type, 'string'] }),
      pattern: form.source,
      ...saying(expected),
    }),
  }
  return shape
}

/** Words for true and for false: those of YAML 1.1, and flags in quotes. */
const FLAGS: readonly (readonly string[])[] = [
  ['true', 'yes', 'on', 'y'],
  ['false', 'no', 'off', 'n'],
]

export const flag: Shape<boolean> = {
  expected: '`true` or `false`',
  read(tree, reading) {
    if (tree.kind === 'scalar' && tree.type === 'boolean') return tree.text.toLowerCase() === 'true'
    const meant = tree.kind === 'scalar' ? FLAGS.findIndex(words => words.includes(tree.text.toLowerCase())) : -1
    if (tree.kind !== 'scalar' || meant < 0) return rejectType(flag, tree, reading)
    const word = String(meant === 0)
    report(reading, 'S103', tree.place, say`expected ${words(flag.expected)}, found ${tree.text}${inWhere(reading)}`, {
      suggestion: replacing(tree, word, say`did you mean ${word}?`),
    })
    return meant === 0
  },
  fallback: () => false,
  complete: tree => tree,
  schema: () => ({ type: 'boolean' }),
}

/** What YAML makes of a word without quotes, if that is not a text. */
const unquoted = (word: string): (boolean | number)[] =>
  /^(true|false|0|[1-9]\d*)$/.test(word) ? [JSON.parse(word)] : []

/**
 * One of a few words.
 *
 * @param aliases further words that a misspelt one may mean
 */
export function choice<const W extends string>(options: readonly W[], aliases: readonly W[] = []): Shape<W> {
  const expected = options.map(word => `\`${word}\``).join(', ')
  const shape: Shape<W> = {
    expected: `one of ${expected}`,
    read(tree, reading) {
      if (tree.kind !== 'scalar' || isNull(tree)) return rejectType(shape, tree, reading)
      const found = options.find(word => word === tree.text)
      if (found !== undefined) return found
      const meant = suggest(tree.text, [...options, ...aliases])
      const help = words(
        `one of ${expected}${aliases.length > 0 ? `, or another name of these, such as \`${aliases[0]}\`` : ''}`,
      )
      report(reading, 'S108', tree.place, say`unknown word ${tree.text}${inWhere(reading)}`, {
        help: [help],
        suggestion: meant === null ? null : replacing(tree, meant, say`did you mean ${meant}?`),
      })
      return meant === null ? options[0] : (meant as W)
    },
    fallback: () => options[0],
    complete: tree => tree,
    schema: () => ({ enum: [...options, ...options.flatMap(unquoted)] }),
  }
  return shape
}

function above(parsed: Parsed<number>, limit: number, reason: string): Parsed<number> {
  return parsed.ok && !(parsed.value > limit) ? { ok: false, reason } : parsed
}

function outside(text: string, reason: string): Refusal {
  return { ok: false, reason, at: 0, length: text.length }
}
