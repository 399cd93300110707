/** Parts that do better than real ones because the file lacks a key. docs/model/nodes.md has the starting values. */
import { constant, exponential, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { DAY, MILLISECOND, MINUTE } from '../../../base/units/index.js'
import {
  alwaysNeeded,
  classOfDomains,
  DEFAULT_LATENCY,
  domainStruck,
  isProtocol,
  isStated,
  leaderStruck,
  lengthOfRepair,
  namedPolicy,
  needsAll,
  nodesByMember,
  nodesStruck,
  providerOf,
  type Scenario,
  serviceStruck,
  shapeOf,
  type Workload,
} from '../../../scenario/index.js'
import { rateOfStrikesOn } from '../structure/strikes.js'
import { type Gap, OF_FAILURES, OF_REQUESTS, OF_TIME, withChange } from './gap.js'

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
  const crash = {
    name: 'crash',
    lifetime: exponential(mtbf),
    repair: { detect: constant(0), diagnose: constant(0), repair: exponential(mttr), restore: constant(0) },
    effect: 'crash',
    factor: 1,
    aging: 'while-up',
  } as const
  return [
    {
      id: `${nodes[perfect[0]].group} mtbf`,
      service: s,
      families: OF_FAILURES,
      why: `${services[s].id} cannot do without ${nodes[perfect[0]].group}, which has no \`mtbf\` and so never fails`,
      remedy: 'give it `mtbf` and `mttr`',
      waits: { rate: perfect.length / mtbf, mean: mttr, longest: LONGEST_IN_MEANS * mttr, lengthens: false },
      withStartingValue: before => ({
        ...before,
        nodes: before.nodes.map((node, n) => (perfect.includes(n) ? { ...node, failures: [crash] } : node)),
      }),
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

/** A pod of a StatefulSet leaves a lost node only when that node is deleted. With a zonal volume it waits for its zone. */
function movingDisks(scenario: Scenario): Gap[] {
  const { kubernetes, services, nodes, domains, faults } = scenario
  if (kubernetes === undefined) return []
  if (kubernetes.deleteLostNode === null && !kubernetes.orders.some(({ order }) => order.kind === 'delete-node'))
    return []
  const failing = failingDomains(scenario)
  return services.flatMap(({ pods, stateful }, service): Gap[] => {
    if (pods === undefined || stateful === false) return []
    const { id, kind, hosts, apart, replicas, volume } = kubernetes.sets[pods.set]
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
        remedy: 'write `volume: zonal` for the usual block storage, or else `volume: regional`',
        ...(faults.every(({ effect }) => !zones.includes(domainStruck(effect))) && { share }),
        withStartingValue: before => {
          const sets = withChange(before.kubernetes!.sets, pods.set, { volume: { over: 'zone', places } })
          return { ...before, kubernetes: { ...before.kubernetes!, sets } }
        },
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
    const withStartingValue = (before: Scenario): Scenario => {
      const { home } = before.nodes[set.slots[0]].pod!
      const nodes = before.nodes.map((node, n) =>
        set.slots.includes(n) ? { ...node, pod: { ...node.pod!, home } } : node,
      )
      const sets = withChange(before.kubernetes!.sets, pods!.set, { attaches: true })
      return { ...before, nodes, kubernetes: { ...before.kubernetes!, sets } }
    }
    const why = `${set.id} states no \`access\`, so its volume leaves a lost node at once`
    const remedy = 'write `access: ReadWriteOnce` for the usual block storage, or else `access: ReadWriteMany`'
    return [{ id: `${set.id} access`, service, families: OF_FAILURES, why, remedy, withStartingValue }]
  })
}

/** Figures on time count every member, but a proxy sends nothing to a server that its settings turn off. */
function unusedSpares({ services, nodes, operations = [] }: Scenario): Gap[] {
  return services.flatMap(({ id, balancer, members, redundancy }, service): Gap[] => {
    if (balancer === null || isProtocol(redundancy) || redundancy.needs >= members.length) return []
    const servers: readonly { down?: unknown; disabled?: unknown; weight: number }[] =
      namedPolicy(balancer).config.servers
    const off = servers.findIndex(({ down, disabled, weight }) => down === true || disabled === true || weight === 0)
    // An operation may turn it on.
    if (off < 0 || operations.some(one => one.service === service)) return []
    const why = `${nodes[members[off]].id} counts as a spare of ${id}, but its balancer never uses it`
    return [{ id: `${id} spare`, service, families: OF_TIME, why, remedy: 'take it out of `on`, or raise `needs`' }]
  })
}

const PROVIDER_OUTAGE = 140 * MINUTE

/** An availability is the same for short and long outages. Their lengths, and the months that they break, are not. */
function shortProviderOutages({ services }: Scenario): Gap[] {
  return services.flatMap(({ id, provider }, service): Gap[] => {
    if (!provider?.hasDefaultOutages) return []
    const { unavailability } = provider
    const when = { kind: 'law', law: exponential((PROVIDER_OUTAGE * (1 - unavailability)) / unavailability) } as const
    const withStartingValue = (before: Scenario): Scenario => ({
      ...before,
      services: withChange(before.services, service, { provider: { unavailability } }),
      faults: before.faults.map(fault =>
        providerOf(before, fault) === service ? { ...fault, when, duration: exponential(PROVIDER_OUTAGE) } : fault,
      ),
    })
    const why = `${id} states no \`mttr\`, so its outages last only 30m`
    const remedy = 'write the mean of those on its status page'
    return [{ id: `${id} mttr`, service, families: ['outages', 'periods'], why, remedy, withStartingValue }]
  })
}

const BETWEEN_REGIONS = 40 * MILLISECOND
/** A failover has at most about so many messages in a row. It is a heuristic. */
const MESSAGES_IN_FAILOVER = 10

/** Without `network`, all links take the same half millisecond, also between regions. */
function nearRegions(scenario: Scenario): Gap[] {
  const { domains, services, workloads } = scenario
  if (domains.filter(({ kind }) => kind === 'region').length < 2) return []
  const gapOf = (service: number, [x, y]: readonly number[]): Omit<Gap, 'families'> => ({
    // Variants use such links in their own ways, so only those with the same places have the same gap.
    id: `${services[service].id} in ${domainsOf(scenario, service)} between ${x} and ${y}`,
    service,
    why: `the link between ${domains[x].id} and ${domains[y].id} states no latency, so it takes 500µs`,
    remedy: 'write `network: { between-regions: { latency: 40ms } }` with your time for one way',
    withStartingValue: withDistantRegions,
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

/** Stated pairs come first among the links, and so keep their classes. */
function withDistantRegions(scenario: Scenario): Scenario {
  const { network, domains } = scenario
  const regions = [...domains.keys()].filter(d => domains[d].kind === 'region')
  const pairs = regions.flatMap(a =>
    regions.filter(b => a < b && hasDefaultLatency(scenario, a, b)).map(b => [a, b] as const),
  )
  const classes = pairs.map(([a, b]) => ({
    ...network.classes[classOfDomains(scenario, a, b)],
    latency: constant(BETWEEN_REGIONS),
  }))
  const links = pairs.map((between, i) => ({ between, linkClass: network.classes.length + i }))
  return {
    ...scenario,
    network: { ...network, classes: [...network.classes, ...classes], links: [...(network.links ?? []), ...links] },
  }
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
