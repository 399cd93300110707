import { HOUR, monthLength } from '../../base/units/index.js'
import type { RunningCost } from '../../results/index.js'
import { countedShare, type Scenario } from '../../scenario/index.js'
import type { Model } from './model.js'
import { strikesOnLeaders } from './outage-kinds/leaders.js'

/** The cost of a month in the long run, without that of outages; null for a scenario without prices. */
export function runningCost({ scenario, components }: Model): RunningCost | null {
  if (scenario.costs === undefined) return null
  const { currency, nodes, transfers, other, perIncident } = scenario.costs
  const failures = [...components, ...strikesOnLeaders(scenario)].reduce((sum, c) => sum + c.rate * c.ageingShare, 0)
  const incidents = perIncident * failures * monthLength(scenario.calendar)
  return { currency, nodes, transfers, incidents, other, running: nodes + transfers + incidents + other }
}

/** The services whose downtime has a price, each with the price of a whole month of the hours that it counts. */
export function outagePrices({
  costs,
  calendar,
  services,
}: Scenario): { readonly s: number; readonly price: number }[] {
  const hours = monthLength(calendar) / HOUR
  return (costs?.perOutageHour ?? []).flatMap((price, s) =>
    price > 0 ? [{ s, price: price * hours * countedShare(services[s]) }] : [],
  )
}
