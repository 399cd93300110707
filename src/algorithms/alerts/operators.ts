import { pow } from '../../base/numerics/index.js'
import type { BinaryExpression } from './expression.js'
import { distinctOf, groupOf, type Labels, labelOf, NAME, withLabels, withoutName } from './labels.js'
import { EvaluationFailure, isEmpty, MOST_SERIES, relabelled, Unsupported, type Vector } from './vector.js'

export const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '^': pow,
}

export const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
}

export const SET_OPERATORS: readonly string[] = ['and', 'or', 'unless']

export function bindBinary(expression: BinaryExpression, left: Vector, right: Vector): Vector {
  const { operator, isBool } = expression
  if (SET_OPERATORS.includes(operator)) return bindSet(expression, left, right)
  const compare = COMPARISONS[operator]
  const isFilter = compare !== undefined && !isBool
  const compute: (a: number, b: number) => number | null = isFilter
    ? (a, b) => (compare(a, b) ? (left.isScalar ? b : a) : null)
    : (ARITHMETIC[operator] ?? ((a, b) => Number(compare(a, b))))
  const named = (labels: Labels): Labels => (isFilter ? labels : withoutName(labels))
  if (!left.isScalar && !right.isScalar) return bindPairs(expression, left, right, compute, named)
  const [vector, scalar] = right.isScalar ? [left, right] : [right, left]
  const at = (time: number) => {
    const number = scalar.at(time)[0]!
    return vector.at(time).map(v => (v === null ? null : vector === left ? compute(v, number) : compute(number, v)))
  }
  return relabelled({ ...vector, at }, named)
}

/** For each series of both sides, the number of the group in which it is matched. */
function groupsOf({ matching }: BinaryExpression, a: Vector, b: Vector): [number[], number[]] {
  const { indices } = distinctOf([...a.labels, ...b.labels].map(labels => groupOf(labels, matching)))
  return [indices.slice(0, a.labels.length), indices.slice(a.labels.length)]
}

function bindSet(expression: BinaryExpression, left: Vector, right: Vector): Vector {
  const [ofLeft, ofRight] = groupsOf(expression, left, right)
  const presentIn = (values: readonly (number | null)[], groups: readonly number[]): boolean[] => {
    const present = new Array<boolean>(ofLeft.length + ofRight.length).fill(false)
    for (let i = 0; i < values.length; i++) if (values[i] !== null) present[groups[i]] = true
    return present
  }
  if (expression.operator === 'or') {
    return relabelled({
      labels: [...left.labels, ...right.labels],
      at(time) {
        const values = left.at(time)
        const present = presentIn(values, ofLeft)
        return values.concat(right.at(time).map((value, i) => (present[ofRight[i]] ? null : value)))
      },
    })
  }
  const wanted = expression.operator === 'and'
  return {
    labels: left.labels,
    at(time) {
      const values = left.at(time)
      if (isEmpty(values)) return values
      const present = presentIn(right.at(time), ofRight)
      return values.map((value, i) => (present[ofLeft[i]] === wanted ? value : null))
    },
  }
}

function bindPairs(
  expression: BinaryExpression,
  left: Vector,
  right: Vector,
  compute: (a: number, b: number) => number | null,
  named: (labels: Labels) => Labels,
): Vector {
  const { matching, many } = expression
  const isSwapped = many?.side === 'right'
  const [several, one] = isSwapped ? [right, left] : [left, right]
  const [ofSeveral, ofOne] = groupsOf(expression, several, one)
  const members = Map.groupBy(ofOne.keys(), j => ofOne[j])
  const pairs: (readonly [number, number])[] = []
  for (const [i, group] of ofSeveral.entries()) {
    for (const j of members.get(group) ?? []) pairs.push([i, j])
    if (pairs.length > MOST_SERIES) throw new Unsupported('it matches many series with many')
  }
  const crowded = [...members.values()].filter(group => group.length > 1)
  const rivals = many === null ? [...Map.groupBy(pairs, ([, j]) => j).values()].filter(group => group.length > 1) : []
  const labelsOf = ([i, j]: readonly [number, number]): Labels => {
    const own = named(several.labels[i])
    if (many !== null) return withLabels(own, Object.fromEntries(many.copied.map(l => [l, labelOf(one.labels[j], l)])))
    const kept = groupOf(own, matching)
    return matching.keeps ? kept : withLabels(kept, { [NAME]: labelOf(own, NAME) })
  }
  return relabelled({
    labels: pairs.map(labelsOf),
    at(time) {
      const a = several.at(time)
      const b = one.at(time)
      if (!isEmpty(a) && crowded.some(group => group.filter(j => b[j] !== null).length > 1)) {
        throw new EvaluationFailure(
          `several series on one side of ${expression.operator} have the same matching labels`,
        )
      }
      if (rivals.some(group => group.filter(([i, j]) => a[i] !== null && b[j] !== null).length > 1))
        throw new EvaluationFailure(`${expression.operator} matches several series with one, which needs group_left`)
      return pairs.map(([i, j]) =>
        a[i] === null || b[j] === null ? null : isSwapped ? compute(b[j], a[i]) : compute(a[i], b[j]),
      )
    },
  })
}
