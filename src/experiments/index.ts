/** Studies of a scenario: run and evaluate its trials, forecast them, and trace an outage. */

export { Batches, type BatchOptions } from './batches.js'
export { type BugCostOptions, bugCost } from './bug-cost/index.js'
export { addWindows, byPeriod } from './by-period.js'
export { forecast } from './forecast.js'
export { measured } from './metric-values.js'
export { objectiveOf } from './objectives.js'
export { type Downtimes, type Progress, runStudy, type StudyOptions } from './study.js'
export { subjectOf } from './subject.js'
export { eventsOfPiece } from './team.js'
export {
  outagesOfTrial,
  recordTimeline,
  type TimelineOptions,
  type TrialOutages,
  worstTimelines,
} from './timeline/record.js'
export { type TraceOptions, traceOutage, worstOutageIn } from './trace-outage.js'
export { type TrialOptions, traceTrial, traceTrialInTurns } from './trace-trial.js'
export { traceWindow, type WindowOptions } from './trace-window.js'
export { rowsOf } from './trial-rows.js'
export type { TrialStore } from './trial-store.js'
export { turn } from './trials.js'
export { unfinishedShare } from './unfinished.js'
export { type Exposure, enoughOutages, exposureOf, isRare, type Missed, reachOf, weightOf } from './unseen/index.js'
export { type TrafficMode, type Variation, variationIn, vary } from './variation.js'
export { VersionCount } from './version-count.js'
