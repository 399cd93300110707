import { traitsFor } from '../../algorithms/protocols/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import type { Operation, Service } from '../scenario.js'
import type { Restart } from '../services/processes.js'
import { type Reading, report } from '../shape/reading.js'
import { balancerOrderOf, isForBalancer } from './balancer-orders.js'
import type { TimedOperation } from './calendar.js'
import { type NameIndex, reportUnknownService } from './context.js'
import { placesOf } from './members.js'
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
    const kind = service.redundancy.kind
    const { place } = value.service
    const common = { id: name, ...timetable, service: s }
    const group = { name: service.id, members: service.members, names, nodeIds, place, reading }
    if (isForBalancer(value)) {
      const order = balancerOrderOf(value, service, group)
      return order === null ? [] : [{ ...common, order }]
    }
    const traits = traitsFor(service.redundancy)
    if (value.transfer !== null && traits?.orders.switchOver !== undefined) {
      const [to] = placesOf([value.transfer], group)
      return to === undefined ? [] : [{ ...common, order: { kind: 'transfer', to } }]
    }
    if (traits?.keepsLog !== true) {
      report(reading, 'S219', place, say`${service.id} has no replicated log, so it does not support operations`)
      return []
    }
    const { orders } = traits
    const unable = (what: string): Operation[] => {
      report(reading, 'S219', place, say`members of ${service.id} run ${kind}, which does not support ${words(what)}`)
      return []
    }
    if (value.propose !== null) {
      if (orders.propose === undefined) return unable('`propose`')
      if (value.by === null) return []
      const [by] = placesOf([value.by], group)
      return by === undefined ? [] : [{ ...common, order: { kind: 'propose', value: value.propose, by } }]
    }
    if (Object.keys(orders).every(order => order === 'propose')) return unable('operations other than `propose`')
    if (value.transfer !== null) {
      if (orders.transfer === undefined) return unable('`transfer`')
      const [to] = placesOf([value.transfer], group)
      return to === undefined ? [] : [{ ...common, order: { kind: 'transfer', to } }]
    }
    if (value.members !== null) {
      if (orders.change === undefined) return unable('changes of `members`')
      if ('config' in service.redundancy && 'witnesses' in service.redundancy.config) {
        report(reading, 'S220', place, say`the members of ${service.id} cannot be changed, because it has witnesses`)
        return []
      }
      return [{ ...common, order: { kind: 'members', members: placesOf(value.members, group) } }]
    }
    if (value.snapshot?.value !== true) return []
    return orders.snapshot === undefined ? unable('`snapshot`') : [{ ...common, order: { kind: 'snapshot' } }]
  })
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
