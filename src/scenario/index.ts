/**
 * Reads a scenario file and resolves it to plain data, which the solver, the simulator and the checker share.
 *
 * One description of every key (`scenario/shape`) gives the reader, the defaults with their origins, the JSON Schema
 * and the reference. `zod` could not replace it: it knows no places in a file, and reports a misspelt required key as
 * two problems. Protocols, detectors and balancers describe their own settings as data, in their `descriptor.ts` or
 * beside their rule.
 *
 * Trees and what is read from them never change. An edit copies only the path to its key, and a named entry that is
 * still the same object is not read again (`scenario/shape/collection.ts`).
 *
 * Some keys resolve to others. A provider becomes a service without nodes and a fault with `errors`. The presets
 * `kafka`, `mysql` and `cassandra` become a `standby` or k of n with `replication` (`scenario/language/stores.ts`).
 * `mongodb` and `patroni` are protocols that bring such a block. Reads become a service of their own, after all written
 * ones. So intervals, causes and formulas apply to them unchanged. `Replication.load` copies the rates of workloads,
 * because a run of years leaves the workloads out.
 *
 * A target observes, and changes nothing. A target on the data of a protocol brings a `replication` that
 * `onlyObserves`. The part `data` follows its copies, and all other code asks `followsReplication`.
 * `solve/model/replication/unseen-by-data.ts` keeps a target open where that model cannot see what the protocol does.
 *
 * What a preset knows of each fault is a table (`scenario/services/preset-faults.ts`). It decides the word "validated",
 * the doubts of `solve/model/preset-limits.ts` and the table in the manual. Where the size of a delay or a loss
 * decides, `solve/model/late-messages.ts` bounds it.
 *
 * A service has one of six shapes (`scenario/services/service-shape.ts`): no nodes, a pool, shards, k of n services, a
 * standby of services, or a protocol. Code that says when a service is down switches over them.
 *
 * A dependency that only some requests need is stored as a hard one with a `share`. Code that ignores the share errs
 * towards a FAIL. `alwaysNeeded` lists the dependencies that take a service down.
 *
 * Hints for likely mistakes are a table (`scenario/guesses`). It sees the whole file after the errors are known, so its
 * suggested lines use the user's names. They are tried on a copy first. What no row covers gets four rules: a key of
 * another level, a word of `base/diagnostics/topics.ts` or `left-out.ts`, a name of another kind, and an unknown
 * metric. Prefer a name in those tables to a new row; `explain` and the manual share them.
 *
 * Named values are written out once (`scenario/text/values.ts`), after `extends` and variants, so no shape knows
 * `$name`. The place of such a value remembers its use, and an error shows both. A draft for advice has them written
 * out, so an edit changes one use. `scenarioJsonSchema` adds `$name` to every key of `languageSchema`, which the
 * reference and the generators read.
 */
