/** Warnings about the presets of data stores. `replication-warnings.ts` has those that a block gets too. */
import { say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import type { Scenario, Service } from '../scenario.js'
import { writeRateOf } from '../services/replication.js'
import type { Warn } from './warn.js'

export function warnOfStores(root: Root, { services }: Scenario, warn: Warn): void {
  for (const [s, { value }] of root.services.entries()) {
    warnOfWriteSize(value.protocol, services[s], warn)
    if (value.store === null) continue
    const { idle } = value.store.value
    for (const { value: unused, place } of idle) {
      warn('S389', place, say`${unused.key} changes nothing without ${unused.needs}`, [
        say`write ${unused.needs}, or remove it`,
      ])
    }
  }
}

function warnOfWriteSize(protocol: ServiceEntry['value']['protocol'], { id, replication }: Service, warn: Warn): void {
  if (protocol?.value.kind !== 'patroni' || replication?.maxLag === undefined) return
  const { 'write-size': size, maximum_lag_on_failover: limit } = protocol.value.settings
  if (size !== null || (limit === null && writeRateOf(replication) === 0)) return
  const rule = limit
    ? words('this limit counts bytes')
    : words('by default, Patroni promotes no replica that lacks over 1MiB')
  // PostgreSQL logs a whole page of 8 KiB at its first change after a checkpoint.
  const lines = [{ path: ['services', id, 'protocol', 'patroni', 'write-size'], value: '8KiB' }]
  const help = [say`${rule}; give ${'write-size'}, and a rate of writes`]
  const doubt = writeRateOf(replication) > 0 ? ({ services: [id], lines, isTried: true } as const) : undefined
  warn('S390', (limit ?? protocol).place, say`a write is assumed to have ${'1KiB'} of WAL`, help, doubt)
}
