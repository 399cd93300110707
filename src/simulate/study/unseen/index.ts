/** Faults whose rates the scenario states and which trials cannot have seen often enough, and what they could change. */
export { causes } from './causes.js'
export { type UnseenFaults, unseenFaultsOf } from './changes.js'
export { longestTimerOf, type RandomTime, randomTimesOf } from './draws.js'
export { faultProcessesOf, scheduledFaultsOf } from './fault-timings.js'
export { largestOf, rangeWith } from './metric-range.js'
export {
  enoughOutages,
  FOREVER,
  isRare,
  isUnseen,
  type MissedCause,
  outageKindsOf,
  remembered,
  trialsToSee,
} from './missed.js'
export { ofPlacedClients } from './of-clients.js'
export {
  failoverLossesBesideBackup,
  lossesOf,
  mayLoseBesideBackup,
  whyNoConflict,
  whyNoLoss,
  whyNoStaleRead,
  writesAffectedBy,
} from './of-data.js'
export { outagesAtAllHours, outagesOf } from './of-replicas.js'
export { durabilityByFormula } from './of-restores.js'
export { operationsTaking } from './operations.js'
export { longestDrawn, meanExcess, meanShortfall, missedShare } from './rare-draws.js'
export { maySuspectWrongly } from './silences.js'
export { type TimedCause, timedCauses } from './timed-causes.js'
export { hasUnevenHours } from './within-hours.js'
