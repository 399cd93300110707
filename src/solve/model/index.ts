/** A scenario as formulas over components that fail and are repaired. */

export { AnalysisLimitError } from '../bdd/index.js'
export { assumptionsOf } from './assumptions.js'
export { hasFailoversInTurn, serviceBounds, wideBoundsOf } from './bounds.js'
export { CalendarTopEvent } from './calendar/calendar-top-event.js'
export { causesOf, failoversByTrigger } from './causes.js'
export { isRelease } from './causing-fault.js'
export { type Component, noTuning, type Tuning } from './components/component.js'
export { isEstimate } from './dependent/approximations.js'
export { figuresOfGroups, notesOnGroups } from './dependent/notes.js'
export { lossOf } from './durability/durability.js'
export { solvedDurability } from './durability/figures.js'
export { type ExactBounds, exactBoundsIn, exactBoundsOf } from './exact-bounds.js'
export { judged, overall } from './expectations.js'
export { rateOfStops } from './failover/leader-rates.js'
export { outlastingService } from './failover/short-store-outages.js'
export { formulaFor } from './formula.js'
export { largestFirst } from './largest-first.js'
export { leftOutOf } from './left-out.js'
export { Model } from './model.js'
export { figuresOverTime } from './over-time/targets.js'
export { hasUnmodelledFault, meetsUnmodelledFault, presetDoubt } from './preset-limits.js'
export {
  RANGES_PER_ANSWER,
  type SolvedTarget,
  sharesByFormula,
  solvedTargets,
  strongestInput,
  WORK_OF_START,
} from './range-shares.js'
export { resyncOf } from './replication/awaited.js'
export { figuresOfLosses, lossFor } from './replication/losses.js'
export { overcountOf } from './replication/uncounted.js'
export { whyLagIsNeeded } from './replication/unstated-lag.js'
export { outagePrices, runningCost } from './running-cost.js'
export { notesOnShards, shardsDownBounds } from './shards-down.js'
export { notesOnShocks } from './shocks/notes.js'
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
