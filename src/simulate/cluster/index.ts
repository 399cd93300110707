/**
 * The simulated world: nodes, disks, clocks, network, faults, processes that run protocols, failure detectors and
 * traffic. A trial is a pure function of a plan, a seed and a trial number.
 */
export { compile, compileWithMessages, withoutMessages } from './compile.js'
export { replicaSetOf } from './data/replica-set.js'
export { pictureOf } from './data/tracing.js'
export { nextChangeOf } from './faults/next-change.js'
export { hasFault } from './faults/state.js'
export { waitOf } from './faults/waits.js'
export { hasUnlikeLeaders } from './first-outages/leaders.js'
export { isSameQuestion, questionOf } from './first-outages/plan.js'
export { Forcing } from './forcing/forced-trial.js'
export { obstacleToForcing } from './forcing/obstacles.js'
export type { SideTally } from './forcing/tally.js'
export { type ForcedEvent, scenarioFor } from './forcing/top-event.js'
export { faultsOfBusyGroup } from './leap/busy.js'
export { hasMessages } from './leap/plan.js'
export type { LeapWatcher } from './leap/state.js'
export { blamedMembers, viewOfHost, viewOfMember } from './member-view.js'
export { linksAmong } from './network/links-among.js'
export { prometheusOf } from './pagers/scraping.js'
export { excerptOf } from './replay/excerpt.js'
export { divisionToReplay, keepingHistory, recordingPlanOf } from './replay/plans.js'
export { type Recording, recordingOf } from './replay/recording.js'
export { Replay } from './replay/replay.js'
export type { Division, Subsystem } from './replay/subsystems.js'
export { bandKey, type LoadBand, LoadProfile, type Rates } from './sampling/load-profile.js'
export { expectedEvents, showRequests } from './sampling/part.js'
export { type StateTiming, timingOf } from './sampling/timing.js'
export { failuresOverTime } from './sampling/weights.js'
export { failingShare } from './services/partial-outages.js'
export type { HostedService } from './services/protocols.js'
export { type MemberCondition, readConfiguration, type ServiceConfiguration } from './traffic/configuration.js'
export { policyOf, seesClosedPorts } from './traffic/policy-of.js'
export { causeOfRequest } from './traffic/request-causes.js'
export {
  endMeasuring,
  restoreWorld,
  runTrial,
  startWorld,
  summarise,
  trialInSteps,
  trialWithPauses,
  worldBeside,
} from './trial.js'
export { nextChange, runToVisit, servingMembers, visit } from './visits.js'
export type { Plan } from './world/plan.js'
export {
  isKind,
  isMessage,
  isNote,
  peerOf,
  type RecordFields,
  type RecordKind,
  serviceOfRecord,
  type WorldRecord,
} from './world/trace-records.js'
export type { World, WorldSnapshot } from './world/world.js'
