import { entry, guess, type OutputEntry } from '../entry.js'
import type { ImportPlace } from '../place.js'
import type { ImportedCall, ImportedPool, ImportedUnit, System } from '../system.js'
import { type ImportedMember, largestWorkload, MemberLookup } from './members.js'
import { NameAllocator } from './names.js'

export interface JoinedService {
  readonly name: string
  readonly place: ImportPlace
  readonly members: readonly ImportedMember[]
  readonly pool?: ImportedPool
  /** The settings of the pool's servers, by member. */
  readonly servers: readonly OutputEntry[]
  readonly dependencies: Map<JoinedService, OutputEntry>
}

export interface JoinedSystem {
  readonly members: MemberLookup
  readonly services: readonly JoinedService[]
}

export const unitsOf = ({ members }: Pick<JoinedService, 'members'>): ImportedUnit[] => [
  ...new Set(members.flatMap(({ unit }) => unit ?? [])),
]

export const sizeOf = ({ members }: Pick<JoinedService, 'members'>): number =>
  members.reduce((sum, { size }) => sum + size, 0)

/** The services of the scenario: one for each pool, and one for each set of replicas that no pool stands for. */
export function join(system: System): JoinedSystem {
  const members = new MemberLookup(system)
  const names = new NameAllocator()
  const pooled = system.pools.map((pool): JoinedService => {
    const found = members.of(pool)
    const servers = found.map(({ member, server }) => {
      const settings = server.settings.filter(({ key }) => member.size === 1 || !/^(id|address)$/.test(key))
      return entry(member.name, settings, server.place)
    })
    const own = found.map(({ member }) => member)
    return { name: names.take(pool.name), place: pool.place, members: own, pool, servers, dependencies: new Map() }
  })
  const homes = new Map<ImportedUnit, JoinedService>()
  for (const { name, units } of replicaSets(system.units)) {
    const own = units.flatMap(unit => members.groups.get(unit) ?? [])
    const isSame = (one: JoinedService): boolean =>
      sizeOf(one) === sizeOf({ members: own }) &&
      one.members.every(({ unit }) => unit !== undefined && units.includes(unit))
    const home = pooled.find(isSame) ?? {
      name: names.take(units.length > 1 ? name : own[0].name),
      place: units[0].place,
      members: own,
      servers: [],
      dependencies: new Map(),
    }
    for (const unit of units) homes.set(unit, home)
  }
  const services = [...new Set([...homes.values(), ...pooled])]
  for (const service of pooled) linkProxy(system, service, homes)
  for (const pass of PASSES) for (const service of services) linkCalls(system, service, members, homes, pass)
  return { members, services }
}

/** The surest calls come first, so that a circle is cut at the least sure one. */
const PASSES = ['declared', 'address', 'if-known', 'mention'] as const

const passOf = ({ declared, strength = 'address' }: ImportedCall): (typeof PASSES)[number] =>
  declared ? 'declared' : strength

/** Units that replace each other: containers of one image whose names differ in a number. */
function replicaSets(units: readonly ImportedUnit[]): { readonly name: string; readonly units: ImportedUnit[] }[] {
  const sets = new Map<string | ImportedUnit, { name: string; units: ImportedUnit[] }>()
  for (const unit of units) {
    const name = unit.name.replace(/[-_.]?\d+$/, '')
    const id = unit.section === 'nodes' && unit.image !== '' ? `${name} ${unit.image}` : unit
    sets.set(id, { name, units: [...(sets.get(id)?.units ?? []), unit] })
  }
  return [...sets.values()]
}

/** Makes the container that runs a proxy depend on a pool of that proxy. */
function linkProxy(system: System, service: JoinedService, homes: ReadonlyMap<ImportedUnit, JoinedService>): void {
  const product = service.pool?.product ?? ''
  const behind = new Set([...homes.values(), service].filter(one => one.pool?.product === product).flatMap(unitsOf))
  const candidates = system.units.filter(
    unit => !behind.has(unit) && `${unit.name} ${unit.image}`.includes(product) && !unit.image.includes('exporter'),
  )
  const proxies = new Set(candidates.flatMap(unit => homes.get(unit) ?? []))
  if (proxies.size !== 1) return system.omit(service.place, 'failures of the proxy itself are not modelled')
  for (const proxy of proxies) addDependency(system, proxy, service, { host: '', place: service.place, declared: true })
}

function linkCalls(
  system: System,
  service: JoinedService,
  members: MemberLookup,
  homes: ReadonlyMap<ImportedUnit, JoinedService>,
  pass: (typeof PASSES)[number],
): void {
  // A proxy needs its pools, not each of their servers.
  const covered = new Set([service, ...service.dependencies.keys()].flatMap(unitsOf))
  for (const unit of unitsOf(service)) {
    for (const call of unit.calls.filter(one => passOf(one) === pass)) {
      const omit = (text: string): void => system.omit(call.place, `\`${unit.name}\` ${text}`)
      if (call.unread !== undefined) {
        system.omit(call.place, `an address may come from ${call.unread}; add its dependency`)
        continue
      }
      const targets = targetsOf(system, members, unit, call)
      // The name of a host outside the cluster may be confidential.
      const host = /[.:]/.test(call.host) || call.confidential ? 'a host that' : `\`${call.host}\`, which`
      if (targets.length === 0 && (call.declared || call.strength === 'address'))
        omit(`refers to ${host} is not in the files`)
      const others = targets.filter(one => !covered.has(one)).flatMap(one => homes.get(one) ?? [])
      for (const target of others) {
        if (pass === 'mention') omit(`names \`${target.name}\`, but may not depend on it`)
        else addDependency(system, service, target, call)
      }
    }
  }
}

/** A Service may select several workloads, such as a canary and its stable version. A caller does not need all. */
function targetsOf(
  system: System,
  members: MemberLookup,
  caller: ImportedUnit,
  { host, place }: ImportedCall,
): ImportedUnit[] {
  const all = unitsOf({ members: members.at(host, caller.namespace) })
  const largest = largestWorkload(all)
  if (largest === undefined || all.length === 1) return all
  system.omit(place, `several workloads serve this address; only \`${largest.name}\` counts`)
  return [largest]
}

function addDependency(
  system: System,
  from: JoinedService,
  to: JoinedService,
  { place, declared, soft }: ImportedCall,
): void {
  if (from.dependencies.has(to)) return
  const reached = new Set([to])
  for (const service of reached) for (const next of service.dependencies.keys()) reached.add(next)
  if (reached.has(from))
    return system.omit(place, `the dependency of \`${from.name}\` on \`${to.name}\` would close a circle`)
  from.dependencies.set(
    to,
    declared ? entry(to.name, soft ? 'soft' : 'hard', place) : guess(to.name, 'hard', 'or soft', place),
  )
}
