import { kafkaReleases } from '../../index.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import { zooKeeper } from './coordinators.js'
import {
  hasImage,
  LARGEST_GROUP,
  type Product,
  type ProductCluster,
  type ProductServer,
  type ProductService,
  protocolOf,
  releaseOf,
  replicasOf,
} from './product.js'
import { imageOf } from './roles.js'
import { flag, milliseconds, positive } from './settings.js'

const USUAL_REPLICAS = 3

const hasRole = ({ own, settings }: ProductServer, role: string): boolean =>
  (own.has(/process[._]roles/i) ? own : settings).has(new RegExp(String.raw`process[._]roles\W+(\w+\W+)?${role}`, 'i'))

const isController = (server: ProductServer): boolean => hasRole(server, 'controller')

const isBroker = (server: ProductServer): boolean => hasRole(server, 'broker') || !isController(server)

export const kafka: Product = {
  name: 'Kafka',
  runs: (container, settings) =>
    hasImage(container, 'kafka|kafka-native|cp-server|confluent-local') ||
    settings.has(/^KAFKA_(CFG_)?(PROCESS_ROLES|ADVERTISED_LISTENERS)=/),
  clusterName: 'cluster id|kraft cluster id',
  servicesOf(cluster) {
    const { servers, settings, others } = cluster
    // Where nothing names the controllers, the brokers are taken to have both roles.
    const isStated =
      settings.has(/process[._]roles|zookeeper/i) || others.some(([{ product }]) => product === zooKeeper)
    const brokers = servers.filter(isBroker)
    const controllers = isStated ? servers.filter(isController) : servers
    const isShared = controllers.some(isBroker)
    const quorum = { servers: controllers, note: 'the controllers of Kafka', needs: entry('needs', 'majority') }
    if (brokers.length === 0) return [quorum]
    const service = brokersOf(cluster, brokers, controllers.length > 0)
    if (controllers.length === 0 || replicasOf(cluster.servers).length === 1) return [service]
    // Leaders serve while a separate quorum is down. A model without failovers cannot say for how long, so it needs it.
    const elects = !isShared && service.rule !== undefined
    return [
      { ...service, ...(elects ? { controllers, joined: controllers } : { uses: controllers }) },
      { ...quorum, suffix: isShared ? '-quorum' : '' },
    ]
  },
}

function brokersOf(cluster: ProductCluster, servers: readonly ProductServer[], isKraft: boolean): ProductService {
  const { settings } = cluster
  const { length } = replicasOf(servers)
  if (length === 1) return { servers, note: 'Kafka' }
  const factor = settings.find('default replication factor', positive)
  const copies = Math.min(length, factor?.value ?? USUAL_REPLICAS)
  const floor = settings.find('min insync replicas', positive)
  const least = Math.min(copies, floor?.value ?? 1)
  if (copies < length || length > LARGEST_GROUP) {
    // With many partitions, any set of brokers shares one.
    const why = `each partition needs ${least} of ${copies} replicas; failovers are left out`
    return { servers, note: 'Kafka', needs: guess('needs', length - copies + least, why, factor?.place) }
  }
  const isZooKeeper = !isKraft && settings.has(/zookeeper[._]connect/i)
  const session = settings.take(
    'broker.session.timeout.ms',
    `${isZooKeeper ? 'zookeeper' : 'broker'} session timeout ms`,
    milliseconds,
  )
  const keys: OutputEntry[] = [
    ...releaseOf(cluster, servers[0], kafkaReleases, ...kafkaReleaseOf(servers[0])),
    guess('acks', 'all', `of the producers, for a topic with ${copies} replicas`),
    ...(floor === undefined ? [] : [entry('min.insync.replicas', least, floor.place)]),
    ...settings.take('replica.lag.time.max.ms', 'replica lag time max ms', milliseconds),
    ...settings.take('unclean.leader.election.enable', 'unclean leader election enable', flag),
    ...session,
    ...(isZooKeeper && session.length === 0
      ? [entry('broker.session.timeout.ms', '18s', undefined, 'default of the session with ZooKeeper')]
      : []),
    ...settings.take('broker.heartbeat.interval.ms', 'broker heartbeat interval ms', milliseconds),
  ]
  return { servers, note: 'a partition of Kafka', rule: [protocolOf('kafka', keys)] }
}

/** The release of Kafka in an image whose tag begins with another number. */
function kafkaReleaseOf({ container }: ProductServer): [string] | [] {
  const { name, tag } = imageOf(container)
  // The tag of Strimzi begins with its own release, and others begin with that of Scala.
  const later = /(?:kafka-|^2\.1[1-3]-)(\d+\.\d+\.\d+)/.exec(tag)
  if (later !== null) return [later[1]]
  const confluent = /^(cp|confluent)-/.test(name) ? /^(\d+)\.(\d+)/.exec(tag) : null
  if (confluent === null) return []
  const [major, minor] = confluent.slice(1).map(Number)
  return [major === 6 ? `2.${minor + 6}` : major === 5 ? `2.${minor}` : `${Math.max(0, major - 4)}.${minor}`]
}
