/** Statistics for choosing among variants: paired estimates, rules of selection, and Sobol indices. */
export { halfWidth } from '../ratio.js'
export { type Linearised, pooledQuantile, pooledRatio, type TrialObservation } from './linearised.js'
export { FIRST_LOOK, kimNelsonMargin, nextLook, shareOfError, zoneFreeMargin } from './selection.js'
export { type SobolIndices, sobolIndices } from './sobol.js'
