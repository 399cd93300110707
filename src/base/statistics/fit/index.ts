/** Distributions fitted to observed times. Only `nines calc fit` loads this. */
export { FEWEST_FOR_SHAPE, type FittedDistribution, type FittedSample, fitSample } from './fit.js'
export type { Observations } from './life-table.js'
