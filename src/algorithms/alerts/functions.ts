import { exp, log, log10 } from '../../base/numerics/index.js'
import type { CallExpression, PromExpression } from './expression.js'
import { type Labels, labelOf, withLabels, withoutName } from './labels.js'
import { RANGE_FUNCTIONS } from './range-functions.js'
import { compileRegex } from './regex.js'
import type { Series } from './series.js'
import { isEmpty, relabelled, scalarOf, type Vector } from './vector.js'

export type ValueType = 'scalar' | 'string' | 'instant vector' | 'range vector'

export interface Signature {
  readonly args: readonly ValueType[]
  /** Whether the last argument may be left out, or may also be repeated. */
  readonly last?: 'optional' | 'repeated'
}

/** The series of a range vector, and its window before the time of an evaluation. */
export interface BoundRange {
  readonly series: readonly Series[]
  readonly range: number
  readonly offset: number
}

export interface Binder {
  vector(expression: PromExpression): Vector
  range(expression: PromExpression): BoundRange
}

const VECTOR = 'instant vector'

/** Functions of each value. Their further arguments are scalars. */
const OF_VALUES: Readonly<Record<string, (value: number, a: number, b: number) => number | null>> = {
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  sqrt: Math.sqrt,
  sgn: Math.sign,
  exp,
  ln: log,
  log10,
  round: (value, nearest = 1) => Math.floor(value * (1 / nearest) + 0.5) / (1 / nearest),
  clamp: (value, least, most) => (most < least ? null : Math.max(least, Math.min(most, value))),
  clamp_min: (value, least) => Math.max(least, value),
  clamp_max: (value, most) => Math.min(most, value),
}

const each = (names: readonly string[], signature: Signature) => names.map(name => [name, signature] as const)

/** The functions that can be evaluated. Only `scalar` returns no instant vector. */
export const SIGNATURES: ReadonlyMap<string, Signature> = new Map<string, Signature>([
  ...each([...Object.keys(OF_VALUES), 'absent', 'scalar', 'sort', 'sort_desc'], { args: [VECTOR] }),
  ...each([...Object.keys(RANGE_FUNCTIONS), 'absent_over_time'], { args: ['range vector'] }),
  ...each(['clamp_min', 'clamp_max'], { args: [VECTOR, 'scalar'] }),
  ['clamp', { args: [VECTOR, 'scalar', 'scalar'] }],
  ['round', { args: [VECTOR, 'scalar'], last: 'optional' }],
  ['quantile_over_time', { args: ['scalar', 'range vector'] }],
  ['vector', { args: ['scalar'] }],
  ['label_replace', { args: [VECTOR, 'string', 'string', 'string', 'string'] }],
  ['label_join', { args: [VECTOR, 'string', 'string', 'string'], last: 'repeated' }],
])

export function bindCall({ name, args }: CallExpression, binder: Binder): Vector {
  if (name === 'absent_over_time') return bindAbsent(args[0], bindOverRange('present_over_time', args, binder))
  if (name in RANGE_FUNCTIONS) {
    const keepsName = name === 'last_over_time' || name === 'first_over_time'
    return relabelled(bindOverRange(name, args, binder), keepsName ? undefined : withoutName)
  }
  const of = binder.vector(args[0])
  if (name in OF_VALUES) {
    const compute = OF_VALUES[name]
    const further = args.slice(1).map(binder.vector)
    const at = (time: number) => {
      const [a, b] = further.map(scalar => scalar.at(time)[0]!)
      return of.at(time).map(value => (value === null ? null : compute(value, a, b)))
    }
    return relabelled({ labels: of.labels, at }, withoutName)
  }
  const [target, ...texts] = args.flatMap(arg => (arg.kind === 'string' ? [arg.text] : []))
  switch (name) {
    case 'absent':
      return bindAbsent(args[0], of)
    case 'scalar':
      return scalarOf(time => {
        const present = of.at(time).filter(value => value !== null)
        return present.length === 1 ? present[0] : Number.NaN
      })
    case 'label_replace':
      return relabelled(of, replacing(target, texts))
    case 'label_join':
      return relabelled(of, labels => {
        const parts = texts.slice(1).map(source => labelOf(labels, source))
        return withLabels(labels, { [target]: parts.join(texts[0]) })
      })
    default:
      // `vector` changes only the type, and the order of series means nothing to a rule.
      return { labels: of.labels, at: of.at }
  }
}

function bindOverRange(name: string, args: readonly PromExpression[], binder: Binder): Vector {
  const { series, range, offset } = binder.range(args.at(-1)!)
  const parameter = args.length > 1 ? binder.vector(args[0]) : null
  const compute = RANGE_FUNCTIONS[name]
  return {
    labels: series.map(({ labels }) => labels),
    at(time) {
      const number = parameter?.at(time)[0] ?? 0
      return series.map(one => compute(one, time - offset - range, time - offset, number))
    },
  }
}

/** The result has the labels that the selector fixes by a single `=`. */
function bindAbsent(arg: PromExpression, of: Vector): Vector {
  const selector = arg.kind === 'range' ? arg.of : arg
  const matchers = selector.kind === 'selector' ? selector.matchers : []
  const fixed = matchers.filter(m => m.operator === '=' && !matchers.some(n => n !== m && n.label === m.label))
  const labels = withoutName(Object.fromEntries(fixed.map(({ label, value }) => [label, value])))
  return { labels: [labels], at: time => [isEmpty(of.at(time)) ? 1 : null] }
}

function replacing(target: string, [replacement, source, pattern]: readonly string[]): (labels: Labels) => Labels {
  const regex = compileRegex(pattern)
  return labels => {
    const groups = regex(labelOf(labels, source))
    if (groups === null) return labels
    const value = replacement.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (all, bare, braced) =>
      all === '$$' ? '$' : (groups.get(bare ?? braced) ?? ''),
    )
    return withLabels(labels, { [target]: value })
  }
}
