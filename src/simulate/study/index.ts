/**
 * Studies of a scenario: run and evaluate its trials, forecast them, trace them, and measure the cost of a bug. Each
 * job has a folder:
 *
 * - `sampled`: sampled traffic (docs/method/simulation.md#sampled-traffic). It lets requests arrive in copies
 *   of real trials, so nothing is modelled twice. `slas` draws months and minutes from the sample.
 * - `estimates`: estimates and intervals (docs/method/intervals.md) from the summaries of trials
 * - `unseen`: faults that the trials cannot have seen often enough, and how they could move each metric. `draws.ts`
 *   finds every random time by walking the scenario, so a new key counts by its draws. `of-recoveries.ts` has the time
 *   after a fault, which can outlast a trial.
 * - `disasters`: rare faults that take a service down alone. Advice and ranges have few trials for each design, and
 *   count these by formula.
 * - `forced`: the estimates from side runs, and when to distrust them
 * - `batches`: long runs (docs/method/intervals.md#long-runs): threads add their trials up, so memory does not grow
 * - `run`: trials on threads; the store behind shards and `--resume`
 * - `metrics`: the estimate of each metric, with the bounds for unseen faults. `determined.ts` proves where nothing is
 *   random; what it does not cover counts as random.
 * - `verdicts`: the evidence for each target: interval, doubts and exact formula; when a run stops or goes on
 * - `result`: the `RunResult`. Equal parts are one cause, unless one differs by more than chance.
 * - `trace`: timelines, read from the running trial, so the simulator has no code for pictures. A first pass finds the
 *   culprits that get lanes.
 * - `traffic-over-time`: replays one trial and empties its tallies after each interval, for the charts of requests
 * - `bug-cost`: what a protocol's bug costs: trials with the faulty protocol as a substitute
 */

export { type BatchOptions, BatchRunner, type RoughOptions } from './batch-runner.js'
export { TrialBatches } from './batches/trial-batches.js'
export { type BugCostOptions, bugCost } from './bug-cost/bug-cost.js'
export { type Disaster, type Disasters, findDisasters } from './disasters/disasters.js'
export { areBatches, trialCount } from './estimates/batch.js'
export { byPeriod } from './estimates/by-period.js'
export { mergedHistogram } from './estimates/index.js'
export { objectiveOf } from './estimates/objectives.js'
export { subjectOf } from './estimates/subject.js'
export { unplannedOf, unplannedPlanOf } from './estimates/unplanned-plan.js'
export { workOfEvent } from './estimates/work-of-event.js'
export { forecast } from './forecast.js'
export { lostIn, readsIn } from './metrics/data.js'
export { whyDurable } from './metrics/durability.js'
export { failoversPerTrial } from './metrics/failovers.js'
export { countsOf, memoryIn, outagesWith } from './metrics/first-outage.js'
export { measured } from './metrics/metric-values.js'
export { slaObserverOf, slaText } from './metrics/sla-observer.js'
export { areApart } from './passes/first-events-pass.js'
export { type ForcedValue, forcedValueOf, rareShareOf, sideRunsKeyOf } from './passes/forced-measures.js'
export { effortFor } from './passes/forcing-pass.js'
export type { SideRunResults } from './passes/side-runs.js'
export { limitNotes } from './result/limit-notes.js'
export { SAMPLED_UNASKED } from './result/notes.js'
export { panicNotes } from './result/panic-notes.js'
export { unrecoveredWorkload } from './result/recovery-notes.js'
export { uncheckedNote, uncheckedServices } from './result/request-notes.js'
export { serviceResult } from './result/service-result.js'
export { workloadResult } from './result/traffic-result.js'
export { rowsOf } from './result/trial-rows.js'
export { capacityNotes, findOverloadByDefault } from './result/work-notes.js'
export type { PlannedWork, Stage } from './run/planned-work.js'
export { narrowSample, needsSecondPass } from './run/second-pass.js'
export { mustDrop, type Stop, whileStoppable } from './run/stop.js'
export type { Downtimes, Progress, StudyOptions } from './run/study-options.js'
export type { StudyTrials } from './run/study-trials.js'
export { isTooLarge, maySampleUnasked, withTrafficOfRun } from './run/too-large.js'
export type { TrialStore } from './run/trial-store.js'
export { turn } from './run/trials.js'
export { type TrafficMode, type Variation, variationIn, vary } from './run/variation.js'
export { VersionCount } from './run/version-count.js'
export { eventsOfPiece } from './run/worker-pool.js'
export {
  type ErrorSources,
  failuresBeyondShared,
  type Narrowing,
  requestDigest,
  type StratumScales,
  scaleShared,
} from './sampled/index.js'
export { decideByStartingValues, type SideStudyOptions } from './starting-values.js'
export { runStudy } from './study.js'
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
  boundUnseenFaults,
  chooseLargestCause,
  enoughOutages,
  isRare,
  mayLoseBesideBackup,
  whyNoLoss,
} from './unseen/index.js'
export { levelAt, needsTrials } from './verdicts/continuation.js'
export { type DoubtAmounts, type DoubtEffect, doubtAmountsOn, type ModelLimit } from './verdicts/doubt-effects.js'
export { intervalOn } from './verdicts/evidence.js'
export { firstLeaderNotes } from './verdicts/first-leader.js'
export { gapsOfRun } from './verdicts/gaps-of-run.js'
export { probeNotes } from './verdicts/probe-waits.js'
export { faultsOn } from './verdicts/unstated-requests.js'
export { verdictByFormula, verdictOn } from './verdicts/verdicts.js'
export { type JudgedWithGaps, verdictWithGaps } from './verdicts/with-gaps.js'
