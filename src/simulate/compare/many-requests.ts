import { isAbout } from '../../results/index.js'
import { isTooLarge, maySampleUnasked } from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import type { Variant } from './variants.js'

/** A curve has up to hundreds of variants. Its largest ones are mostly at its ends. */
const MOST_TRIED = 8

/** Whether a variant has too many requests to simulate each, and those of all variants can be sampled instead. */
export function needsSampling(
  { runs, input, seed, by, checks }: ComparisonDesign,
  variants: readonly Variant[],
): boolean {
  const withRequests = runs.filter(({ simulated }) => simulated.workloads.length > 0 && simulated.traffic === undefined)
  const asked = [by, ...checks.map(({ expectation }) => expectation)]
  if (withRequests.length === 0 || asked.some(({ metric }) => isAbout(metric, 'balance'))) return false
  const { fidelity, traffic } = input.request
  const maySample = ({ scenario }: Variant): boolean =>
    scenario.traffic !== undefined || maySampleUnasked(scenario, { fidelity, traffic })
  const isAtEnd = (_: unknown, v: number): boolean => Math.min(v, withRequests.length - 1 - v) < MOST_TRIED / 2
  return variants.every(maySample) && withRequests.filter(isAtEnd).some(({ simulated }) => isTooLarge(simulated, seed))
}
