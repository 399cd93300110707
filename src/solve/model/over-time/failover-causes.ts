/**
 * The components that can cause a failover. A top event does not list them all: if enough members never fail, it lacks
 * the failures of the others, although each of those may be the leader's.
 */
import { failsOver } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { Model } from '../model.js'

/** Whether its rate of the long run holds at all times. */
export const hasConstantRate = ({ rate, cycle }: Component): boolean =>
  rate === 0 || cycle?.distributions.life.kind === 'exponential'

function strikesAny({ effect, isVictim }: Component, nodes: readonly number[]): boolean {
  if (isVictim) return false
  if (effect.kind === 'stop') return effect.nodes.some(n => nodes.includes(n))
  return nodes.some(a => effect.separates(-1, a) || nodes.some(b => effect.separates(a, b)))
}

/** The components that can take any one member of a service away. */
export function failoverCauses(model: Model, s: number): number[] {
  const { members, of } = model.scenario.services[s]
  if (of !== undefined) return of.flatMap(m => model.ask(model.structure.totalOutage(m)).components)
  return [...model.components.keys()].filter(c => strikesAny(model.components[c], members))
}

/** Whether a component with one of these ids can cause an outage of a service, or a failover of one that it needs. */
export function isExposedTo(model: Model, s: number, ids: ReadonlySet<string>): boolean {
  if (ids.size === 0) return false
  const isListed = (c: number): boolean => ids.has(model.components[c].id)
  return (
    model.ask(model.structure.serviceDown(s)).components.some(isListed) ||
    model.needed(s).some(n => failsOver(model.scenario.services[n]) && failoverCauses(model, n).some(isListed))
  )
}
