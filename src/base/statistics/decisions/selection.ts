import { log, pow } from '../../numerics/index.js'

/** Trials before the first decision. */
export const FIRST_LOOK = 20

/** The number of trials at the look after `trials`. Each look has half as many again. */
export const nextLook = (trials: number): number => Math.max(FIRST_LOOK, Math.ceil(1.5 * trials))

/**
 * The share of the error probability that intervals may use at the look with this many trials. The shares of all looks
 * sum to 1, so the intervals hold wherever a study stops. They fall slowly, because most studies need several looks.
 */
export function shareOfError(trials: number): number {
  let look = 0
  for (let n = FIRST_LOOK; n < trials; n = nextLook(n)) look++
  return 5 / ((look + 5) * (look + 6))
}

/** Two of the variants from which the best is selected. */
export interface Race {
  readonly variants: number
  /** Allowed probability of a wrong selection. */
  readonly error: number
  readonly trials: number
  /** Variance of the difference in one trial. */
  readonly variance: number
}

/**
 * The mean difference at which the worse variant is dropped, by the procedure of Kim and Nelson (2001). It selects the
 * best if that leads by `matters` or more.
 *
 * @param dof degrees of freedom of the variance, which is that of the first stage
 */
export function kimNelsonMargin({ variants, error, trials, variance }: Race, matters: number, dof: number): number {
  const hSquared = dof * (pow((2 * error) / (variants - 1), -2 / dof) - 1)
  return Math.max(0, (hSquared * variance) / (2 * trials * matters) - matters / 2)
}

/**
 * The same without a smallest difference, by the rule of Fan, Hong and Nelson (Indifference-zone-free selection of the
 * best). Their boundary depends on the unit of the metric. The unit here is the standard deviation of one difference.
 */
export function zoneFreeMargin({ variants, error, trials, variance }: Race): number {
  const c = -2 * log((2 * error) / (variants - 1))
  return Math.sqrt(variance * (c + log(trials + 1)) * (trials + 1)) / trials
}
