import { isLocal } from '../addresses.js'
import { entry, type OutputEntry } from '../entry.js'
import type { ImportedPool, ImportedServer, ImportedUnit, System } from '../system.js'
import { NameAllocator } from './names.js'

/** A node or group of nodes of the scenario. */
export interface ImportedMember {
  readonly name: string
  readonly size: number
  readonly unit?: ImportedUnit
}

/** A server that only a proxy's file describes. */
interface Machine extends ImportedMember {
  readonly server: ImportedServer
  /** The domain of servers that share a host. */
  readonly domain?: string
}

/** Finds the members that host names stand for. */
export class MemberLookup {
  readonly names = new NameAllocator()
  readonly groups = new Map<ImportedUnit, ImportedMember>()
  readonly machines = new Map<string, Machine>()
  /** Nodes that a product needs, and that the files lack. */
  readonly added = new Map<string, OutputEntry>()
  /** Workloads that are written as StatefulSets, because a protocol needs members that keep their names. */
  readonly withNames = new Set<ImportedUnit>()
  readonly #domains = new Map<string, string>()
  /** Hosts with several servers of one pool. */
  readonly #shared = new Set<string>()
  readonly #system: System

  constructor(system: System) {
    this.#system = system
    for (const unit of system.units) {
      const isAmbiguous = system.units.some(other => other !== unit && other.name === unit.name)
      const name = this.names.take(isAmbiguous ? `${unit.name}.${unit.namespace}` : unit.name, unit.replicas)
      this.groups.set(unit, { name, size: unit.replicas, unit })
    }
    for (const { servers } of system.pools) {
      const ports = new Map(servers.map(({ host, port }) => [host, port]))
      for (const { host, port } of servers) if (ports.get(host) !== port || isLocal(host)) this.#shared.add(host)
    }
  }

  /** Adds nodes once, and returns their name. */
  add(wish: string, settings: readonly OutputEntry[], note: string): string {
    if (!this.added.has(wish)) this.added.set(wish, entry(this.names.take(wish, 3), settings, undefined, note))
    return this.added.get(wish)!.key
  }

  keepNames(unit: ImportedUnit): void {
    if (unit.section === 'nodes' || unit.section === 'stateful-sets') return
    this.withNames.add(unit)
    this.#system.omit(unit.place, `\`${unit.name}\` is written as a StatefulSet, whose pods keep their names`, [
      unit.place,
    ])
  }

  /** The groups or replicas that a host name reaches from a namespace. */
  at(host: string, from = ''): ImportedMember[] {
    const plain = host.replace(/^(_[\w-]+\.)+/, '').replace(/\.svc(\..*)?$|\.$/, '')
    const named = this.#system.units.filter(({ hosts }) => hosts.some(name => plain.startsWith(name)))
    const found = named.filter(unit => answersTo(unit, plain, from, /\.svc\b/.test(host)))
    if (found.length > 0) return found.map(unit => this.groups.get(unit)!)
    const replicas: ImportedMember[] = []
    for (const [unit, group] of this.groups) {
      const n = replicaNamed(unit, plain)
      if (n >= 1 && n <= unit.replicas)
        replicas.push(unit.replicas === 1 ? group : { name: `${group.name}-${n}`, size: 1, unit })
    }
    return replicas
  }

  /** The members of a pool, each with its server. They are matched by host name, or else by the name of the pool. */
  of(pool: ImportedPool): { readonly member: ImportedMember; readonly server: ImportedServer }[] {
    const byHost = pool.servers.map(({ host }) => this.at(host))
    const matched = byHost.some(some => some.length > 0) ? byHost : this.#byName(pool)
    const workload = largestWorkload(matched.flat().flatMap(({ unit }) => unit ?? []))
    if (workload !== undefined) {
      // A service of a scenario has all pods of one workload, and no other members.
      const member = this.groups.get(workload)!
      if (pool.servers.length > 1 || matched[0].some(one => one !== member)) {
        this.#system.omit(pool.place, `the servers of \`${pool.name}\` are replaced by all pods of \`${member.name}\``)
      }
      return [{ member, server: pool.servers[matched.findIndex(some => some.some(({ unit }) => unit === workload))] }]
    }
    const members = new Map<string, { member: ImportedMember; server: ImportedServer }>()
    for (const [i, server] of pool.servers.entries()) {
      for (const member of matched[i]?.length > 0 ? matched[i] : [this.#machine(server)]) {
        if (!members.has(member.name)) members.set(member.name, { member, server })
        else this.#system.note(server.place, `\`${member.name}\` is a server of \`${pool.name}\` already`)
      }
    }
    return [...members.values()]
  }

  #byName({ name, servers, place }: ImportedPool): ImportedMember[][] {
    const group = [...this.groups.values()].find(({ unit }) => unit?.name === name)
    if (group === undefined) return []
    if (servers.length === 1) return [[group]]
    if (servers.length === group.size)
      return servers.map((_, i) => [{ ...group, name: `${group.name}-${i + 1}`, size: 1 }])
    this.#system.omit(
      place,
      `\`${name}\` is not joined: ${servers.length} servers here, but a replica count of ${group.size}`,
    )
    return []
  }

  #machine(server: ImportedServer): Machine {
    const { name, host, port, slots } = server
    const isShared = this.#shared.has(host) && slots === undefined
    const id = slots !== undefined ? `${name} ${slots} ${host}` : isShared ? `${host} ${port}` : host
    const machine = this.machines.get(id) ?? {
      name: this.names.take(isShared && name === host ? `${host}-${port}` : name, slots),
      size: slots ?? 1,
      server,
      domain: isShared ? this.#domain(isLocal(host) ? 'localhost' : `host-${host}`) : undefined,
    }
    this.machines.set(id, machine)
    return machine
  }

  #domain(host: string): string {
    const name = this.#domains.get(host) ?? this.names.take(host)
    this.#domains.set(host, name)
    return name
  }
}

/** The workload of Kubernetes with the most replicas. */
export const largestWorkload = (units: readonly ImportedUnit[]): ImportedUnit | undefined =>
  units.filter(({ section }) => section !== 'nodes').sort((a, b) => b.replicas - a.replicas)[0]

function answersTo(
  { section, hosts, namespace }: ImportedUnit,
  host: string,
  from: string,
  inCluster: boolean,
): boolean {
  if (section === 'nodes') return hosts.includes(host)
  const [service, space, ...rest] = host.split('.')
  if (rest.length > 0 || !hosts.includes(service)) return false
  if (space === undefined) return from === '' || namespace === '' || namespace === from
  return namespace === '' ? inCluster || space === 'default' : namespace === space
}

/** The number of the replica in `db-0.db` of a StatefulSet, or in `project-web-1` of Compose; otherwise 0. */
function replicaNamed({ section, name }: ImportedUnit, host: string): number {
  const [, stem = '', n, domain] = /^([^.]+)[-_](\d+)(\..*)?$/.exec(host) ?? []
  if (section === 'stateful-sets') return stem === name ? Number(n) + 1 : 0
  const fits = stem === name || stem.endsWith(`-${name}`) || stem.endsWith(`_${name}`)
  return section === 'nodes' && fits && domain === undefined ? Number(n) : 0
}
