/** Reads a scenario file and resolves it to plain data, which the solver, the simulator and the checker share. */
export { touches } from './assumptions/assumptions.js'
export { breaches, controllersOf, scalesWithLoad } from './assumptions/keys.js'
export { leastMultiple, occurrencesOf, type Recurrence, rateOf, repetitionOf, type Timetable } from './calendar.js'
export type { Call, Calls } from './calls.js'
export { checkedMembers, checksReplication } from './checked-members.js'
export { hasUncertainFaults, isUncertain, memoryOf, shareHit, thinned } from './common-causes.js'
export { isAutoscaled, machinesBehind, machinesOf } from './controllers.js'
export { needsPeers, onlyIsolates, replicasNeeded } from './coordinators.js'
export { type Agreement, type CreditTier, type LoadedAgreement, loadAgreement } from './credits.js'
export { type Crew, mayWait, type RepairNeeds, type SpareStock } from './crews.js'
export {
  type DataSubject,
  dataSubjectOf,
  failoverRulesOf,
  isAboutData,
  LOG_PROTOCOLS,
  refusesStale,
  whyFailoversKeepWrites,
} from './data-metrics.js'
export { scenarioDigest } from './digest.js'
export type { Draft, ReadDraft, ShardKeys } from './draft.js'
export { isDefault, ownersOf, presetOf, productOf } from './failover-owners.js'
export type { FailureTime, FaultPart } from './failure-edits.js'
export { paceOf } from './fault-hours.js'
export {
  domainStruck,
  type FaultNature,
  leaderStruck,
  messagesHit,
  natureOf,
  nodesStruck,
  processFaultsOn,
  repairSteps,
  serviceStruck,
} from './fault-kinds.js'
export { firstOutageMeasures, firstOutageText, isAboutFirstOutage } from './first-outage.js'
export { scenarioJsonSchema } from './json-schema.js'
export { hasLeader, keepsLog, logsRequests, needsQuorum } from './keeps-log.js'
export { helpAt, keyUses } from './key-help.js'
export {
  type Autoscaler,
  claimOf,
  constraintsOf,
  type Kubernetes,
  type KubernetesOrder,
  type PodSet,
  type Probe,
  podsLostToBadRelease,
  protectedPods,
  rollingLimits,
  timeToStart,
} from './kubernetes.js'
export { wrongDefault } from './language/own-protocol.js'
export { cassandraReleases, kafkaReleases, mysqlReleases } from './language/product-releases.js'
export { leadService } from './lead-service.js'
export { type LoadedScenario, type LoadOptions, loadScenario } from './load.js'
export { plannedCauses, unplannedTargets } from './maintenance.js'
export {
  isOfWorkload,
  type Metric,
  type MetricName,
  type MetricUnit,
  metrics,
  periodOf,
  type SubjectKind,
} from './metrics.js'
export { dependenciesFirst, dependenciesOf, needsAll, receiversOf, servicesNeeded, servicesUsed } from './nesting.js'
export { timetablesOf } from './operations.js'
export type { Pager, PageWait } from './pagers.js'
export {
  alertNamesOf,
  allDetectors,
  jitterOf,
  pagerAt,
  pageWaitsOf,
  scrapeTargetsOf,
  withPageDelays,
} from './paging.js'
export { missingPeriod, periodBoundaries } from './periods.js'
export { printResolved } from './print.js'
export { type ProcessSettings, type Restart, type Supervisor, strikesProcess, usualProcess } from './processes.js'
export { errorOfQuery, isSloName } from './prometheus/indicator.js'
export { type OpenSloRequest, readOpenSlo, type SloObjective } from './prometheus/open-slo.js'
export {
  followsPrimary,
  readIdOf,
  subjectText,
  withItsReads,
  withReads,
  withReadsAsWritten,
  writtenIndex,
  writtenServices,
} from './reads.js'
export { meanWorkOf, type RepairLoad, repairLoadsOf } from './repair-loads.js'
export {
  type DataLoad,
  hasPrimary,
  limitsCandidates,
  RETRANSMISSION,
  type Replication,
  waitLimitsOf,
  writeRateOf,
} from './replication.js'
export type * from './requests.js'
export { horizonOf, longestOf } from './resolve/warmup.js'
export {
  longestBackOff,
  longestRequest,
  measuresRetries,
  refillTime,
  waitBefore,
} from './retries.js'
export { runInOf } from './run-in.js'
export {
  cycleOfPhases,
  needsWindows,
  sampledTraffic,
  samplesConfigurations,
  samplesWindows,
  unsampled,
} from './sampled-traffic.js'
export type * from './scenario.js'
export type { ClientOperation, Schedule, ScheduleStep, StepKind } from './schedule.js'
export { kindOf, roundOf } from './service-kind.js'
export { firstQuorums, mayLead } from './service-quorums.js'
export type { ReadFile } from './shape/reading.js'
export type { JsonSchema } from './shape/shape.js'
export { type Copyset, fatalLosses, MOST_DRAWN_REPLICAS, placementUnits, type Sharding } from './sharding.js'
export {
  allowedShare,
  errorSharesOf,
  needsCounting,
  objectivesOf,
  type SlaObjective,
  type SlaSubject,
} from './slas.js'
export { nodesByMember, standbyOf } from './standby.js'
export { canLoseData, mayErase, type StoredData, storedDataOf } from './storage.js'
export { type Decoded, decodeScenario, mostBytes } from './text/decode.js'
export { editedText } from './text/edit-text.js'
export { hasTooManyRequests, requestExpectations, timeOnly } from './time-only.js'
export { handOverOf, preventionOf, warningsOf } from './warnings.js'
