/**
 * How delays, lost messages and slow disks lengthen the round trip of a write between a primary and a replica. The
 * chances are union bounds, over the ways of the round trip in `boundLateness` and over the writes in `boundAddedLag`.
 */
import { type Distribution, quantile, survival, survivalQuantile } from '../../../base/distributions/index.js'
import { log, pow } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  type FaultEffect,
  nodesByMember,
  RETRANSMISSION,
  type Replication,
  replicationOf,
  type Scenario,
  writeRateOf,
} from '../../../scenario/index.js'

export type Disturbance = Extract<FaultEffect, { readonly kind: 'delay' | 'loss' | 'slow' }>

export const isDisturbance = (effect: FaultEffect): effect is Disturbance =>
  effect.kind === 'delay' || effect.kind === 'slow' || (effect.kind === 'loss' && effect.loss < 1)

/** The writes in a time, and at least one. Without a rate of writes, there is taken to be one a second. */
export const writesIn = (replication: Replication, time: number): number =>
  Math.max(1, ((writeRateOf(replication) || 1) * time) / SECOND)

/** The classes of the links between nodes. */
export const linksOf = ({ network }: Scenario): Scenario['network']['classes'] =>
  network.classes.filter(({ name }) => name !== 'clients')

export interface Lateness {
  /** An upper bound for the share of the writes whose round trip takes longer than a limit. */
  readonly chance: number
  /** Whether all do, so that trials show it. */
  readonly isCertain: boolean
}

/**
 * The chance that a disturbance makes the round trip of a write exceed `limit`. The lag, both latencies and the sync
 * are taken at their medians, so this bounds only what the disturbance adds. With w ways that it affects, one of them
 * must take more than x = (the rest of the limit) / w, and the union bound gives:
 *
 *     a delay D:                 w × P(D > x)
 *     a loss of the share q:     w × qᵏ, with k as the fewest losses in a row that take longer than x
 *
 * For example, with x = 5 s and a retransmission after 0.2 s, five losses take 6.2 s. So q = 0.15 on both ways gives
 * 2 × 0.15⁵ = 0.00015. A slow disk is late if its sync, times the factor, exceeds the rest of the limit.
 */
export function boundLateness(scenario: Scenario, s: number, effect: Disturbance, limit: number): Lateness {
  if (limit === Infinity) return { chance: 0, isCertain: false }
  const medianOf = (distributions: readonly Distribution[]): number =>
    distributions.reduce((most, distribution) => Math.max(most, quantile(distribution, 0.5)), 0)
  const syncs = nodesByMember(scenario.services, s).flatMap(nodes => nodes.map(n => scenario.nodes[n].disk.sync))
  const timeAfterLag = limit - medianOf([replicationOf(scenario.services[s]).lag])
  const timeAfterLatency = timeAfterLag - 2 * medianOf(linksOf(scenario).map(({ latency }) => latency))
  if (effect.kind === 'slow') {
    return {
      chance: Math.max(...syncs.map(distribution => survival(distribution, timeAfterLatency / effect.factor))),
      isCertain: syncs.every(distribution => effect.factor * quantile(distribution, 0.5) > timeAfterLag),
    }
  }
  const ways = effect.both === true || effect.from.some(n => effect.to.includes(n)) ? 2 : 1
  const timePerWay = (timeAfterLatency - medianOf(syncs)) / ways
  if (effect.kind === 'delay') {
    return {
      chance: Math.min(1, ways * survival(effect.by, timePerWay)),
      isCertain: (effect.both === true ? 2 : 1) * quantile(effect.by, 0) > timeAfterLag,
    }
  }
  // The timer doubles, so k losses in a row take (2ᵏ − 1) retransmission times. They have the chance lossᵏ.
  const losses = timePerWay < 0 ? 0 : Math.floor(log(1 + timePerWay / RETRANSMISSION) / log(2)) + 1
  return { chance: Math.min(1, ways * pow(effect.loss, losses)), isCertain: false }
}

/** A longer lag with a smaller chance is left out. */
const NEGLIGIBLE_LAG_CHANCE = 1e-6

/**
 * Upper bounds for what a replica lacks at a moment, beyond its lag and the least of a delay: the chance that it is
 * anything, its mean, and a long value. A late write holds up those behind it. Under a loss, a write reaches its k-th
 * wait for a retransmission with the chance lossᵏ. So the chance that some write is in that wait is at most lossᵏ times
 * the number of writes in a time as long as the wait.
 */
export function boundAddedLag(
  replication: Replication,
  effect: Disturbance,
  length: number,
): { readonly chance: number; readonly mean: number; readonly longest: number } {
  if (effect.kind !== 'loss') {
    const spread =
      effect.kind === 'slow' ? 0 : survivalQuantile(effect.by, NEGLIGIBLE_LAG_CHANCE) - quantile(effect.by, 0)
    return { chance: spread > 0 ? 1 : 0, mean: Math.min(length, spread), longest: Math.min(length, spread) }
  }
  const found = { chance: Math.min(1, writesIn(replication, RETRANSMISSION) * effect.loss), mean: 0, longest: 0 }
  for (let lostChance = effect.loss; found.longest < length; lostChance *= effect.loss) {
    const wait = Math.min(found.longest + RETRANSMISSION, length - found.longest)
    const chance = Math.min(1, writesIn(replication, wait) * lostChance)
    if (chance < NEGLIGIBLE_LAG_CHANCE) break
    found.mean += chance * wait
    found.longest += wait
  }
  return found
}
