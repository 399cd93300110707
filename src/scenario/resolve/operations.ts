import { traitsFor } from '../../algorithms/protocols/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import type { Operation, Service } from '../scenario.js'
import type { Restart } from '../services/processes.js'
import { type Reading, report } from '../shape/reading.js'
import { balancerOrderOf, isForBalancer } from './balancer-orders.js'
import type { TimedOperation } from './calendar.js'
import { type NameIndex, reportUnknownService } from './context.js'
import { type GroupContext, placesOf } from './members.js'
import { refuseNested } from './nesting.js'

export function resolveOperations(
  entries: readonly TimedOperation[],
  services: readonly Service[],
  { names, nodeIds }: { readonly names: NameIndex; readonly nodeIds: readonly string[] },
  reading: Reading,
): Operation[] {
  return entries.flatMap(({ name, value, timetable }): Operation[] => {
    if (value.service === null || value.restart !== null) return []
    const s = names.services.get(value.service.value)
    if (s === undefined) {
      reportUnknownService(reading, names, value.service)
      return []
    }
    const service = services[s]
    if (refuseNested(service, value.service, reading)) return []
    const { place } = value.service
    const common = { id: name, ...timetable, service: s }
    const group = { name: service.id, members: service.members, names, nodeIds, place, reading }
    const order = isForBalancer(value) ? balancerOrderOf(value, service, group) : readMemberOrder(value, service, group)
    return order === null ? [] : [{ ...common, order }]
  })
}

/** An order to the members of a protocol. Null after a report, or if the entry asks for nothing. */
function readMemberOrder(
  value: TimedOperation['value'],
  service: Service,
  group: GroupContext,
): Operation['order'] | null {
  const { place, reading } = group
  const traits = traitsFor(service.redundancy)
  const transferTo = (member: NonNullable<typeof value.transfer>): Operation['order'] | null => {
    const [to] = placesOf([member], group)
    return to === undefined ? null : { kind: 'transfer', to }
  }
  const unable = (what: string): null => {
    const { kind } = service.redundancy
    report(reading, 'S219', place, say`members of ${service.id} run ${kind}, which does not support ${words(what)}`)
    return null
  }

  if (value.transfer !== null && traits?.orders.switchOver !== undefined) return transferTo(value.transfer)
  if (traits?.keepsLog !== true) {
    report(reading, 'S219', place, say`${service.id} has no replicated log, so it does not support operations`)
    return null
  }

  const { orders } = traits
  if (value.propose !== null) {
    if (orders.propose === undefined) return unable('`propose`')
    if (value.by === null) return null
    const [by] = placesOf([value.by], group)
    return by === undefined ? null : { kind: 'propose', value: value.propose, by }
  }
  if (value.transfer !== null) return orders.transfer === undefined ? unable('`transfer`') : transferTo(value.transfer)
  if (value.members !== null) {
    if (orders.change === undefined) return unable('changes of `members`')
    if ('config' in service.redundancy && 'witnesses' in service.redundancy.config) {
      report(reading, 'S220', place, say`the members of ${service.id} cannot be changed, because it has witnesses`)
      return null
    }
    return { kind: 'members', members: placesOf(value.members, group) }
  }
  if (value.snapshot?.value !== true) return null
  return orders.snapshot === undefined ? unable('`snapshot`') : { kind: 'snapshot' }
}

export function resolveRestarts(
  entries: readonly TimedOperation[],
  services: readonly Service[],
  { names, nodeIds }: { readonly names: NameIndex; readonly nodeIds: readonly string[] },
  reading: Reading,
): Restart[] {
  return entries.flatMap(({ name, timetable, value: { service: ref, restart } }): Restart[] => {
    if (ref === null || restart === null) return []
    const s = names.services.get(ref.value)
    if (s === undefined) {
      reportUnknownService(reading, names, ref)
      return []
    }
    if (refuseNested(services[s], ref, reading)) return []
    const group = { name: ref.value, members: services[s].members, names, nodeIds, place: ref.place, reading }
    const members = restart.members === null ? [...group.members.keys()] : placesOf(restart.members, group)
    const { 'at-once': atOnce, 'pre-stop': preStop, 'endpoint-lag': endpointLag, down, pause } = restart
    // A file that times the drain has said that there is one.
    const drain = restart.drain ?? (preStop.place.byDefault && endpointLag.place.byDefault ? null : true)
    const times = { preStop: preStop.value, endpointLag: endpointLag.value, down, pause }
    return [{ id: name, ...timetable, service: s, members, atOnce, ...times, ...(drain !== null && { drain }) }]
  })
}
