import { runTimeWeights } from '../../algorithms/balancers/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import type { OperationEntry } from '../language/operations.js'
import type { BalancerOrder, BalancerUse, Service } from '../scenario.js'
import { keepsLog } from '../services/keeps-log.js'
import { followsReplication } from '../services/replication.js'
import { hasPrimary } from '../services/service-shape.js'
import type { Named } from '../shape/collection.js'
import { report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import { type GroupContext, placesOf } from './members.js'

/** HAProxy's `SRV_UWGHT_MAX`. */
const heaviestOfHaproxy = 256

export const isForBalancer = ({ drain, maintenance, ready, weight }: OperationEntry): boolean =>
  [drain, maintenance, ready, weight].some(order => order !== null)

/** An operator's order to the balancer of a service. If the order is not possible, reports this and returns null. */
export function balancerOrderOf(value: OperationEntry, service: Service, group: GroupContext): BalancerOrder | null {
  const { reading, place } = group
  const { balancer, id } = service
  if (keepsLog(service) || (followsReplication(service) && hasPrimary(service))) {
    report(reading, 'S222', place, say`service ${id} has no balancer, because its clients look for its leader`)
    return null
  }
  if (balancer === null && followsReplication(service)) {
    const help = [words('give it a `balancer`, and a `workload`')]
    report(reading, 'S222', place, say`service ${id} has no balancer, because its clients know its members`, { help })
    return null
  }
  if (balancer === null) {
    const help = [say`add a ${words('`workload`')} that names it under ${words('`to`')}`]
    report(reading, 'S222', place, say`service ${id} has no balancer, because no workload targets it`, { help })
    return null
  }
  if (value.weight !== null) return { kind: 'weight', weights: weightsOf(value.weight, balancer, group) }
  const kind = value.drain !== null ? 'drain' : value.maintenance !== null ? 'maintenance' : 'ready'
  return { kind, members: placesOf(value[kind] ?? [], group) }
}

/** Settings of a node override those of its group. */
function weightsOf(
  entries: readonly Named<Located<number>>[],
  balancer: BalancerUse,
  group: GroupContext,
): { member: number; weight: number }[] {
  const isGroup = ({ name }: Named<unknown>) => group.names.groups.has(name)
  const weights = new Map<number, number>()
  for (const entry of [...entries.filter(isGroup), ...entries.filter(one => !isGroup(one))]) {
    const members = placesOf([{ value: entry.name, place: entry.namePlace }], group)
    checkWeight(entry.value, members, balancer, group)
    for (const member of members) weights.set(member, entry.value.value)
  }
  return [...weights].sort(([a], [b]) => a - b).map(([member, weight]) => ({ member, weight }))
}

function checkWeight(
  { value: weight, place }: Located<number>,
  members: readonly number[],
  { config }: BalancerUse,
  { name, reading }: GroupContext,
): void {
  // The simple policies support weights, all of which are 1 at first.
  if ('policy' in config || weight === 0) return
  const kind = runTimeWeights(config.name, config.config)
  const other = words('use another policy, or remove the member with weight 0, `drain` or `maintenance`')
  if (kind === 'ignored') {
    report(reading, 'S222', place, say`policy ${config.name} of service ${name} does not support weights`, {
      help: [other],
    })
  } else if (config.name === 'haproxy' && weight > heaviestOfHaproxy) {
    report(reading, 'S222', place, say`a weight of HAProxy must be from 0 to 256, not ${weight}`)
  } else if (kind === 'fixed') {
    const first = members.map(m => config.config.servers[m]?.weight ?? 1).find(one => one !== weight)
    if (first === undefined) return
    const why = say`HAProxy uses a static map for this policy, whose weights must be 0 or the configured ${first}`
    const help = [words('`type: consistent` allows other weights at run time')]
    report(reading, 'S222', place, why, { help })
  }
}
