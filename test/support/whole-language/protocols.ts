/** The settings of protocols and presets that name nodes or depend on each other. `settings.ts` draws the others. */
import { addNodes, crewKey } from './machines.js'

export const detectorKeys = ({ maybe, pick }) =>
  pick({ timeout: '10s' }, { timeout: '30s' }, { missed: 3, ...maybe(0.3, { grace: '500ms' }) }, { phi: {} })

/** Nearly all of these keys lengthen the absence of a member or the time without a primary. */
export function standbyKeys(system, { isOfNodes = true } = {}) {
  const { dice, time } = system
  const { maybe, pick } = dice
  const failback = { failback: true, elect: 'order', ...(isOfNodes && maybe(0.5, { 'hand-over': '5s' })) }
  return {
    promotion: time.wait(),
    ...(isOfNodes && maybe(0.5, { detector: detectorKeys(dice) })),
    ...(!isOfNodes && { detector: { timeout: pick('5s', '30s') } }),
    ...maybe(0.45, { resync: pick(time.wait(), time.repair(), time.repair()) }),
    ...maybe(0.3, { stale: pick('refuse', 'refuse', 'any') }),
    ...pick({ failback: false }, failback, { failback: false, elect: pick('newest', 'oldest', 'random') }),
    ...maybe(0.1, { dormancy: pick('cold', '30%') }),
    ...maybe(0.3, { manual: time.repair(), ...maybe(0.5, { fails: '20%' }), ...crewKey(system, 0.7) }),
  }
}

/** For each protocol, a function that returns its settings. `members` are the names of its three members. */
export function protocolsOf(system, service: string, members: string[]) {
  const { dice } = system
  const { chance, maybe, pick } = dice
  const [first, second, last] = members
  const further = (key: string, count: number) => ({
    [key]: addNodes(system, `${service}${key.replace('-', '')}`, count),
  })
  const lock = () => ({
    ...(chance(0.7) && further('store', 3)),
    ...(chance(0.15) ? further('resource', 1) : { fencing: false }),
  })
  const voters = () => maybe(0.15, { members: [first, second] })
  const preferred = () => maybe(0.15, { prefer: first })
  const weights = { [first]: 2, [second]: 1, [last]: 1 }
  const quorums = () =>
    maybe(0.4, { quorums: pick({ elect: 3, commit: 1 }, { grid: '1x3' }, { witnesses: last }, { weights }) })
  // The default heartbeats would take all the events that a scenario may have.
  const slow = { heartbeat: '250ms' }
  const timeout = '1s..2s'
  const semiSync = (primary: string, replica: string) => ({
    [`rpl_semi_sync_${primary}_enabled`]: true,
    ...maybe(0.5, { [`rpl_semi_sync_${primary}_timeout`]: '1m' }),
    ...maybe(0.5, { [`rpl_semi_sync_${primary}_wait_for_${replica}_count`]: pick(1, 2) }),
  })
  function controllers() {
    system.file.services[`${service}quorum`] = { on: addNodes(system, `${service}voter`, 3), needs: 'majority' }
    return { controllers: `${service}quorum` }
  }
  const level = () => pick('ONE', 'QUORUM', 'ALL')
  return {
    raft: () => ({
      ...slow,
      'election-timeout': timeout,
      ...preferred(),
      ...pick({}, { members: [first, second] }, { learners: last }),
    }),
    'multi-paxos': () => ({ ...slow, 'election-timeout': timeout, ...pick(voters(), quorums()) }),
    zab: () => pick({}, {}, { observers: last }, { weights }),
    vsr: () => ({ ...slow, 'view-timeout': timeout, ...voters(), ...maybe(0.7, { keeps: 'disk' }) }),
    paxos: () => ({ heartbeat: '1s', detector: detectorKeys(dice) }),
    'single-paxos': quorums,
    etcd: () => ({ ...voters(), ...preferred() }),
    zookeeper: () => maybe(0.2, { observers: last }),
    consul: voters,
    mongodb: () => ({ ...(chance(0.2) && further('arbiters', 1)), w: pick(1, 2, 'majority') }),
    'redis-sentinel': () => ({ ...further('sentinels', 3), ...maybe(0.2, { 'replica-priority': { [last]: 0 } }) }),
    'redis-cluster': () => ({ ...further('other-masters', 2), ...(chance(0.3) && further('other-replicas', 2)) }),
    patroni: lock,
    keepalived: () => ({ advert_int: pick('1s', '2s'), ...maybe(0.3, { priority: { [last]: 200 } }) }),
    'etcd-lock': lock,
    'consul-lock': lock,
    'kubernetes-lease': lock,
    kafka: () => ({ ...maybe(0.5, { 'min.insync.replicas': 2 }), ...(chance(0.15) && controllers()) }),
    mysql: () => ({ ...standbyKeys(system), ...pick({}, semiSync('source', 'replica'), semiSync('master', 'slave')) }),
    cassandra: () => ({
      replication_factor: 3,
      ...pick({ consistency: level() }, { write_consistency: level(), read_consistency: level() }),
    }),
  }
}
