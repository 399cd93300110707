import { FORMATS } from '../../base/csv/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import * as laws from '../../base/laws/index.js'
import { type Law, LawError } from '../../base/laws/index.js'
import { DURATION_PATTERN, parseMeanDuration, YEAR } from '../../base/units/index.js'
import { entryOf, isNull, partOf, type ScalarTree, type Tree, treeWith } from '../text/tree.js'
import { byForm, isListTree, isMapTree, listOf, refine } from './collection.js'
import { csvFormat, readSamples } from './csv.js'
import { maybe, object, preset, required } from './object.js'
import { inWhere, type Reading, report } from './reading.js'
import { exactlyOne, needs } from './rule.js'
import { choice, count, lawDuration, positiveNumber, replacing, reportRefusal, share, text } from './scalar.js'
import { defined, named, rejectType, type Shape } from './shape.js'
import { type TaggedCase, tagged } from './tagged.js'

/** The law of a duration without further keys. */
type Bare = 'exponential' | 'constant'

/** For the hover of an editor. As a description, it would hide that of the key. */
const about = {
  exponential: 'A bare duration is the mean of an exponential distribution.',
  constant: 'A bare duration is a constant, and `150ms..300ms` is uniform.',
}

/** A law of time to failure or of repair. A bare duration is the mean of an exponential law. */
export const lifetime = lawShape('exponential')

/** Any other law of time. A bare duration is a constant. */
export const time = lawShape('constant')

/** What `never` stands for. Formulas need a finite mean, and this one ends a repair in fewer than 1e-6 of the longest trials. */
export const NEVER: Law = laws.exponential(1e9 * YEAR)

const isNever = (tree: Tree): boolean => tree.kind === 'scalar' && /^never$/i.test(tree.text)

export const orNever = (shape: Shape<Law>): Shape<Law> => ({
  ...shape,
  read: (tree, reading) => (isNever(tree) ? NEVER : shape.read(tree, reading)),
  complete: tree => (isNever(tree) ? tree : shape.complete(tree)),
  schema: schemas => ({ anyOf: [shape.schema(schemas), { const: 'never' }] }),
})

function lawShape(bare: Bare): Shape<Law> {
  const shape: Shape<Law> = {
    expected: `a distribution of time such as \`5m\`, \`1m..5m\` or \`{ weibull: { shape: 0.7, mean: 60d } }\``,
    read(tree, reading) {
      if (tree.kind === 'map') return longForm.read(tree, reading)
      if (tree.kind === 'list' || isNull(tree)) return rejectType(shape, tree, reading)
      const dots = tree.text.indexOf('..')
      if (dots >= 0) return readRange(tree, dots, reading)
      const range = rangeMeant(tree.text)
      if (range !== null) {
        report(
          reading,
          'S106',
          tree.place,
          say`a range must be written with two dots: ${tree.text}${inWhere(reading)}`,
          {
            suggestion: replacing(tree, range, say`did you mean ${range}?`),
          },
        )
        return shape.fallback()
      }
      if (bare === 'exponential' && /^(?:never|forever)$/i.test(tree.text)) {
        const suggestion = replacing(tree, '1000000y', say`write a time that outlasts the question: ${'1000000y'}`)
        report(reading, 'S106', tree.place, say`a mean must be finite: ${tree.text}${inWhere(reading)}`, { suggestion })
        return shape.fallback()
      }
      const value = lawDuration.read(tree, reading)
      return buildLaw(tree, reading, () => (bare === 'exponential' ? laws.exponential(value) : laws.constant(value)))
    },
    fallback: () => (bare === 'exponential' ? laws.exponential(1_000_000) : laws.constant(1_000_000)),
    complete(tree) {
      if (tree.kind !== 'scalar') return tree
      const kind = tree.text.includes('..') ? 'uniform' : bare
      return treeWith(kind, tree)
    },
    schema: schemas => ({ ...named('law', () => anyLaw).schema(schemas) }),
  }
  return { ...shape, schema: schemas => ({ allOf: [shape.schema(schemas)], $comment: about[bare] }) }
}

/** Converts `5m - 10m` and `5 to 10 min` to a range; null for other texts. */
function rangeMeant(text: string): string | null {
  const found = /^(.*?\S)\s*(?:-|–|—|…|\bto\b)\s*(\d.*)$/i.exec(text.trim())
  if (found === null) return null
  const [, low, high] = found
  const from = /^[\d.]+$/.test(low) ? low + high.replace(/^[\d.]+/, '') : low
  return parseMeanDuration(from).ok && parseMeanDuration(high).ok ? `${from}..${high}` : null
}

