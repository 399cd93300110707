/** Services of every shape, and what they depend on. */
import { addNodes, membersOf } from './machines.js'
import { addPods } from './pods.js'
import { protocolsOf, standbyKeys } from './protocols.js'

/** These presets resolve to a standby or to k of n, so a year of them is cheap. */
const STORES = ['kafka', 'mysql', 'cassandra']
const PRESETS_WITH_LAG = [...STORES, 'redis-sentinel', 'patroni', 'mongodb']
const PRESETS = [...PRESETS_WITH_LAG, 'redis-cluster', 'etcd', 'zookeeper', 'consul', 'keepalived']

function addHosts(system, service: string, count: number, keepsData: boolean) {
  // Formulas refuse a whole file with Kubernetes, so it is rare at their scale.
  const shareOnPods = system.scale === 'weeks' ? 0.06 : 0.25
  return (system.aim === 'pods' && service === 'shop') || system.dice.chance(shareOnPods)
    ? addPods(system, `${service}pod`, count, { keepsData })
    : addNodes(system, `${service}box`, count, { keepsData })
}

const lagKeys = ({ dice }) => ({ lag: dice.pick('5ms', '100ms', '1s'), writes: '5/s' })

function replication(system) {
  const { dice, time } = system
  const { maybe, pick } = dice
  const fallBack = { 'fall-back': '10s', ...maybe(0.3, { 'min-acks': 2 }) }
  const synchronous = { acks: pick(2, 'majority'), ...maybe(0.5, fallBack), ...maybe(0.2, { awaits: 'first' }) }
  return { ...lagKeys(system), ...pick({}, synchronous, synchronous, { every: time.repair() }) }
}

function pool(system, name: string) {
  const count = system.dice.pick(1, 2, 3, 4)
  const needs = system.dice.pick('any', 'majority', 'all', Math.max(1, count - 1))
  return { on: addHosts(system, name, count, false), needs }
}

function standby(system, name: string) {
  const { dice } = system
  const on = addHosts(system, name, dice.pick(2, 2, 3), true)
  return { on, standby: standbyKeys(system), ...dice.maybe(0.4, { replication: replication(system) }) }
}

function protocol(system, name: string) {
  const { dice, scale } = system
  const on = addHosts(system, name, 3, true)
  const protocols = protocolsOf(system, name, membersOf(system, on))
  const kinds =
    scale === 'weeks' && dice.chance(0.6) ? STORES : system.aim === 'presets' ? PRESETS : Object.keys(protocols)
  const isOnPods = on in system.podSets
  const kind = dice.pick(...kinds.filter(kind => !(isOnPods && kind === 'cassandra')))
  const settings = protocols[kind]()
  return {
    on,
    protocol: { [kind]: settings },
    ...(settings.members && kind === 'raft' && !isOnPods && { replacement: {} }),
    ...(PRESETS_WITH_LAG.includes(kind) && dice.maybe(0.5, { replication: lagKeys(system) })),
  }
}

function leaderless(system, name: string) {
  const { dice, time } = system
  const { maybe, pick } = dice
  const reads = { ...maybe(0.5, { 'read-from': 'majority' }), ...maybe(0.4, { hints: time.repair(2) }) }
  const on = addNodes(system, `${name}box`, 3, { keepsData: true })
  return { on, replication: { ...lagKeys(system), acks: pick(1, 'majority', 'all'), ...reads } }
}

function sharded(system, name: string) {
  const { dice, file, domains, spread } = system
  const { maybe, pick } = dice
  const on = addNodes(system, `${name}box`, 6, { keepsData: true })
  // The language has unreadable sectors only for whole copies.
  delete file.nodes[on].unreadable
  const canSpread = domains.length === 3 && file.nodes[on].spread
  return {
    on,
    shards: pick(4, 16),
    replicas: pick(2, 3),
    needs: pick('any', 'majority'),
    ...maybe(0.15, { 'rebuild-from': 1 }),
    ...pick({}, { placement: 'fixed' }, canSpread && { spread }),
  }
}

const provider = ({ dice, time, scale }) => ({
  availability: scale === 'weeks' ? dice.pick('99.9%', '99.99%') : '98%',
  mttr: time.repairTime(),
})

function composite(system, name: string) {
  const { dice, file } = system
  const shape = dice.pick(pool, pool, standby, protocol, sharded, provider)
  const of = [`${name}east`, `${name}west`]
  for (const member of of) file.services[member] = shape(system, member)
  if (dice.chance(0.4)) return { of, needs: dice.pick('any', 'any', 'all') }
  return {
    of,
    standby: standbyKeys(system, { isOfNodes: false }),
    ...dice.maybe(0.2, { replication: replication(system) }),
  }
}

const SHAPES = {
  weeks: [pool, standby, standby, standby, protocol, protocol, composite, composite, leaderless, sharded, provider],
  hours: [protocol, protocol, protocol, protocol, protocol, standby, composite],
  minutes: [pool, standby, protocol, protocol, protocol, composite, leaderless, sharded, provider],
}

/** One or two stores, and often a shop in front of them. */
export function addServices(system) {
  const { dice, scale, file } = system
  const { chance, pick } = dice
  system.stores = chance(0.2) ? ['db', 'mq'] : ['db']
  file.services = {}
  // Behind pods, a plain store leaves the events to the requests.
  const shapes = { presets: [protocol], pods: [pool, pool, standby, provider] }[system.aim] ?? SHAPES[scale]
  for (const name of system.stores) file.services[name] = pick(...shapes)(system, name)
  if (scale !== 'minutes' && chance(0.55)) return
  const dependency = service => pick(service, service, { service, soft: true }, { service, share: '30%' })
  file.services.shop = { ...pool(system, 'shop'), 'depends-on': system.stores.map(dependency) }
}

/** Only a service that can be erased may have a backup, so this follows the faults. */
export function addBackups({ dice, time, file }) {
  for (const service of Object.values(file.services)) {
    const erasure = Object.values(file.faults ?? {}).find(fault => service.on && fault.erase === service.on)
    const isErased = erasure !== undefined || file.nodes?.[service.on]?.effect === 'erase'
    if (!isErased || !dice.chance(0.6)) continue
    const writes = !service.replication && !service.protocol && dice.maybe(0.5, { writes: '5/s' })
    service.backup = { every: time.repair(6), restore: time.repair(), ...writes }
    if (erasure && !erasure.hits && dice.chance(0.5)) erasure.noticed = time.repair()
  }
}

export const protocolOf = service => Object.keys(service.protocol ?? {})[0]

export const hasLeader = service =>
  'standby' in service || ('protocol' in service && !['cassandra', 'single-paxos'].includes(protocolOf(service)))

export const keepsLog = service =>
  ['raft', 'multi-paxos', 'zab', 'vsr', 'etcd', 'zookeeper', 'consul'].includes(protocolOf(service))
