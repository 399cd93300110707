import { adoptedPolicies, type ConnectionObstacle } from '../../algorithms/balancers/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Service } from '../scenario.js'
import { standbyOf } from '../services/standby.js'
import { type Reading, report } from '../shape/reading.js'
import { namedPolicy, policyTraits } from '../traffic/policy-traits.js'
import { whyNoChoice } from './choices.js'

function whyNoBalancer(service: Service): string | null {
  if (service.of !== undefined) return 'passes each request to other services'
  return whyNoChoice(service) ?? (service.balancer === null ? 'has no members' : null)
}

const REASONS: Readonly<Record<ConnectionObstacle['kind'], string>> = {
  'reads-answers': 'needs the answers to single requests, which a balancer of connections does not see',
  'picks-each-call': 'runs in the client and picks a member for each call',
  queues: 'would let connections wait at the balancer, which is not modelled',
}

/** Reports `connections` where no balancer picks a member for them, or where its policy cannot. */
export function checkConnections(root: Root, { services, workloads }: Scenario, reading: Reading): void {
  for (const [w, { value }] of root.workload.entries()) {
    const { connections, hedge } = value
    if (connections === null) continue
    const service = services[workloads[w].service]
    const why = whyNoBalancer(service)
    if (why !== null) {
      const message = say`${'connections'} needs a balancer that picks a member, and ${service.id} ${words(why)}`
      const ofPools =
        standbyOf(service) === null ? '' : '; if yours stay on the old primary, add their lifetime to `clients-learn`'
      report(reading, 'S267', connections.place, message, { help: [words(`remove \`connections\`${ofPools}`)] })
      continue
    }
    if (hedge !== null) {
      report(reading, 'S267', hedge.place, say`${'hedge'} cannot be combined with ${'connections'}`, {
        help: [words('a copy would need a connection to another member; `retries` takes the next connection')],
      })
    }
    const { name } = namedPolicy(service.balancer!)
    const obstacle = policyTraits(service.balancer!).obstacleToConnections
    if (obstacle === null) continue
    const { kind, option } = obstacle
    const message = say`${option ?? name} in the balancer of ${service.id} ${words(REASONS[kind])}`
    const other = option === null ? words('use `round-robin`, `least-connections` or `random`') : say`remove ${option}`
    report(reading, 'S268', connections.place, message, {
      help: [
        adoptedPolicies.has(name) ? words('remove `ended` from its module') : other,
        words('or remove `connections`, if this balancer picks a member for each request'),
      ],
    })
  }
}
