import { NEAREST } from '../../algorithms/balancers/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { preventionOf } from '../faults/warnings.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import type { Scenario, Service } from '../scenario.js'
import { keepsData, keepsLog } from '../services/keeps-log.js'
import { receiversOf } from '../services/nesting.js'
import { followsReplication } from '../services/replication.js'
import { standbyOf } from '../services/standby.js'
import { type Reading, report } from '../shape/reading.js'

type WrittenBalancer = NonNullable<ServiceEntry['value']['balancer']>

/** Why the client of a service cannot choose its member; null if it can. */
export function whyNoChoice(service: Service): string | null {
  if (standbyOf(service) !== null) return 'has one active member'
  return followsReplication(service) || keepsLog(service)
    ? 'sends each request to the member that its data needs'
    : null
}

function whyNoHedge(service: Service): string | null {
  const members = service.of ? receiversOf(service) : service.members
  return whyNoChoice(service) ?? (members.length < 2 ? 'has no second member that takes requests' : null)
}

/** Reports `hedge`, `nearest` and `prefer` where they cannot choose a member. */
export function checkChoices(root: Root, scenario: Scenario, reading: Reading): void {
  const { services } = scenario
  const calls = root.services.flatMap(({ value }) => value.calls?.value.flat() ?? [])
  for (const { to, hedge } of [...root.workload.map(({ value }) => value), ...calls]) {
    const why = hedge && whyNoHedge(services.find(({ id }) => id === to.value)!)
    if (why) {
      report(reading, 'S235', hedge.place, say`${'hedge'} needs another member, and ${to.value} ${words(why)}`, {
        help: [words('remove `hedge`; `timeout` with `retries` tries again at any service')],
      })
    }
  }
  for (const [s, { namePlace, name, value }] of root.services.entries()) {
    const { balancer, of, protocol } = value
    const prefer = protocol?.value.kind === 'own' ? null : protocol?.value.settings['prefer']
    if (prefer && preventionOf(scenario, services[s]) !== null) {
      report(
        reading,
        'S110',
        prefer.place,
        say`${'prefer'} cannot be combined with a ${'warning'} of the members of ${name}`,
        {
          help: [words('a warned leader would hand over, and get the leadership back at once: remove one of the two')],
        },
      )
    }
    if (balancer === null) continue
    const isNearest = balancer.policy.name === NEAREST
    if (of !== null && (!isNearest || balancer['health-check'] !== null || balancer['connect-timeout'] !== null)) {
      report(reading, 'S226', namePlace, say`beside ${'of'}, the only balancer is ${'{ policy: nearest }'}`, {
        help: [say`move the balancer of ${name} to the services that ${'of'} names`],
      })
    }
    checkInstances(balancer, reading)
    checkPicking(balancer, scenario, s, reading)
    const why = isNearest && (of !== null || keepsData(services[s])) ? whyNoChoice(services[s]) : null
    if (why !== null) {
      report(reading, 'S235', namePlace, say`${'nearest'} needs a choice of members, and ${name} ${words(why)}`, {
        help: [words('remove the `balancer`')],
      })
    }
  }
}

/** Why no balancer picks a member for each request to a service; null if one does. */
function whyNoPicks({ services, workloads }: Scenario, s: number): string | null {
  if (services[s].of !== undefined) return 'passes each request to other services'
  const hasConnections = workloads.some(({ service, connections }) => service === s && connections !== undefined)
  return hasConnections ? 'has `connections`, which stay with their members' : whyNoChoice(services[s])
}

function checkPicking(balancer: WrittenBalancer, scenario: Scenario, s: number, reading: Reading): void {
  for (const key of ['sticky', 'retry-elsewhere'] as const) {
    const written = balancer[key]
    const why = written?.value ? whyNoPicks(scenario, s) : null
    if (written === null || why === null) continue
    const message = say`${key} needs a balancer that picks a member for each request, and ${scenario.services[s].id} ${words(why)}`
    report(reading, 'S235', written.place, message, { help: [say`remove ${key}`] })
  }
}

/** Instances share their health checks, and `nearest` has one order of turns. Either would see the requests of all. */
function checkInstances(balancer: WrittenBalancer, reading: Reading): void {
  const { instances, policy, 'health-check': check } = balancer
  if (instances === null || instances.value === 1) return
  const observes = check?.kind === 'active' && check.options['observe'] !== undefined
  const other = policy.name === NEAREST ? 'policy: nearest' : observes ? 'observe' : null
  if (other === null) return
  report(reading, 'S110', instances.place, say`several ${'instances'} are not supported with ${other}`, {
    help: [say`remove one of the two`],
  })
}
