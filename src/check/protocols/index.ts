export { type CheckOptions, check, DEFAULT_RUNS } from './check.js'
export { CheckError } from './check-error.js'
export { propertyCommand, searchCommand, storyCommands } from './command.js'
export { defaultScenarioOf } from './default-scenario.js'
export { HandHost, type HandOptions, type InFlight } from './hand-host.js'
export { allowLoading, exitIfStuck, terminations, watched, watchThisThread, within } from './host/guard.js'
export {
  ARM_KILL,
  DISARM_KILL,
  type ExitEffects,
  isPacket,
  KILL,
  type ProcessPhase,
  RESET,
  RESTART,
  type Runtime,
  START,
  START_LATE,
  type StepAccount,
  type StreamPart,
  UncaughtException,
} from './host/runtime.js'
export { CONTRACT, STATE_INVARIANT, UNCAUGHT_EXCEPTION, unsupported } from './host/step.js'
export { MemoryStorage } from './host/storage.js'
export { misspeltExport } from './misspelt.js'
export { matters, mutantNamed, mutantsFor } from './mutants.js'
export { score } from './score.js'
export type { Case } from './story/counterexample.js'
export { impossibleSteps } from './story/regression.js'
export type { FaultKind } from './subject.js'
export { finish } from './work.js'
export { SearchPool } from './worker-pool.js'
