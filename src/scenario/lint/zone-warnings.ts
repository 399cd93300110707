import type { EnvoyConfig, ZoneConfig } from '../../algorithms/balancers/index.js'
import { type Phrase, say } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { ratesByZone, zoneOfNode, zonesOfClients } from '../traffic/client-zones.js'
import type { Warn } from './warn.js'

interface Obstacle {
  readonly why: Phrase
  readonly help: Phrase
  /** Present if the real balancer does know where its clients are. */
  readonly isDoubt?: true
}

/** Warns where zone-aware routing keeps no request in its zone. */
export function warnOfUnusedZones(root: Root, scenario: Scenario, warn: Warn): void {
  for (const [s, { name, namePlace }] of root.services.entries()) {
    const obstacle = obstacleOf(scenario, s)
    if (obstacle === null) continue
    warn(
      'S395',
      namePlace,
      say`${'zone-aware'} of ${name} has no effect ${obstacle.why}`,
      [obstacle.help],
      obstacle.isDoubt && { services: [name], families: ['requests', 'latency', 'balance'] },
    )
  }
}

function obstacleOf(scenario: Scenario, s: number): Obstacle | null {
  const use = scenario.services[s].balancer?.config
  if (use === undefined || 'policy' in use) return null
  if (use.name === 'zone-aware') {
    const config = use.config as unknown as ZoneConfig
    return ofPlaces(scenario, s, config.here, config.servers)
  }
  const config = use.config as unknown as EnvoyConfig
  if (use.name !== 'envoy' || config.zoneAware === undefined) return null
  return (
    ofPlaces(scenario, s, config.zoneAware.here, config.servers) ??
    ofEnvoy(config, mostMembers(scenario, s), ratesByZone(scenario, s))
  )
}

/** Except in a StatefulSet, every replica has a second slot, which is used only while it is replaced. */
function mostMembers({ services, kubernetes }: Scenario, s: number): number {
  const { members, pods } = services[s]
  const hasSpareSlots = pods !== undefined && kubernetes?.sets[pods.set].kind !== 'stateful-set'
  return hasSpareSlots ? members.length / 2 : members.length
}

function ofPlaces(
  scenario: Scenario,
  s: number,
  here: string,
  servers: readonly { readonly zone?: string }[],
): Obstacle | null {
  const zones = new Set(scenario.services[s].members.map((n, m) => servers[m].zone ?? zoneOfNode(scenario, n)))
  const [first] = [...zones].filter(zone => zone !== null)
  if (first === undefined || zones.size < 2)
    return { why: say`without members in several zones`, help: say`give its nodes ${'spread: zones'}` }
  if (here !== '')
    return zones.has(here) ? null : { why: say`without a member in ${here}`, help: say`write ${`here: ${first}`}` }
  const outside = scenario.workloads.find(
    one => one.service === s && zonesOfClients(scenario, one).every(zone => zone === null || !zones.has(zone)),
  )
  if (outside === undefined) return null
  return {
    why: say`on ${outside.id}, whose clients are not in the zone of any member`,
    help: say`place the workload, or the nodes of its caller, with ${`in: ${first}`}`,
    ...(zonesOfClients(scenario, outside).includes(null) && { isDoubt: true }),
  }
}

/** The cases in which Envoy itself ignores zones. */
function ofEnvoy(config: EnvoyConfig, members: number, rates: Readonly<Record<string, number>>): Obstacle | null {
  const { here, clients = rates, minimumHosts = 6, direct = false } = config.zoneAware!
  const { by } = config.policy
  if (by === 'ring-hash' || by === 'maglev') return { why: say`with ${by}`, help: say`choose ${'least-request'}` }
  if (config.localityWeights !== undefined)
    return { why: say`beside ${'locality-weights'}`, help: say`leave one of them out` }
  if (members < minimumHosts)
    return { why: say`with fewer than ${minimumHosts} members`, help: say`lower ${'minimum-hosts'}` }
  const help = say`give each zone a workload, or list the zones under ${'clients'}`
  if (here !== '' && !(clients[here] > 0)) return { why: say`without clients in ${here}`, help }
  if (Object.keys(clients).length < 2 && !direct) return { why: say`without clients in several zones`, help }
  return null
}
