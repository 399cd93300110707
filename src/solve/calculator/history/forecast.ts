/**
 * The downtime of the year after a record. Its logarithm is taken as normal around that of the record's yearly downtime.
 *
 * Outages that come at random, with lengths d, have a sum whose variance is Σd². So a record of L years estimates the
 * yearly downtime with a squared relative error of Σd² / (Σd)², and the next year adds L times as much. A lognormal
 * distribution with the squared relative error v has the variance ln(1 + v) on logarithms. The drift comes on top.
 */
import { exp, log, log1p, normalCdf, normalQuantile, sum } from '../../../base/numerics/index.js'
import type { DowntimeForecast, NoForecast } from '../../../results/index.js'

/**
 * The standard deviation by which the logarithm of a service's true yearly downtime changes from one year to the next.
 * It gave the best interval score on the real services of docs/validation.md.
 */
export const DRIFT = 0.9
/** The range leaves out a tenth of the years on each side. */
const UPPER_QUANTILE = 0.9
/** The forecast was not validated against records that are shorter, or have fewer outages. */
const LEAST_YEARS = 180 / 365
const LEAST_OUTAGES = 3

/**
 * @param lengths those of the record's outages
 * @param known the time that the record counts
 * @param year the time that counts in 365 days, which is less with service hours
 */
export function forecastYear(lengths: readonly number[], known: number, year: number): DowntimeForecast | NoForecast {
  const years = known / year
  if (years < LEAST_YEARS) return 'too-short'
  if (lengths.length < LEAST_OUTAGES) return 'too-few-outages'
  const downtime = sum(lengths)
  const squaredError = sum(lengths.map(length => (length / downtime) * (length / downtime)))
  const spread = Math.sqrt(log1p((1 + years) * squaredError) + DRIFT * DRIFT)
  const factor = exp(normalQuantile(UPPER_QUANTILE) * spread)
  const median = downtime / years
  return { year, median, low: median / factor, high: Math.min(year, median * factor), factor, spread }
}

/** The chance that the next year stays within an unavailability. */
export function chanceOfMeeting({ year, median, spread }: DowntimeForecast, allowed: number): number {
  if (allowed <= 0) return 0
  return allowed >= 1 ? 1 : normalCdf(log((allowed * year) / median) / spread)
}
