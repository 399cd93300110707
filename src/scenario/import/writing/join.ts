import { entry } from '../entry.js'
import { figures } from '../figures.js'
import type { ImportPlace } from '../place.js'
import { productServicesOf } from '../products/clusters.js'
import { hasPods, type ProductService } from '../products/product.js'
import type { ImportedPool, ImportedUnit, System } from '../system.js'
import { addDependency, type Homes, linkCalls, shareDependencies } from './dependencies.js'
import { MemberLookup } from './members.js'
import { NameAllocator } from './names.js'
import { Providers } from './providers.js'
import { allUnitsOf, type JoinedService, sizeOf, unitsOf } from './service.js'
import { hasClusterSettings } from './unknown-cluster.js'

export interface JoinedSystem {
  readonly members: MemberLookup
  readonly services: readonly JoinedService[]
  readonly homes: Homes
  /** For the place of a unit or a pool, the services that it belongs to. */
  readonly servicesAt: ReadonlyMap<ImportPlace, readonly JoinedService[]>
  readonly providers: Providers
  /** Of services. */
  readonly names: NameAllocator
}

/** Units that are one service. */
interface UnitGroup {
  readonly units: readonly ImportedUnit[]
  readonly product?: ProductService
}

/** `web` for `web-1`, and `logs.store` for `logs1.store`. */
const withoutNumber = (name: string): string => name.replace(/[-_.]?\d+(?=$|\.\D*$)/, '') || name

/** The services of the scenario: one for each pool, and one for each group of units that no pool stands for. */
export function join(system: System, hasTraces: boolean): JoinedSystem {
  const members = new MemberLookup(system)
  const names = new NameAllocator()
  const pools = new Map(
    system.pools.map(pool => [pool, system.concerning([pool], () => serviceOfPool(system, pool, members, names))]),
  )
  const homes = new Map<ImportedUnit, JoinedService>()
  const services = groupsOf(system, members).map(({ units, product }): JoinedService => {
    const own = units.map(unit => members.groups.get(unit)!)
    const same = [...pools.values()].filter(
      one => sizeOf(one) === sizeOf({ members: own }) && one.members.every(({ unit }) => unit && units.includes(unit)),
    )
    const isNew = units.some(unit => !homes.has(unit))
    const pooled = product?.rule === undefined && isNew ? same[0] : undefined
    const joined = product?.joined?.map(({ unit }) => unit)
    const name = (units.length > 1 ? withoutNumber(units[0].name) : own[0].name) + (product?.suffix ?? '')
    const hasParts = product?.needs !== undefined && units.length > 1 && hasPods(product.servers)
    const service: JoinedService = {
      ...(pooled ?? {
        name: names.take(name),
        place: units[0].place,
        members: own,
        servers: [],
        dependencies: new Map(),
      }),
      product,
      joined,
      ...(hasParts && { parts: own.map(member => names.take(`${member.name}-pods`)) }),
    }
    if (pooled !== undefined) pools.set(pooled.pool!, service)
    if (product?.rule !== undefined) {
      for (const unit of [...units, ...(joined ?? [])]) members.keepNames(unit)
      for (const { pool } of same.filter(({ name }) => !/replica|read|standby|slave|secondar/i.test(name))) {
        const text = `the balancer of \`${pool!.name}\` is left out; clients follow \`${service.name}\``
        system.omit(pool!.place, text, [pool!.place])
        pools.set(pool!, service)
      }
    }
    for (const unit of units) if (!homes.has(unit)) homes.set(unit, service)
    return service
  })
  for (const service of services)
    for (const unit of service.joined ?? []) if (!homes.has(unit)) homes.set(unit, service)
  for (const service of services) {
    const reached = service.product?.reachedAt
    if (reached !== undefined) for (const unit of unitsOf(service)) homes.set(unit, homes.get(reached.unit)!)
  }
  for (const service of services) linkProduct(system, service, services, homes)
  const proxies = [...Map.groupBy(system.pools, ({ product }) => product)].flatMap(([product, own]) => {
    const behind = new Map(own.map(pool => [pool, pools.get(pool)!]))
    return linkProxy(system, product, behind, { members, homes, names })
  })
  const providers = new Providers(system, names, hasTraces)
  linkCalls(system, members, homes, providers)
  for (const service of pools.values()) shareDependencies(service, homes)
  const all = [...new Set([...services, ...pools.values(), ...proxies, ...providers.all()])]
  const servicesAt = new Map<ImportPlace, JoinedService[]>()
  const ofUnits = all.flatMap(service => allUnitsOf(service).map(unit => [unit, service] as const))
  for (const [{ place }, service] of [...ofUnits, ...pools])
    servicesAt.set(place, [...(servicesAt.get(place) ?? []), service])
  return { members, homes, servicesAt, providers, names, services: all }
}

