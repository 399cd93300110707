import { MINUTE } from '../../base/units/index.js'
import { promDurationOf } from './duration.js'
import { withPortableNames } from './portable-names.js'
import { type Syntax, syntaxOf, withReplaced } from './syntax.js'

/** A service level indicator, as queries in PromQL. A query may have `{{.window}}` in place of its range. */
export type Indicator = (
  | {
      readonly kind: 'good' | 'bad'
      readonly query: string
      readonly total: string
      /** Otherwise each sample counts the events since the one before. */
      readonly isCounter: boolean
    }
  /** The query is a share itself. */
  | { readonly kind: 'success' | 'failure'; readonly query: string }
  /** A moment is good if the query satisfies the comparison, such as `< bool 0.3`. */
  | { readonly kind: 'threshold'; readonly query: string; readonly comparison: string }
) & {
  /** Time is counted in slices. A slice is bad above the allowed share of errors; without one, by its share. */
  readonly slices?: { readonly length: number; readonly allowed: number | null }
}

/** The name under which the result of `errorRatioOf` is recorded. The window follows it. */
export const ERROR_RATIO = 'slo:errors:ratio_rate'

const PLACEHOLDER = /\{\{\s*\.[wW]indow\s*\}\}/g

export const withWindow = (query: string, window: number): string =>
  query.trim().replace(PLACEHOLDER, promDurationOf(window))

const hasWindow = (query: string): boolean => withWindow(query, MINUTE) !== query.trim()

/** A query of the user as it stands in a rule. */
const filled = (query: string, window: number): string => withPortableNames(withWindow(query, window))

/** A query as the operand of an operator. A comment must not swallow the parenthesis. */
const enclosed = (query: string): string => (/[\n#]/.test(query) ? `(\n${query}\n)` : `(${query})`)

/** A quotient or a quantile of no requests is NaN, which alone differs from itself. It would spoil a mean. */
const withoutNaN = (query: string): string => `${enclosed(query)} == ${enclosed(query)}`

/** The default interval of Prometheus between scrapes. Shorter ones are common, and longer ones are rare. */
const SCRAPE_INTERVAL = MINUTE

/** The range of a query that judges a moment. With the range of a long window, one burst would spoil all its moments. */
const MOMENT = 5 * MINUTE

/** The PromQL for the share of errors in a window. Time without requests is neither good nor bad. The queries must be valid. */
export function errorRatioOf({ slices, ...indicator }: Indicator, window: number): string {
  if (slices === undefined) return ratioOf(indicator, window, false)
  // A rate misses the requests between the last scrape of a slice and the first of the next. They may be the only ones,
  // so a slice that shows none looks back by one more scrape.
  const [own, wider] = [0, SCRAPE_INTERVAL].map(more => enclosed(ratioOf(indicator, slices.length + more, true)))
  const ratio = `${own}\nor\n${wider}`
  const bad = slices.allowed === null ? ratio : `${enclosed(ratio)} > bool ${slices.allowed}`
  return meanOf(bad, window, promDurationOf(slices.length))
}

const meanOf = (query: string, window: number, step = ''): string =>
  `avg_over_time(${enclosed(query)}[${promDurationOf(window)}:${step}])`

/** Without requests, a slice has no result. A window may have NaN, which is above no threshold. */
function ratioOf(indicator: Indicator, window: number, isSlice: boolean): string {
  if (indicator.kind === 'threshold') {
    const query = withoutNaN(filled(indicator.query, Math.min(window, MOMENT)))
    return `1 - ${meanOf(`${enclosed(query)} ${indicator.comparison}`, window)}`
  }
  if (!('total' in indicator)) {
    const query = withoutNaN(filled(indicator.query, window))
    const share = hasWindow(indicator.query) ? enclosed(query) : meanOf(query, window)
    return indicator.kind === 'success' ? `1 - ${share}` : share
  }
  const queries = [indicator.query, indicator.total]
  // Both sums need the same steps, or their ratio would be that of two intervals.
  const [part, total] = queries.map(one =>
    queries.every(isSum)
      ? eventsOf(one, window, indicator.isCounter)
      : `sum_over_time(${enclosed(filled(one, window))}[${promDurationOf(window)}:])`,
  )
  // A counter often exists only after its first event, and arithmetic with an empty result is empty. So an alert would
  // end when no request succeeds after a restart, and a mean would skip the slices without errors. Unlike `vector(0)`,
  // this zero has the labels of the total.
  const partOrZero = `(\n  ${part}\n  or\n  0 * ${total}\n)`
  const divisor = isSlice ? `(${total} > 0)` : total
  if (indicator.kind === 'good') return `1 - ${partOrZero}\n/\n${divisor}`
  return `${isSlice ? partOrZero : part}\n/\n${divisor}`
}

const allOf = (node: Syntax, name: string): Syntax[] =>
  node.name === name ? [node] : node.children.flatMap(child => allOf(child, name))

// biome-ignore format: a name on each line would fill a page
const LINEAR = [
  'ParenExpr', 'BinaryExpr', 'Add', 'Sub', 'Mul', 'Div', 'Or', 'AggregateExpr', 'AggregateOp', 'Sum', 'FunctionCall', 'FunctionCallBody',
  'FunctionIdentifier', 'Rate', 'Irate', 'Increase', 'SumOverTime', 'CountOverTime', 'Vector', 'OffsetExpr', 'Offset',
]
const WITHOUT_QUERY = ['VectorSelector', 'MatrixSelector', 'AggregateModifier', 'MatchingModifierClause']

function isLinear(node: Syntax): boolean {
  const isConstant = !Number.isNaN(Number.parseFloat(node.text)) && allOf(node, 'VectorSelector').length === 0
  if (isConstant || WITHOUT_QUERY.includes(node.name)) return true
  const isProduct = node.children.some(({ name }) => name === 'Mul' || name === 'Div')
  if (
    isProduct &&
    allOf(node.children.at(-1)!, 'VectorSelector').length > 0 &&
    allOf(node.children[0], 'VectorSelector').length > 0
  )
    return false
  return LINEAR.includes(node.name) && node.children.every(isLinear)
}

/**
 * Whether a query adds its series up, so that its events in a window are those of its series. A filter, a count or a
 * maximum must see each moment instead. A query with `{{.window}}` counts by itself.
 */
export const isSum = (query: string): boolean => hasWindow(query) || isLinear(syntaxOf(query))

/** Whether a query has a value at each moment, and no range of its own. */
export const isInstant = (query: string): boolean =>
  !hasWindow(query) && ['MatrixSelector', 'SubqueryExpr'].every(name => allOf(syntaxOf(query), name).length === 0)

/** A query that counts events, changed so that it counts those of the window. */
function eventsOf(written: string, window: number, isCounter: boolean): string {
  const query = filled(written, window)
  if (hasWindow(written)) return enclosed(query)
  const range = promDurationOf(window)
  const syntax = syntaxOf(query)
  const counted = ({ text }: Syntax): string => `${isCounter ? 'rate' : 'sum_over_time'}(${text}[${range}])`
  if (syntax.name === 'VectorSelector') return `sum(${counted(syntax)})`
  const ranges = allOf(syntax, 'MatrixSelector').map(({ children }) => ({ ...children[1], text: range }))
  const changes =
    ranges.length === 0
      ? allOf(syntax, 'VectorSelector').map(node => ({ ...node, text: counted(node) }))
      : [...ranges, ...allOf(syntax, 'Irate').map(node => ({ ...node, text: 'rate' }))]
  return enclosed(withReplaced(query, changes))
}
