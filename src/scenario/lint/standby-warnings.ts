import { say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import { isForBalancer } from '../resolve/balancer-orders.js'
import { keysOf } from '../resolve/standby.js'
import type { Scenario } from '../scenario.js'
import { leaderAnswersAlone } from '../services/keeps-log.js'
import { nodesByMember, servicesWithin } from '../services/standby.js'
import type { Place } from '../text/tree.js'
import type { Warn } from './warn.js'

export function warnOfStandbys(root: Root, scenario: Scenario, warn: Warn): void {
  for (const [s, service] of scenario.services.entries()) {
    if (service.balancer !== null && leaderAnswersAlone(service)) warnOfIdleBalancer(root, s, warn)
    if (service.dormancy !== undefined)
      warnOfDormancy(scenario, s, keysOf(root.services[s].value.standby!).dormancy!.place, warn)
  }
}

function warnOfIdleBalancer({ services, operations }: Root, s: number, warn: Warn): void {
  const { name, namePlace, value } = services[s]
  const why = say`requests to ${name} go to its primary alone`
  if (value.balancer !== null) {
    warn('S358', namePlace, say`${why}, so its ${'balancer'} has no effect`, [
      words('remove it; the time that a proxy needs to find the new primary is `clients-learn`'),
    ])
  }
  const order = operations.find(({ value: one }) => one.service?.value === name && isForBalancer(one))
  if (order !== undefined) {
    warn('S358', order.namePlace, say`${why}, so ${order.name} has no effect`, [
      words('`transfer` moves the primary of a standby'),
    ])
  }
}

function warnOfDormancy({ services, nodes }: Scenario, s: number, place: Place, warn: Warn): void {
  const { id } = services[s]
  const slowed = nodesByMember(services, s)
    .flat()
    .filter(n => nodes[n].failures.some(({ aging }) => aging === 'while-up') || nodes[n].disk.stallEvery !== null)
  if (slowed.length === 0) {
    const message = say`${'dormancy'} changes nothing, because no node of ${id} has a failure that ages while it is up`
    return warn('S354', place, message, [
      words('give the nodes `mtbf` and `mttr`; domains and `faults` are not slowed'),
    ])
  }
  const dormant = new Set(slowed)
  const within = servicesWithin(services, s)
  const others = services.filter(({ members }, o) => !within.includes(o) && members.some(n => dormant.has(n)))
  const [other] = others
  if (other === undefined) return
  warn(
    'S355',
    place,
    say`${other.id} also runs on nodes of ${id}, which fail less while they are dormant`,
    [words('a node that does other work is hot: remove `dormancy`, or give it its own nodes')],
    {
      services: others.map(one => one.id),
      lines: [{ path: ['services', id, 'standby', 'dormancy'], value: null }],
      isTried: true,
    },
  )
}
