export { operand, shellCommand } from '../base/diagnostics/index.js'
export type { BugCost, CostOfWrites, MeasuredCost, UnknownCost, YearlyCost } from './check/bug-cost.js'
export type {
  CheckedProperty,
  CheckResult,
  Counterexample,
  CounterexampleOperation,
  CounterexampleRow,
  Explored,
  MutantScore,
  MutantsResult,
  Reproduction,
  Risk,
  Scope,
  Sibling,
  UntriedFault,
} from './check/check.js'
export type { HistoryFailure, HistoryModel, HistoryOperation, HistoryResult } from './check/history.js'
export type { Arrived, Happened, Lane, Moment, PolicyEvent, Sent, SpaceTime } from './check/space-time.js'
export type {
  ComparedAxis,
  ComparedCause,
  ComparedMetric,
  ComparedRequests,
  ComparedVariant,
  CompareResult,
  Difference,
  InfluenceResult,
  RunningCost,
  Saturation,
  VariantCost,
} from './compare/compared.js'
export { INFINITE_LATENCY, NEGLIGIBLE_SHARE, ROUGH } from './compare/compared.js'
export { notesOnComparing } from './compare/notes-on-comparing.js'
export { type AsWritten, asWritten, keeps, NO_UPPER_BOUND, type Operator, type Unit } from './comparison.js'
export type {
  DowntimeForecast,
  IncidentHistory,
  NoForecast,
  OutageRecord,
  RecordedDowntime,
  RecordedGroup,
  RecordedMonth,
  RecordedYear,
  Trend,
} from './incident-history.js'
export {
  confirm,
  type Decision,
  decide,
  isProven,
  type MetricBounds,
  type TargetLimit,
  type VerdictDoubt,
  type VerdictEvidence,
} from './judge.js'
export { isDecidedByFormula, type JudgeContext, judge, judgedTarget, type Threshold } from './judged-target.js'
export { unavailabilityAllowedBy } from './metrics/allowed.js'
export {
  countsFailed,
  countsWrites,
  demandsGood,
  isAbout,
  isAboutData,
  isAboutFirstOutage,
  isJudgedByRuns,
  isMaximum,
  isOfWorkload,
  isShownAsDowntime,
  largestValueOf,
  limitsDowntime,
  limitsLosses,
  needsRequests,
  promisesAvailability,
  traitsOf,
  withMetric,
} from './metrics/questions.js'
export {
  COMPARISON_METRICS,
  type MetricFamily,
  type MetricName,
  type MetricTraits,
  type SubjectKind,
  TARGET_METRICS,
} from './metrics/table.js'
export type { MtbfEstimate } from './mtbf-estimate.js'
export type { HealthResult, MemberResult, TrafficResult } from './run/balancing.js'
export {
  type ClassedCause,
  FALSE_SUSPICION,
  failingOverIn,
  kindsOf,
  singleFaultIn,
  type Trouble,
  troubleOf,
  withFailoversApart,
} from './run/cause-kinds.js'
export { type CauseRow, causeRows, LARGE_CAUSE, shownCauseRows } from './run/cause-rows.js'
export type { CauseKind, KindShare } from './run/cause-shares.js'
export type { DataLayout, DurabilityResult, ErasureCause, SolvedDurability } from './run/durability.js'
export type { CausingFault, EqualCauses, SolvedCause } from './run/equal-causes.js'
export { notesOnErrors } from './run/error-notes.js'
export type {
  FailoverData,
  FailoverSteps,
  Halving,
  Lengths,
  PresetResult,
  StepOwner,
  StepResult,
  WarningCounts,
} from './run/failover.js'
export type { FidelityResult, GroupFidelity } from './run/fidelity.js'
export type { Forecast } from './run/forecast.js'
export type { InstantStep } from './run/instant-step.js'
export { UNPLANNED_FIELDS, unplannedMark } from './run/maintenance.js'
export type { MonthlyDowntime } from './run/monthly-downtime.js'
export type { OperationResult } from './run/operations.js'
export type * from './run/paging.js'
export type { CrewResult, QueueResult, SparesResult } from './run/queues.js'
export type { RangeShare } from './run/range-share.js'
export {
  getsShare,
  type MeetingDraws,
  rangeShareOf,
  withShare,
} from './run/ranges.js'
export { isWorseThanModel, type RecordCheck, type RecordedFigure } from './run/record.js'
export type { LossBin, LossCause, ReplicationResult, StaleReads, WorstLoss } from './run/replication.js'
export type {
  BudgetUse,
  CauseShare,
  ComponentResult,
  DetectionResult,
  Estimate,
  ExpectationResult,
  Note,
  OutageDetail,
  OutageRef,
  OutageSummary,
  PhaseTimes,
  QuantileTable,
  RunResult,
  ScenarioSummary,
  ServiceResult,
  UnplannedResult,
  Verdict,
  WorstOutage,
} from './run/result.js'
export type {
  SampledConfiguration,
  SampledService,
  SampledTrafficResult,
  SampledTransient,
  SampledWorkload,
} from './run/sampled-traffic.js'
export { isAboutScenario, scenarioWarnings, withWarnings } from './run/scenario-warnings.js'
export type { ServiceHoursCounted } from './run/service-hours.js'
export type { ServiceLayout } from './run/service-layout.js'
export type { SimulatedBy } from './run/simulated-by.js'
export type { PeriodsBroken, SlaResult } from './run/sla.js'
export type { TrialRow } from './run/trial-row.js'
export type { CallResult, ClassResult, WorkloadResult } from './run/workload.js'
export {
  type Advice,
  type AdvisedChange,
  AS_IT_IS,
  LARGE_GAIN,
  type LossAdvice,
  type LossChange,
  type ScenarioEdit,
} from './solve/advice.js'
export type {
  EventImportance,
  FaultTreeResult,
  RankedSet,
  SolvedCutSets,
  SolvedTop,
  SolvedUncertainty,
} from './solve/fault-tree.js'
export type {
  Change,
  ComponentImportance,
  GroupImportance,
  Importance,
  NextNine,
  SolvedExpectation,
  SolvedFailover,
  SolvedFigure,
  SolvedService,
  SolvedUnplanned,
  SolveResult,
} from './solve/solve.js'
export { areWide } from './solve/wide-bounds.js'
export type { Baseline, Part } from './stored.js'
export type * from './system.js'
export type { Tolerance } from './tolerance.js'
export type { Culprit, OutageStory } from './trace/outage-timeline.js'
export type {
  LaneChange,
  LaneState,
  Stretch,
  Timeline,
  TimelineEvent,
  TimelineLane,
  TimelineLoss,
} from './trace/timeline.js'
export type { TraceLine } from './trace/trace-line.js'
export { tracedService } from './trace/traced-service.js'
export type { FaultSpan, MemberLoad, TrafficOverTime, TrafficSeries } from './trace/traffic-over-time.js'
export { chosenVariant, variantOption } from './variant-option.js'
export { exitCode, worst } from './verdict.js'
export { version } from './version.js'