function serviceOfPool(system: System, pool: ImportedPool, members: MemberLookup, names: NameAllocator): JoinedService {
  const found = members.of(pool)
  const servers = found.map(({ member, server }) => {
    const settings = server.settings.filter(({ key }) => member.size === 1 || !/^(id|address)$/.test(key))
    return entry(member.name, settings, server.place)
  })
  const own = found.map(({ member }) => member)
  const service = {
    name: names.take(pool.name),
    place: pool.place,
    members: own,
    pool,
    servers,
    dependencies: new Map(),
  }
  if (pool.unusedServer === undefined || sizeOf(service) > 1) return service
  // A service on pods can have no other member.
  if (unitsOf(service).some(({ section }) => section !== 'nodes')) {
    system.omit(
      pool.unusedServer,
      'nginx bans the last server after a failure, because this one still counts; here it does not',
    )
    return service
  }
  const unusedNode = members.add(
    `${pool.name}-unused`,
    [],
    'it is `down`, but nginx bans a server only if it has another',
  )
  return { ...service, unusedNode, servers: [...servers, entry(unusedNode, [entry('down', true)], pool.unusedServer)] }
}

/** The clusters of products, and units that replace each other: containers of one image with numbered names, or that name each other as peers. */
function groupsOf(system: System, members: MemberLookup): UnitGroup[] {
  const products = productServicesOf(system, members)
  const taken = new Set(products.flatMap(({ servers, joined = [] }) => [...servers, ...joined].map(({ unit }) => unit)))
  let sets: ImportedUnit[][] = []
  const names = (from: ImportedUnit, to: ImportedUnit): boolean =>
    from.calls.some(({ host, declared }) => !declared && to.hosts.includes(host))
  const belong = (a: ImportedUnit, b: ImportedUnit): boolean =>
    a.section === 'nodes' &&
    b.section === 'nodes' &&
    a.image !== '' &&
    a.image === b.image &&
    (withoutNumber(a.name) === withoutNumber(b.name) || (names(a, b) && names(b, a) && hasClusterSettings(a)))
  for (const unit of system.units.filter(one => !taken.has(one))) {
    const own = sets.filter(set => set.some(other => belong(unit, other)))
    sets = [...sets.filter(set => !own.includes(set)), [...own.flat(), unit]]
  }
  const groups = [
    ...products.map(product => ({ units: product.servers.map(({ unit }) => unit), product })),
    ...sets.map(units => ({ units })),
  ]
  const position = ({ units }: UnitGroup): number => system.units.indexOf(units[0])
  // A service that shares its units comes after the one that callers reach.
  const rank = ({ product }: UnitGroup): number => (product?.suffix ? 1 : 0)
  return groups.sort((a, b) => rank(a) - rank(b) || position(a) - position(b))
}

function linkProduct(system: System, service: JoinedService, services: readonly JoinedService[], homes: Homes): void {
  for (const proxy of service.product?.proxies ?? []) addDependency(system, homes.get(proxy)!, service, proxy)
  for (const server of service.product?.uses ?? []) {
    const used = services.filter(other => other !== service && other.product?.servers.includes(server))
    for (const other of used) addDependency(system, service, other, { place: server.unit.place, declared: 'needed' })
  }
}

/**
 * The container that runs a proxy depends on its pools. If the files have none, the pools depend on one further server,
 * whose service is returned.
 */
function linkProxy(
  system: System,
  product: ImportedPool['product'],
  pools: ReadonlyMap<ImportedPool, JoinedService>,
  { members, homes, names }: Pick<JoinedSystem, 'members' | 'homes' | 'names'>,
): JoinedService[] {
  const behind = new Set([...pools.values()].flatMap(unitsOf))
  const candidates = system.units.filter(
    unit => !behind.has(unit) && `${unit.name} ${unit.image}`.includes(product) && !unit.image.includes('exporter'),
  )
  const proxies = [...new Set(candidates.flatMap(unit => homes.get(unit) ?? []))]
  if (proxies.length > 0) {
    for (const [{ place }, service] of pools) {
      if (proxies.length === 1) addDependency(system, proxies[0], service, { place, declared: 'needed' })
      else system.omit(place, 'failures of the proxy itself are not modelled; several containers may run it', [place])
    }
    return []
  }
  const node = members.add(
    product,
    [figures.serverMtbf, figures.repair],
    'the proxy itself; add `count` if several servers run it',
  )
  const [{ place }] = pools.keys()
  const proxy = {
    name: names.take(product),
    place,
    members: [{ name: node, size: 1 }],
    servers: [],
    dependencies: new Map(),
  }
  for (const { dependencies } of pools.values()) dependencies.set(proxy, entry(proxy.name, 'hard'))
  return [proxy]
}
