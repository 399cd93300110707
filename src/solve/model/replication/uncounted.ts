/** Where the structure function of a replicated service is not exact, whatever its failovers take. */

import { sum } from '../../../base/numerics/index.js'
import { nodesByMember, replicationOf, standbyOf, writtenIndex } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { ASSUMED_FAILOVER_ERROR, type OmittedCause } from '../failover/failover.js'
import { lengthOf } from '../failover/member-failovers.js'
import { omittedBySettings } from '../failover/protocol-keys.js'
import type { Model } from '../model.js'
import { awaitingOf, resyncOf } from './awaited.js'

/** The cuts between the members of a service of services. Its structure function has only their own outages. */
function cutsBetweenMembers({ scenario, components }: Model, s: number): Component[] {
  if (scenario.services[s].of === undefined || awaitingOf(scenario.services[s]) === null) return []
  const nodes = nodesByMember(scenario.services, s)
  return components.filter(({ effect }) => {
    if (effect.kind !== 'cut') return false
    const isApart = (a: number[], b: number[]): boolean => a.some(n => b.some(other => effect.separates(n, other)))
    const reached = nodes.map(own => own.filter(n => !effect.separates(-1, n)))
    return reached.some((a, i) => reached.slice(i + 1).some(b => isApart(a, b)))
  })
}

/** The cuts that may keep writes from their replicas, and that no figure contains. */
export function omittedLinks(model: Model, s: number): OmittedCause[] {
  const service = model.scenario.services[s]
  return cutsBetweenMembers(model, s).map(({ label, unavailability, rate }) => ({
    reason: `${label} cuts links between the replicas of ${service.id}`,
    most: unavailability + rate * resyncOf(service),
  }))
}

/**
 * The share of time by which the structure function of reads from replicas may be too high. It asks for two members,
 * but the last one that is up answers until it is promoted.
 */
export function overcountOf(model: Model, s: number): number {
  const { scenario, structure, components, probabilities } = model
  const written = writtenIndex(scenario, s)
  if (written === s) return 0
  const { manual } = scenario.services[written]
  const { readFrom, copies } = replicationOf(scenario.services[written])
  if (readFrom !== 'replicas') return 0
  const chanceOf = (top: number): number => model.ask(top).probability(probabilities)
  const alone = chanceOf(structure.ownDown(s)) - chanceOf(structure.fewerCopies(written, 1))
  const failover = model.failover(written)
  const isPair = copies === 2 && standbyOf(scenario.services[written]) !== null
  if (!isPair || manual !== undefined || failover === null || 'why' in failover) return alone
  const { rate, omissions, stalls = [] } = failover.estimate
  const cuts = components.flatMap(({ effect, unavailability }) => (effect.kind === 'cut' ? [unavailability] : []))
  const waits = [...omissions, ...omittedBySettings(model, written), ...stalls.filter(({ kind }) => kind === 'in-sync')]
  return Math.min(
    alone,
    ASSUMED_FAILOVER_ERROR * rate * lengthOf(failover.estimate) + sum(cuts) + sum(waits.map(({ most }) => most)),
  )
}
