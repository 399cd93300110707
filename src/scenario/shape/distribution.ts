import { FORMATS } from '../../base/csv/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import * as distributions from '../../base/distributions/index.js'
import { type Distribution, DistributionError } from '../../base/distributions/index.js'
import { DURATION_PATTERN, parseMeanDuration, YEAR } from '../../base/units/index.js'
import { entryOf, isNull, partOf, type ScalarTree, type Tree, treeWith } from '../text/tree.js'
import { byForm, isListTree, isMapTree, listOf, refine } from './collection.js'
import { csvFormat, readSamples } from './csv.js'
import { maybe, object, preset, required } from './object.js'
import { inWhere, type Reading, report } from './reading.js'
import { exactlyOne, needs } from './rule.js'
import { choice, count, distributionDuration, positiveNumber, replacing, reportRefusal, share, text } from './scalar.js'
import { defined, named, rejectType, type Shape } from './shape.js'
import { type TaggedCase, tagged } from './tagged.js'

/** The distribution of a duration without further keys. */
type Bare = 'exponential' | 'constant'

/** For the hover of an editor. As a description, it would hide that of the key. */
const about = {
  exponential: 'A bare duration is the mean of an exponential distribution.',
  constant: 'A bare duration is a constant, and `150ms..300ms` is uniform.',
}

/** A distribution of time to failure or of repair. A bare duration is the mean of an exponential distribution. */
export const lifetime = distributionShape('exponential')

/** Any other distribution of time. A bare duration is a constant. */
export const time = distributionShape('constant')

/** What `never` stands for. Formulas need a finite mean, and this one ends a repair in fewer than 1e-6 of the longest trials. */
export const NEVER: Distribution = distributions.exponential(1e9 * YEAR)

const isNever = (tree: Tree): boolean => tree.kind === 'scalar' && /^never$/i.test(tree.text)

export const orNever = (shape: Shape<Distribution>): Shape<Distribution> => ({
  ...shape,
  read: (tree, reading) => (isNever(tree) ? NEVER : shape.read(tree, reading)),
  complete: tree => (isNever(tree) ? tree : shape.complete(tree)),
  schema: schemas => ({ anyOf: [shape.schema(schemas), { const: 'never' }] }),
})

