import { exp } from '../numerics/index.js'
import { formatDuration } from '../units/index.js'
import type { Distribution } from './distribution.js'
import { mean, quantile } from './functions.js'

/** The distribution of a duration in one line: `lognormal, median 5m, p99 1h`. */
export function describe(distribution: Distribution): string {
  switch (distribution.kind) {
    case 'constant':
      return `constant ${duration(distribution.value)}`
    case 'uniform':
      return `uniform, ${duration(distribution.low)} to ${duration(distribution.high)}`
    case 'exponential':
      return `exponential, mean ${duration(distribution.mean)}`
    case 'weibull':
      return `Weibull, shape ${plain(distribution.shape)}, mean ${duration(mean(distribution))}`
    case 'lognormal':
      return `lognormal, median ${duration(exp(distribution.mu))}, p99 ${duration(quantile(distribution, 0.99))}`
    case 'gamma':
      return `gamma, shape ${plain(distribution.shape)}, mean ${duration(mean(distribution))}`
    case 'pareto':
      return `Pareto, from ${duration(distribution.minimum)}, shape ${plain(distribution.shape)}`
    case 'mixture':
      return distribution.parts.map(part => `${plain(part.weight * 100)}% (${describe(part.law)})`).join(' + ')
    case 'truncated':
      return distribution.high === Infinity
        ? `(${describe(distribution.law)}), at least ${duration(distribution.low)}`
        : `(${describe(distribution.law)}), within ${duration(distribution.low)} to ${duration(distribution.high)}`
    case 'shifted':
      return `${duration(distribution.by)} + (${describe(distribution.law)})`
    case 'empirical':
      return `empirical, ${distribution.values.length} values, mean ${duration(mean(distribution))}`
  }
}

function duration(microseconds: number): string {
  return Number.isFinite(microseconds) ? formatDuration(Math.round(microseconds)) : 'infinite'
}

/** Four significant digits, without trailing zeros. */
function plain(value: number): string {
  return String(Number(value.toPrecision(4)))
}
