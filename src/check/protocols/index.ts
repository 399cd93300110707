/**
 * The checker (docs/protocols/check.md) shares the protocols with the simulator, and has a host of its own.
 *
 * - The host has no event queue. It executes the step that it is given. Searches, replays and the shrinker differ only
 *   in the order of steps.
 * - A schedule lists steps, not causes: which message arrived when. So it stays valid when the search changes, and any
 *   step can be removed.
 * - A saved schedule is replayed exactly, but the shrinker's candidates loosely. The shrinker keeps the steps that were
 *   executed.
 * - The shrinker counts work, not time (`counterexample/shrink.ts`), so every machine gives the same counterexample. For a Node
 *   program it first tries runs without faults (`counterexample/finding.ts`), and then the same timeline without whole kinds of
 *   them.
 * - State that interrupted work has built is never reused. The guard (`host/guard.ts`) can end work between any two
 *   statements, and counts how often it did. When that count changes, a Node program gets a new context, half-loaded
 *   modules leave Node's cache, and the outcomes of that attempt are dropped. An exhaustive search begins again.
 * - A result has every step, and a report fewer rows. The checker marks the steps that are left out (`folded`) or share
 *   a row (`partOf`), and `results/report/check/shown.ts` joins them.
 * - A search without a counterexample passes only without doubts (`doubts.ts`), such as a fault that never occurred.
 * - A saved counterexample tests whether its bug is still there. If the replay shows no bug, similar runs follow, and
 *   then the ordinary search. So such a pass is never weaker than a plain check.
 * - A stated workload uses the judge of histories, but only when an answer does not fit the order found so far.
 * - Faults are aimed at single steps only in users' protocols. Some planted bugs of the built-in ones became harder to
 *   find with them.
 * - A message has two texts. Saved schedules find it by `describe`, which therefore never changes for a built-in
 *   protocol. Rows show the trait `inWords`.
 * - A condition's memory belongs to one run (`properties/conditions.ts`). The exhaustive search merges runs, so it
 *   refuses as soon as a memory is not empty.
 * - Runs start from the beginning. Counterexamples are short, and foreign code cannot be copied.
 * - Exhaustive search numbers the states of members. Each step of a member is computed once.
 * - Traits and options select the properties. A run can only add duties, when it shows a sign of a store.
 */
export { type CheckOptions, check, DEFAULT_RUNS } from './check.js'
export { CheckError } from './check-error.js'
export { counterexampleCommands, propertyCommand, searchCommand } from './command.js'
export type { Case } from './counterexample/counterexample.js'
export { impossibleSteps } from './counterexample/regression.js'
export { defaultScenarioOf } from './default-scenario.js'
export { HandHost, type HandOptions, type InFlight } from './hand-host.js'
export { allowLoading, terminations, watched, watchThisThread, within } from './host/guard.js'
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
export type { FaultKind } from './subject.js'
export { finish } from './work.js'
export { SearchPool } from './worker-pool.js'
