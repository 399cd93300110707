/** Which nodes hold the data of a service, and how much of it they may lose. */

import type { DataLayout } from '../../results/index.js'
import type { ClusterNode, Fault, FaultEffect, Scenario } from '../scenario.js'
import { keepsLog } from './keeps-log.js'
import type { Service } from './services.js'
import { fatalLosses, placementUnits, type Sharding } from './sharding.js'

/** The holders of a service's data. `sharding.needs` is the number of blocks from which a shard can be rebuilt. */
export interface StoredData {
  /** Empty for a service without nodes, such as a provider. Its data is one copy, at place 0. */
  readonly members: readonly number[]
  readonly sharding: Sharding
}

const REPLICATING_PRESETS: readonly string[] = ['redis-sentinel', 'redis-cluster', 'patroni']

/** Whether the nodes of a service hold copies or blocks of its data. */
export const holdsCopies = (service: Service): boolean =>
  service.of === undefined &&
  service.pods === undefined &&
  ((service.storage ?? service.sharding ?? service.replication ?? service.backup) !== undefined ||
    keepsLog(service) ||
    REPLICATING_PRESETS.includes(service.redundancy.kind))

/** A service without `shards` has one, on all its holders. Null without `storage`. */
export function storedDataOf({ storage, sharding }: Service): StoredData | null {
  if (storage === undefined) return null
  const { holders: members, rebuildFrom: needs } = storage
  const places = members.length === 0 ? [0] : [...members.keys()]
  const whole = { shards: 1, replicas: places.length, copysets: [{ members: places, shards: 1 }] }
  return { members, sharding: { ...(sharding ?? whole), needs } }
}

/** Whether a failure or a fault can erase one of these nodes. */
export function mayErase({ nodes, domains, faults }: Scenario, among: readonly number[]): boolean {
  const erases = ({ failures }: Pick<ClusterNode, 'failures'>): boolean => failures.some(mode => mode.erases)
  const isAround = (d: number): boolean => d >= 0 && (erases(domains[d]) || isAround(domains[d].parent))
  const struck = new Set(
    faults.flatMap(({ erases, effect }) => (erases && effect.kind === 'crash' ? effect.nodes : [])),
  )
  return among.some(n => struck.has(n) || erases(nodes[n]) || isAround(nodes[n].domain))
}

/** Whether a shard may be lost if these holders, given by their places, are erased together. */
export function canLoseData(data: StoredData, erased: ReadonlySet<number>): boolean {
  const { copysets } = data.sharding
  const fatal = fatalLosses(data.sharding)
  if (copysets !== undefined) return copysets.some(({ members }) => members.filter(m => erased.has(m)).length >= fatal)
  return placementUnits(data).filter(unit => unit.some(m => erased.has(m))).length >= fatal
}

/** The places of the holders of service `s` that an erasure with this effect strikes, given its nodes. */
export function placesErased(
  { services }: Scenario,
  s: number,
  effect: FaultEffect,
  nodes: readonly number[],
): number[] {
  const holders = services[s].storage?.holders
  if (holders === undefined) return []
  if (effect.kind === 'errors') return effect.service === s ? [0] : []
  const struck = new Set(nodes)
  return [...holders.keys()].filter(place => struck.has(holders[place]))
}

/** Whether a failure or a fault can erase a copy or a block of the data of service `s`. */
export const mayEraseDataOf = (scenario: Scenario, s: number): boolean =>
  mayErase(scenario, scenario.services[s].storage?.holders ?? []) ||
  scenario.faults.some(({ erases, effect }) => erases && effect.kind === 'errors' && effect.service === s)

/**
 * The sets of holders, by their places, that share stripes and are rebuilt from each other: the arrays, or the mirror
 * pairs of a RAID 10. Null for a random placement, where the disks that a rebuild reads differ from shard to shard.
 */
export function arraysOf({ members, sharding }: StoredData): readonly (readonly number[])[] | null {
  if (sharding.copysets !== undefined) return sharding.copysets.map(copyset => copyset.members)
  return sharding.replicas === members.length ? [[...members.keys()]] : null
}

/** The layout of the data of a service, as results state it. */
export function dataLayoutOf({ nodes }: Scenario, { members, sharding }: StoredData): DataLayout {
  const { shards, replicas: copies, needs: rebuildFrom } = sharding
  const isAtRisk = copies > rebuildFrom && members.some(n => nodes[n].unreadable !== undefined)
  return { shards, copies, rebuildFrom, ...(isAtRisk && { hasUnreadableSectors: true }) }
}

/** Whether every erasure of these nodes takes all of them at once, as a dropped table does. A restore then follows. */
export function areErasedOnlyTogether(scenario: Scenario, holders: readonly number[]): boolean {
  const isWhole = ({ hits, effect }: Fault): boolean =>
    hits === undefined && 'nodes' in effect && holders.every(n => effect.nodes.includes(n))
  return !mayErase({ ...scenario, faults: scenario.faults.filter(fault => !isWhole(fault)) }, holders)
}
