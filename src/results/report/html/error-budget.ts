/** The error budget on the first screen of `run` and `solve`. */

import { type RunResult, type SolveResult, unavailabilityAllowedBy } from '../../index.js'
import { yardstickOf } from '../drawing/heat.js'
import { factor } from '../format/expectation.js'
import { duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { countedPeriod, countedYearIn, type WithHours } from '../format/service-hours.js'
import { shownTargets } from '../run/maintenance.js'
import type { Period } from '../solve/facts.js'
import type { BarScale } from './cause-bar.js'

/** The unavailability that the strictest target of a service allows; 0 without such a target. */
export function allowedFor(service: { readonly id: string }, result: RunResult | SolveResult): number {
  const year = countedYearIn(result, service.id)
  const allowed = shownTargets<(typeof result.expectations)[number]>(result.expectations, [service])
    .filter(({ subject }) => subject === service.id)
    .flatMap(target => unavailabilityAllowedBy(target, year) ?? [])
  return allowed.length === 0 ? 0 : Math.min(...allowed)
}

/** The heat of the whole downtime of a service. It gives the picture the colours of the stacked bar. */
export const heatOf = (unavailability: number, allowed: number): number =>
  unavailability === 0 ? 0 : unavailability / yardstickOf([unavailability], allowed)

export const budgetOf = (allowed: number, { length }: Period): BarScale['budget'] =>
  allowed > 0 ? { value: allowed * length, text: duration(allowed * length) } : null

/** The scales for the bars of several services. Each has its own budget, and all have one yardstick. */
export function scalesOf(
  services: readonly WithHours[],
  downtimes: readonly number[],
  result: RunResult | SolveResult,
  period: Period,
): BarScale[] {
  const budgets = services.map(service => budgetOf(allowedFor(service, result), countedPeriod(service, period)))
  const yardstick = yardstickOf(downtimes, Math.max(0, ...budgets.map(budget => budget?.value ?? 0)))
  return budgets.map(budget => ({ budget, yardstick }))
}

/** `1.67 times the error budget of 21m 36s`; empty without a budget. */
export function budgetUseText(downtime: number, budget: BarScale['budget']): string {
  if (budget === null) return ''
  const used =
    downtime > budget.value ? `${factor(downtime / budget.value)} times` : `${percent(downtime, budget.value)} of`
  return `${used} the error budget of ${budget.text}`
}
