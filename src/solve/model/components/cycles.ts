import { type Distribution, equilibriumCdf, mean, survival, variance } from '../../../base/distributions/index.js'

/** The lives and repairs of one failure mode. */
export interface ModeCycle {
  /** The distributions in the file, without the factors of a change. */
  readonly distributions: { readonly life: Distribution; readonly repair: readonly Distribution[] }
  readonly factors: { readonly up: number; readonly down: number }
  readonly meanUp: number
  /** Detection, diagnosis, repair and restoration, without the boot that follows. */
  readonly meanRepair: number
  readonly lifeVariance: number
  readonly repairVariance: number
  /** Share of lives longer than t. */
  readonly outlives: (t: number) => number
  /** E[min(life, t)] / E[life]: of the up time, the share within t of the last repair. */
  readonly within: (t: number) => number
  /** E[min(repair, t)]. */
  readonly repairWithin: (t: number) => number
}

/** The cycle for a distribution of lives and repairs that consist of steps. Both are multiplied by factors. */
export function cycleOf(
  lifetime: Distribution,
  steps: readonly Distribution[],
  { up, down }: ModeCycle['factors'],
): ModeCycle {
  const meanUp = mean(lifetime) * up
  const means = steps.map(mean)
  const repair = means.reduce((sum, length) => sum + length, 0)
  const longest = Math.max(0, ...means.filter((_, i) => steps[i].kind !== 'constant'))
  const random = steps.find((step, i) => step.kind !== 'constant' && means[i] === longest)
  return {
    distributions: { life: lifetime, repair: steps },
    factors: { up, down },
    meanUp,
    meanRepair: repair * down,
    lifeVariance: variance(lifetime) * up * up,
    repairVariance: steps.reduce((sum, step) => sum + variance(step), 0) * down * down,
    outlives: t => survival(lifetime, t / up),
    within: t => (t <= 0 || meanUp === Infinity ? 0 : equilibriumCdf(lifetime, t / up)),
    repairWithin: t => {
      if (repair === Infinity) return t
      // The longest random step varies, and the others have their mean length.
      const rest = t / down - (repair - longest)
      if (rest <= 0 || random === undefined) return Math.min(t, repair * down)
      return down * (repair - longest + longest * equilibriumCdf(random, rest))
    },
  }
}

/** The failure rate of a mode, and its share of downtime. */
export interface ModeShare {
  readonly rate: number
  readonly down: number
}

/**
 * The shares of the modes of one part that ages only while it is up, so that all lives stop together. From the number
 * of failures per unit of up time follows P(down of i) = r_i / (1 + sum r), with r = mean down / mean up, for any distribution
 * (Barlow & Proschan 1975, section 7.4: series systems with suspended animation). A single mode is a special case.
 *
 * @param downOf mean down time of each mode, including boots if the part does not age during them
 */
export function suspended(cycles: readonly ModeCycle[], downOf: (cycle: ModeCycle) => number): ModeShare[] {
  const downs = cycles.map(downOf)
  const forever = cycles.findIndex(({ meanUp }, i) => meanUp === 0 || (downs[i] === Infinity && meanUp !== Infinity))
  if (forever >= 0) return cycles.map((_, i) => ({ rate: 0, down: i === forever ? 1 : 0 }))
  const ratios = cycles.map(({ meanUp }, i) => (meanUp === Infinity ? 0 : downs[i] / meanUp))
  const whole = 1 + ratios.reduce((sum, ratio) => sum + ratio, 0)
  return cycles.map(({ meanUp }, i) => ({ rate: 1 / (meanUp * whole), down: ratios[i] / whole }))
}

/** Converts probabilities of exclusive events to those of each event if no earlier one has happened. */
export function chained(shares: readonly number[]): number[] {
  let left = 1
  return shares.map(share => {
    const conditional = left > 0 ? Math.min(1, share / left) : 0
    left -= share
    return conditional
  })
}
