import { readdirSync, readFileSync } from 'node:fs'
import { ksTwoSample } from '../../../support/ks.js'
import { downtimes, median, type Setup } from './presets.js'

type Settings = { readonly [name: string]: number }

export interface Recording {
  readonly name: string
  readonly product: string
  readonly versions: unknown
  readonly fault: string
  readonly settings: Settings
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (number | null)[])[]
}

export function recordings(folder = new URL('../../../real/recordings/failover/', import.meta.url)): Recording[] {
  const files = readdirSync(folder).filter(file => file.endsWith('.json'))
  return files
    .sort()
    .map(file => ({ ...JSON.parse(readFileSync(new URL(file, folder), 'utf8')), name: file.slice(0, -5) }))
}

export const diskStalls = (): Recording[] =>
  recordings(new URL('../../../real/recordings/disk-stalls/', import.meta.url))

/** The recorded cluster of each product: the number of its nodes, and its settings. */
const clusters: { readonly [product: string]: (s: Settings) => readonly [number, string] } = {
  'redis-sentinel': s => [
    3,
    `sentinels: ${s['sentinels'] === 5 ? '[aux, more]' : 'aux'}, quorum: ${s['quorum']}, down-after: ${s['down-after-milliseconds']}ms, failover-timeout: ${s['failover-timeout']}ms`,
  ],
  'redis-cluster': s => [
    2,
    `other-masters: [aux-1, aux-2], other-replicas: more, cluster-node-timeout: ${s['cluster-node-timeout']}ms`,
  ],
  patroni: s => [
    3,
    `store: aux-1, ttl: ${s['ttl']}s, loop_wait: ${s['loop_wait']}s, retry_timeout: ${s['retry_timeout']}s, primary_start_timeout: ${s['primary_start_timeout'] ?? 300}s${s['synchronous_mode'] ? ', synchronous_mode: true' : ''}`,
  ],
  keepalived: s => [
    2,
    `advert_int: ${s['advert_int']}s, version: ${s['version']}, priority: { db-1: ${s['master_priority']}, db-2: ${s['backup_priority']} }`,
  ],
  etcd: s => [
    s['members'],
    `heartbeat-interval: ${s['heartbeat-interval']}ms, election-timeout: ${s['election-timeout']}ms, release: ${s['pre-vote'] ? 3.5 : 3.4}`,
  ],
  consul: s => [s['members'], `release: 1.7.3, raft_multiplier: ${s['raft_multiplier']}`],
  'consul-lock': s => [
    s['contenders'],
    `release: 1.7.3, store: ${s['servers'] === 1 ? 'aux-1' : 'aux'}, ttl: ${s['ttl']}s, lock-delay: ${s['lock-delay']}s`,
  ],
  mongodb: s => [
    3,
    `electionTimeoutMillis: ${s['electionTimeoutMillis']}ms, heartbeatIntervalMillis: ${s['heartbeatIntervalMillis']}ms, heartbeatTimeoutSecs: ${s['heartbeatTimeoutSecs']}s`,
  ],
  zookeeper: s => [3, `tickTime: ${s['tickTime']}ms, initLimit: ${s['initLimit']}, syncLimit: ${s['syncLimit']}`],
}

export function setupOf({ product, settings, fault }: Recording): Setup {
  const [count, keys] = clusters[product](settings)
  // Patroni restarts PostgreSQL in its next loop.
  if (fault.startsWith('standby-')) return standbySetupOf(`{ ${product}: { ${keys} } }`, fault)
  const strike =
    fault === 'postgres' ? `kill-leader: s, for: 0s..${settings['loop_wait']}s` : `${fault}-leader: s, for: 1h`
  return { protocol: `{ ${product}: { ${keys} } }`, count, horizon: '61s', faults: [`at: 1s, ${strike}`] }
}

/** The others start late, so that db-1 is the primary and db-2 its synchronous standby. */
const standbySetupOf = (protocol: string, fault: string): Setup => ({
  ...{ protocol, horizon: '3m', cause: 'f1' },
  faults: [
    'at: 0s, for: 45s, kill-process: [db-2, db-3]',
    `at: 90s, for: 1h, ${fault.slice('standby-'.length)}-process: db-2`,
  ],
})

/** The level of the Kolmogorov–Smirnov test. With 50 recordings, a true model fails one with a chance of 5 %. */
const LEVEL = 0.001

export const columnOf = ({ rows, columns }: Recording, name: string): number[] =>
  rows.map(row => row[columns.indexOf(name)] ?? Infinity)

/** The recording client of each product against a healthy cluster. */
export const clients = (): Recording[] =>
  recordings(new URL('../../../real/recordings/failover-client/', import.meta.url))

/** When the client would have its answers. From the fault on it pauses until the outage is over, and then it writes. */
function seenBy(client: Recording, outages: readonly number[]): number[] {
  const [pauses, writes] = [columnOf(client, 'pause'), columnOf(client, 'write')]
  return outages.map((outage, trial) => {
    let time = 0
    for (let row = trial; time < outage; row++) time += pauses[row % pauses.length]
    return Math.round(time + writes[trial % writes.length])
  })
}

/** Recordings with the same settings and fault share their trials. */
const simulations = new Map<string, number[]>()

/** Compares the times until the first write, in milliseconds. */
export function compared(recording: Recording, trials: number) {
  const real = columnOf(recording, 'write')
  const setup = setupOf(recording)
  const key = JSON.stringify([setup, trials])
  const outages = simulations.get(key) ?? downtimes(setup, trials)
  simulations.set(key, outages)
  const simulated = seenBy(clients().find(({ product }) => product === recording.product)!, outages)
  return {
    takes: real.length,
    real: median(real),
    outage: median(outages),
    simulated: median(simulated),
    ...ksTwoSample(real, simulated, LEVEL),
  }
}
