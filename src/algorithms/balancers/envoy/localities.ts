import { byText } from '../../../base/numerics/index.js'
import type { EnvoyConfig } from './config.js'
import { newSchedule, nextDue } from './deadlines.js'
import type { HostsByHealth } from './host-sets.js'
import type { EnvoyState } from './state.js'

/**
 * Locality-weighted balancing (`LocalityWrr`, locality_wrr.cc). Zones take turns by deadlines. The weight of a zone is
 * multiplied by its share of usable hosts times the overprovisioning factor, at most 1.
 *
 * @returns the zone, or null if no zone has a weight.
 */
export function weightedLocality(
  config: EnvoyConfig,
  state: EnvoyState,
  name: string,
  { all }: HostsByHealth,
  eligible: readonly number[],
): string | null {
  const { servers, localityWeights = {}, overprovisioning = 140, seed = 0 } = config
  if (eligible.length === 0) return null
  const zoneOf = (i: number) => servers[i].zone ?? ''
  const zones = zonesInOrder(config, all.map(zoneOf))
  const weights = zones.map(zone => {
    const hosts = all.filter(i => zoneOf(i) === zone).length
    const share = eligible.filter(i => zoneOf(i) === zone).length / hosts
    return (localityWeights[zone] ?? 0) * Math.min(1, (overprovisioning / 100) * share)
  })
  const key = `zones of ${name}`
  let made = state.schedules[key]
  if (made === undefined || made.changes !== state.roster.changes) {
    const weighty = zones.flatMap((_, z) => (weights[z] > 0 ? [z] : []))
    made = {
      changes: state.roster.changes,
      schedule: weighty.length === 0 ? null : newSchedule(weighty, z => weights[z], seed),
    }
    state.schedules[key] = made
  }
  return made.schedule === null ? null : zones[nextDue(made.schedule, z => weights[z])]
}

/** The client's zone first if there is one, then the others by name. */
export function zonesInOrder({ zoneAware }: EnvoyConfig, zones: readonly string[]): string[] {
  const here = zoneAware?.here
  const others = [...new Set(zones)].filter(zone => zone !== here).sort(byText)
  return here === undefined ? others : [here, ...others]
}

/**
 * The shares of hosts for hash policies (`normalizeLocalityWeights`, thread_aware_lb_impl.cc): shares of the zone's
 * weight, which unavailable hosts do not reduce, or shares of the whole weight.
 */
export function hashShares(
  { servers, localityWeights }: EnvoyConfig,
  weight: readonly number[],
  hosts: readonly number[],
  all: readonly number[],
): number[] {
  const sum = (of: readonly number[]) => of.reduce((total, i) => total + weight[i], 0)
  if (localityWeights === undefined) return hosts.map(i => weight[i] / sum(hosts))
  const zoneOf = (i: number) => servers[i].zone ?? ''
  const total = [...new Set(all.map(zoneOf))].reduce((so, zone) => so + (localityWeights[zone] ?? 0), 0)
  return hosts.map(i => {
    const fellows = hosts.filter(j => zoneOf(j) === zoneOf(i))
    return total === 0 ? 0 : (((localityWeights[zoneOf(i)] ?? 0) / total) * weight[i]) / sum(fellows)
  })
}
