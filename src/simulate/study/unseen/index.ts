/** Faults whose rates the scenario states and which trials cannot have seen often enough, and what they could change. */
export { boundCalmShare, boundChanceOfWait } from './calm-bound.js'
export { causes, sourcesWithoutFormula } from './causes.js'
export { boundUnseenFaults, type UnseenFaults } from './changes.js'
export {
  bootingAfter,
  longestTimerOf,
  occurrencesOf,
  type RandomTime,
  randomTimesOf,
  randomTimesOfPart,
} from './draws.js'
export { failoverBound } from './failover-bound.js'
export { faultProcessesOf, scheduledFaultsOf } from './fault-timings.js'
export { chooseLargestCause, rangeWith } from './metric-range.js'
export {
  enoughOutages,
  FOREVER,
  isRare,
  isUnseen,
  type MissedCause,
  outageKindsOf,
  remembered,
  trialsToSee,
  unknownEffect,
} from './missed.js'
export { ofPlacedClients } from './of-clients.js'
export {
  boundUnseenLosses,
  failoverLossesBesideBackup,
  mayLoseBesideBackup,
  whyNoConflict,
  whyNoLoss,
  whyNoStaleRead,
  writesAffectedBy,
} from './of-data.js'
export { boundUnseenOutages, outagesAtAllHours } from './of-replicas.js'
export { durabilityByFormula } from './of-restores.js'
export { operationsOn, operationsTaking } from './operations.js'
export { hasLightTail, longestDrawn, meanExcess, meanShortfall, missedShare, WIDEST_SPREAD } from './rare-draws.js'
export { maySuspectWrongly } from './silences.js'
export { type TimedCause, timedCauses } from './timed-causes.js'
export { hasUnevenHours } from './within-hours.js'
