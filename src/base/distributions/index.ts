/** Probability distributions as plain data, with their moments and quantiles. */
export {
  constant,
  empirical,
  erlang,
  exponential,
  gamma,
  hyperexponential,
  lognormal,
  mixture,
  pareto,
  shifted,
  truncated,
  uniform,
  weibull,
} from './constructors.js'
export { describe } from './describe.js'
export type { Distribution } from './distribution.js'
export { DistributionError } from './distribution-error.js'
export { equilibriumCdf, equilibriumQuantile, equilibriumSurvival } from './equilibrium.js'
export { cdf, coefficientOfVariation, mean, quantile, survival, survivalQuantile, variance } from './functions.js'
export { hasDensity, hazard } from './hazard.js'
export { representatives } from './representatives.js'
export { type Masses, PER_OCTAVE, TimeGrid } from './time-grid.js'
