/**
 * Variants of a scenario against each other, a target or a baseline, and the influence of uncertain inputs.
 *
 * A comparison (docs/method/comparisons.md) keeps the trials of each variant as a run does, and has no verdicts or
 * doubts of its own: `simulate/study/verdicts/doubt-effects.ts` turns those of a run into amounts that can be
 * subtracted. For the pairing it also reduces each trial to a few numbers (`simulate/compare/observing.ts`), which a
 * baseline stores. Its decisions are a function of the trials so far, and looks are at fixed numbers of trials. The
 * clock can only end a comparison, so a number of trials repeats it.
 */
export { baselineOf } from './baseline.js'
export { compare } from './compare.js'
export { type ComparisonDesign, designOf } from './design.js'
export { whatMatters } from './influence.js'
export { availabilityOf, lostWritesOf } from './measures.js'
export { withDisastersByFormula } from './observing.js'
export { affordableTrials } from './reach.js'
export {
  CannotCompare,
  type ComparedFile,
  type CompareRequest,
  ComparisonInput,
  comparisonOptionsIn,
  type Execution,
} from './request.js'
export { type Mean, RoughVariant } from './rough-variant.js'
export { unsolved } from './runner.js'
export { trafficOfComparison } from './traffic-over-time.js'
