import type { Stream } from '../../../base/random/index.js'
import type { Request } from '../contract.js'
import { currentMembers, isUsable } from '../generic/roster.js'
import type { EnvoyConfig, EnvoySubset } from './config.js'
import { weightedLocality } from './localities.js'
import { choosePriority, type Level, type PriorityLoads, priorityLoads } from './priorities.js'
import type { EnvoyState } from './state.js'
import { zoneFor } from './zones.js'

/** A set of hosts with a name of its own. */
export interface HostSet {
  readonly name: string
  readonly hosts: readonly number[]
  /** True if the level has hosts, and too few of them are healthy. */
  readonly isInPanic?: boolean
}

/** The hosts of one priority level: all in the set, and by health. */
export interface HostsByHealth {
  readonly all: readonly number[]
  readonly healthy: readonly number[]
  readonly degraded: readonly number[]
  /** The healthy hosts as a set. It is kept, because a new name must be hashed before it can be a key. */
  readonly healthySet: HostSet
}

/** These sets depend only on the states of hosts. They are cached outside of the state until a host changes. */
interface HostHealth {
  readonly changes: number
  readonly members: HostsByHealth[]
  loads: PriorityLoads | null
}

const hostHealths = new WeakMap<EnvoyState, HostHealth>()

function hostHealthOf(state: EnvoyState): HostHealth {
  const { changes } = state.roster
  const known = hostHealths.get(state)
  if (known?.changes === changes) return known
  const hostHealth = { changes, members: [], loads: null }
  hostHealths.set(state, hostHealth)
  return hostHealth
}

export function membersOf(config: EnvoyConfig, state: EnvoyState, level: number): HostsByHealth {
  const { members } = hostHealthOf(state)
  return (members[level] ??= membersNow(config, state, level))
}

function membersNow(config: EnvoyConfig, { roster, outliers }: EnvoyState, level: number): HostsByHealth {
  const all: number[] = []
  for (const i of selected(config, currentMembers(roster))) {
    if ((config.servers[i].priority ?? 0) === level && !roster.away[i] && roster.weight[i] > 0) all.push(i)
  }
  const well = all.filter(i => isUsable(roster, i) && !outliers.hosts[i].ejected)
  const healthy = well.filter(i => !config.servers[i].degraded)
  return {
    all,
    healthy,
    healthySet: { name: `${level}/healthy`, hosts: healthy },
    degraded: well.filter(i => config.servers[i].degraded),
  }
}

/**
 * The hosts of the subset (`SubsetLoadBalancer::chooseHost`, subset_lb.cc): those with all the requested metadata, or
 * the fallback.
 */
function selected({ servers, subset }: EnvoyConfig, all: readonly number[]): readonly number[] {
  if (subset === undefined) return all
  const carrying = (wanted: readonly string[]) =>
    all.filter(i => wanted.every(label => (servers[i].metadata ?? []).includes(label)))
  const matching = carrying(subset.match)
  return matching.length > 0 ? matching : fallback(subset, all, carrying)
}

function fallback(
  { fallback: policy = 'none', fallbackMatch = [] }: EnvoySubset,
  all: readonly number[],
  carrying: (wanted: readonly string[]) => readonly number[],
): readonly number[] {
  if (policy === 'any') return all
  return policy === 'default' ? carrying(fallbackMatch) : []
}

/** The present loads of all priority levels. */
export function loadsOf(config: EnvoyConfig, state: EnvoyState): PriorityLoads {
  const hostHealth = hostHealthOf(state)
  return (hostHealth.loads ??= loadsNow(config, state))
}

function loadsNow(config: EnvoyConfig, state: EnvoyState): PriorityLoads {
  const levels = config.servers.reduce((most, { priority = 0 }) => Math.max(most, priority), 0) + 1
  const size = (hosts: readonly number[]) =>
    config.weightedHealth ? hosts.reduce((sum, i) => sum + state.roster.weight[i], 0) : hosts.length
  const counts = Array.from({ length: levels }, (_, level): Level => {
    const { all, healthy, degraded } = membersOf(config, state, level)
    return {
      hosts: size(all),
      healthy: size(healthy),
      degraded: size(degraded),
      counted: { hosts: all.length, healthy: healthy.length, degraded: degraded.length },
    }
  })
  return priorityLoads(counts, config.overprovisioning, config.panicThreshold)
}

/**
 * `ZoneAwareLoadBalancerBase::hostSourceToUse`. In panic it returns all hosts of the level. Otherwise it returns the
 * healthy or degraded hosts, of one zone if zones have weights or routing is zone-aware. `stream` is null for hash
 * policies: they use zones only by weight, and never degraded hosts.
 */
export function hostSetFor(
  config: EnvoyConfig,
  state: EnvoyState,
  loads: PriorityLoads,
  number: number,
  stream: Stream | null,
  request: Request,
): HostSet {
  const { level, degraded } = choosePriority(loads, number)
  const members = membersOf(config, state, level)
  if (loads.panic[level])
    return { name: `${level}/all`, hosts: config.failOnPanic ? [] : members.all, isInPanic: members.all.length > 0 }
  if (stream === null) return members.healthySet
  const whole = degraded ? { name: `${level}/degraded`, hosts: members.degraded } : members.healthySet
  const inZone = (zone: string): HostSet => ({
    name: `${whole.name}/${zone}`,
    hosts: whole.hosts.filter(i => (config.servers[i].zone ?? '') === zone),
  })
  if (config.localityWeights !== undefined) {
    const zone = weightedLocality(config, state, whole.name, members, whole.hosts)
    return zone === null ? whole : inZone(zone)
  }
  if (level > 0) return whole
  const zone = zoneFor(config, currentMembers(state.roster), members.healthy, stream, request)
  return zone === null ? whole : inZone(zone)
}
