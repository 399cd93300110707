import { survivalQuantile } from '../../base/distributions/index.js'
import { type DelayCell, delayCells, delayQuantile, firstWhere, type LossyLink, lateBy } from './link-delay.js'

/** How fast and how reliable a fixed time-out is on a link. Times are in microseconds. */
export interface TimeoutQuality {
  readonly heartbeat: number
  readonly timeout: number
  /** From a crash to the suspicion that lasts. */
  readonly meanDetection: number
  /** At least `DETECTED_SHARE` of the crashes are detected within this time. */
  readonly detectionWithin: number
  /** Mean time between false suspicions; Infinity if there are none. */
  readonly betweenMistakes: number
}

/** A time-out starts at an arrival, so the detection time has no maximum unless the latency has one. */
export const DETECTED_SHARE = 0.999
/** A search tries at most this many heartbeats per detection time. */
export const MOST_BEATS = 100
/** Mistakes jump at whole numbers of heartbeats. A recommendation must also hold with this share of its time-out. */
const MARGIN = 0.99
const CURVE_POINTS = 8

/** A mistake follows an arrival if the next delivered heartbeat, j periods later, arrives after the time-out. */
function betweenMistakes(link: LossyLink, cells: readonly DelayCell[], heartbeat: number, timeout: number): number {
  const { latency, loss } = link
  let perArrival = 0
  for (const { middle, weight } of cells) {
    for (let j = 1, allLost = weight; allLost > 1e-9 * perArrival + 1e-100; j++, allLost *= loss) {
      const late = lateBy(latency, middle + timeout - j * heartbeat)
      perArrival += late === 1 ? allLost : allLost * (1 - loss) * late
      if (late === 1) break
    }
  }
  return heartbeat / ((1 - loss) * perArrival)
}

/** The crash is uniform in its period, and follows m lost heartbeats. An earlier suspicion counts as zero. */
function meanDetection({ loss }: LossyLink, cells: readonly DelayCell[], heartbeat: number, timeout: number): number {
  let mean = 0
  for (const { middle, weight } of cells) {
    for (let m = 0, chance = 1 - loss; chance > 1e-15; m++, chance *= loss) {
      const longest = Math.max(0, middle + timeout - m * heartbeat)
      mean += weight * chance * (longest >= heartbeat ? longest - heartbeat / 2 : (longest * longest) / (2 * heartbeat))
    }
  }
  return mean
}

export function timeoutQuality(link: LossyLink, heartbeat: number, timeout: number): TimeoutQuality {
  const cells = delayCells(link, heartbeat)
  return {
    heartbeat,
    timeout,
    meanDetection: meanDetection(link, cells, heartbeat, timeout),
    detectionWithin: timeout + delayQuantile(link, heartbeat, DETECTED_SHARE),
    betweenMistakes: betweenMistakes(link, cells, heartbeat, timeout),
  }
}

/** Evenly spaced time-outs, whole heartbeats apart. They include `timeout`, if it is given. */
export function timeoutCurve(link: LossyLink, heartbeat: number, timeout?: number): TimeoutQuality[] {
  const span = timeout ?? survivalQuantile(link.latency, 1e-6) - survivalQuantile(link.latency, 0.5)
  const step = heartbeat * Math.max(1, Math.ceil(span / heartbeat / (CURVE_POINTS - 2)))
  const through = timeout ?? Math.round(1.5 * heartbeat)
  const first = through - step * Math.max(0, Math.floor((through - heartbeat) / step))
  return Array.from({ length: CURVE_POINTS }, (_, i) => timeoutQuality(link, heartbeat, first + i * step))
}

/** Rounds a whole number to a multiple of a power of ten, with a factor of at most `limit`. */
function rounded(x: number, limit: number, round: (x: number) => number): number {
  let unit = 1
  while (x / unit >= limit) unit *= 10
  return round(x / unit) * unit
}

/** The shortest time-out of three digits with at least `between` from one mistake to the next; null if none has. */
export function timeoutFor(link: LossyLink, heartbeat: number, between: number): TimeoutQuality | null {
  const cells = delayCells(link, heartbeat)
  const meets = (timeout: number): boolean =>
    timeout >= heartbeat && betweenMistakes(link, cells, heartbeat, timeout * MARGIN) >= between
  const timeout = rounded(firstWhere(meets), 1000, Math.ceil)
  return meets(timeout) ? timeoutQuality(link, heartbeat, timeout) : null
}

/**
 * The longest heartbeat period of two digits that meets both targets. If none does, the result is the one with the
 * fewest mistakes, or null where the latency leaves no time. Mistakes are not monotone in the period, so all are tried.
 */
export function settingFor(
  link: LossyLink,
  within: number,
  between: number,
): { readonly met: boolean; readonly setting: TimeoutQuality | null } {
  const below = (period: number): number => rounded(period - 1, 100, Math.floor)
  let best = { heartbeat: 0, timeout: 0, reached: 0 }
  for (let heartbeat = below(within); heartbeat >= within / MOST_BEATS; heartbeat = below(heartbeat)) {
    const timeout = rounded(within - delayQuantile(link, heartbeat, DETECTED_SHARE), 1000, Math.floor)
    if (timeout < heartbeat) continue
    const reached = betweenMistakes(link, delayCells(link, heartbeat), heartbeat, timeout * MARGIN)
    if (reached > best.reached) best = { heartbeat, timeout, reached }
    if (reached >= between) break
  }
  const setting = best.reached === 0 ? null : timeoutQuality(link, best.heartbeat, best.timeout)
  return { met: best.reached >= between, setting }
}
