/** Failovers that fail are far rarer and longer than the others, so they are kinds of their own. */
import type { Scenario } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { busyChanceOf } from '../failover/manual-failover.js'
import { personTimeOf } from '../failover/person-times.js'
import type { OutageKind } from './outage-kind.js'

/** A way to lose the primary: its rate, and the mean and a long time until that primary is back. */
export interface Loss {
  readonly label: string
  readonly key: string
  readonly rate: number
  readonly length: number
  readonly longest: number
}

/** Each lasts until a person has finished or the old primary is back. A busy crew may take both times. */
export function failedFailovers(scenario: Scenario, s: number, losses: readonly Loss[]): OutageKind[] {
  const { id, manual, standby } = scenario.services[s]
  if (manual === undefined) return []
  const { usual, long } = personTimeOf(scenario, manual, standby !== undefined)
  const busy = busyChanceOf(scenario, s)
  const name = manual.fails === 1 ? 'manual' : 'failed'
  const finite = (time: number): number => (time < Infinity ? time : scenario.horizon)

  return losses.flatMap(({ label, key, length, longest, ...loss }) => {
    const rate = manual.fails * loss.rate
    if (!(rate > 0)) return []
    return {
      label: `${name} failover of ${id} after ${label}`,
      key: `${key} manual:${id}`,
      parts: [],
      rate,
      failover: false,
      ...(manual.crew !== undefined && { crew: manual.crew }),
      unavailability: Math.min(1, rate * finite(busy > 0 ? usual + busy * finite(length) : Math.min(length, usual))),
      longest: finite(busy > 0 ? longest + long : Math.min(longest, long)),
    }
  })
}

/**
 * The losses of a primary between nodes, one for each family of components that strike a member. Only one member leads
 * at a time, so no family exceeds its most frequent component, nor `most`, the rate of all failovers.
 */
export function lossesOnNodes(
  nodes: readonly number[],
  components: readonly Component[],
  longRepairs: readonly number[],
  most: number,
): Loss[] {
  const losses = new Map<string, Loss>()
  for (const [c, { family, effect, rate, meanDown, shock, set }] of components.entries()) {
    const strikes = (n: number): boolean =>
      effect.kind === 'stop' ? effect.nodes.includes(n) : effect.separates(-1, n)
    const struck = nodes.filter(strikes).length
    if (shock !== undefined || struck === 0 || struck === nodes.length) continue
    const known = losses.get(family) ?? { rate: 0, length: 0, longest: 0 }
    losses.set(family, {
      label: family,
      key: family,
      // A fault of the current leader is divided among the members.
      rate: Math.min(most, set < 0 ? known.rate + rate : Math.max(known.rate, rate)),
      length: Math.max(known.length, meanDown),
      longest: Math.max(known.longest, longRepairs[c]),
    })
  }
  return [...losses.values()]
}
