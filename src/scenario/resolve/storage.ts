import { say, words } from '../../base/diagnostics/index.js'
import { leastOf } from '../language/needs.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import type { FailureMode, Service } from '../scenario.js'
import { mayLead } from '../services/service-quorums.js'
import { holdsCopies } from '../services/storage.js'
import { type Reading, report } from '../shape/reading.js'

/** Whether any failure or fault of a file erases data. */
export const erasesData = (root: Root, parts: readonly { readonly failures: readonly FailureMode[] }[]): boolean =>
  root.faults.some(({ value }) => value.erase !== null) || parts.some(part => part.failures.some(mode => mode.erases))

/** Members of these protocols that may not lead are witnesses, or belong to another shard. */
const WITH_OUTSIDERS: readonly string[] = ['multi-paxos', 'single-paxos', 'redis-cluster']

/**
 * Adds its `storage` to a service that holds data, in a file that erases some.
 *
 * @param own the number of members that `on` names; those of a lock's store and sentinels follow them
 * @param durable the services with a target on their durability; null if nothing erases
 */
export function withStorage(
  service: Service,
  { value }: ServiceEntry,
  { own, durable }: { readonly own: number; readonly durable: readonly string[] | null },
  reading: Reading,
): Service {
  const written = value['rebuild-from']
  const { id, members, redundancy, sharding, replication, pods } = service
  const isCoded = replication === undefined && ['number', 'all'].includes(value.needs?.value.kind ?? 'any')
  // `needs` alone also describes servers without data, so only a target says that they keep some.
  const keepsData = holdsCopies(service) || value.replicas !== null || (!pods && durable?.includes(id))
  const mayLose = durable !== null && keepsData
  if (value.on === null && mayLose) return { ...service, storage: { holders: [], rebuildFrom: 1 } }
  if (own === 0 || (written === null && !mayLose)) return service
  const holders = members.filter(
    (_, m) => m < own && (mayLead(service, m) || !WITH_OUTSIDERS.includes(redundancy.kind)),
  )
  const copies = sharding?.replicas ?? holders.length
  if (written === null)
    return { ...service, storage: { holders, rebuildFrom: isCoded ? leastOf(value.needs!.value, copies) : 1 } }
  if (pods !== undefined) {
    report(reading, 'S169', written.place, say`${id} cannot have ${'rebuild-from'} on pods`, {
      help: [words('pods move, and data stays where it is: name the nodes that hold it with `on`')],
    })
  } else if (written.value > copies) {
    report(
      reading,
      'S169',
      written.place,
      say`a rebuild of ${id} needs ${written.value} blocks, but it has ${copies}`,
      {
        help: [say`write at most ${`rebuild-from: ${copies}`}; whole copies have ${'rebuild-from: 1'}`],
      },
    )
  }
  return { ...service, storage: { holders, rebuildFrom: Math.min(copies, written.value) } }
}
