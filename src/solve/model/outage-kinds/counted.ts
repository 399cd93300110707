import { type Component, isOfShock } from '../components/component.js'
import type { ShardMeasure } from '../shards/shard-gate.js'
import { never, type ShareAndRate } from './chance.js'
import { ConditionalUnavailability } from './conditional-unavailability.js'
import { type CutFinder, type CutKind, cutKinds } from './cut-kinds.js'
import { type FailingParts, type Failures, failuresOf } from './failures.js'
import { shockKindsOf } from './shocks.js'

interface Counting {
  readonly chances: readonly ShareAndRate[]
  readonly failures: Failures
  readonly conditional: ConditionalUnavailability
}

/**
 * The kinds of outages of services on nodes that must all be up.
 *
 * @param change is applied to the kinds in which no shock takes part
 */
export function countedCuts(
  parts: FailingParts,
  services: readonly number[],
  measure: ShardMeasure,
  change = (kinds: CutKind[], _from: Counting): CutKind[] => kinds,
): CutFinder {
  const ofShocks = shockKindsOf(parts, services, measure)
  // Without a diagram, a shock counts with all its nodes.
  const isApart = (one: Component): boolean => (ofShocks === null ? one.isVictim === true : isOfShock(one))
  return chances => {
    const failures = failuresOf(parts, c => (isApart(parts.components[c]) ? never : chances[c]), services)
    const conditional = new ConditionalUnavailability(parts.scenario, failures, measure)
    return [
      ...change(cutKinds(conditional, failures.shared), { chances, failures, conditional }),
      ...(ofShocks?.(chances) ?? []),
    ]
  }
}
