/** Service hours, and the keys of a planned switchover. They have dice of their own, so the rest stays as it is without them. */
import { calendarKeys } from './faults.js'
import { membersOf } from './machines.js'

/** Each of these has some time within a trial of its scale, on whichever day that begins. */
const HOURS = {
  weeks: ['Mon-Fri 07:00-19:00', 'Sat,Sun', '22:00-06:00 +02:00'],
  hours: ['00:00-00:15,00:35-09:00', '00:12-12:00'],
  minutes: ['00:00-00:03,00:05-12:00', '00:02-12:00'],
}

/** A service with hours refuses the other targets. */
const OF_HOURS =
  /^(availability|nines|downtime|degraded|outages|longest-outage|mean-|outage-length|months-|years-|stale-reads|imbalance)/

export function addServiceHours({ dice, scale, file }) {
  if (!dice.chance(0.15)) return
  const name = dice.pick(...Object.keys(file.services))
  file.services[name].hours = dice.pick(...HOURS[scale])
  const isKept = (text: string) => OF_HOURS.test(text) || text.match(/\(([^,)]+)/)[1] !== name
  file.expect = file.expect.filter(target => isKept(target.that ?? target))
}

export function addSwitchovers(system) {
  const { dice, time, file } = system
  for (const [name, service] of Object.entries(file.services)) {
    const keys = service.standby ?? service.protocol?.mysql ?? service.protocol?.kafka
    if (typeof keys !== 'object') continue
    Object.assign(keys, dice.maybe(0.2, { 'clients-learn': time.wait() }))
    if (file.nodes?.[service.on] === undefined || !dice.chance(0.3)) continue
    if (service.protocol?.kafka === undefined) keys['hand-over'] = time.wait()
    const restart = { down: time.wait(), ...dice.maybe(0.3, { 'at-once': 2, 'pre-stop': '10s' }) }
    const order = dice.pick({ restart }, { restart }, { transfer: membersOf(system, service.on)[1] })
    file.operations = { ...file.operations, [`patch-${name}`]: { ...calendarKeys(system), service: name, ...order } }
  }
}
