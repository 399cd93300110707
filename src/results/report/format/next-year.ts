/**
 * The chance that a real year meets a target. As in the forecast of `calc history`, the logarithm of its downtime is
 * normal around that of the model. 8 of 10 years lie within the factor, so ln(factor) is the quantile of 90%.
 */
import { log, normalCdf, normalQuantile } from '../../../base/numerics/index.js'
import { percent } from './percent-text.js'

/** @param spent the downtime of the model, as a share of the error budget */
export function chanceNextYear(spent: number, forecastFactor: number): string {
  const chance = normalCdf((normalQuantile(0.9) * -log(Math.min(1e9, Math.max(1e-9, spent)))) / log(forecastFactor))
  // A forecast is never certain.
  return percent(Math.min(0.999, Math.max(0.001, chance)), 1)
}
