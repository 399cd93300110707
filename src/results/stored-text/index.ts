/**
 * The only readers of our own wording. Stored results have these texts and no kinds beside them, and reports must still
 * draw them. So their wording is part of the formats, and each reader turns one into a kind or into fields.
 */
export {
  failingOverIn,
  isProviderFault,
  readLabel,
  readMechanism,
  serviceOfFailovers,
  withoutBootStage,
  withoutColon,
} from './causes.js'
export {
  completesCall,
  httpTextIn,
  isAnswer,
  isDefaultRole,
  isEffect,
  isHttpRequest,
  isHttpResponse,
  quotedIn,
  segmentIn,
  withoutEnd,
  withoutTimeOfSending,
  withSavesJoined,
} from './counterexamples.js'
export {
  assumesRateOfWrites,
  hasNoUpperEnd,
  isExactEstimate,
  isOfUnplannedTime,
  readServiceKind,
  remedyForUnsolved,
} from './figures.js'
export {
  changeInLine,
  gistOfMessage,
  hasElected,
  isCandidacy,
  isElecting,
  isOfBalancer,
  isReadyPhase,
  isStrikeBy,
  namesLeader,
  type RaftMessageKind,
  readApplied,
  readFaultEvent,
  readRaftMessage,
  stanceOfMessage,
  statesAvailability,
  statesServing,
  stepOfRepair,
  suspectIn,
  troubleOfWrites,
  withDurations,
} from './traces.js'
