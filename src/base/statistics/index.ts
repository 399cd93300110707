/**
 * Statistics of trials: intervals, bounds, comparisons, and rules for stopping. They are pure functions of plain data.
 */
export { quantileRanks } from './clusters.js'
export { type Cycle, cyclesOf } from './cycles.js'
export { byCorrelation, drawnMeans, type NoisyDraw } from './drawn-means.js'
export { type Amounts, exchangeableGroups } from './exchangeable.js'
export {
  bucketAround,
  bucketsOf,
  countUpTo,
  emptyHistogram,
  type Histogram,
  histogramMean,
  histogramQuantile,
  histogramTable,
  mergeHistogram,
  record,
} from './histogram.js'
export type { Interval } from './interval.js'
export { meanInterval, moments, positiveMeanInterval } from './mean.js'
export { moreTrialsNeeded } from './more-trials.js'
export { type NoOutageBound, noOutageBound } from './no-outage.js'
export { comparePaired, type PairedComparison } from './paired.js'
export { peakInterval } from './peak.js'
export { poissonRateBound, poissonRateInterval } from './poisson.js'
export { clopperPearson, clusteredProportion, wilson } from './proportion.js'
export { type QuantileTable, quantileInterval, quantileTable, rankOf, sampleQuantile } from './quantile.js'
export { halfWidth, logInterval, logRatioSpread, ratioInterval, type Share, type Spread, spreadOf } from './ratio.js'
export {
  looksOf,
  relativeHalfWidth,
  type Stop,
  type StoppingOptions,
  type StoppingRule,
  stoppingRule,
} from './stopping.js'
export { type Lengths, lengthMean, lengthQuantile, lengthTable } from './survival.js'
export { type TrialDowntime, type UnavailabilityData, unavailabilityInterval } from './unavailability.js'
