/** The links and disks that requests wait for. */
import type { Distribution } from '../../base/distributions/index.js'
import { SECOND } from '../../base/units/index.js'
import type { LinkClass, Scenario, Workload } from '../scenario.js'
import { keepsData, logsRequests } from '../services/keeps-log.js'
import { classOfDomains } from '../services/link-classes.js'
import { nodesByMember } from '../services/standby.js'
import type { Holder, Work } from './long-work.js'

function domainsOf({ services, nodes }: Scenario, s: number): number[] {
  const own = nodesByMember(services, s).flat()
  // A pod may move to any machine.
  const places = own.some(n => nodes[n].pod) ? nodes.filter(({ pod }) => !pod) : own.map(n => nodes[n])
  return [...new Set(places.map(({ domain }) => domain))]
}

function linksBetween(scenario: Scenario, from: readonly number[], to: readonly number[]): LinkClass[] {
  const found = new Set(from.flatMap(a => to.map(b => classOfDomains(scenario, a, b))))
  return [...found].map(index => scenario.network.classes[index])
}

/** The domains from which the attempts of a workload leave. Null stands for clients outside the cluster. */
function originsOf(scenario: Scenario, { caller, domain, forwarded }: Workload): (number | null)[] {
  if (caller === undefined) return [domain ?? null]
  if (!forwarded) return domainsOf(scenario, caller)
  return scenario.workloads.filter(({ service }) => service === caller).flatMap(one => originsOf(scenario, one))
}

/** The classes of the links on which the attempts of a workload and their answers may travel. */
export function linksOfAttempts(scenario: Scenario, workload: Workload): LinkClass[] {
  const { network, services } = scenario
  if (services[workload.service].members.length === 0) return []
  const origins = [...new Set(originsOf(scenario, workload))]
  const inside = origins.filter(domain => domain !== null)
  const ofClients = origins.includes(null) ? [network.classes[network.clients]] : []
  return [...ofClients, ...linksBetween(scenario, inside, domainsOf(scenario, workload.service))]
}

/** What a write may wait for after its work: a round trip to another member, the lag of a replica, and a sync. */
export function waitsOfWrites(scenario: Scenario, s: number): Distribution[] {
  const service = scenario.services[s]
  if (!keepsData(service)) return []
  const domains = domainsOf(scenario, s)
  const latencies = linksBetween(scenario, domains, domains).map(({ latency }) => latency)
  const syncs = new Set(service.members.map(n => scenario.nodes[n].disk.sync))
  const lags = service.replication && service.replication.acks > 1 ? [service.replication.lag] : []
  return [...latencies, ...latencies, ...syncs, ...lags]
}

const known = new WeakMap<Scenario, Work[][]>()

/** The steps that keep their order, so that later requests wait behind a long one. Each class of links counts as if all requests took it. */
export function orderedSteps(scenario: Scenario, { service, rate }: Holder): Work[] {
  const step = (length: Distribution, draws: number): Work => ({
    rate: draws,
    length,
    speed: 1,
    most: Infinity,
    timeout: Infinity,
  })
  const ofMessages = (workload: Workload): Work[] =>
    linksOfAttempts(scenario, workload)
      .filter(({ overtaking }) => !overtaking)
      .map(({ latency }) => step(latency, (2 * workload.rate) / SECOND))
  const own = scenario.services[service]
  if (!known.has(scenario)) known.set(scenario, [])
  return (known.get(scenario)![service] ??= [
    ...scenario.workloads.filter(one => one.service === service && one.rate > 0).flatMap(ofMessages),
    ...(logsRequests(own) ? waitsOfWrites(scenario, service) : []).map(length =>
      step(length, rate * own.members.length),
    ),
  ])
}
