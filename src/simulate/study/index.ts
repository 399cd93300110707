/** Studies of a scenario: run and evaluate its trials, forecast them, trace them, and measure the cost of a bug. */

export { type BatchOptions, BatchRunner } from './batch-runner.js'
export { type BugCostOptions, bugCost } from './bug-cost/bug-cost.js'
export { addWindows, byPeriod } from './estimates/by-period.js'
export { objectiveOf } from './estimates/objectives.js'
export { subjectOf } from './estimates/subject.js'
export { unplannedOf, unplannedPlanOf } from './estimates/unplanned-plan.js'
export { forecast } from './forecast.js'
export { lostIn, mayShowLater, readsIn, shareOfRareLags } from './metrics/data.js'
export { whyDurable } from './metrics/durability.js'
export { countsOf, memoryIn, outagesWith } from './metrics/first-outage.js'
export { measured } from './metrics/metric-values.js'
export { slaObserverOf, slaText } from './metrics/sla-observer.js'
export { areApart, SURE } from './passes/first-events-pass.js'
export { type ForcedValue, type ForcedValues, rareShareOf, sideRunsKeyOf } from './passes/forced-measures.js'
export { effortFor } from './passes/forcing-pass.js'
export { probeNotes } from './result/probe-notes.js'
export { rowsOf } from './result/trial-rows.js'
export { needsSecondPass } from './run/second-pass.js'
export type { TrialStore } from './run/trial-store.js'
export { turn } from './run/trials.js'
export { type TrafficMode, type Variation, variationIn, vary } from './run/variation.js'
export { VersionCount } from './run/version-count.js'
export { eventsOfPiece } from './run/worker-pool.js'
export { unseenFailures } from './sampled/index.js'
export { type Downtimes, type Progress, runStudy, type StudyOptions } from './study.js'
export type { RecordedSeries } from './trace/probes.js'
export { MOST_SAMPLES, recordSeries, type SeriesRecording } from './trace/record-series.js'
export {
  outagesOfTrial,
  recordTimeline,
  type TimelineOptions,
  type TrialOutages,
  worstTimelines,
} from './trace/timeline/record.js'
export { type TraceOptions, traceOutage, worstOutageIn } from './trace/trace-outage.js'
export { type TrialOptions, traceTrial, traceTrialInTurns } from './trace/trace-trial.js'
export { traceWindow, type WindowOptions } from './trace/trace-window.js'
export { trafficOfRun } from './traffic-over-time/of-run.js'
export { MOST_SERIES, recordTraffic } from './traffic-over-time/record.js'
export {
  enoughOutages,
  exposureOf,
  isRare,
  type MetricExposure,
  type MissedCause,
  mayLoseBesideBackup,
  reachOf,
  weightOf,
  whyNoLoss,
} from './unseen/index.js'
export { retryStormDoubt, unsampledStorm } from './verdicts/retry-storm.js'
export { unfinishedShare } from './verdicts/unfinished.js'
