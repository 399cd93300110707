/** `nines/laws`: probability distributions as plain data. */

export {
  cdf,
  constant,
  type Distribution,
  DistributionError,
  empirical,
  erlang,
  exponential,
  gamma,
  hyperexponential,
  lognormal,
  mean,
  mixture,
  pareto,
  quantile,
  shifted,
  survival,
  truncated,
  uniform,
  variance,
  weibull,
} from '../../base/distributions/index.js'
