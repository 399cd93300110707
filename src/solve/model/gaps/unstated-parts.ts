/** Parts that do better than real ones because the file lacks a key. docs/model/nodes.md has the starting values. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { DAY, MILLISECOND, MINUTE, printDuration } from '../../../base/units/index.js'
import {
  alwaysNeeded,
  classOfDomains,
  DEFAULT_LATENCY,
  domainStruck,
  isProtocol,
  isStated,
  keysWritten,
  leaderStruck,
  lengthOfRepair,
  needsAll,
  nodesByMember,
  nodesStruck,
  pathOfPods,
  type Scenario,
  serviceStruck,
  shapeOf,
  type Workload,
} from '../../../scenario/index.js'
import { rateOfStrikesOn } from '../structure/strikes.js'
import { type Gap, OF_FAILURES, OF_REQUESTS, OF_TIME, statedBy } from './gap.js'

export const unstatedParts = (scenario: Scenario): Gap[] => [
  ...movingDisks(scenario),
  ...sharedDisks(scenario),
  ...unusedSpares(scenario),
  ...shortProviderOutages(scenario),
  ...nearRegions(scenario),
]

/** A domain with all that lie around it. */
const around = (scenario: Scenario, d: number): number[] =>
  d < 0 ? [] : [d, ...around(scenario, scenario.domains[d].parent)]

const failingDomains = ({ domains, faults }: Scenario): Set<number> =>
  new Set([
    ...[...domains.keys()].filter(d => domains[d].failures.length > 0),
    ...faults.map(({ effect }) => domainStruck(effect)),
  ])

const CLOUD_VM = { mtbf: 294 * DAY, mttr: 15 * MINUTE }
/** One exponential repair in a thousand takes longer than so many means. */
const LONGEST_IN_MEANS = 7

/** The single points of failure of service `s` that nothing can take down, where other nodes fail at random. */
export function perfectNodes(scenario: Scenario, s: number): Gap[] {
  const { services, nodes } = scenario
  const inSeries = new Set([s])
  for (const one of inSeries) {
    for (const next of [...alwaysNeeded(services[one]), ...(needsAll(services[one]) ? services[one].of! : [])])
      inSeries.add(next)
  }
  const isPerfect = perfectionIn(scenario)
  const perfect = [
    ...new Set([...inSeries].flatMap(one => (needsEveryNode(scenario, one) ? services[one].members : []))),
  ].filter(isPerfect)
  if (perfect.length === 0) return []
  const { mtbf, mttr } = CLOUD_VM
  const lines = [...new Set(perfect.map(n => nodes[n].group))].flatMap(group =>
    Object.entries(CLOUD_VM).map(([key, time]) => ({ path: ['nodes', group, key], value: printDuration(time) })),
  )
  return [
    {
      id: `${nodes[perfect[0]].group} mtbf`,
      service: s,
      families: OF_FAILURES,
      why: `${services[s].id} cannot do without ${nodes[perfect[0]].group}, which has no \`mtbf\` and so never fails`,
      ...statedBy(scenario, lines, 'with your own times'),
      waits: { rate: perfect.length / mtbf, mean: mttr, longest: LONGEST_IN_MEANS * mttr, lengthens: false },
    },
  ]
}

function needsEveryNode({ services, faults, restarts = [] }: Scenario, s: number): boolean {
  const { members, pods } = services[s]
  const shape = shapeOf(services[s])
  if (shape.kind !== 'pool' || shape.needs < members.length || pods !== undefined) return false
  const isNamed = faults.some(({ effect }) => serviceStruck(effect) === s || leaderStruck(effect) === s)
  return !isNamed && restarts.every(({ service }) => service !== s)
}

const perfection = new WeakMap<Scenario, (n: number) => boolean>()

function perfectionIn(scenario: Scenario): (n: number) => boolean {
  if (perfection.has(scenario)) return perfection.get(scenario)!
  const { nodes, faults } = scenario
  const othersFail = nodes.some(({ failures }) => failures.length > 0)
  const failing = failingDomains(scenario)
  const struck = new Set(
    faults.flatMap(({ effect }) => (domainStruck(effect) < 0 ? nodesStruck(scenario, effect, []) : [])),
  )
  const isPerfect = (n: number): boolean =>
    othersFail &&
    nodes[n].failures.length === 0 &&
    !struck.has(n) &&
    !around(scenario, nodes[n].domain).some(d => failing.has(d))
  perfection.set(scenario, isPerfect)
  return isPerfect
}