function readRange(tree: ScalarTree, dots: number, reading: Reading): Law {
  const low = readEnd(tree, 0, dots, reading)
  const high = readEnd(tree, dots + 2, tree.text.length, reading)
  return buildLaw(
    tree,
    reading,
    () => laws.uniform(low ?? 0, Math.max(low ?? 0, high ?? low ?? 0)),
    () => {
      if (low !== null && high !== null && high < low) {
        report(
          reading,
          'S118',
          tree.place,
          say`the end of the range ${tree.text} must not be below its beginning${inWhere(reading)}`,
        )
      }
    },
  )
}

function readEnd(tree: ScalarTree, from: number, to: number, reading: Reading): number | null {
  const part = tree.text.slice(from, to)
  const parsed = parseMeanDuration(part)
  if (parsed.ok) return parsed.value
  const place = partOf(tree, from, to - from)
  reportRefusal(
    parsed,
    { ...tree, text: part, place, offset: tree.offset === null ? null : 0 },
    'a range such as `150ms..300ms`',
    reading,
  )
  return null
}

/** Builds a law. If its constructor refuses a parameter, the problem is reported there. */
function buildLaw(tree: Tree, reading: Reading, make: () => Law, before: () => void = () => {}): Law {
  before()
  try {
    return make()
  } catch (error) {
    if (!(error instanceof LawError)) throw error
    const place = entryOf(tree, error.field)?.value.place ?? tree.place
    const requirement = error.requirement.replace(/, [\d.e+]+$/, '')
    report(
      reading,
      'S118',
      place,
      say`${words(`the ${error.field} of this ${error.law} distribution must be ${requirement}`)}${inWhere(reading)}`,
    )
    return { kind: 'constant', value: 1_000_000 }
  }
}

function body<T>(of: Shape<T>, make: (value: T) => Law): Shape<Law> {
  return refine(of, (value, tree, reading) => buildLaw(tree, reading, () => make(value)))
}

/** Two exponentials with balanced means, each with half of the mean, after Whitt 1982, section 3. */
function balanced(mean: number, cv: number): Law {
  if (!(cv > 1)) throw new LawError('hyperexponential', 'cv', cv, 'greater than one')
  const lean = Math.sqrt((cv * cv - 1) / (cv * cv + 1))
  const heavy = (1 + lean) / 2
  return laws.hyperexponential([
    { weight: heavy, mean: mean / (2 * heavy) },
    { weight: 1 - heavy, mean: mean / (2 * (1 - heavy)) },
  ])
}

const inner: Shape<Law> = named('law', () => anyLaw)

const RANGE_PATTERN = `${DURATION_PATTERN.slice(0, -1)}\\.\\.${DURATION_PATTERN.slice(1)}`

const range: Shape<Law> = {
  expected: 'a range such as `1m..5m`',
  read(tree, reading) {
    const dots = tree.kind === 'scalar' ? tree.text.indexOf('..') : -1
    return tree.kind === 'scalar' && dots >= 0 ? readRange(tree, dots, reading) : rejectType(range, tree, reading)
  },
  fallback: () => laws.constant(1_000_000),
  complete: tree => tree,
  schema: schemas =>
    defined('range', { type: 'string', pattern: RANGE_PATTERN, examples: ['1m..5m', '150ms..300ms'] }, schemas),
}

const weibull = object(
  {
    shape: required(positiveNumber(), 'below 1: early failures; above 1: wear-out'),
    mean: maybe(lawDuration, 'the mean'),
    scale: maybe(lawDuration, 'the 63.2% quantile'),
  },
  [exactlyOne(['mean', 'scale'])],
)

const lognormal = object(
  {
    median: maybe(lawDuration, 'the median'),
    p99: maybe(lawDuration, 'the 99th percentile'),
    mean: maybe(lawDuration, 'the mean'),
    cv: maybe(positiveNumber(), 'standard deviation divided by mean'),
  },
  [
    exactlyOne(['median', 'mean']),
    exactlyOne(['p99', 'cv']),
    exactlyOne(['median', 'cv']),
    exactlyOne(['mean', 'p99']),
  ],
)

