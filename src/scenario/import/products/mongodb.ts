import { isSince, mongodbReleases } from '../../../algorithms/protocols/index.js'
import { moreThanHalf } from '../../../algorithms/quorum/index.js'
import { entry, guess, listOf } from '../entry.js'
import { count } from '../values.js'
import {
  hasImage,
  type Product,
  type ProductServer,
  protocolOf,
  releaseIn,
  releaseOf,
  replicasOf,
  separately,
  startsProgram,
} from './product.js'
import { milliseconds, wholeSeconds, word } from './settings.js'

const IMAGES = 'mongo|mongodb|mongodb-sharded|mongodb-(community|enterprise)-server|percona-server-mongodb'
const MOST_VOTERS = 7

export const mongos: Product = {
  name: 'mongos',
  runs: (container, settings) =>
    startsProgram(container, 'mongos') ||
    (hasImage(container, IMAGES) && settings.has(/^MONGODB_SHARDING_MODE=mongos|\bmongos +--/)),
  servicesOf({ servers, others }) {
    const uses = others.flat().filter(({ product, own }) => product === mongodb && own.has(/shardsvr|configsvr/))
    return [{ servers, note: 'routers of MongoDB', needs: guess('needs', 'any'), uses }]
  },
}

const isArbiter = ({ own, unit }: ProductServer): boolean =>
  /arbiter/.test(unit.name) || own.find('replica set mode', word)?.value === 'arbiter'

export const mongodb: Product = {
  name: 'MongoDB',
  runs: container => hasImage(container, IMAGES) || startsProgram(container, 'mongod'),
  clusterName: 'repl set|repl set name|replica set name',
  servicesOf(cluster) {
    const { servers: all, settings } = cluster
    const servers = all.filter(one => !isArbiter(one))
    const arbiters = all.filter(isArbiter)
    const isSet = settings.has(/repl_?set|replica_set/i) || all.some(({ unit }) => unit.section === 'stateful-sets')
    if (!isSet || servers.length === 0) return separately(all, 'MongoDB')
    const note = 'a replica set of MongoDB'
    const members = replicasOf(all).length
    const holders = replicasOf(servers).length
    if (members === 1) return [{ servers, note }]
    if (members > MOST_VOTERS || holders === 1)
      return [{ servers: all, note, needs: guess('needs', 'majority', 'of the members that vote') }]
    // The server's default. Clients often ask for another one.
    const isOld = !isSince(releaseIn(servers[0].container) ?? mongodbReleases.newest, '5.0')
    const concern = isOld || (holders < members && holders <= moreThanHalf(members)) ? 1 : 'majority'
    const keys = [
      ...releaseOf(cluster, servers[0], mongodbReleases),
      guess('w', concern, 'the write concern of the clients'),
      ...(arbiters.length === 0 ? [] : [entry('arbiters', listOf(arbiters.map(({ name }) => name)))]),
      ...settings.take('electionTimeoutMillis', 'election timeout millis', milliseconds),
      ...settings.take('heartbeatIntervalMillis', 'heartbeat interval millis', milliseconds),
      ...settings.take('heartbeatTimeoutSecs', 'heartbeat timeout secs', wholeSeconds),
      ...settings.take('catchUpTimeoutMillis', 'catch up timeout millis', { ...milliseconds, parse: count.parse }),
    ]
    return [{ servers, joined: arbiters, note, rule: [protocolOf('mongodb', keys)] }]
  },
}
