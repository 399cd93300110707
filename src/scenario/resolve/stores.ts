/** What the presets of data stores ask of the nodes of their service, in the products' words. */
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import type { ServiceEntry } from '../language/services.js'
import type { StoreBody } from '../language/store-body.js'
import type { Scenario } from '../scenario.js'
import { writeRateOf } from '../services/replication.js'
import { replicationOf } from '../services/service-shape.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'

/** Cassandra's default of `num_tokens`. Each token ends one range. */
const TOKENS = 16

/**
 * Reports what a preset cannot do with so many nodes. It comes before the checks of the keys that the preset stands
 * for, whose reports of the same code and place are then dropped.
 */
export function checkStoreSize({ name, namePlace, value }: ServiceEntry, nodes: number, reading: Reading): void {
  if (value.store === null || nodes === 0) return
  const { standby, replicas, keys, names, rules } = value.store.value
  const refuse = (code: string, { place }: Located<unknown>, message: Phrase, help: Phrase): void =>
    report(reading, code, place, message, { help: [help] })
  if (standby !== null && value.shards !== null) {
    const piece = rules.preset === 'kafka' ? 'partition' : 'shard'
    const needs = `needs: ${keys['min-acks']?.value ?? 1}`
    const message = say`the preset ${rules.preset!} models one ${words(piece)}, so ${name} cannot have ${'shards'}`
    return report(reading, 'S234', value.shards.place, message, {
      help: [
        say`for failovers and lost writes, remove ${'shards'}, and name the nodes of one ${words(piece)} with ${'on'}`,
        say`for all ${words(piece)}s without their failovers, write ${needs} in place of the ${'protocol'}`,
      ],
    })
  }
  if (standby !== null && nodes < 2) {
    const message = say`the preset ${rules.preset!} needs at least two nodes, and ${name} has one`
    return refuse('S205', { value: name, place: namePlace }, message, words('raise `count`, or remove the `protocol`'))
  }
  if (replicas !== undefined && replicas.value > nodes) {
    const message = say`${'replication_factor'} is ${replicas.value}, but ${name} has ${words(`${nodes} ${nodes === 1 ? 'node' : 'nodes'}`)}`
    return refuse(value.shards === null ? 'S177' : 'S231', replicas, message, words('lower it, or raise `count`'))
  }
  if (replicas !== undefined && replicas.value < nodes && value.shards === null) {
    const message = say`${replicas.value} of the ${nodes} nodes of ${name} hold each row, so it needs ${'shards'}`
    const help = say`write ${`shards: ${TOKENS * nodes}`} beside ${'protocol'}: ${TOKENS} token ranges for each node`
    return refuse('S177', replicas, message, help)
  }
  const copies = value.shards === null ? nodes : (value.replicas?.value ?? 1)
  for (const key of ['acks', 'min-acks', 'read-from'] as const) {
    const written = keys[key]
    if (typeof written?.value !== 'number' || written.value <= copies) continue
    const message = say`${names[key]!} asks for ${written.value} copies in all, but ${name} has ${copies}`
    refuse('S150', written, message, say`lower it, or raise ${value.shards ? 'replication_factor' : 'count'}`)
  }
}

/** Reports what presets need from the rest of a scenario. */
export function checkStores(entries: readonly ServiceEntry[], scenario: Scenario, reading: Reading): void {
  for (const [s, { value }] of entries.entries()) {
    if (value.store === null) continue
    checkLocalLevels(value.store.value, scenario, s, reading)
    const { id } = scenario.services[s]
    const body = value.protocol?.value
    if (body?.kind !== 'patroni') continue
    const replication = replicationOf(scenario.services[s])
    if (replication.acks > 1) continue
    const size = body.settings['write-size']
    if (size !== null && writeRateOf(replication) === 0) {
      report(reading, 'S179', size.place, say`the lag of a replica in bytes needs a rate of writes to ${id}`, {
        help: [words('add a workload, or `replication: { writes: 100/s }` beside `protocol`')],
      })
    }
  }
}

/** A region stands for a data centre, and a zone for one of Cassandra's racks. */
function checkLocalLevels({ local = [] }: StoreBody, scenario: Scenario, s: number, reading: Reading): void {
  const { domains, nodes, services } = scenario
  const regionOf = (d: number): number => (d < 0 || domains[d].kind === 'region' ? d : regionOf(domains[d].parent))
  const regions = new Set(services[s].members.map(n => regionOf(nodes[n].domain))).size
  for (const { value, place } of regions > 1 ? local : []) {
    const message = say`${value} counts by data centre, and ${services[s].id} has nodes in ${regions} regions`
    report(reading, 'S178', place, message, {
      help: [words('give each region a service of its own, or write a level that counts all replicas: `QUORUM`')],
    })
  }
}
