import { distinctOf, type Labels } from './labels.js'

/** One value for each set of labels of a vector; null where the result has no such series. */
export type Values = readonly (number | null)[]

/**
 * An instant vector over time. The scraped series are known in advance, and so are all labels that a result can have.
 * An evaluation therefore handles only numbers. A scalar is a vector with one value and no labels.
 */
export interface Vector {
  readonly labels: readonly Labels[]
  readonly isScalar?: true
  at(time: number): Values
}

/** Prometheus fails the evaluation of a rule in the same case. */
export class EvaluationFailure extends Error {}

/** A rule that cannot be evaluated at all. The message is the reason. */
export class Unsupported extends Error {}

/** Rules that build on each other could double these at each step. */
export const MOST_SERIES = 20_000
const LONGEST_LABEL = 4000

export const scalarOf = (at: (time: number) => number): Vector => ({
  labels: [{}],
  isScalar: true,
  at: time => [at(time)],
})

/** Gives a vector new labels. Series whose labels become equal must not have values at the same time. */
export function relabelled(vector: Vector, change: (labels: Labels) => Labels = labels => labels): Vector {
  if (vector.labels.length > MOST_SERIES) throw new Unsupported(`it can have over ${MOST_SERIES} series`)
  const { labels, indices } = distinctOf(vector.labels.map(change))
  if (labels.some(one => Object.values(one).some(({ length }) => length > LONGEST_LABEL)))
    throw new Unsupported(`it has a label of over ${LONGEST_LABEL} characters`)
  if (labels.length === indices.length) return { ...vector, labels }
  return {
    labels,
    at(time) {
      const merged = new Array<number | null>(labels.length).fill(null)
      vector.at(time).forEach((value, i) => {
        if (value === null) return
        if (merged[indices[i]] !== null) throw new EvaluationFailure('its result has two series with the same labels')
        merged[indices[i]] = value
      })
      return merged
    },
  }
}

export const isEmpty = (values: Values): boolean => values.every(value => value === null)
