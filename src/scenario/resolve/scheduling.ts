/** The rules of a set for the scheduler, and the nodes of its first pods. */
import { inPlural, listing, say, words } from '../../base/diagnostics/index.js'
import type { PodSetEntry } from '../language/kubernetes.js'
import { type HostView, placePod } from '../placement/pod-spread.js'
import type { ClusterNode, Domain } from '../scenario.js'
import { claimOf, type PodSet, type SpreadConstraint, type Topology } from '../services/kubernetes.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { meansKind, reportUnknownKind } from './domains.js'

export interface Machines {
  readonly machines: readonly ClusterNode[]
  readonly domains: readonly Pick<Domain, 'kind' | 'parent'>[]
}

type Scheduling = Pick<PodSet, 'antiAffinity' | 'apart' | 'spread' | 'volume' | 'attaches'>

/** For each host, its innermost domain of one of these kinds, or -1. */
function placesOf({ machines, domains }: Machines, hosts: readonly number[], ...kinds: string[]): number[] {
  const around = (d: number): number => (d < 0 || kinds.includes(domains[d].kind) ? d : around(domains[d].parent))
  return hosts.map(n => around(machines[n].domain))
}

function topologyOf(ref: Reference, hosts: readonly number[], cluster: Machines, reading: Reading): Topology {
  if (meansKind(ref.value, 'node')) return { over: 'node', places: hosts }
  const over = cluster.domains.find(({ kind }) => meansKind(ref.value, kind))?.kind
  if (over === undefined) {
    const help = [words('write `nodes` for the hostname, and `zones` or `regions` for those labels')]
    if (ref.value.includes('/'))
      report(reading, 'S211', ref.place, say`${ref.value} is a label, not a kind of domains`, { help })
    else reportUnknownKind(reading, ref, [...cluster.domains, { kind: 'node' }])
    return { over: 'node', places: hosts }
  }
  const places = placesOf(cluster, hosts, over)
  const outside = hosts[places.indexOf(-1)]
  if (outside === undefined) return { over, places }
  report(reading, 'S251', ref.place, say`${cluster.machines[outside].id} is in no ${words(over)}`, {
    help: [say`give all nodes under ${'on'} a place, such as ${`spread: ${inPlural(over)}`}`],
  })
  return { over: 'node', places: hosts }
}

export function schedulingOf(
  entry: PodSetEntry,
  hosts: readonly number[],
  cluster: Machines,
  reading: Reading,
): Scheduling {
  const over = (ref: Reference | null): Topology | null => ref && topologyOf(ref, hosts, cluster, reading)
  const required = over(entry['anti-affinity'].required)
  const preferred = over(entry['anti-affinity'].preferred)
  const apart = { ...(required && required.over !== 'node' && { required }), ...(preferred && { preferred }) }
  const spread = entry['topology-spread']?.map(
    (constraint): SpreadConstraint => ({
      ...over(constraint.over)!,
      maxSkew: constraint['max-skew'],
      required: constraint['when-unsatisfiable'] === 'do-not-schedule',
      minDomains: constraint['min-domains'],
      honorsTaints: constraint['node-taints-policy'] === 'honor',
      byRevision: constraint['match-label-keys'] !== null,
    }),
  )
  return {
    antiAffinity: required !== null,
    ...(Object.keys(apart).length > 0 && { apart }),
    ...(spread && { spread }),
    ...(entry.access === 'ReadWriteOnce' && { attaches: true }),
    ...(entry.volume?.value === 'zonal' && {
      volume: { over: 'zone', places: placesOf(cluster, hosts, 'zone', 'region') },
    }),
    ...(entry.volume?.value === 'local' && { volume: { over: 'node', places: hosts } }),
  }
}

/**
 * The first pods are placed like later ones. The scenario has their nodes, so that a fault can be aimed at one.
 *
 * @param loads by node, the pods of all sets; it gains these
 */
export function placeFirstPods(
  { name, namePlace }: Named<unknown>,
  set: PodSet,
  cluster: Machines & { readonly loads: number[]; readonly maxPods: number },
  reading: Reading,
): number[] {
  const { hosts, volume } = set
  const views = placesOf(cluster, hosts, 'zone').map(
    (zone, h): HostView => ({ zone, state: 'ready', load: cluster.loads[hosts[h]], alike: 0, active: 0, current: 0 }),
  )
  const homes: number[] = []
  const volumes: number[] = []
  while (homes.length < set.replicas) {
    const claim = claimOf(set, homes.length)
    const h = placePod(set, views, cluster.maxPods, volumes[claim] ?? null)
    if (h === undefined) {
      const message = say`only ${homes.length} of ${set.replicas} pods of ${name} fit on its nodes`
      report(reading, 'S251', namePlace, message, { help: helpFor(set) })
      break
    }
    for (const count of ['load', 'alike', 'active', 'current'] as const) views[h][count]++
    if (volume !== undefined) volumes[claim] = volume.places[h]
    cluster.loads[hosts[h]]++
    homes.push(hosts[h])
  }
  return homes
}

function helpFor({ kind, spread, volume, attaches }: PodSet) {
  const keys = ['replicas', 'anti-affinity', ...(spread ? ['topology-spread'] : []), 'max-pods']
  const isShared = (volume ?? attaches) !== undefined && kind !== 'stateful-set'
  return [
    say`add nodes, or change ${listing(keys, 'or')}`,
    ...(isShared ? [words('its pods share one volume; under `stateful-sets` each has its own')] : []),
  ]
}
