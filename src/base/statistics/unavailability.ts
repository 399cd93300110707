import { inverseBetaI, pow, sum } from '../numerics/index.js'
import { batchCycles, type Cycle } from './cycles.js'
import { type Interval, requireLevel } from './interval.js'
import { noOutageBound } from './no-outage.js'
import { logInterval, logRatioSpread, type Share } from './ratio.js'

/** The downtime of a service in one trial, in microseconds. */
export interface TrialDowntime {
  readonly downtime: number
  readonly measured: number
  /** Outages that began in the trial or were open at its start. */
  readonly outages: number
}

export interface UnavailabilityData {
  /** Independent trials, in order of their numbers. */
  readonly trials: readonly TrialDowntime[]
  /** The cycles of all trials (`cyclesOf`), in order. They are needed for a good interval from few trials. */
  readonly cycles?: readonly Cycle[]
  /** The mean outage by the scenario's distributions, used if no outage occurred. Without it nothing is assumed. */
  readonly meanOutage?: number
  /** The number of trials, if each of `trials` is the sum of several. */
  readonly count?: number
}

/** With fewer trials, Student's quantile makes the interval over trials unnecessarily wide (4.3 at 3 trials). */
const ENOUGH_TRIALS = 10
const BATCHES = 20

/**
 * Unavailability as sum(downtime) / sum(measured), with an interval on its logarithm.
 *
 * - From ten trials on: a jackknife over trials, which are always independent.
 * - With fewer trials: a jackknife over twenty batches of neighbouring cycles (an outage and the up time before it).
 * Cycles of a repairable unit are independent (the regenerative method: Crane & Iglehart 1975), those of a system
 * nearly.
 * - A single trial without cycles: from its number of outages, with exponential up times and outages assumed.
 * - Without an outage: the estimate is 0 and `high` a one-sided bound. Without any up time it is the mirror image.
 *
 * Both jackknives use Student's quantile. Few or unequal outages lower its degrees of freedom (`spreadOf`).
 *
 * @throws RangeError without measured time
 */
export function unavailabilityInterval(data: UnavailabilityData, level = 0.95): Interval {
  requireLevel(level)
  const { trials } = data
  const downtime = sum(trials.map(trial => trial.downtime))
  const measured = sum(trials.map(trial => trial.measured))
  if (!(measured > 0)) throw new RangeError('an unavailability needs measured time')
  if (downtime === 0) return withoutOutage(data, measured, level)
  if (downtime === measured) return withoutUpTime(data.count ?? trials.length, level)

  const count = trials.length
  const cycles = data.cycles ?? []
  if (count >= ENOUGH_TRIALS || (count > 1 && cycles.length <= count)) {
    return jackknife(trials.map(shareOf), `${count} trials`)
  }
  if (cycles.length > 1) {
    const batches = batchCycles(cycles, BATCHES)
    const parts = batches.length < cycles.length ? `${batches.length} batches of ${cycles.length}` : `${cycles.length}`
    return jackknife(batches, `${parts} cycles`)
  }
  return markovInterval(trials, downtime / measured, level)

  function jackknife(shares: readonly Share[], parts: string): Interval {
    const interval = logInterval(downtime / measured, logRatioSpread(shares), level, `jackknife on log U, ${parts}`)
    return { ...interval, high: Math.min(interval.high, 1) }
  }
}

function shareOf({ downtime, measured }: TrialDowntime): Share {
  return { numerator: downtime, denominator: measured }
}

function withoutOutage(data: UnavailabilityData, measured: number, level: number): Interval {
  const { meanOutage, count: trials = data.trials.length } = data
  const bound = noOutageBound({ trials, measured, meanOutage }, level)
  const high = bound.unavailability ?? bound.trialShare
  const basis = bound.unavailability === null ? '' : ', exponential up times and the stated mean outage'
  return { value: 0, low: 0, high, level, method: `no outage in ${trials} trials${basis}` }
}

/** At least a share (1 - level)^(1/n) of trials is down throughout, and U is at least that share. */
function withoutUpTime(trials: number, level: number): Interval {
  const low = pow(1 - level, 1 / trials)
  return { value: 1, low, high: 1, level, method: `no up time in ${trials} trials` }
}

/**
 * With n exponential up times and n exponential outages, the odds of being down divided by their true value follow the
 * F distribution with 2n and 2n degrees of freedom.
 */
function markovInterval(trials: readonly TrialDowntime[], value: number, level: number): Interval {
  const outages = Math.max(1, sum(trials.map(trial => trial.outages)))
  const x = inverseBetaI(outages, outages, (1 - level) / 2)
  const factor = x / (1 - x)
  const odds = value / (1 - value)
  const low = (odds * factor) / (1 + odds * factor)
  const high = odds / (factor + odds)
  return { value, low, high, level, method: `exponential up times and outages assumed, ${outages} outages` }
}