const BLOCK_STORAGE = 'for the usual block storage, or else'

/** A pod of a StatefulSet leaves a lost node only when that node is deleted. With a zonal volume it waits for its zone. */
function movingDisks(scenario: Scenario): Gap[] {
  const { kubernetes, services, nodes, domains, faults } = scenario
  if (kubernetes === undefined) return []
  if (kubernetes.deleteLostNode === null && !kubernetes.orders.some(({ order }) => order.kind === 'delete-node'))
    return []
  const failing = failingDomains(scenario)
  return services.flatMap(({ pods, stateful }, service): Gap[] => {
    if (pods === undefined || stateful === false) return []
    const set = kubernetes.sets[pods.set]
    const { id, kind, hosts, apart, replicas, volume } = set
    if (kind !== 'stateful-set' || volume !== undefined || isStated(scenario, id, 'volume')) return []
    const places = hosts.map(n => around(scenario, nodes[n].domain).find(d => domains[d].kind === 'zone') ?? -1)
    const zones = [...new Set(places)].filter(zone => zone >= 0)
    const hasRoom = zones.length > (apart?.required?.over === 'zone' ? replicas : 1)
    if (!hasRoom || !zones.some(zone => failing.has(zone))) return []
    const modes = zones.flatMap(zone => domains[zone].failures)
    const share = sum(modes.map(({ lifetime, repair }) => mean(lengthOfRepair(repair)) / mean(lifetime)))
    return [
      {
        id: `${id} volume`,
        service,
        families: OF_FAILURES,
        why: `${id} states no \`volume\`, so its disks follow its pods out of a lost zone`,
        ...statedBy(
          scenario,
          [{ path: [...pathOfPods(set), 'volume'], value: 'zonal' }],
          `${BLOCK_STORAGE} \`regional\``,
        ),
        ...(faults.every(({ effect }) => !zones.includes(domainStruck(effect))) && { share }),
      },
    ]
  })
}

/** The usual disk of a zone attaches to one node. Pods that must be apart cannot share such a disk. */
function sharedDisks(scenario: Scenario): Gap[] {
  return scenario.services.flatMap(({ pods }, service): Gap[] => {
    const set = pods && scenario.kubernetes!.sets[pods.set]
    if (set?.volume?.over !== 'zone' || set.kind === 'stateful-set' || set.attaches || set.antiAffinity) return []
    if (isStated(scenario, set.id, 'access')) return []
    const why = `${set.id} states no \`access\`, so its volume leaves a lost node at once`
    const lines = [{ path: [...pathOfPods(set), 'access'], value: 'ReadWriteOnce' }]
    const stated = statedBy(scenario, lines, `${BLOCK_STORAGE} \`ReadWriteMany\``)
    return [{ id: `${set.id} access`, service, families: OF_FAILURES, why, ...stated }]
  })
}

/** Figures on time count every member, but a proxy sends nothing to a server that its settings turn off. */
function unusedSpares(scenario: Scenario): Gap[] {
  const { services, nodes, operations = [] } = scenario
  return services.flatMap(({ id, turnedOff = [], members, redundancy }, service): Gap[] => {
    if (isProtocol(redundancy) || redundancy.needs >= members.length) return []
    const off = turnedOff.map(m => members[m])
    // An operation may turn it on.
    if (off.length === 0 || operations.some(one => one.service === service)) return []
    const why = `${nodes[off[0]].id} counts as a spare of ${id}, but its balancer never uses it`
    const used = members.filter(n => !off.includes(n)).map(n => nodes[n].id)
    const settings = keysWritten(scenario, ['services', id, 'balancer', 'policy']).map(name => [
      'services',
      id,
      'balancer',
      'policy',
      name,
      'servers',
    ])
    const keys = off.flatMap(n => [nodes[n].id, nodes[n].group])
    const lines = [
      { path: ['services', id, 'on'], value: `[${used.join(', ')}]` },
      ...settings.flatMap(path => keys.map(key => ({ path: [...path, key], value: null }))),
    ]
    return [
      {
        id: `${id} spare`,
        service,
        families: OF_TIME,
        why,
        ...statedBy(scenario, lines, 'for the members that serve'),
      },
    ]
  })
}

