import type { Grouping, LabelMatcher, Labels } from './labels.js'

/** Times are microseconds, here and in the whole folder. */
export interface Selector {
  readonly kind: 'selector'
  /** As written, without range and offset. */
  readonly text: string
  readonly matchers: readonly LabelMatcher[]
  readonly offset: number
}

/** A range vector. */
export type RangeExpression =
  | { readonly kind: 'range'; readonly of: Selector; readonly range: number }
  | {
      readonly kind: 'subquery'
      readonly of: PromExpression
      readonly range: number
      /** Null for the global evaluation interval. */
      readonly step: number | null
      readonly offset: number
    }

export interface BinaryExpression {
  readonly kind: 'binary'
  readonly operator: string
  readonly left: PromExpression
  readonly right: PromExpression
  readonly isBool: boolean
  readonly matching: Grouping
  /** `group_left` or `group_right`, with the labels that are copied from the other side. */
  readonly many: { readonly side: 'left' | 'right'; readonly copied: readonly string[] } | null
}

export interface CallExpression {
  readonly kind: 'call'
  readonly name: string
  readonly args: readonly PromExpression[]
}

export interface AggregateExpression {
  readonly kind: 'aggregate'
  readonly name: string
  readonly grouping: Grouping
  /** The first argument of `topk`, `bottomk` and `quantile`. */
  readonly parameter: PromExpression | null
  readonly of: PromExpression
}

/** An expression of PromQL whose types are checked. A number is text, because JSON has no infinity. */
export type PromExpression =
  | { readonly kind: 'number' | 'string'; readonly text: string }
  | Selector
  | RangeExpression
  | BinaryExpression
  | CallExpression
  | AggregateExpression

/** An alerting or recording rule, with the settings of its group. Rules are evaluated in the order of their list. */
export interface PromRule {
  readonly kind: 'alert' | 'record'
  readonly name: string
  /** Null for the global evaluation interval. */
  readonly interval: number | null
  readonly queryOffset: number
  /** Templates in the values are not expanded. */
  readonly labels: Labels
  /** The labels of an alert with the values that `labels` hides. They serve the series `ALERTS` and old digests. */
  readonly writtenLabels?: Labels
  readonly for: number
  readonly keepFiringFor: number
  /** Valid PromQL that cannot be evaluated here has the reason instead, such as `it uses histogram_quantile`. */
  readonly expression: PromExpression | { readonly kind: 'unsupported'; readonly reason: string }
}

/** The selectors in the order of the text. */
export function selectorsOf(expression: PromRule['expression']): Selector[] {
  switch (expression.kind) {
    case 'selector':
      return [expression]
    case 'range':
    case 'subquery':
      return selectorsOf(expression.of)
    case 'aggregate':
      return [
        ...(expression.parameter === null ? [] : selectorsOf(expression.parameter)),
        ...selectorsOf(expression.of),
      ]
    case 'binary':
      return [...selectorsOf(expression.left), ...selectorsOf(expression.right)]
    case 'call':
      return expression.args.flatMap(selectorsOf)
    default:
      return []
  }
}
