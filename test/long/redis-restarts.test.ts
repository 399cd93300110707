import { beforeAll, describe, expect } from 'vitest'
import { columnOf, type Recording, recordings } from '../algorithms/protocols/support/preset-recordings.js'
import { downtimes, median, type Setup } from '../algorithms/protocols/support/presets.js'
import { itHolds } from './support/known-miss.js'

/** Of the median. */
const TOLERANCE = 0.05

const knownMisses = {
  'redis-sentinel-restarts.reboot.primary': {
    reason: 'the preset is 6% slower, about the uncertainty of the recorded median; no cause is known',
    error: 0.064,
  },
}

const restart = (nodes: string, time = 100) => `at: 1s, kill-process: [${nodes}], for: ${time}ms`
const HOUR = 3_600_000

function setupOf({ product, fault, settings: s }: Recording): Setup {
  const isCluster = product.includes('cluster')
  const faults = {
    primary: [restart('db-1')],
    replicas: [restart('db-1', HOUR), restart('db-2, db-3')],
    shard: [restart('db-1', s['away']), restart('db-2')],
    'other-primary': [restart('aux-1', HOUR)],
    'other-shard': [restart('aux-1, more-1', s['away'])],
  }[fault]
  const keys = isCluster
    ? `redis-cluster: { other-masters: [aux-1, aux-2], other-replicas: more, cluster-node-timeout: ${s['cluster-node-timeout']}ms`
    : `redis-sentinel: { sentinels: aux, down-after: ${s['down-after-milliseconds']}ms, failover-timeout: ${s['failover-timeout']}ms, master-reboot-down-after-period: ${s['master-reboot-down-after-period']}ms`
  return { protocol: `{ ${keys}, load: ${s['load']}ms } }`, count: isCluster ? 2 : 3, horizon: '30s', faults }
}

describe.each(recordings(new URL('../real/recordings/redis-restarts/', import.meta.url)))('$name', recording => {
  let error: number

  beforeAll(() => {
    const refused = columnOf(recording, 'refused')
    const real = median(columnOf(recording, 'write').map((write, i) => write - refused[i]))
    error = Math.abs(median(downtimes(setupOf(recording), Math.min(150, 2 * refused.length))) / real - 1)
  })

  const miss = knownMisses[recording.name]
  itHolds(
    'has the median time from the first refused write to the next accepted one',
    miss && { ...miss, floor: () => expect(error).toBeLessThanOrEqual(miss.error) },
    () => expect(error).toBeLessThanOrEqual(TOLERANCE),
  )
})
