/** The releases of the products whose presets are not protocols. */
import { type Releases, releaseSetting } from '../../algorithms/protocols/index.js'
import { type KeyField, maybe } from '../shape/object.js'
import { releaseShape } from './release.js'

export function releaseKey(releases: Releases): KeyField<string | null> {
  const { about, misspellings } = releaseSetting(releases)
  return maybe(releaseShape(releases), about, { misspellings })
}

export const kubernetesReleases: Releases = {
  product: 'Kubernetes',
  oldest: '1.20',
  newest: '1.34',
  changes: [{ since: '1.32', before: { 'node-monitor-grace-period': '40s' } }],
}

/** Before KRaft was ready for production, the session is that of ZooKeeper, whose client pings after a third of it. */
export const kafkaReleases: Releases = {
  product: 'Kafka',
  oldest: '2.0',
  newest: '4.1',
  changes: [
    {
      since: '2.5',
      before: {
        'replica.lag.time.max.ms': '10s',
        'broker.session.timeout.ms': '6s',
        'broker.heartbeat.interval.ms': '2s',
      },
    },
    { since: '3.0', before: { acks: 1 } },
    { since: '3.3', before: { 'broker.session.timeout.ms': '18s', 'broker.heartbeat.interval.ms': '6s' } },
    {
      since: '4.1',
      after: { 'eligible.leader.replicas.version': 1 },
      matters: values => (values['min.insync.replicas'] as number) > 1,
    },
  ],
}

/** Releases from 10 on are those of MariaDB, until MySQL goes on with 26. */
export const mysqlReleases: Releases = { product: 'MySQL or MariaDB', oldest: '5.7', newest: '10.11', changes: [] }

export const cassandraReleases: Releases = { product: 'Cassandra', oldest: '3.0', newest: '5.0', changes: [] }
