import {
  errorOfSeriesQuery,
  errorRatioOf,
  type Indicator,
  isInstant,
  isSum,
  parsePromql,
  selectorsOf,
  withWindow,
} from '../../algorithms/alerts/index.js'
import { escapeControls, say, words } from '../../base/diagnostics/index.js'
import { HOUR } from '../../base/units/index.js'
import type { ScalarTree, Tree } from '../text/tree.js'
import { type Reporting, refuse, scalarAt, valueAt } from './fields.js'

/** An objective of an OpenSLO file, with the parts of the file in which its indicator may stand. */
export interface ObjectiveInFile {
  readonly name: ScalarTree
  readonly spec: Tree | undefined
  readonly objective: Tree
  /** The objects of the kind `SLI`, by name. */
  readonly indicators: ReadonlyMap<string | undefined, Tree>
}

const OPERATORS = new Map(Object.entries({ lt: '<', lte: '<=', gt: '>', gte: '>=' }))

const INSTEAD = 'write PromQL here, or name your counters with --total and --failed'

const ONLY_COUNTERS = 'it must be a counter, or a query with `[{{.window}}]` in place of its range'

const ONLY_SUMS = 'it must be a sum of counters, or a query with `[{{.window}}]` in place of its range'

/** Names become values of labels, in which Prometheus would expand templates. */
export const isSloName = (text: string): boolean => /^[\w.-]{1,253}$/.test(text)

/** Why a query cannot be written into a rule; null if it can. A query that counts events must take each window. */
export function errorOfQuery(query: string, countsEvents: boolean, mayFilter = false): string | null {
  const line = query.replace(/[\t\n]/g, ' ')
  if (escapeControls(line) !== line) return 'it has a control character'
  const filled = withWindow(query, HOUR)
  const parsed = parsePromql(filled)
  const needsRange = countsEvents && filled === query.trim()
  if (needsRange && parsed.kind === 'number') return ONLY_COUNTERS
  const error = errorOfSeriesQuery(filled)
  if (error !== null || !needsRange) return error
  if (!isSum(query)) return mayFilter ? null : ONLY_SUMS
  const takesWindow =
    parsed.kind !== 'invalid' &&
    selectorsOf(parsed).length > 0 &&
    parsePromql(errorRatioOf({ kind: 'bad', query, total: query, isCounter: true }, HOUR)).kind !== 'invalid'
  return takesWindow ? null : ONLY_COUNTERS
}

/** Returns null after an error. */
export function readIndicator(found: ObjectiveInFile, reporting: Reporting): Indicator | null {
  const { name, spec, objective, indicators } = found
  const owner = ['indicator', 'indicatorRef'].some(key => valueAt(objective, key)) ? objective : spec
  const reference = scalarAt(owner, 'indicatorRef', reporting)
  const sli = reference === undefined ? valueAt(owner, 'indicator') : indicators.get(reference.text)
  if (reference !== undefined && sli === undefined)
    return refuse(reporting, reference.place, say`the file has no SLI ${reference.text}`, 'add it after `---`') ?? null
  const metrics = valueAt(sli, 'spec') ?? sli
  const ratio = valueAt(objective, 'ratioMetrics') ?? valueAt(metrics, 'ratioMetric')
  const queryAt = (tree: Tree | undefined, key: string): string | undefined =>
    readQuery(valueAt(tree, key), ['good', 'bad', 'total'].includes(key), reporting)
  const has = (key: string): boolean => valueAt(ratio, key) !== undefined
  if (has('total') && (has('good') || has('bad'))) {
    const kind = has('good') ? 'good' : 'bad'
    const query = queryAt(ratio, kind)
    const total = queryAt(ratio, 'total')
    const isCounter = ['counter', 'incremental'].every(
      key => !/^false$/i.test(scalarAt(ratio, key, reporting)?.text ?? ''),
    )
    if (query === undefined || total === undefined) return null
    if ([query, total].every(isSum) || (!isCounter && [query, total].every(isInstant)))
      return { kind, query, total, isCounter }
    const help =
      'write `[{{.window}}]` in place of the range in both, or use gauges without ranges and `counter: false`'
    return refuse(reporting, ratio!.place, words('these queries do more than add counters up'), help) ?? null
  }
  const kind = scalarAt(ratio, 'rawType', reporting)?.text
  if (has('raw') && (kind === 'success' || kind === 'failure')) {
    const query = queryAt(ratio, 'raw')
    return query === undefined ? null : { kind, query }
  }
  if (valueAt(metrics, 'thresholdMetric') === undefined) {
    const help = 'a ratio has `total` with `good` or `bad`, or `raw` with `rawType`; or add --total and --failed'
    return refuse(reporting, name.place, say`SLO ${name.text} has no complete indicator`, help) ?? null
  }
  const query = queryAt(metrics, 'thresholdMetric')
  const operator = OPERATORS.get(scalarAt(objective, 'op', reporting)?.text ?? '')
  const value = Number(scalarAt(objective, 'value', reporting)?.text)
  if (operator === undefined || !Number.isFinite(value))
    return refuse(reporting, objective.place, words('a threshold needs `op` (lt, lte, gt, gte) and a `value`')) ?? null
  return query === undefined ? null : { kind: 'threshold', query, comparison: `${operator} bool ${value}` }
}

/** v1 has `metricSource` with `type` and `spec`, and v1alpha has `source` beside the query. */
function readQuery(metric: Tree | undefined, countsEvents: boolean, reporting: Reporting): string | undefined {
  const source = valueAt(metric, 'metricSource') ?? metric
  const type = scalarAt(source, 'type', reporting) ?? scalarAt(source, 'source', reporting)
  if (type !== undefined && !/prom|thanos|mimir|cortex|victoria/i.test(type.text))
    return refuse(reporting, type.place, say`the source of this query is ${type.text}, not Prometheus`, INSTEAD)
  const spec = valueAt(source, 'spec') ?? source
  const query = scalarAt(spec, 'query', reporting) ?? scalarAt(spec, 'promql', reporting)
  if (query === undefined) return refuse(reporting, metric!.place, words('this metric has no `query`'), INSTEAD)
  const error = errorOfQuery(query.text, countsEvents, true)
  return error === null
    ? query.text
    : refuse(reporting, query.place, words(`the query cannot be used: ${error}`), INSTEAD)
}
