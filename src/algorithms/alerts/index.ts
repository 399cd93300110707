/** Alerting and recording rules of Prometheus: PromQL as plain data, and its evaluation as in Prometheus 3. */
export { type ActiveAlert, type AlertState, advanceAlert, isFiring } from './alert-state.js'
export { type BoundAlert, type BoundRules, bindRules, type LeftOutRule } from './bind-rules.js'
export { parsePromDuration, promDurationOf } from './duration.js'
export { ERROR_RATIO, errorRatioOf, type Indicator, withWindow } from './error-ratio.js'
export { type PromExpression, type PromRule, type Selector, selectorsOf } from './expression.js'
export { type LabelMatcher, type Labels, labelOf, matcherOf, seriesNameOf } from './labels.js'
export { type ParsedPromql, parsePromql } from './parse.js'
export {
  type GaugeWindow,
  LOOK_BACK,
  listedSeries,
  type SampleWindow,
  type Series,
  type SeriesSample,
} from './series.js'
