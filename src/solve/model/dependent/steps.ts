/** The way of a failure through a repair, as exponential stages and queues. */
import { type Distribution, mean, variance } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Kind } from './group-data.js'

export interface Step {
  /** A stage passes at its rate, also without a person or with one. The others are queues. */
  readonly is: 'delay' | 'work' | 'spare' | 'crew'
  readonly rate: number
  /** The chance that the stage after it is skipped. */
  readonly skips: number
  /** The share of its time that is a wait for a person or a spare. */
  readonly waiting: number
}

/** How closely a chain follows the distributions. */
export interface Detail {
  /** The most stages for the work of a crew. */
  readonly work: number
  /** Whether the other times have their own stages. If not, each is one stage with its mean. */
  readonly delays: boolean
  /** Whether queues keep the order of failure. If not, any job is next with equal chances. */
  readonly order: boolean
}

/** An Erlang distribution with more stages is approximated. */
export const MOST_STAGES = 16
/** Larger squared coefficients of variation are cut to this. */
const MOST_VARIATION = 50

/** The number of exponential stages that a distribution consists of; null for other than Erlang distributions. */
export function stageCountOf(distribution: Distribution): number | null {
  if (mean(distribution) === 0) return 0
  if (
    distribution.kind === 'exponential' ||
    (distribution.kind === 'weibull' && distribution.shape === 1) ||
    mean(distribution) === Infinity
  )
    return 1
  return distribution.kind === 'gamma' && Number.isInteger(distribution.shape) && distribution.shape <= MOST_STAGES
    ? distribution.shape
    : null
}

/** A distribution, a factor on it, and whether it is a wait. */
export type Time = readonly [distribution: Distribution, scale: number, isWait?: boolean]

export const workOf = ({ response, work, scale }: Kind): Time[] => [
  [response, 1, true],
  ...work.map((distribution): Time => [distribution, scale]),
]

export const meanOf = (times: readonly Time[]): number =>
  sum(times.map(([distribution, scale]) => scale * mean(distribution)))

/** The mean time that a part is down if its repair does not queue. */
export const ownTimeOf = (kind: Kind): number => meanOf([[kind.detect, kind.scale], ...workOf(kind), [kind.boot, 1]])

export function stepsOf(kind: Kind, detail: Detail): Step[] {
  const { detect, scale, boot, crew, stock } = kind
  const delay = (...times: Time[]): Step[] => stagesOf('delay', times, detail.delays ? MOST_STAGES : 1, false)
  const queue = (is: Step['is']): Step => ({ is, rate: 0, skips: 0, waiting: 1 })
  const work = crew === null ? [] : [queue('crew'), ...stagesOf('work', workOf(kind), detail.work, true)]
  const rest: Time[] = [...(crew === null ? workOf(kind) : []), [boot, 1]]
  if (stock !== null) return [...delay([detect, scale]), queue('spare'), ...work, ...delay(...rest)]
  // The shares of time do not depend on the order in which a part passes the stations of its cycle.
  return detail.delays
    ? [...delay([detect, scale]), ...work, ...delay(...rest)]
    : [...delay([detect, scale], ...rest), ...work]
}

/** Their own stages if they have at most `most`. Otherwise stages with their mean, and with their variance if `fits`. */
function stagesOf(is: Step['is'], all: readonly Time[], most: number, fits: boolean): Step[] {
  const times = all.filter(([distribution]) => mean(distribution) > 0)
  const counts = times.map(([distribution]) => stageCountOf(distribution) ?? Infinity)
  if (!counts.includes(Infinity) && sum(counts) <= most) {
    return times.flatMap((time, i) =>
      new Array(counts[i]).fill({ is, rate: counts[i] / meanOf([time]), skips: 0, waiting: Number(time[2] === true) }),
    )
  }
  const whole = meanOf(times)
  const stage = (rate: number, skips = 0): Step => {
    return { is, rate, skips, waiting: meanOf(times.filter(time => time[2])) / whole || 0 }
  }
  if (!fits || most === 1 || whole === Infinity) return [stage(1 / whole)]
  const variation = sum(times.map(([distribution, scale]) => scale * scale * variance(distribution))) / (whole * whole)
  if (variation >= 1) {
    const wide = Math.min(variation, MOST_VARIATION)
    return [stage(2 / whole, 1 - 1 / (2 * wide)), stage(1 / (wide * whole))]
  }
  // A mixture of Erlang distributions with k − 1 and k stages.
  const narrow = Math.max(variation, 1 / most)
  const k = Math.min(most, Math.ceil(1 / narrow))
  const root = Math.sqrt(Math.max(0, k * (1 + narrow) - k * k * narrow))
  const fewer = Math.max(0, (k * narrow - root) / (1 + narrow))
  return Array.from({ length: k }, (_, i) => stage((k - fewer) / whole, i === k - 2 ? fewer : 0))
}