function distributionShape(bare: Bare): Shape<Distribution> {
  const shape: Shape<Distribution> = {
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
      const value = distributionDuration.read(tree, reading)
      return buildDistribution(tree, reading, () =>
        bare === 'exponential' ? distributions.exponential(value) : distributions.constant(value),
      )
    },
    fallback: () => (bare === 'exponential' ? distributions.exponential(1_000_000) : distributions.constant(1_000_000)),
    complete(tree) {
      if (tree.kind !== 'scalar') return tree
      const kind = tree.text.includes('..') ? 'uniform' : bare
      return treeWith(kind, tree)
    },
    schema: schemas => ({ ...named('law', () => anyDistribution).schema(schemas) }),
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

function readRange(tree: ScalarTree, dots: number, reading: Reading): Distribution {
  const low = readEnd(tree, 0, dots, reading)
  const high = readEnd(tree, dots + 2, tree.text.length, reading)
  return buildDistribution(
    tree,
    reading,
    () => distributions.uniform(low ?? 0, Math.max(low ?? 0, high ?? low ?? 0)),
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

/** Builds a distribution. If its constructor refuses a parameter, the problem is reported there. */
function buildDistribution(
  tree: Tree,
  reading: Reading,
  make: () => Distribution,
  before: () => void = () => {},
): Distribution {
  before()
  try {
    return make()
  } catch (error) {
    if (!(error instanceof DistributionError)) throw error
    const place = entryOf(tree, error.field)?.value.place ?? tree.place
    const requirement = error.requirement.replace(/, [\d.e+]+$/, '')
    report(
      reading,
      'S118',
      place,
      say`${words(`the ${error.field} of this ${error.distribution} distribution must be ${requirement}`)}${inWhere(reading)}`,
    )
    return { kind: 'constant', value: 1_000_000 }
  }
}

function body<T>(of: Shape<T>, make: (value: T) => Distribution): Shape<Distribution> {
  return refine(of, (value, tree, reading) => buildDistribution(tree, reading, () => make(value)))
}

/** Two exponentials with balanced means, each with half of the mean, after Whitt 1982, section 3. */
function balanced(mean: number, cv: number): Distribution {
  if (!(cv > 1)) throw new DistributionError('hyperexponential', 'cv', cv, 'greater than one')
  const lean = Math.sqrt((cv * cv - 1) / (cv * cv + 1))
  const heavy = (1 + lean) / 2
  return distributions.hyperexponential([
    { weight: heavy, mean: mean / (2 * heavy) },
    { weight: 1 - heavy, mean: mean / (2 * (1 - heavy)) },
  ])
}

const inner: Shape<Distribution> = named('law', () => anyDistribution)

const RANGE_PATTERN = `${DURATION_PATTERN.slice(0, -1)}\\.\\.${DURATION_PATTERN.slice(1)}`

const range: Shape<Distribution> = {
  expected: 'a range such as `1m..5m`',
  read(tree, reading) {
    const dots = tree.kind === 'scalar' ? tree.text.indexOf('..') : -1
    return tree.kind === 'scalar' && dots >= 0 ? readRange(tree, dots, reading) : rejectType(range, tree, reading)
  },
  fallback: () => distributions.constant(1_000_000),
  complete: tree => tree,
  schema: schemas =>
    defined('range', { type: 'string', pattern: RANGE_PATTERN, examples: ['1m..5m', '150ms..300ms'] }, schemas),
}

const weibull = object(
  {
    shape: required(positiveNumber(), 'below 1: early failures; above 1: wear-out'),
    mean: maybe(distributionDuration, 'the mean'),
    scale: maybe(distributionDuration, 'the 63.2% quantile'),
  },
  [exactlyOne(['mean', 'scale'])],
)

const lognormal = object(
  {
    median: maybe(distributionDuration, 'the median', { misspellings: ['p50'] }),
    p99: maybe(distributionDuration, 'the 99th percentile'),
    mean: maybe(distributionDuration, 'the mean'),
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
    mean: maybe(distributionDuration, 'the mean'),
    cv: maybe(positiveNumber(), 'standard deviation divided by mean, above 1'),
    branches: maybe(
      listOf(object({ weight: required(share, 'its share'), mean: required(distributionDuration, 'the mean') }), 1),
      'exponentials with their weights, which sum to 100%',
    ),
  },
  [exactlyOne(['mean', 'branches']), needs('mean', ['cv']), needs('cv', ['mean'])],
)

const samples = object({
  csv: required(text, 'a CSV file, relative to this file'),
  column: maybe(text, 'name of the column; not needed when there is one'),
  unit: maybe(
    choice(['us', 'ms', 's', 'm', 'h', 'd', 'w', 'y']),
    'unit of the numbers; by default that in the name of the column, or else seconds',
  ),
  format: maybe(choice(FORMATS), csvFormat),
})

const cases: { readonly [name: string]: TaggedCase<Distribution> } = {
  exponential: {
    shape: body(distributionDuration, mean => distributions.exponential(mean)),
    about: 'exponential with this mean',
  },
  constant: { shape: body(distributionDuration, value => distributions.constant(value)), about: 'a constant' },
  uniform: { shape: range, about: 'uniform between two durations' },
  weibull: {
    shape: body(weibull, v =>
      distributions.weibull(
        v.mean === null ? { shape: v.shape, scale: v.scale ?? 1 } : { shape: v.shape, mean: v.mean },
      ),
    ),
    about: 'Weibull by shape and mean or scale',
  },
  lognormal: {
    shape: body(lognormal, v =>
      distributions.lognormal(
        v.median === null ? { mean: v.mean ?? 1, cv: v.cv ?? 1 } : { median: v.median, p99: v.p99 ?? v.median * 2 },
      ),
    ),
    about: 'lognormal by median and p99, or by mean and cv',
  },
  gamma: {
    shape: body(
      object({ shape: required(positiveNumber(), 'mean²/variance'), mean: required(distributionDuration, 'the mean') }),
      distributions.gamma,
    ),
    about: 'gamma by shape and mean',
  },
  erlang: {
    shape: body(
      object({
        stages: required(count(1, 10_000), 'number of stages'),
        mean: required(distributionDuration, 'the mean'),
      }),
      distributions.erlang,
    ),
    about: 'a sum of exponential stages, with this total mean',
  },
  pareto: {
    shape: body(
      object({
        minimum: required(distributionDuration, 'the minimum'),
        shape: required(positiveNumber(), 'tail exponent; finite mean above 1'),
      }),
      distributions.pareto,
    ),
    about: 'Pareto by minimum and shape',
  },
  hyperexponential: {
    shape: body(hyperexponential, v =>
      v.branches === null ? balanced(v.mean ?? 1, v.cv ?? 2) : distributions.hyperexponential(v.branches),
    ),
    about: 'a mixture of exponentials: two by mean and cv, or by branches',
  },
  mixture: {
    shape: body(
      listOf(object({ weight: required(share, 'its share'), law: required(inner, 'the distribution') }), 1),
      distributions.mixture,
    ),
    about: 'one of several distributions, by weight',
  },
  empirical: {
    shape: byForm<Distribution>([
      { when: isListTree, shape: body(listOf(distributionDuration, 1), distributions.empirical) },
      {
        when: isMapTree,
        shape: refine(samples, (value, tree, reading) => {
          const values = readSamples(value, tree, reading)
          return values === null
            ? distributions.constant(1_000_000)
            : buildDistribution(tree, reading, () => distributions.empirical(values))
        }),
      },
    ]),
    about: 'measured values with equal probability: a list, or a column of a CSV file',
  },
  shifted: {
    shape: body(
      object({ law: required(inner, 'the distribution'), by: required(distributionDuration, 'the constant') }),
      v => distributions.shifted(v.law, v.by),
    ),
    about: 'a distribution plus a constant',
  },
  truncated: {
    shape: body(
      object({
        law: required(inner, 'the distribution'),
        low: preset(distributionDuration, '0s', 'the minimum'),
        high: maybe(distributionDuration, 'the maximum'),
      }),
      v => distributions.truncated(v.law, v.low, v.high ?? Number.POSITIVE_INFINITY),
    ),
    about: 'a distribution under the condition that it is between two durations',
  },
}

const longForm: Shape<Distribution> = tagged('distribution', cases)

export const DISTRIBUTION_NAMES: readonly string[] = Object.keys(cases)

/** For the schema, and for distributions inside distributions. */
const anyDistribution: Shape<Distribution> = {
  ...distributionShape('constant'),
  schema: schemas => ({
    anyOf: [distributionDuration.schema(schemas), range.schema(schemas), longForm.schema(schemas)],
  }),
}
