/** Alerting and recording rules of Prometheus: PromQL as plain data, and its evaluation as in Prometheus 3. */
export { advanceAlert, isFiring } from './alert-state.js'
export { type BoundAlert, bindRules } from './bind-rules.js'
export { parsePromDuration, promDurationOf } from './duration.js'
export { ERROR_RATIO, errorRatioOf, type Indicator, isInstant, isSum, withWindow } from './error-ratio.js'
export { type PromRule, type Selector, selectorsOf } from './expression.js'
export { type LabelMatcher, type Labels, labelOf, matcherOf, seriesNameOf } from './labels.js'
export { parsePromql } from './parse.js'
export { listedSeries } from './series.js'
