/**
 * The model of data has one primary, which takes no write while the clients outside the cluster cannot reach it. Writers on its
 * side of a cut still do reach it. If it acknowledges their writes while another member takes over, all of those are lost.
 */
import {
  type FaultEffect,
  hasPrimary,
  machinesBehind,
  messagesHit,
  natureOf,
  nodesByMember,
  nodesInside,
  type Scenario,
  whyFailoversKeepWrites,
} from '../../../scenario/index.js'

/** Stands for the clients outside the cluster. */
const OUTSIDE = -1

interface Cut {
  readonly id: string
  readonly effect: FaultEffect
}

function listCuts({ faults, domains }: Scenario): Cut[] {
  const ofDomains = domains.flatMap(({ id, failures }, domain): Cut[] =>
    failures.some(({ effect }) => effect === 'network')
      ? [{ id: `the network of ${id}`, effect: { kind: 'network', domain } }]
      : [],
  )
  const isCut = ({ effect }: Cut): boolean =>
    natureOf(effect.kind) === 'cut' || (effect.kind === 'loss' && effect.loss === 1)
  return [...faults.filter(isCut), ...ofDomains]
}

/** For each member of a service, the nodes on which it may run. */
function placesOfMembers(scenario: Scenario, s: number): number[][] {
  const hosts = machinesBehind(scenario, scenario.services[s].pods?.set ?? -1)
  return nodesByMember(scenario.services, s).map(own => [...own, ...hosts])
}

/** Placed clients are on the side of all other clients, unless the cut names a domain around them. */
function namesClients({ domains }: Scenario, { effect }: Cut, d: number): boolean {
  const named = 'domain' in effect ? [effect.domain] : 'domains' in effect ? (effect.domains ?? []).flat() : []
  for (let around = d; around >= 0; around = domains[around].parent) if (named.includes(around)) return true
  return false
}

/** Why service `s` may lose more writes than the model of data counts; null if no cut leaves writers beside its primary. */
export function whyWritersAreCutOff(scenario: Scenario, s: number): string | null {
  const service = scenario.services[s]
  if (service.replication === undefined) return null
  const { writers, minAcks } = service.replication
  if (writers === undefined || !hasPrimary(service) || whyFailoversKeepWrites(service) !== null) return null

  const inside = nodesInside(scenario)
  const members = placesOfMembers(scenario, s)
  const callers = scenario.services.flatMap(({ id }, c) =>
    writers.callers.includes(id) ? placesOfMembers(scenario, c).flat() : [],
  )

  // Any member may be the primary. It must have writers and enough copies on its side, and a successor on that of the clients.
  const found = listCuts(scenario).find(cut => {
    const hits = messagesHit(cut.effect, inside)!
    const areLinked = (a: number, b: number): boolean => !hits(a, b) && !hits(b, a)
    const placed = writers.domains.filter(d => namesClients(scenario, cut, d))
    return members.flat().some(primary => {
      const isBeside = (n: number): boolean => areLinked(n, primary)
      const hasWriters = callers.some(isBeside) || placed.some(d => inside[d].length === 0 || inside[d].some(isBeside))
      const mayAcknowledge = members.filter(own => own.some(isBeside)).length >= minAcks
      const hasRival = members.flat().some(n => areLinked(OUTSIDE, n))
      return !isBeside(OUTSIDE) && hasWriters && mayAcknowledge && hasRival
    })
  })
  if (found === undefined) return null
  return `writers can be cut off together with the primary of ${service.id} (${found.id}), and the model does not count the writes that it then acknowledges and loses`
}