/** An availability is the same for short and long outages. Their lengths, and the months that they break, are not. */
function shortProviderOutages(scenario: Scenario): Gap[] {
  return scenario.services.flatMap(({ id, provider }, service): Gap[] => {
    if (!provider?.hasDefaultOutages) return []
    const why = `${id} states no \`mttr\`, so its outages last only 30m`
    const lines = [{ path: ['services', id, 'mttr'], value: '2h20m' }]
    const stated = statedBy(scenario, lines, 'with the mean of those on its status page')
    return [{ id: `${id} mttr`, service, families: ['outages', 'periods'], why, ...stated }]
  })
}

const BETWEEN_REGIONS = 40 * MILLISECOND
/** A failover has at most about so many messages in a row. It is a heuristic. */
const MESSAGES_IN_FAILOVER = 10

/** Without `network`, all links take the same half millisecond, also between regions. */
function nearRegions(scenario: Scenario): Gap[] {
  const { domains, services, workloads } = scenario
  if (domains.filter(({ kind }) => kind === 'region').length < 2) return []
  const lines = [{ path: ['network', 'between-regions', 'latency'], value: printDuration(BETWEEN_REGIONS) }]
  const gapOf = (service: number, [x, y]: readonly number[]): Omit<Gap, 'families'> => ({
    // Variants use such links in their own ways, so only those with the same places have the same gap.
    id: `${services[service].id} in ${domainsOf(scenario, service)} between ${x} and ${y}`,
    service,
    why: `the link between ${domains[x].id} and ${domains[y].id} states no latency, so it takes 500µs`,
    ...statedBy(scenario, lines, 'with your time for one way'),
  })
  const ofRequests = workloads.flatMap((workload): Gap[] => {
    const pair = unstatedPair(scenario, originsOf(scenario, workload), domainsOf(scenario, workload.service))
    return pair === null ? [] : [{ ...gapOf(workload.service, pair), families: OF_REQUESTS, ofRequests: true }]
  })
  const ofMembers = services.flatMap(({ redundancy, replication }, s): Gap[] => {
    const own = isProtocol(redundancy) || replication !== undefined ? domainsOf(scenario, s) : []
    const pair = unstatedPair(scenario, own, own)
    if (pair === null) return []
    const longest = MESSAGES_IN_FAILOVER * BETWEEN_REGIONS
    const waits = { rate: rateOfStrikesOn(scenario, s), mean: longest, longest, lengthens: true }
    return [
      { ...gapOf(s, pair), families: OF_REQUESTS, ofRequests: true },
      { ...gapOf(s, pair), id: `${services[s].id} failovers`, families: [...OF_TIME, 'leader'], waits },
    ]
  })
  return [...ofRequests, ...ofMembers]
}

const regionOf = (scenario: Scenario, d: number): number =>
  around(scenario, d).find(one => scenario.domains[one].kind === 'region') ?? -1

/** A pair under `links` counts as stated. */
function hasDefaultLatency(scenario: Scenario, a: number, b: number): boolean {
  const linkClass = classOfDomains(scenario, a, b)
  const { name, latency } = scenario.network.classes[linkClass]
  const isPair = scenario.network.links?.some(link => link.linkClass === linkClass) === true
  return mean(latency) === DEFAULT_LATENCY && !isPair && !isStated(scenario, name, 'latency')
}

/** The first two regions that these domains are in, and whose link has no stated latency. */
function unstatedPair(scenario: Scenario, from: readonly number[], to: readonly number[]): number[] | null {
  for (const a of from) {
    for (const b of to) {
      const pair = [regionOf(scenario, a), regionOf(scenario, b)]
      if (!pair.includes(-1) && pair[0] !== pair[1] && hasDefaultLatency(scenario, a, b)) return pair
    }
  }
  return null
}

/** The innermost domains of the nodes of a service; -1 for a node in none. */
const domainsOf = ({ services, nodes }: Scenario, s: number): number[] => [
  ...new Set(
    nodesByMember(services, s)
      .flat()
      .map(n => nodes[nodes[n].pod?.home ?? n].domain),
  ),
]

const originsOf = (scenario: Scenario, { caller, forwarded, domain }: Workload): number[] =>
  caller === undefined || forwarded ? [domain ?? -1] : domainsOf(scenario, caller)
