/** Variants of a scenario against each other, a target or a baseline, and the influence of uncertain inputs. */
export { baselineOf } from './baseline.js'
export { compare, unsolved } from './compare.js'
export { type ComparisonDesign, designOf } from './design.js'
export { whatMatters } from './influence.js'
export { affordableTrials } from './reach.js'
export { CannotCompare, type ComparedFile, type CompareRequest, ComparisonInput, type Execution } from './request.js'
export { trafficOfComparison } from './traffic-over-time.js'
