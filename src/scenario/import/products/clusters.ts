/** Finds the units that run a known product, and those that form one cluster. */
import type { ImportedContainer, ImportedUnit, System } from '../system.js'
import type { MemberLookup } from '../writing/members.js'
import { cassandra } from './cassandra.js'
import { consul, etcd, zooKeeper } from './coordinators.js'
import { listLossSettings } from './data-loss.js'
import { kafka } from './kafka.js'
import { mongodb, mongos } from './mongodb.js'
import { mysql } from './mysql.js'
import { patroni, postgresql } from './postgresql.js'
import type { Product, ProductCluster, ProductServer, ProductService } from './product.js'
import { elasticsearch, rabbitMq, withQuorum } from './quorums.js'
import { redis } from './redis.js'
import { isBesideServer } from './roles.js'
import { ProductSettings, word } from './settings.js'

/** The first that fits counts: an image of Patroni may run etcd, and one of Kafka ZooKeeper. */
const products: readonly Product[] = [
  ...[etcd, zooKeeper, consul, kafka, redis, patroni, postgresql, mysql, cassandra, mongos, mongodb],
  ...[elasticsearch, rabbitMq, withQuorum('MinIO', 'minio'), withQuorum('CockroachDB', 'cockroach')],
  withQuorum('ClickHouse Keeper', 'clickhouse-keeper'),
]

const clients =
  /\b(kafka-(topics|console|configs)|connect-(distributed|standalone)|(redis|valkey)-cli|psql|pg_dump|mysqldump|mongosh|cqlsh|etcdctl|sleep (inf|\d{4})|tail -f)/
const servers =
  /server|sentinel\b|entrypoint|\/run\b|\b(etcd|postgres -|patroni|mysqld|mariadbd|mongod|mongos|cassandra -)(\s|$)/

/** The image of a server also runs its clients. */
const isClient = ({ command }: ImportedContainer): boolean =>
  clients.test(command?.text ?? '') && !servers.test(command!.text.replace(/--\S+/g, ''))

/** Null if the unit runs no server of a known product. */
export function productOf(unit: ImportedUnit): Omit<ProductServer, 'name' | 'replicas'> | null {
  // Further containers are sidecars, such as an agent or a cache.
  const container = unit.containers.find(one => !isBesideServer(one))
  if (container === undefined || isClient(container)) return null
  const settings = new ProductSettings(unit.containers.filter(one => !isBesideServer(one)))
  const own = new ProductSettings([container], false)
  const product = products.find(one => one.runs(container, one === consul ? settings : own, unit))
  return product === undefined ? null : { product, unit, container, own, settings }
}

function serverOf(unit: ImportedUnit, members: MemberLookup): ProductServer[] {
  const found = productOf(unit)
  if (found === null) return []
  const { name, size } = members.groups.get(unit)!
  const replicas = size === 1 ? [name] : Array.from({ length: size }, (_, i) => `${name}-${i + 1}`)
  return [{ ...found, name, replicas }]
}

const ROLE =
  /(?<![a-z])(master|primary|leader|source|replicas?|slaves?|secondary|standby|follower|read|sentinels?|arbiter|controllers?|brokers?|nodes?|servers?|seeds?|[a-e]$)(?![a-z])/g

/** `redis` for `redis-master` and `redis-replica-2`. */
const stemOf = ({ unit }: ProductServer): string =>
  unit.name.toLowerCase().replace(/\d+$/, '').replace(ROLE, '').replace(/[-_.]/g, '')

function unitsNamedBy({ unit, product, settings }: ProductServer, members: MemberLookup): (ImportedUnit | undefined)[] {
  const peer = product.peer === undefined ? undefined : settings.find(product.peer, word)?.value
  const hosts = [...unit.calls.map(({ host }) => host), ...(peer === undefined ? [] : [peer])]
  return hosts.flatMap(host => members.at(host, unit.namespace)).map(member => member.unit)
}

export function productServicesOf(system: System, members: MemberLookup): ProductService[] {
  const all = system.units.flatMap(unit => serverOf(unit, members))
  const called = new Map(all.map(one => [one, unitsNamedBy(one, members)]))
  const calls = (from: ProductServer, to: ProductServer): boolean => called.get(from)!.includes(to.unit)
  const names = new Map(
    all.map(one => [one, one.product.clusterName && one.settings.find(one.product.clusterName, word)?.value]),
  )
  const belong = (a: ProductServer, b: ProductServer): boolean => {
    const one = names.get(a)
    const other = names.get(b)
    if (a.product !== b.product || a.unit.namespace !== b.unit.namespace) return false
    if (one && other && one !== other) return false
    const isNamedAlike = Boolean(one) && one === other && /^(Kafka|Patroni|Elasticsearch)$/.test(a.product.name)
    const haveOneStem = stemOf(a) === stemOf(b) || /^(redis|valkey)$/.test(stemOf(a) + stemOf(b))
    return isNamedAlike || haveOneStem || calls(a, b) || calls(b, a)
  }
  let clusters: ProductServer[][] = []
  for (const server of all) {
    const own = clusters.filter(cluster => cluster.some(other => belong(server, other))).flat()
    clusters = [
      ...clusters.filter(([first]) => !own.includes(first)),
      all.filter(one => one === server || own.includes(one)),
    ]
  }
  return clusters.flatMap(cluster => {
    const isCalled = (other: ProductServer[]): boolean => cluster.some(from => other.some(to => calls(from, to)))
    const found: ProductCluster = {
      servers: cluster,
      settings: new ProductSettings(cluster.flatMap(({ unit }) => unit.containers.filter(one => !isBesideServer(one)))),
      others: [...clusters.filter(isCalled), ...clusters.filter(other => !isCalled(other))],
      system,
      addNodes: (name, settings, note) => members.add(name, settings, note),
    }
    const units = cluster.map(({ unit }) => unit)
    const services = system.concerning(units, () => cluster[0].product.servicesOf(found))
    system.concerning(units, () => listLossSettings(found, services))
    return services
  })
}
