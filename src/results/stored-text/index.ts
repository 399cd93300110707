/**
 * The only readers of our own wording: the ids and labels of causes, and the events of counterexamples and traces. Those
 * have no kinds beside them, so their wording is part of the formats. Each reader turns one into a kind or into fields.
 */
export {
  failingOverIn,
  isProviderCause,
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
