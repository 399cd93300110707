import { isAbout } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { isTooLarge, maySampleUnasked } from '../study/index.js'
import type { CompareRequest } from './request.js'
import type { VariantRun } from './variant-run.js'
import type { Variant } from './variants.js'

/** A curve has up to hundreds of variants. Its largest ones are mostly at its ends. */
const MOST_TRIED = 8

/** Whether a variant has too many requests to simulate each, and those of all variants can be sampled instead. */
export function needsSampling(
  runs: readonly VariantRun[],
  variants: readonly Variant[],
  asked: readonly Measure[],
  { fidelity, traffic, seed, trials }: CompareRequest & { readonly seed: string },
): boolean {
  const withRequests = runs.filter(({ simulated }) => simulated.workloads.length > 0 && simulated.traffic === undefined)
  if (withRequests.length === 0 || asked.some(({ metric }) => isAbout(metric, 'balance'))) return false
  const maySample = ({ scenario }: Variant): boolean =>
    scenario.traffic !== undefined || maySampleUnasked(scenario, { fidelity, traffic })
  const isAtEnd = (_: unknown, v: number): boolean => Math.min(v, withRequests.length - 1 - v) < MOST_TRIED / 2
  return (
    variants.every(maySample) &&
    withRequests.filter(isAtEnd).some(({ simulated }) => isTooLarge(simulated, seed, trials ?? simulated.trials))
  )
}
