import { adoptedPolicies, balancerPolicies, NEAREST, policyNamed } from '../../algorithms/balancers/index.js'
import { say } from '../../base/diagnostics/index.js'
import type { PolicyBody } from '../language/policies.js'
import type { ServiceEntry } from '../language/services.js'
import type { BalancerUse, ClusterNode, Domain, Service, Workload } from '../scenario.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import { zoneOfDomain } from '../traffic/client-zones.js'
import { membersOf, type NameIndex } from './context.js'
import { monitorOf } from './monitor.js'

/** The data about the nodes that a balancer uses. */
export interface Machines {
  readonly names: NameIndex
  readonly nodes: readonly ClusterNode[]
  readonly domains: readonly Domain[]
}

/** The balancer of a service; round robin by default. */
export function balancerOf(
  body: ServiceEntry['value']['balancer'],
  members: readonly number[],
  machines: Machines,
  reading: Reading,
): BalancerUse {
  const check = body?.['health-check'] ?? null
  const connect = body?.['connect-timeout'] ?? null
  const elsewhere = body?.['retry-elsewhere'] ?? null
  const instances = body?.instances?.value ?? 1
  // With `nearest`, round robin only keeps the state of the members.
  const policy =
    body === null || body.policy.name === NEAREST ? { name: 'round-robin', options: {}, servers: [] } : body.policy
  return {
    config: useOf(policy, members, machines, reading),
    ...(instances > 1 && { instances }),
    ...(body?.sticky?.value && { sticky: true }),
    ...(elsewhere !== null && { retryElsewhere: elsewhere.value }),
    ...(connect !== null && { connectTimeout: connect.value }),
    monitor: check?.kind === 'heartbeats' ? monitorOf(check.watch) : null,
    ...(check?.kind === 'active' && {
      check: {
        name: check.name,
        config: check.options,
        ...(check.work !== null && { work: check.work }),
        ...(check.connectOnly !== null && { connectOnly: check.connectOnly }),
      },
    }),
  }
}

function useOf(
  { name, options, servers }: PolicyBody,
  members: readonly number[],
  machines: Machines,
  reading: Reading,
): BalancerUse['config'] {
  const told = settingsByNode(servers, new Set(members), machines, reading)
  const own = adoptedPolicies.get(name)
  if (own !== undefined) {
    const named = members.map(n => ({ name: machines.nodes[n].id, weight: told.get(n)?.weight ?? 1 }))
    // With the digest, the stored trials of other code do not fit this scenario.
    return { name, config: { digest: own.source.digest, servers: named } }
  }
  const zoned = Object.hasOwn(policyNamed(name)?.description.server ?? {}, 'zone')
  const all = members.map(n => {
    const { id } = machines.nodes[n]
    const parsed = told.get(n)
    const zone = zoned ? zoneOfDomain(machines.domains, machines.nodes[n].domain) : null
    return {
      name: parsed?.address ?? `${id}:80`,
      weight: parsed?.weight ?? 1,
      ...(zone !== null && { zone }),
      ...parsed?.told,
    }
  })
  const plain = balancerPolicies.find(one => one === name)
  if (plain === undefined) return { name, config: { ...options, servers: all } }
  const weights = all.map(({ weight }) => weight)
  return { policy: plain, ...(weights.some(weight => weight !== 1) && { weights }) }
}

/** Settings of a node override those of its group. */
export function settingsByNode<T>(
  servers: readonly Named<T>[],
  members: ReadonlySet<number>,
  { names, nodes }: Machines,
  reading: Reading,
): Map<number, T> {
  const told = new Map<number, T>()
  const ids = nodes.map(({ id }) => id)
  const groups = servers.filter(({ name }) => names.groups.has(name) && (names.groups.get(name)?.length ?? 0) > 1)
  for (const entry of [...groups, ...servers.filter(one => !groups.includes(one))]) {
    const ref = { value: entry.name, place: entry.namePlace }
    for (const n of membersOf(reading, names, [ref], ids) ?? []) {
      if (members.has(n)) told.set(n, entry.value)
      else report(reading, 'S216', ref.place, say`${ids[n]} is not a member of this service`)
    }
  }
  return told
}

/** Copies the limit of the wait at a balancer to the workloads of its service, because it lengthens their requests. */
export function withQueueTimeouts(workloads: readonly Workload[], services: readonly Service[]): Workload[] {
  return workloads.map(workload => {
    const config = services[workload.service]?.balancer?.config
    if (config === undefined || 'policy' in config) return workload
    const queueTimeout = policyNamed(config.name)?.traitsOf(config.config).limit?.timeout
    return queueTimeout === undefined ? workload : { ...workload, queueTimeout }
  })
}
