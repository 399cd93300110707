import { emptyHistogram, type Histogram, record } from '../../base/statistics/index.js'

/** Detection in a group of observers, summed over all pairs, as plain data. */
export interface DetectionTally {
  /**
   * Time from a crash to its suspicion in microseconds. A crash may be suspected several times; the lasting suspicion
   * counts, with 0 if it began before the crash.
   */
  readonly detection: Histogram
  /** Crashes that ended before the observer suspected the target. */
  undetected: number
  /** Crashes that were neither suspected nor over when the observer stopped or measuring ended. */
  open: number
  /** Suspicions that began while the target was alive. A target that is cut off is alive, so partitions cause these. */
  falseSuspicions: number
  /** Length of those suspicions, until the target was trusted again or crashed. */
  falseSuspicionTime: number
  /** Time for which targets were still suspected after they were back, until they were heard again. */
  lingeringTime: number
  /** Time for which living targets were watched. The rate of false suspicions is relative to it. */
  watchedTime: number
}

/** The true state of an observer and its target, and the observer's opinion. */
export interface PairCondition {
  /** Whether the observer runs and listens. */
  readonly watching: boolean
  /** Whether the target is alive. */
  readonly alive: boolean
  readonly suspected: boolean
}

export interface PairTally {
  since: number
  watching: boolean
  alive: boolean
  suspected: boolean
  /** Whether the current suspicion began while the target was alive. */
  mistaken: boolean
  /** When the target crashed while this observer watched, or -1. */
  crashedAt: number
  /** When the current suspicion began. If that was before the crash, the time of the crash. */
  suspectedAt: number
}

export function openDetection(): DetectionTally {
  return {
    detection: emptyHistogram(),
    undetected: 0,
    open: 0,
    falseSuspicions: 0,
    falseSuspicionTime: 0,
    lingeringTime: 0,
    watchedTime: 0,
  }
}

/** A pair before the observer starts to watch. */
export function openPair(): PairTally {
  return { since: 0, watching: false, alive: true, suspected: false, mistaken: false, crashedAt: -1, suspectedAt: -1 }
}

/**
 * Records the state of a pair from `now` (absolute microseconds) on. It must be called at every change, in order. The
 * first call with `watching` begins the observation; a target that is dead by then does not count as a crash. If target
 * and opinion change at the same instant, the target changes first.
 */
export function observePair(tally: DetectionTally, pair: PairTally, now: number, condition: PairCondition): void {
  spendTime(tally, pair, now)
  if (pair.watching && condition.watching) {
    changeTarget(tally, pair, now, condition.alive)
    changeBelief(tally, pair, now, condition.suspected)
  } else {
    if (pair.watching) settleCrash(tally, pair, 'open')
    pair.watching = condition.watching
    pair.alive = condition.alive
    pair.suspected = condition.suspected
    pair.mistaken = condition.alive && condition.suspected
  }
}

/** Ends the observation of a pair, because the observer stops or measuring ends. */
export function closePair(tally: DetectionTally, pair: PairTally, now: number): void {
  observePair(tally, pair, now, { watching: false, alive: pair.alive, suspected: false })
}

function spendTime(tally: DetectionTally, pair: PairTally, now: number): void {
  const time = now - pair.since
  if (time < 0) throw new Error(`a pair seen at ${pair.since} cannot go back to ${now}`)
  pair.since = now
  if (!pair.watching || !pair.alive) return
  tally.watchedTime += time
  if (pair.mistaken) tally.falseSuspicionTime += time
  else if (pair.suspected) tally.lingeringTime += time
}

function changeTarget(tally: DetectionTally, pair: PairTally, now: number, alive: boolean): void {
  if (alive === pair.alive) return
  pair.alive = alive
  if (alive) {
    settleCrash(tally, pair, 'undetected')
  } else {
    pair.crashedAt = now
    pair.suspectedAt = now
    pair.mistaken = false
  }
}

function changeBelief(tally: DetectionTally, pair: PairTally, now: number, suspected: boolean): void {
  if (suspected === pair.suspected) return
  pair.suspected = suspected
  pair.suspectedAt = now
  pair.mistaken = suspected && pair.alive
  if (pair.mistaken) tally.falseSuspicions++
}

function settleCrash(tally: DetectionTally, pair: PairTally, missed: 'undetected' | 'open'): void {
  if (pair.crashedAt < 0) return
  if (pair.suspected) record(tally.detection, pair.suspectedAt - pair.crashedAt)
  else tally[missed]++
  pair.crashedAt = -1
}
