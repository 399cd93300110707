/**
 * Samples of the time to the first outage. The first begins with the trial. If the system has no memory, another begins
 * whenever it is as new again.
 */

export interface FirstOutageQuestion {
  /** Shorter outages do not count. */
  readonly minLength: number
  /** A sample that lasts so long is a success; 0 for the mean time. */
  readonly period: number
  /** Whether a failover counts as an outage. */
  readonly withFailovers: boolean
}

export interface FirstOutageCounts extends FirstOutageQuestion {
  /** The length of all samples together. */
  time: number
  /** Samples that ended with an outage, that lasted for the period, and whose end the horizon hides. */
  outages: number
  survived: number
  censored: number
  /** How often a failure ended the state as new during a sample. */
  excursions: number
}

/** Times are from the start of measuring, and -1 for none. */
export interface FirstOutageTally {
  readonly counts: FirstOutageCounts
  /**
   * No sample begins after this. One for the mean time ends when the system is next as new, which hides nothing: its
   * rest would be a sample of its own.
   */
  readonly lastStart: number
  /** The tally is settled up to here. `isDown` and `newFrom` hold from here on. */
  since: number
  isDown: boolean
  /** From when on the system is as new, unless something happens before. */
  newFrom: number
  downSince: number
  began: number
}

/** So many periods of a trial are enough, and the sum over all trials stays a whole number. */
const MOST_PERIODS = 100_000

export function openFirstOutage(question: FirstOutageQuestion, lastStart: number): FirstOutageTally {
  const counts = { ...question, time: 0, outages: 0, survived: 0, censored: 0, excursions: 0 }
  return { counts, lastStart, since: 0, isDown: false, newFrom: -1, downSince: -1, began: -1 }
}

/** Records the condition from `now` on. Of several at one instant, the last one counts. */
export function observeFirstOutage(tally: FirstOutageTally, now: number, isDown: boolean, newFrom: number): void {
  passTime(tally, now)
  if (tally.began >= 0 && newFrom < 0 && isNew(tally, now)) tally.counts.excursions++
  tally.isDown = isDown
  tally.newFrom = newFrom
}

export function closeFirstOutage(tally: FirstOutageTally, end: number): void {
  passTime(tally, end)
  if (tally.began >= 0) endSample(tally, tally.downSince < 0 ? end : tally.downSince, 'censored')
}

const isNew = ({ newFrom }: FirstOutageTally, now: number): boolean => newFrom >= 0 && newFrom <= now

function passTime(tally: FirstOutageTally, now: number): void {
  const { since, counts } = tally
  if (now === since) return
  tally.since = now
  if (tally.isDown) {
    if (tally.downSince < 0) tally.downSince = since
    if (tally.began >= 0 && now - tally.downSince >= counts.minLength) endSample(tally, tally.downSince, 'outages')
    return
  }
  tally.downSince = -1
  if (counts.period > 0) {
    passPeriods(tally, since, now)
  } else if (isNew(tally, now)) {
    const renewed = Math.max(since, tally.newFrom)
    if (tally.began < 0 && renewed < tally.lastStart) tally.began = renewed
    if (tally.began >= 0 && now >= tally.lastStart) endSample(tally, Math.max(renewed, tally.lastStart), null)
  }
}

function passPeriods(tally: FirstOutageTally, since: number, now: number): void {
  const { counts, lastStart, began } = tally
  const { period } = counts
  if (began >= 0 && began + period > now) return
  if (began >= 0) endSample(tally, began + period, 'survived')
  const start = Math.max(since, tally.newFrom, began < 0 ? 0 : began + period)
  if (!isNew(tally, now) || start > lastStart) return
  const allowed = Math.min(Math.floor((lastStart - start) / period) + 1, MOST_PERIODS - counts.survived)
  const whole = Math.min(allowed, Math.floor((now - start) / period))
  counts.survived += whole
  counts.time += whole * period
  if (whole < allowed) tally.began = start + whole * period
}

function endSample(tally: FirstOutageTally, end: number, how: 'outages' | 'survived' | 'censored' | null): void {
  tally.counts.time += end - tally.began
  if (how !== null) tally.counts[how]++
  tally.began = -1
}
