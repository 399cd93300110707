/**
 * The measurements of a trial: availability with its causes, detection, requests. They are plain state and functions
 * that change it.
 *
 * Service hours change only the clock of a ledger (`simulate/tallies/ledger.ts`), so no event depends on them. Records
 * are on that clock, and results convert their starts. Requests and shards ask `aroundTheClock`.
 * `scenario/targets/service-hours.ts` lists the metrics that count the hours, and the others are refused.
 * `simulate/study/unseen/within-hours.ts` converts the bounds, and `simulate/study/verdicts/hours-doubt.ts` holds the
 * days of a trial to the long run.
 */
export { ascending } from './ascending.js'
export type { BalancerTally, MemberTally } from './balancing.js'
export { countAttemptEnd, countBusiest, countLookUp, countWait, openBalancer, type PeakTally } from './balancing.js'
export { conjunction, disjunction, kOfN, minimalSets, setsLimit } from './blame.js'
export {
  CHANGE_SLOT,
  type ChangeRecord,
  changeRecordOf,
  requestsBetween,
} from './change-record.js'
export {
  type Charge,
  type ChargeSets,
  chargeKey,
  chargeOfKey,
  type FailingShares,
  isOneCharge,
} from './charge.js'
export type { ComponentLedger } from './component-ledger.js'
export { closeComponent, observeComponent, openComponent } from './component-ledger.js'
export type { DetectionTally, PairCondition, PairTally } from './detection.js'
export { closePair, observePair, openDetection, openPair } from './detection.js'
export type { DurabilityTally, RestoreTally } from './durability.js'
export { extendFailureRun } from './failure-runs.js'
export {
  closeFirstOutage,
  type FirstOutageCounts,
  type FirstOutageQuestion,
  type FirstOutageTally,
  observeFirstOutage,
  openFirstOutage,
} from './first-outage.js'
export type { HealthTally, HealthWatch } from './health.js'
export { closeHealth, countSent, observeHealth, openHealth, openHealthWatch } from './health.js'
export type { LedgerOptions, OutageRecord, ServiceCondition, ServiceLedger } from './ledger.js'
export { closeLedger, downtimeUpTo, observe, openLedger } from './ledger.js'
export type { MinuteTally, SlotTally, WindowCounts } from './minutes.js'
export {
  closeMinutes,
  isBadMinute,
  noteRequestBegun,
  noteRequestEnded,
  openMinutes,
  ROUNDING,
  slotAt,
  windowOf,
} from './minutes.js'
export { fewerReady, type OrderTally } from './orders.js'
export { countIncident, type Incident, type IncidentTally, type PageOutcome, type PagingTally } from './paging.js'
export type { LossRecord, ReplicationTally } from './replication.js'
export type { ClassTally, RequestTally, RetryTally } from './requests.js'
export { chargeRequest, countAnswered, countCancelled, countFailed, openRequests } from './requests.js'
export { splitDowntime } from './split.js'
export {
  aroundTheClock,
  downtimeOf,
  summariseComponent,
  summariseDetection,
  summariseLedger,
  summariseRequests,
  summariseUnplanned,
  timeInOutages,
} from './summarise.js'
export { type ClusterCondition, NO_FAULT, type Survey, type SurveyMark } from './survey.js'
export type {
  AllHoursSummary,
  ByProbe,
  ComponentSummary,
  DataTally,
  DetectionSummary,
  GroupSummary,
  LedgerSummary,
  QueueSummary,
  ScalingTally,
  ServiceSummary,
  TrialSummary,
  WarningTally,
  WorkloadSummary,
} from './trial-summary.js'
export { WeightedHistogram, WeightedTally } from './weighted.js'
