import { type CompareResult, isAbout, type Note } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { CannotCompare } from './request.js'
import type { Variant } from './variants.js'

/**
 * Says which prices are missing.
 *
 * @throws CannotCompare if the prices that the answer needs do not fit together
 */
export function costNotes(
  variants: readonly Variant[],
  question: CompareResult['question'],
  asked: readonly Measure[],
): Note[] {
  const currencies = new Set(variants.flatMap(({ scenario }) => scenario.costs?.currency ?? []))
  if (currencies.size > 1)
    throw new CannotCompare(`the variants have different currencies: ${[...currencies].join(', ')}`)
  const doubt = variants.flatMap(({ scenario }) => scenario.doubts ?? []).find(one => one.families?.includes('cost'))
  // A ranking weighs the outages of its variants against their running costs.
  if (doubt !== undefined && (question === 'ranking' || asked.some(({ metric }) => isAbout(metric, 'cost'))))
    throw new CannotCompare('`per-outage-hour` names no service', doubt.why)
  const unpriced = variants.find(({ scenario }) => scenario.costs === undefined)
  if (unpriced === undefined || (currencies.size === 0 && question !== 'target')) return []
  const instead =
    question === 'target'
      ? 'it may be the cheapest if it meets the target; write its price, such as `costs: { per-month: 0 }`'
      : 'costs are left out'
  const message =
    currencies.size === 0
      ? 'the scenario has no `costs`, so the cheapest variant is the one with the fewest nodes, and then the smallest margin'
      : `${unpriced.name} has no \`costs\`, so ${instead}`
  return [{ code: 'R435', severity: 'note', message }]
}
