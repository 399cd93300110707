import { placeholders } from '../../../base/diagnostics/index.js'
import { entry, guess, listOf, type OutputEntry, quoted, unlessEmpty } from '../entry.js'
import { figures } from '../figures.js'
import { nodeCountOf, pinsIn, zoneCountOf } from '../kubernetes/cluster.js'
import type { ImportedUnit } from '../system.js'
import type { MemberLookup } from './members.js'

/** The keys `zones`, `domains`, `nodes` and `kubernetes`. */
export function machinesOf(members: MemberLookup, traced: readonly OutputEntry[]): OutputEntry[] {
  const parts = [containersOf(members), serversOf(members)]
  const { zones, nodes, kubernetes } = clusterOf(members)
  return [
    ...unlessEmpty('zones', zones),
    ...unlessEmpty(
      'domains',
      parts.flatMap(part => part.hosts),
    ),
    entry('nodes', [...nodes, ...parts.flatMap(part => part.nodes), ...members.added.values(), ...traced]),
    ...unlessEmpty('kubernetes', kubernetes),
  ]
}

interface Hosted {
  readonly hosts: readonly OutputEntry[]
  readonly nodes: readonly OutputEntry[]
}

const host = (name: string, note: string): OutputEntry =>
  entry(name, [entry('kind', 'host'), figures.hostMtbf, figures.repair], undefined, note)

function containersOf({ groups, names }: MemberLookup): Hosted {
  const containers = [...groups].filter(([unit]) => unit.section === 'nodes')
  const pins = [...new Set(containers.flatMap(([unit]) => unit.pinnedTo ?? []))]
  const length = Math.max(pins.length, ...containers.map(([unit]) => unit.machines))
  const hosts = Array.from({ length }, (_, i) => names.take(length === 1 ? 'host' : `host-${i + 1}`))
  let next = 0
  const nodes = containers.map(([{ pinnedTo, replicas, settings, place }, { name }]) => {
    const own =
      pinnedTo === undefined
        ? hosts.slice(0, replicas).map(() => hosts[next++ % length])
        : [hosts[pins.indexOf(pinnedTo)]]
    return entry(name, [entry('in', listOf(own), undefined, pinnedTo && 'by its constraint'), ...settings], place)
  })
  const note = length === 1 ? 'Compose runs all containers on one host' : 'one of the hosts of the swarm'
  return { hosts: hosts.map((name, i) => ({ ...host(name, note), guessed: i === 0 && length > 1 })), nodes }
}

function serversOf({ machines }: MemberLookup): Hosted {
  const all = [...machines.values()]
  const nodes = all.map(({ name, domain, server: { slots, place } }) => {
    const settings = [
      ...(slots === undefined ? [] : [guess('count', slots, 'slots of the template in use')]),
      ...(domain === undefined ? [] : [entry('in', quoted(domain))]),
      figures.serverMtbf,
      figures.repair,
    ]
    return entry(name, settings, place)
  })
  const hosts = [...new Set(all.flatMap(({ domain }) => domain ?? []))]
  return { hosts: hosts.map(name => host(name, 'servers with one address share a host')), nodes }
}

const ONLY_OF_DEPLOYMENTS = /^(strategy|max-surge|max-unavailable|autoscaler|access)$/

/** Without the key, a StatefulSet might have the usual disks, which are bound to a zone. */
const unboundVolumeOf = ({ settings }: ImportedUnit): OutputEntry[] =>
  settings.some(({ key }) => key === 'volume')
    ? []
    : [entry('volume', 'regional', undefined, 'no claim binds its pods')]

function clusterOf({
  groups,
  names,
  withNames,
}: MemberLookup): Record<'zones' | 'nodes' | 'kubernetes', OutputEntry[]> {
  const workloads = [...groups].filter(([unit]) => unit.section !== 'nodes')
  if (workloads.length === 0) return { zones: [], nodes: [], kubernetes: [] }
  const units = workloads.map(([unit]) => unit)
  const count = nodeCountOf(units)
  const zones = zoneCountOf(units)
  const node = names.take('node', count)
  const nodeCount = { ...guess('count', count, placeholders['node-count'].about), name: 'node-count' }
  const zoneName = zones === 0 ? '' : names.take('zone', zones)
  const pinnedHosts = pinsIn(units, 'pinnedTo')
  // `on` cannot name those nodes of a group that are in one zone, so such a zone gets a group of its own.
  const pools = new Map(
    pinsIn(units, 'pinnedZone').map((pin, i) => {
      const size = nodeCountOf(units.filter(unit => unit.pinnedZone === pin))
      const place = entry('in', `${zoneName}-${i + 1}`)
      const settings = [guess('count', size, 'nodes in this zone'), place, figures.nodeMtbf, figures.repair]
      return [pin, entry(names.take(`nodes-in-${pin}`, size), settings)]
    }),
  )
  const hostsOf = ({ pinnedTo, pinnedZone }: ImportedUnit): OutputEntry => {
    const pool = pools.get(pinnedZone ?? '')?.key
    if (pinnedTo === undefined)
      return pool === undefined ? entry('on', node) : entry('on', pool, undefined, 'bound to one zone')
    return entry('on', `${node}-${pinnedHosts.indexOf(pinnedTo) + 1}`, undefined, 'bound to one host')
  }
  const settingsOf = (unit: ImportedUnit): readonly OutputEntry[] => {
    const all = unit.settings.map(one =>
      unit.isDaemon && one.key === 'replicas' ? { ...nodeCount, key: one.key } : one,
    )
    if (!withNames.has(unit)) return all
    return [...all.filter(({ key }) => !ONLY_OF_DEPLOYMENTS.test(key)), entry('pod-management', 'parallel')]
  }
  const kubernetes = ['deployments', 'replica-sets', 'stateful-sets'].flatMap(section => {
    const own = workloads.filter(([unit]) => (withNames.has(unit) ? 'stateful-sets' : unit.section) === section)
    return unlessEmpty(
      section,
      own.map(([unit, { name }]) =>
        entry(
          name,
          [
            hostsOf(unit),
            ...settingsOf(unit),
            ...(section === 'stateful-sets' && zones > 0 ? unboundVolumeOf(unit) : []),
          ],
          unit.place,
        ),
      ),
    )
  })
  if (kubernetes.some(({ key }) => key === 'stateful-sets')) {
    kubernetes.unshift(figures.lostNode)
  }
  const zone = [guess('count', zones, 'zones of the cluster'), figures.zoneMtbf, figures.zoneRepair]
  const spread = zones === 0 ? [] : [entry('spread', 'zones')]
  return {
    zones: zones === 0 ? [] : [entry(zoneName, zone)],
    nodes: [entry(node, [nodeCount, ...spread, figures.nodeMtbf, figures.repair]), ...pools.values()],
    kubernetes,
  }
}
