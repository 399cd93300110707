/**
 * A scenario as formulas over components that fail and are repaired.
 *
 * Each service is a fault tree over components with two numbers each, mean up and mean down. Decision diagrams compute
 * its probability. docs/method/formulas.md describes the method for users.
 *
 * - Components that exclude each other, such as the failure modes of one part, are a chain of conditional
 *   probabilities, so the tree needs no negations.
 * - Verdicts use bounds, not the estimate (`bounds.ts`). Every approximation adds a margin. A cause without a formula
 *   adds the most that it can cost, which may be infinite.
 * - Failed members are counted where a diagram would be too large: for k of n, shards, and the kinds of outages that
 *   every run needs. Many services share their diagrams.
 * - Chances other than failures are basic events too: that a partial outage hits a request, that a request goes to a
 *   member, that a member fails over. So shares and nesting combine with everything else. `serviceDown` is weighted by
 *   shares, and `totalOutage` is not.
 * - Dependent failures are averaged over. A shock is solved for each number of victims that are down (`shocks`), and
 *   the calendar for each set of open windows.
 * - `ties` says where averaging is not enough. Formulas add a resync or another delay as if it fell at a random moment,
 *   which is false for replicas that are patched an hour apart. Such a service has no upper bound, and a run counts
 *   each of the tied faults as a possible outage.
 * - `gaps` lists what the figures of any method leave out: facts that the model lacks, and values that the file does
 *   not state. No target passes that they could miss.
 * - The first screen computes only what it prints. Rankings by importance, and single changes beside advice, are left
 *   to `--details` and the other formats.
 * - Parts that share a crew, spares or a cold standby are one Markov chain (`dependent`), with equal parts lumped. The
 *   group enters the diagram by its counts of failed parts, so its members may be anywhere. The first outage uses the
 *   same chains (`over-time`).
 * - Shards are counted (`shards`), and a figure is the mean over placements. A trial draws one placement and lists it,
 *   so the two methods share no formula.
 */

export { AnalysisLimitError } from '../bdd/index.js'
export { assumptionsOf } from './assumptions.js'
export { hasFailoversInTurn, reportWideBounds, serviceBounds } from './bounds.js'
export { CalendarTopEvent } from './calendar/calendar-top-event.js'
export { causesOf, failoversByTrigger } from './causes.js'
export { isRelease } from './causing-fault.js'
export { type Component, noTuning, type Tuning } from './components/component.js'
export { isEstimate } from './dependent/approximations.js'
export { figuresOfGroups, notesOnGroups } from './dependent/notes.js'
export { lossOf } from './durability/durability.js'
export { solvedDurability } from './durability/figures.js'
export { type ExactBounds, exactBoundsIn, findExactBounds } from './exact-bounds.js'
export { judged, overall } from './expectations.js'
export { rateOfStops } from './failover/leader-rates.js'
export { outlastingService } from './failover/short-store-outages.js'
export { formulaFor } from './formula.js'
export { asOutages } from './gaps/as-outages.js'
export { asNoDowntime, type Gap, OF_FAILURES, OF_REQUESTS, sentenceOf, statedBy } from './gaps/gap.js'
export {
  blameByFormula,
  findGaps,
  notesOnGaps,
  openByGaps,
  solvedTargets,
  triedScenarios,
  whyOpenByFormula,
} from './gaps/gaps.js'
export { blamePlaceholder } from './gaps/placeholders.js'
export { withGaps } from './gaps/widening.js'
export { largestFirst } from './largest-first.js'
export { leftOutOf } from './left-out.js'
export { Model } from './model.js'
export { figuresOverTime } from './over-time/targets.js'
export { hasUnmodelledFault, meetsUnmodelledFault, notesOnUnmodelledFaults, presetDoubt } from './preset-limits.js'
export {
  RANGES_PER_ANSWER,
  sharesByFormula,
  strongestInput,
  WORK_OF_START,
} from './range-shares.js'
export { resyncOf } from './replication/awaited.js'
export { whyWritersAreCutOff } from './replication/cut-off-writers.js'
export { figuresOfLosses, lossFor } from './replication/losses.js'
export { overcountOf } from './replication/uncounted.js'
export { whyLagIsNeeded } from './replication/unstated-lag.js'
export { outagePrices, runningCost } from './running-cost.js'
export { notesOnShards, shardsDownBounds } from './shards-down.js'
export { notesOnShocks } from './shocks/notes.js'
export type { SolvedTarget } from './solved-targets.js'
export { type CutSetsAsked, cutSetsOf } from './structure/cut-sets.js'
export type { ModelImportance } from './structure/importance.js'
export { componentImportances, groupImportances } from './structure/importance.js'
export { instantStepFields } from './structure/instant-steps.js'
export { layoutOf } from './structure/layout.js'
export { isLargeSystem } from './structure/needed.js'
export { singlePointsOfFailure } from './structure/single-points.js'
export { toleranceFields } from './structure/tolerance.js'
export type { CompiledTopEvent } from './structure/top-event.js'
export { tiedAbsencesOf } from './ties/ties.js'
export { UnplannedModel } from './unplanned.js'
