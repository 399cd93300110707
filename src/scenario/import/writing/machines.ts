import { entry, guess, listOf, type OutputEntry, quoted, unlessEmpty } from '../entry.js'
import type { MemberLookup } from './members.js'

/** Well below the limit of 110, so that the pods of a lost node find room. */
const PODS_PER_NODE = 50

const failures = (mtbf: string): OutputEntry[] => [
  guess('mtbf', mtbf, 'mean time between failures'),
  guess('mttr', '30m', 'mean time to repair'),
]

/** The keys `domains`, `nodes` and `kubernetes`. */
export function machinesOf(members: MemberLookup): OutputEntry[] {
  const parts = [containersOf(members), serversOf(members)]
  const { nodes, kubernetes } = clusterOf(members)
  return [
    ...unlessEmpty(
      'domains',
      parts.flatMap(part => part.hosts),
    ),
    entry('nodes', [...nodes, ...parts.flatMap(part => part.nodes)]),
    ...unlessEmpty('kubernetes', kubernetes),
  ]
}

interface Hosted {
  readonly hosts: readonly OutputEntry[]
  readonly nodes: readonly OutputEntry[]
}

const host = (name: string, note: string): OutputEntry =>
  entry(name, [entry('kind', 'host'), ...failures('180d')], undefined, note)

function containersOf({ groups, names }: MemberLookup): Hosted {
  const containers = [...groups].filter(([unit]) => unit.section === 'nodes')
  const length = containers[0]?.[0].machines ?? 0
  const hosts = Array.from({ length }, (_, i) => names.take(length === 1 ? 'host' : `host-${i + 1}`))
  let next = 0
  const nodes = containers.map(([unit, { name }]) => {
    const own = hosts.slice(0, unit.replicas).map(() => hosts[next++ % length])
    const where = length === 1 ? entry('in', listOf(own)) : guess('in', listOf(own))
    return entry(name, [where, ...unit.settings], unit.place)
  })
  const note = length === 1 ? 'Compose runs all containers on one host' : 'a host of the swarm'
  return { hosts: hosts.map(name => host(name, note)), nodes }
}

function serversOf({ machines }: MemberLookup): Hosted {
  const all = [...machines.values()]
  const nodes = all.map(({ name, domain, server: { slots, place } }) => {
    const settings = [
      ...(slots === undefined ? [] : [guess('count', slots, 'slots of the template in use')]),
      ...(domain === undefined ? [] : [entry('in', quoted(domain))]),
      ...failures('60d'),
    ]
    return entry(name, settings, place)
  })
  const hosts = [...new Set(all.flatMap(({ domain }) => domain ?? []))]
  return { hosts: hosts.map(name => host(name, 'servers with one address share a host')), nodes }
}

function clusterOf({ groups, names }: MemberLookup): {
  readonly nodes: OutputEntry[]
  readonly kubernetes: OutputEntry[]
} {
  const workloads = [...groups].filter(([unit]) => unit.section !== 'nodes')
  if (workloads.length === 0) return { nodes: [], kubernetes: [] }
  const pods = workloads.reduce((sum, [unit]) => sum + unit.replicas, 0)
  const count = Math.max(Math.ceil(pods / PODS_PER_NODE), ...workloads.map(([unit]) => unit.machines))
  const node = names.take('node', count)
  const kubernetes = ['deployments', 'replica-sets', 'stateful-sets'].flatMap(section => {
    const own = workloads.filter(([unit]) => unit.section === section)
    return unlessEmpty(
      section,
      own.map(([unit, { name }]) => entry(name, [entry('on', node), ...unit.settings], unit.place)),
    )
  })
  if (kubernetes.some(({ key }) => key === 'stateful-sets')) {
    kubernetes.unshift(guess('delete-lost-node', '1h', 'a StatefulSet waits for this'))
  }
  return { nodes: [entry(node, [guess('count', count, 'nodes of the cluster'), ...failures('90d')])], kubernetes }
}