const hyperexponential = object(
  {
    mean: maybe(lawDuration, 'the mean'),
    cv: maybe(positiveNumber(), 'standard deviation divided by mean, above 1'),
    branches: maybe(
      listOf(object({ weight: required(share, 'its share'), mean: required(lawDuration, 'the mean') }), 1),
      'exponentials with their weights, which sum to 100%',
    ),
  },
  [exactlyOne(['mean', 'branches']), needs('mean', ['cv']), needs('cv', ['mean'])],
)

const samples = object({
  csv: required(text, 'a CSV file, relative to this file'),
  column: maybe(text, 'name of the column; not needed when there is one'),
  unit: preset(choice(['us', 'ms', 's', 'm', 'h', 'd', 'w', 'y']), 's', 'unit of the numbers'),
  format: maybe(choice(FORMATS), csvFormat),
})

const cases: { readonly [name: string]: TaggedCase<Law> } = {
  exponential: { shape: body(lawDuration, mean => laws.exponential(mean)), about: 'exponential with this mean' },
  constant: { shape: body(lawDuration, value => laws.constant(value)), about: 'a constant' },
  uniform: { shape: range, about: 'uniform between two durations' },
  weibull: {
    shape: body(weibull, v =>
      laws.weibull(v.mean === null ? { shape: v.shape, scale: v.scale ?? 1 } : { shape: v.shape, mean: v.mean }),
    ),
    about: 'Weibull by shape and mean or scale',
  },
  lognormal: {
    shape: body(lognormal, v =>
      laws.lognormal(
        v.median === null ? { mean: v.mean ?? 1, cv: v.cv ?? 1 } : { median: v.median, p99: v.p99 ?? v.median * 2 },
      ),
    ),
    about: 'lognormal by median and p99, or by mean and cv',
  },
  gamma: {
    shape: body(
      object({ shape: required(positiveNumber(), 'mean²/variance'), mean: required(lawDuration, 'the mean') }),
      laws.gamma,
    ),
    about: 'gamma by shape and mean',
  },
  erlang: {
    shape: body(
      object({ stages: required(count(1, 10_000), 'number of stages'), mean: required(lawDuration, 'the mean') }),
      laws.erlang,
    ),
    about: 'a sum of exponential stages, with this total mean',
  },
  pareto: {
    shape: body(
      object({
        minimum: required(lawDuration, 'the minimum'),
        shape: required(positiveNumber(), 'tail exponent; finite mean above 1'),
      }),
      laws.pareto,
    ),
    about: 'Pareto by minimum and shape',
  },
  hyperexponential: {
    shape: body(hyperexponential, v =>
      v.branches === null ? balanced(v.mean ?? 1, v.cv ?? 2) : laws.hyperexponential(v.branches),
    ),
    about: 'a mixture of exponentials: two by mean and cv, or by branches',
  },
  mixture: {
    shape: body(
      listOf(object({ weight: required(share, 'its share'), law: required(inner, 'the distribution') }), 1),
      laws.mixture,
    ),
    about: 'one of several distributions, by weight',
  },
  empirical: {
    shape: byForm<Law>([
      { when: isListTree, shape: body(listOf(lawDuration, 1), laws.empirical) },
      {
        when: isMapTree,
        shape: refine(samples, (value, tree, reading) => {
          const values = readSamples(value, tree, reading)
          return values === null ? laws.constant(1_000_000) : buildLaw(tree, reading, () => laws.empirical(values))
        }),
      },
    ]),
    about: 'measured values with equal probability: a list, or a column of a CSV file',
  },
  shifted: {
    shape: body(object({ law: required(inner, 'the distribution'), by: required(lawDuration, 'the constant') }), v =>
      laws.shifted(v.law, v.by),
    ),
    about: 'a distribution plus a constant',
  },
  truncated: {
    shape: body(
      object({
        law: required(inner, 'the distribution'),
        low: preset(lawDuration, '0s', 'the minimum'),
        high: maybe(lawDuration, 'the maximum'),
      }),
      v => laws.truncated(v.law, v.low, v.high ?? Number.POSITIVE_INFINITY),
    ),
    about: 'a distribution under the condition that it is between two durations',
  },
}

const longForm: Shape<Law> = tagged('distribution', cases)

export const LAW_NAMES: readonly string[] = Object.keys(cases)

/** For the schema, and for laws inside laws. */
const anyLaw: Shape<Law> = {
  ...lawShape('constant'),
  schema: schemas => ({
    anyOf: [lawDuration.schema(schemas), range.schema(schemas), longForm.schema(schemas)],
  }),
}
