import { DAY, HOUR, MINUTE, SECOND } from '../../../base/units/index.js'

/**
 * An alert on the rate at which an error budget is spent. It fires while the burn rate, averaged over a long window and
 * over a short one, is above a threshold. The long window ensures that the incident is significant, and the short one
 * that it is still going on. At the threshold itself no alert fires, because the rules of the workbook compare with
 * `>`.
 */
export interface BurnAlert {
  readonly severity: 'page' | 'ticket'
  /** Percentage of the budget that is spent in the long window at the threshold. */
  readonly percent: number
  /** Length of the long window in microseconds. */
  readonly long: number
  /** Length of the short window in microseconds. */
  readonly short: number
  /** The threshold of the burn rate. */
  readonly burn: number
}

/**
 * The windows of the Site Reliability Workbook, chapter 5 (table 5-8). Between its second and third row there is a
 * ticket for one day, as in common use: sloth's google-30d.yaml and google-28d.yaml.
 */
const WINDOWS = [
  { severity: 'page', percent: 2, long: HOUR, short: 5 * MINUTE },
  { severity: 'page', percent: 5, long: 6 * HOUR, short: 30 * MINUTE },
  { severity: 'ticket', percent: 10, long: DAY, short: 2 * HOUR },
  { severity: 'ticket', percent: 10, long: 3 * DAY, short: 6 * HOUR },
] as const

/**
 * The alerts for a budget over this window. Spending a share of the budget within the long window is a burn rate of
 * share · window / long. Over 30 days these rates are 14.4, 6, 3 and 1, and over 28 days 13.44, 5.6, 2.8 and 0.933.
 *
 * A window of at most 3 days would not contain the slowest alert. All windows then shrink in proportion to it, to whole
 * seconds, which keeps the rates of 30 days.
 *
 * @param window of the budget in microseconds, at least an hour
 * @throws RangeError for a shorter window
 */
export function burnAlerts(window: number): BurnAlert[] {
  if (!(window >= HOUR)) throw new RangeError(`a budget over ${window} µs is too short for alerts`)
  const fitted = (length: number): number =>
    window > 3 * DAY ? length : SECOND * Math.ceil(((length / SECOND) * (window / SECOND)) / ((30 * DAY) / SECOND))
  return WINDOWS.map(row => {
    const long = fitted(row.long)
    return { ...row, long, short: fitted(row.short), burn: (row.percent * window) / (100 * long) }
  })
}

/**
 * Time from the beginning of a steady burn until an alert fires, in microseconds. The long window determines it.
 * Infinity for a burn that is not above the threshold.
 */
export function detectionTime({ long, burn: threshold }: BurnAlert, burn: number): number {
  return burn <= threshold ? Infinity : (long * threshold) / burn
}

/**
 * Time from the end of an incident until an alert stops firing, in microseconds. The incident must have filled the
 * short window, whose average then falls to the threshold.
 */
export function resetTime({ short, burn: threshold }: BurnAlert, burn: number): number {
  return burn <= threshold ? 0 : short * (1 - threshold / burn)
}

/**
 * The number of failed requests within the long window that an alert tolerates. Below one, a single failure fires it.
 *
 * @param allowed the share of requests that may fail, 1 − SLO
 * @param requests per second
 */
export function failuresToFire({ long, burn }: BurnAlert, allowed: number, requests: number): number {
  return burn * allowed * requests * (long / 1e6)
}

/**
 * `detectionTime` and `resetTime` for whole requests, which come at even intervals. Both are the longest times, because
 * an incident may begin right after a request and end with one. They tend to the times of a steady burn as the rate grows.
 *
 * @param failing the share of requests that fail in the incident
 * @param requests per second, above zero
 */
export function timesAtRate(
  { long, short, burn }: BurnAlert,
  allowed: number,
  failing: number,
  requests: number,
): { readonly fires: number; readonly resets: number } {
  // Twelve digits, as in the rules, keep a product such as 0.06 × 50 from falling just below 3.
  const exact = (value: number): number => Number(value.toPrecision(12))
  // A window has most requests right after one of them.
  const tolerated = (window: number): number =>
    Math.floor(exact(burn * allowed * Math.ceil(exact((requests * window) / SECOND))))
  const betweenFailures = SECOND / (requests * failing)
  if (failing === 0 || exact(tolerated(long) * betweenFailures) >= long) return { fires: Infinity, resets: 0 }
  return {
    fires: (tolerated(long) + 1) * betweenFailures,
    resets: Math.max(0, short - tolerated(short) * betweenFailures),
  }
}
