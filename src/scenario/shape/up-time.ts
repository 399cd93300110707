import { say, words } from '../../base/diagnostics/index.js'
import { type Distribution, exponential } from '../../base/distributions/index.js'
import { FAILURE_RATE_PATTERN, isFailureRate, parseFailureRate, parseRatio, YEAR } from '../../base/units/index.js'
import type { Tree } from '../text/tree.js'
import { lifetime } from './distribution.js'
import { inWhere, report } from './reading.js'
import { positiveDuration, scalar, share } from './scalar.js'
import { defined, type Shape } from './shape.js'

const failureRate = scalar<number>({
  expected: 'a rate such as `2/y`, `3/month` or `1.5%/y`',
  parse: parseFailureRate,
  fallback: YEAR,
  schema: {},
})

const rateSchema: Shape<number>['schema'] = schemas =>
  defined('failure-rate', { type: 'string', pattern: FAILURE_RATE_PATTERN, examples: ['2/y', '1.5%/y'] }, schemas)

const isRate = (tree: Tree): boolean => tree.kind === 'scalar' && isFailureRate(tree.text)

/** The value of `mtbf`: a distribution of time, or the rate of an exponential one. */
export const upTime: Shape<Distribution> = {
  ...lifetime,
  read(tree, reading) {
    if (tree.kind !== 'scalar' || !isRate(tree)) return lifetime.read(tree, reading)
    if (!tree.text.includes('..')) return exponential(failureRate.read(tree, reading))
    report(reading, 'S106', tree.place, say`a rate cannot be a range: ${tree.text}${inWhere(reading)}`, {
      help: [words('if you do not know it exactly, write it like `{ uncertain: 1/y..4/y }`')],
    })
    return exponential(YEAR)
  },
  complete: tree => (isRate(tree) ? tree : lifetime.complete(tree)),
  schema: schemas => ({ anyOf: [lifetime.schema(schemas), rateSchema(schemas)] }),
}

/** The mean time between random events, as a duration or a rate. */
export const meanInterval: Shape<number> = {
  ...positiveDuration,
  expected: 'a duration such as `7d`, or a rate such as `2/month`',
  read: (tree, reading) => (isRate(tree) ? failureRate : positiveDuration).read(tree, reading),
  schema: schemas => ({ anyOf: [positiveDuration.schema(schemas), rateSchema(schemas)] }),
}

function availability(expected: string, mayBePerfect: boolean): Shape<number> {
  const parse: Parameters<typeof scalar<number>>[0]['parse'] = text => {
    const parsed = parseRatio(text)
    if (!parsed.ok) return parsed
    const { value, complement } = parsed.value
    if (value > 0 && complement > 0) return { ok: true, value: value / complement }
    if (mayBePerfect && complement === 0) return { ok: true, value: Infinity }
    return { ok: false, reason: `an availability must be above 0% and ${mayBePerfect ? 'at most' : 'below'} 100%` }
  }
  return { ...scalar<number>({ expected, parse, fallback: 999, schema: {} }), schema: share.schema }
}

/** The value of `availability`, as the time up for each unit of time down. */
export const upPerDown = availability(
  'an availability such as `99.95%`; leave the key out for a part that never fails',
  false,
)

/** The same for a provider. Published tables of SLAs have rows of 100%, which give infinity. */
export const upPerDownOfProvider = availability('an availability such as `99.95%`', true)
