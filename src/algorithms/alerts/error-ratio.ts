import { promDurationOf } from './duration.js'
import { type Syntax, syntaxOf } from './syntax.js'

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

/** A query as the operand of an operator. A comment must not swallow the parenthesis. */
const enclosed = (query: string): string => (/[\n#]/.test(query) ? `(\n${query}\n)` : `(${query})`)

/** The PromQL for the share of errors in a window. The queries must be valid. */
export function errorRatioOf(indicator: Indicator, window: number, isSlice = false): string {
  const { slices, ...plain } = indicator
  const meanOf = (query: string, step = ''): string =>
    `avg_over_time(${enclosed(query)}[${promDurationOf(window)}:${step}])`
  if (slices !== undefined) {
    const ratio = enclosed(errorRatioOf(plain, slices.length, true))
    // A slice without requests has the ratio NaN, for which a comparison is false.
    const bad = slices.allowed === null ? `${ratio} >= 0` : `${ratio} > bool ${slices.allowed}`
    return meanOf(bad, promDurationOf(slices.length))
  }
  const query = withWindow(plain.query, window)
  if (plain.kind === 'threshold') return `1 - ${meanOf(`${enclosed(query)} ${plain.comparison}`)}`
  if (!('total' in plain)) {
    const share = query === plain.query.trim() ? meanOf(query) : enclosed(query)
    return plain.kind === 'success' ? `1 - ${share}` : share
  }
  const queries = [plain.query, plain.total]
  // Both sums need the same steps, or their ratio would be that of two intervals.
  const [part, total] = queries.map(one =>
    queries.every(isSum)
      ? eventsOf(one, window, plain.isCounter)
      : `sum_over_time(${enclosed(one.trim())}[${promDurationOf(window)}:])`,
  )
  // A counter often exists only after its first event, and arithmetic with an empty result is empty. So an alert would
  // end when no request succeeds after a restart, and a mean would skip the slices without errors. Unlike `vector(0)`,
  // this zero has the labels of the total.
  const partOrZero = `(\n  ${part}\n  or\n  0 * ${total}\n)`
  if (plain.kind === 'good') return `1 - ${partOrZero}\n/\n${total}`
  return `${isSlice ? partOrZero : part}\n/\n${total}`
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
export const isSum = (query: string): boolean => withWindow(query, 1e6) !== query.trim() || isLinear(syntaxOf(query))

/** Whether a query has a value at each moment, and no range of its own. */
export const isInstant = (query: string): boolean =>
  withWindow(query, 1e6) === query.trim() &&
  ['MatrixSelector', 'SubqueryExpr'].every(name => allOf(syntaxOf(query), name).length === 0)

/** A query that counts events, changed so that it counts those of the window. */
function eventsOf(written: string, window: number, isCounter: boolean): string {
  const query = withWindow(written, window)
  if (query !== written.trim()) return enclosed(query)
  const range = promDurationOf(window)
  const syntax = syntaxOf(query)
  const counted = ({ text }: Syntax): string => `${isCounter ? 'rate' : 'sum_over_time'}(${text}[${range}])`
  if (syntax.name === 'VectorSelector') return `sum(${counted(syntax)})`
  const ranges = allOf(syntax, 'MatrixSelector').map(({ children }) => ({ ...children[1], text: range }))
  const changes =
    ranges.length === 0
      ? allOf(syntax, 'VectorSelector').map(node => ({ ...node, text: counted(node) }))
      : [...ranges, ...allOf(syntax, 'Irate').map(node => ({ ...node, text: 'rate' }))]
  const lastFirst = changes.sort((a, b) => b.from - a.from)
  return enclosed(lastFirst.reduce((all, { from, to, text }) => all.slice(0, from) + text + all.slice(to), query))
}
