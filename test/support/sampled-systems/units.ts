/** The aimed systems compute their times and rates from each other. These functions write them. */

const rounded = (number: number): number => Number(number.toPrecision(3))

export const time = (seconds: number): string =>
  seconds < 1 ? `${Math.max(1, Math.round(rounded(seconds * 1e6)))}us` : `${rounded(seconds)}s`

export const perSecond = (rate: number): string => `${rounded(rate)}/s`

export const percent = (share: number): string => `${Number((100 * share).toPrecision(10))}%`

/** Ten trials of this size take a few seconds in full. */
export const REQUESTS_IN_TRIAL = 200_000

export const horizonAt = (rate: number): number => REQUESTS_IN_TRIAL / rate
