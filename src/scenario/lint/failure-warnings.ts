import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { formatRounded } from '../../base/units/index.js'
import { handOverOf, preventionOf, reactionOf } from '../faults/warnings.js'
import type { Root } from '../language/root.js'
import { writtenWarnings } from '../resolve/warnings.js'
import type { Scenario, Service } from '../scenario.js'
import { isProtocol } from '../services/service-shape.js'
import { standbyOf } from '../services/standby.js'
import { hasSwitchovers } from '../services/switchover.js'
import type { Warn } from './warn.js'

/** Warns of a `warning` or a `hand-over` that has no effect. */
export function warnOfIdleWarnings(root: Root, scenario: Scenario, warn: Warn): void {
  for (const { group, value, place } of writtenWarnings(root)) {
    const services = scenario.services.filter(({ members }) => members.some(n => scenario.nodes[n].group === group))
    if (services.every(service => reactionOf(service) === null)) {
      const why = services.length === 0 ? say`no service runs directly on ${group}` : whyIdle(services[0])
      warn('S356', place, say`${'warning'} has no effect: ${why}`, [
        words('a warned member hands over in a `standby` or in Raft, or is drained from the requests of a `workload`'),
      ])
    }
    for (const service of services) {
      const length = handOverOf(service)
      const lead = mean(value.lead)
      if (length === null || mean(length) < lead) continue
      const times = words(`takes ${formatRounded(mean(length))}, but the failure comes after ${formatRounded(lead)}`)
      warn('S357', place, say`a hand-over of ${service.id} ${times}`, [
        say`a failover then follows the broken hand-over; write a longer ${'lead'} or a shorter ${'hand-over'}`,
      ])
    }
  }
  for (const [s, service] of scenario.services.entries()) {
    const { redundancy } = service
    const place = root.services[s]?.value.standby?.settings['hand-over']?.place
    if (place === undefined || redundancy.kind !== 'standby' || redundancy.config.failback === true) continue
    if (preventionOf(scenario, service) === null && !hasSwitchovers(scenario, s)) {
      warn('S356', place, say`${'hand-over'} has no effect: the primary of ${service.id} never hands over`, [
        say`give its nodes a ${'warning'}, write ${'failback: true'}, or add a ${'restart'}; a failover takes ${'promotion'}`,
      ])
    }
  }
  for (const { id, service, order } of scenario.operations ?? []) {
    if (order.kind !== 'transfer' || order.to === 0 || standbyOf(scenario.services[service])?.failback !== true)
      continue
    const { place } = root.operations.find(({ name }) => name === id)!.value.transfer!
    warn(
      'S356',
      place,
      say`${id} does not last: the first member of ${scenario.services[service].id} takes the role back`,
      [say`remove ${'failback'} to keep the new primary`],
    )
  }
}

function whyIdle(service: Service): Phrase {
  const { id, members, redundancy, sharding } = service
  if (members.length < 2) return say`${id} has no other member`
  if (isProtocol(redundancy)) return say`the protocol of ${id} cannot transfer its leadership`
  if (sharding !== undefined) return say`${id} has shards, which do not move`
  return redundancy.needs < members.length
    ? say`${id} has no primary, and no requests to drain`
    : say`${id} needs all its members`
}
