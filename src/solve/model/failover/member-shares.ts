/** How far the partial outages of a service of services depend on what the fault tree assumes of its members. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { needsAll } from '../../../scenario/index.js'
import type { Model } from '../model.js'
import { hasSpareServices } from '../structure/needed.js'
import { MOST_COUNTED } from '../structure/partial-outages.js'
import { never } from '../structure/tree-builder.js'
import { activeOf } from './nested-failover.js'

/**
 * The shares of time by which the unavailability of a service may be lower and higher for that reason. Requests that go
 * to another member than assumed fail more or less often, by at most the spread between the members' failing shares. So
 * the margin is that spread times the share of time in which the assumption may be wrong.
 *
 * For example, a standby with failback has members that fail 1% and 3% of their requests. If the second is active for
 * 0.1% of the time, the margin is ±0.02 × 0.001 = ±0.002%.
 */
export function memberMargin(model: Model, s: number): [less: number, more: number] {
  const changes = model.needed(s).map(n => changesOf(model, n))
  return [sum(changes.map(some => -Math.min(0, ...some))), sum(changes.map(some => Math.max(0, ...some)))]
}

function changesOf(model: Model, s: number): number[] {
  const { structure, probabilities } = model
  const service = model.scenario.services[s]
  const { of = [], standby } = service
  const isExact =
    standby === undefined
      ? of.length <= MOST_COUNTED || needsAll(service)
      : standby.failback && mean(standby.resync) === 0
  if (isExact || of.every(m => structure.requests.failing(m) === never)) return []

  // The members fail different shares of their requests, so it matters which of them serve.
  const chance = (top: number): number => model.ask(top).probability(probabilities)
  const shares = of.map(m => chance(structure.requests.failing(m)))
  const spread = Math.max(...shares) - Math.min(...shares)
  if (standby === undefined) {
    const most = spread * chance(structure.builder.or(of.map(m => structure.totalOutage(m))))
    return [-most, most]
  }

  // A standby fails the mean of those shares, weighted by the time for which each member is active.
  const cases = activeOf(model, s)
  if (cases.length === 0) return [-spread, spread]
  if (standby.failback) return [-1, 1].map(sign => sign * spread * sum(cases[0].slice(1)))
  const [usual, ...others] = cases.map(active => sum(active.map((time, m) => time * shares[m])))
  return others.map(other => other - usual)
}

/**
 * The count of outages includes partial outages of members that are down, although these get no requests. Returns
 * bounds for the share of time in such states, and for the visits to them per microsecond. Each visit adds or hides at
 * most one outage. Null if faults that strike together leave no bound.
 */
export function overlapsWithDown(model: Model, s: number): { readonly share: number; readonly rate: number } | null {
  const { structure, scenario, components, probabilities } = model
  const { builder, requests } = structure
  const members = model.needed(s).flatMap(n => (hasSpareServices(scenario.services[n]) ? scenario.services[n].of! : []))
  const top = builder.or(members.map(m => builder.and([requests.affected(m), structure.totalOutage(m)])))
  if (top === never) return { share: 0, rate: 0 }
  const { components: all, shocks } = model.ask(structure.serviceDown(s)).onClock
  if (shocks !== null || all.filter(c => model.periodic.has(components[c].id)).length > 1) return null
  const overlap = model.ask(top)
  const share = overlap.probability(probabilities)
  const each = new Map(overlap.eachDownAndUp(probabilities).map((one, i) => [overlap.components[i], one]))
  // A visit ends when some component fails or is repaired.
  const rates = all.map(c => components[c].rate * ((each.get(c)?.down ?? share) + (each.get(c)?.up ?? share)))
  return { share, rate: sum(rates) }
}