export { touches } from './assumptions/assumptions.js'
export { breaches, controllersOf, scalesWithLoad, simulatedOnlyKeys } from './assumptions/keys.js'
export { MOST_DRIFT, MOST_VARIATION } from './assumptions/rules.js'
export { findCalendarCause } from './assumptions/service-hours.js'
export { scenarioDigest } from './digest.js'
export type { Draft, ReadDraft, ShardKeys } from './draft.js'
export type { FailureTime } from './failure-edits.js'
export {
  leastMultiple,
  occurrencesOf,
  type Recurrence,
  rateOf,
  repetitionOf,
  type Timetable,
} from './faults/calendar.js'
export { faultsThatCannotAct } from './faults/cannot-act.js'
export { hasUncertainFaults, isUncertain, memoryOf, shareHit, thinned } from './faults/common-causes.js'
export { type Crew, mayWait, type RepairNeeds, responsesOf, type SpareStock } from './faults/crews.js'
export { paceOf } from './faults/fault-hours.js'
export {
  domainStruck,
  type FaultNature,
  leaderStruck,
  lengthOfRepair,
  messagesHit,
  natureOf,
  nodesStruck,
  processFaultsOn,
  repairSteps,
  serviceStruck,
  silencesMember,
} from './faults/fault-kinds.js'
export { prolonged, timeOfAll, timeOfFault, timeOfOrders } from './faults/fault-time.js'
export { nodesInside } from './faults/nodes-inside.js'
export { timetablesOf } from './faults/operations.js'
export { meanWorkOf, type RepairLoad, repairLoadsOf } from './faults/repair-loads.js'
export { runInOf } from './faults/run-in.js'
export { dependsOnUnrepaired, hasUnrepairedParts } from './faults/unrepaired.js'
export { handOverOf, preventionOf, warningsOf } from './faults/warnings.js'
export { headingOf } from './heading.js'
export { languageSchema, scenarioJsonSchema } from './json-schema.js'
export { helpAt, type KeyUse, keyUses, usesKey, valuesInText } from './key-help.js'
export { wrongDefault } from './language/own-protocol.js'
export { patroniDefaults } from './language/patroni.js'
export { cassandraReleases, kafkaReleases, mysqlReleases } from './language/product-releases.js'
export { type LoadedScenario, type LoadOptions, loadScenario, withVariantName } from './load.js'
export { looksLikeScenario } from './looks-like-scenario.js'
export type { Pager, PageWait } from './monitoring/pagers.js'
export {
  alertNamesOf,
  allDetectors,
  jitterOf,
  pagerAt,
  pageWaitsOf,
  scrapeTargetsOf,
  withPageDelays,
} from './monitoring/paging.js'
export { printResolved } from './print.js'
export { errorOfQuery, isSloName } from './prometheus/indicator.js'
export { type OpenSloRequest, readOpenSlo, type SloObjective } from './prometheus/open-slo.js'
export { mostSlots } from './resolve/pods.js'
export { asReceived } from './resolve/routing.js'
export { longestOf, silenceUntilSuspicion } from './resolve/warmup.js'
export { defaultPause } from './resolve/workload.js'
export type * from './scenario.js'
export { type FaultTime, WRITTEN_FILE } from './scenario.js'
export type { ClientOperation, Schedule, ScheduleStep, StepKind } from './schedule.js'
export { type Backup, copiesTried, meanRestoreOf } from './services/backups.js'
export type { Call, Calls } from './services/calls.js'
export { checkedMembers, checksReplication } from './services/checked-members.js'
export { isAutoscaled, machinesBehind, machinesOf } from './services/controllers.js'
export { needsPeers, onlyIsolates, replicasNeeded } from './services/coordinators.js'
export { ownersOf, presetOf, productOf } from './services/failover-owners.js'
export { faultsWithCoverage, unvalidatedFaults } from './services/faults-of-presets.js'
export {
  balancerInUse,
  failsOver,
  hasLeader,
  keepsLog,
  leaderAnswersAlone,
  logsRequests,
  needsQuorum,
} from './services/keeps-log.js'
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
} from './services/kubernetes.js'
export { leadService } from './services/lead-service.js'
export { linesForHorizon, linesForMembers, linesForRequests, pathOfPods } from './services/lines.js'
export { classOfDomains, nearestFirst } from './services/link-classes.js'
export { notesOnProtocols } from './services/model-notes.js'
export { isPromotedFromOutside, reconnectIntervalOf } from './services/mysql.js'
export { needsDisks } from './services/needed-disks.js'
export { coordinatorsOf, cutsOfNeededLinks, hasLinkFaults, isOfLinks } from './services/needed-links.js'
export {
  alwaysNeeded,
  dependenciesFirst,
  dependenciesOf,
  hasPartialDependency,
  isAlwaysNeeded,
  needsAll,
  partialDependencies,
  receiversOf,
  servicesBehind,
  servicesNeeded,
  servicesUsed,
} from './services/nesting.js'
export { findOwnPolicy, moduleOptions, policiesNeeded, policyOptions } from './services/own-modules.js'
export { type FaultCoverage, presetFaults } from './services/preset-faults.js'
export {
  type ProcessSettings,
  type Restart,
  type Supervisor,
  strikesProcess,
  usualProcess,
} from './services/processes.js'
export { providerFaultId, providerOf } from './services/providers.js'
export {
  followsPrimary,
  readIdOf,
  subjectText,
  withItsReads,
  withReads,
  withReadsAsWritten,
  writtenIndex,
  writtenServices,
} from './services/reads.js'
export { delaysOfNotice, longestRpoOf, mostMeanRpoOf } from './services/recovery-point.js'
export {
  type DataLoad,
  followsReplication,
  limitsCandidates,
  RETRANSMISSION,
  type Replication,
  waitLimitsOf,
  writeRateOf,
} from './services/replication.js'
export { describeService, roundOf } from './services/service-kind.js'
export { firstQuorums, mayLead } from './services/service-quorums.js'
export { hasPrimary, isProtocol, replicationOf, shapeOf } from './services/service-shape.js'
export {
  type Copyset,
  fatalLosses,
  hasRandomPlacement,
  MOST_DRAWN_REPLICAS,
  placementUnits,
  type Sharding,
} from './services/sharding.js'
export { nodesByMember, standbyOf } from './services/standby.js'
export { DEFAULT_LATENCY, isDefault, isStated } from './services/stated-settings.js'
export { gainsBareMembers, hasBareMembers, hasPlainQuorum, holdsData, memberCountOf } from './services/stateful.js'
export {
  areErasedOnlyTogether,
  arraysOf,
  canLoseData,
  dataLayoutOf,
  mayErase,
  placesErased,
  type StoredData,
  storedDataOf,
} from './services/storage.js'
export { hasSwitchovers, meanLearning, switchesOver } from './services/switchover.js'
export type { ReadFile } from './shape/reading.js'
export type { JsonSchema } from './shape/shape.js'
export { type Agreement, type CreditTier, loadAgreement } from './targets/credits.js'
export {
  backupAskedFor,
  type DataSubject,
  dataSubjectOf,
  failoverRulesOf,
  LOG_PROTOCOLS,
  refusesStale,
  whyFailoversKeepWrites,
} from './targets/data-metrics.js'
export { firstOutageMeasures, firstOutageText, periodAsked } from './targets/first-outage.js'
export { plannedCauses, unplannedTargets } from './targets/maintenance.js'
export {
  type Metric,
  type MetricUnit,
  metrics,
  type Period,
  periodOf,
} from './targets/metrics.js'
export { missingPeriod, periodBoundaries } from './targets/periods.js'
export {
  countedMonth,
  countedShare,
  countedUntil,
  countedYear,
  hoursField,
  notesOnHours,
  realEnd,
  realTimeAt,
  serviceWithHours,
  yearCountedBy,
} from './targets/service-hours.js'
export {
  allowedShare,
  errorSharesOf,
  needsCounting,
  objectivesOf,
  type SlaObjective,
  type SlaSubject,
} from './targets/slas.js'
export { decodeScenario, mostBytes } from './text/decode.js'
export { DRAFT_OPENING, looksLikeDraft, PLACEHOLDER_MARK, placeholdersIn, strictProblems } from './text/draft-marks.js'
export { editedText } from './text/edit-text.js'
export { type PlaceholderUse, twiceAsBad } from './text/placeholders.js'
export { printText } from './text/print-tree.js'
export { failsAlikeAnywhere } from './traffic/any-member.js'
export { autoscalerMemory, busySlotsPerRequest } from './traffic/autoscaled-load.js'
export { detectionTime, exclusionTime, policyMemory } from './traffic/balancer-times.js'
export {
  breakerMemories,
  breakerWindowTime,
  NEGLIGIBLE_OPEN_SHARE,
  openShareByChance,
  openShareOfCall,
  ordinaryFailureBounds,
} from './traffic/breakers.js'
export { ratesByZone, zoneOfDomain, zoneOfNode } from './traffic/client-zones.js'
export { type ConnectedWorkload, chanceInPlacement, connectedTo } from './traffic/connections.js'
export {
  callChainsOf,
  calledBy,
  highestUtilization,
  isCacheAside,
  isInChain,
  keySourcesOf,
  type LoadShift,
  loadShiftsNear,
  loadShiftsOf,
  overloadedBy,
  timeAt,
} from './traffic/fallbacks.js'
export { type Latencies, latenciesIn } from './traffic/headroom.js'
export { copiesCache, dividesKeys, hashesKeys, keepsKeys, routesByShard } from './traffic/key-use.js'
export { stallsOlderThan } from './traffic/long-work.js'
export { uncalledDependencies } from './traffic/needed-calls.js'
export { arrivalCycle, hasSlowPhases, LONGEST_CYCLE } from './traffic/phases.js'
export { namedPolicy, policyTraits, retryRule } from './traffic/policy-traits.js'
export type * from './traffic/requests.js'
export { DEFAULT_QUEUE } from './traffic/requests.js'
export {
  BUSY_SHARE,
  keepsUpWith,
  longestBackOff,
  longestRequest,
  measuresRetries,
  membersForLoad,
  offeredLoad,
  peakFactor,
  peakRate,
  refillTime,
  slowestWork,
  waitBefore,
} from './traffic/retries.js'
export {
  growthOfEjections,
  hasLongMemory,
  sampledTraffic,
  samplesWithoutLoss,
  unsampled,
} from './traffic/sampled-traffic.js'
export { describeShortRun, exceedsEventLimit, leastEventRate } from './traffic/short-run.js'
export { concurrencyOf, countServing, gainByLargerMembers, servingSlots, usableSlots } from './traffic/slots.js'
export { usersOfBalancer } from './traffic/sticky.js'
export { sendsAgain, stormOf, timeToDrain } from './traffic/storms.js'
export { callsThatOutlast, shareOfTimeouts } from './traffic/time-limits.js'
export {
  hasTooManyRequests,
  hasUncountedFailures,
  requestExpectations,
  timeOnly,
  withoutNeedlessRequests,
} from './traffic/time-only.js'
export { callsThatTimeCannotCount, servicesReached } from './traffic/uncounted-calls.js'
export { unseenCollapses } from './traffic/unseen-collapses.js'
export { measuredStrains, ORDINARY_WORK, type Simulated, type Strain, unseenStalls } from './traffic/unseen-stalls.js'
export { attemptTimes } from './traffic/usual-times.js'
export {
  isWritten,
  keysWritten,
  linesToWrite,
  lineToState,
  pathOfRequests,
  placeholdersOf,
} from './written-file.js'
