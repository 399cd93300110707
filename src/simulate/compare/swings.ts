import { sum } from '../../base/numerics/index.js'
import type { InfluenceResult } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { type Original, readVariant, type UncertainInput } from '../../scenario/variants/index.js'

/** The figures of a tornado chart. */
export interface Swings {
  readonly centre: number
  /** For each input. */
  readonly ends: readonly NonNullable<InfluenceResult['inputs'][number]['ends']>[]
}

/** The metric of each scenario, or null. `width` successive scenarios share their trials. */
type Evaluate = (scenarios: readonly Scenario[], width: number) => Promise<readonly number[] | null>

/**
 * The metric with one input at a time at the ends of its range, and all others in the middle. Null if one of these
 * scenarios has errors or no value.
 *
 * @param repeats the number of evaluations of each scenario, with different trials
 */
export async function swingsOf(
  original: Original,
  inputs: readonly UncertainInput[],
  repeats: number,
  evaluate: Evaluate,
): Promise<Swings | null> {
  const scenarioWith = (moved: UncertainInput | null, share: number): Scenario | null => {
    const changes = inputs.flatMap(input => input.at(input === moved ? share : 0.5))
    return readVariant(original, { name: '', changes }, [])?.scenario ?? null
  }
  const row = [scenarioWith(null, 0.5), ...inputs.flatMap(input => [0, 1].map(end => scenarioWith(input, end)))]
  if (!row.every(scenario => scenario !== null)) return null
  const values = await evaluate(Array.from({ length: repeats }, () => row).flat(), row.length)
  if (values === null) return null
  const [centre, ...rest] = row.map((_, column) => sum(values.filter((_, i) => i % row.length === column)) / repeats)
  const ends = inputs.map((input, i) => [0, 1].map(end => ({ label: labelOf(input, end), value: rest[2 * i + end] })))
  return { centre, ends }
}

/** A distribution that is scaled as a whole has no single value, so its factor stands for it. */
function labelOf({ at, range, factor }: UncertainInput, end: number): string {
  const [{ value }] = at(end)
  return value.kind === 'scalar' ? value.text : factor === undefined ? range : `×${end === 0 ? '1/' : ''}${factor}`
}
