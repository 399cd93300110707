import type { ComparedVariant, CompareResult, SystemView } from '../../../results/index.js'
import { drawnVariants } from '../../../results/report/index.js'
import type { LoadedScenario } from '../../../scenario/index.js'
import { systemOf } from './system-of.js'

/** By name, the systems that the page of a comparison draws. */
export function variantSystemsOf(
  result: CompareResult,
  fileOf: (variant: ComparedVariant) => Pick<LoadedScenario, 'scenario' | 'tree'>,
): Map<string, SystemView> {
  return new Map(
    drawnVariants(result).flatMap(variant => {
      const { scenario, tree } = fileOf(variant)
      return scenario === null ? [] : [[variant.name, systemOf(scenario, tree ?? undefined)] as const]
    }),
  )
}
