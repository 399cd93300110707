import { isQuorum, membersOf } from '../../../algorithms/quorum/index.js'
import {
  firstQuorums,
  hasLeader,
  isProtocol,
  mayLead,
  type Scenario,
  type Service,
  shapeOf,
  withReadsAsWritten,
} from '../../../scenario/index.js'
import { keepsWriting } from '../replication/awaited.js'
import { IndependentMembers } from '../shards/independent-members.js'
import { type Layout, layoutOf } from './layout.js'
import { inSeries, neededBy } from './needed.js'

/** Indices of nodes and of domains. */
export interface SinglePoints {
  readonly nodes: ReadonlySet<number>
  readonly domains: ReadonlySet<number>
}

/**
 * The ids of the nodes, and then of the domains, whose loss alone takes a service down, also through hard dependencies.
 * It does not matter whether the scenario lets them fail. A leader that the other members replace is not a single point
 * of failure. Pods count where they are placed first, although Kubernetes may later start them elsewhere.
 *
 * @throws RangeError if the scenario has no such service
 */
export function singlePointsOfFailure(scenario: Scenario, serviceId: string): string[] {
  const s = scenario.services.findIndex(({ id }) => id === serviceId)
  if (s < 0) throw new RangeError(`the scenario has no service ${serviceId}`)
  const { nodes, domains } = singlePointsOfAny(scenario, neededBy(scenario, s))
  return [...scenario.nodes.filter((_, n) => nodes.has(n)), ...scenario.domains.filter((_, d) => domains.has(d))].map(
    ({ id }) => id,
  )
}

const known = new WeakMap<Scenario, (SinglePoints | null)[]>()

/**
 * The parts whose loss takes down one of these services, without regard to their dependencies. A service does not count
 * if it is only a redundant member of another one of them.
 *
 * @param counts leaves services out. A shorter list cannot do that, because the redundant members and the partial
 * dependencies of a service that it lacks would look like services that must be up.
 */
export function singlePointsOfAny(
  scenario: Scenario,
  services: readonly number[],
  counts: (s: number) => boolean = () => true,
): SinglePoints {
  if (!known.has(scenario)) {
    const layout = layoutOf(scenario)
    known.set(
      scenario,
      withReadsAsWritten(scenario).services.map(service =>
        service.of === undefined ? ownSinglePoints(scenario, layout, service) : null,
      ),
    )
  }
  const own = known.get(scenario)!
  const nodes = new Set<number>()
  const domains = new Set<number>()
  for (const s of inSeries(scenario, services).filter(counts)) {
    own[s] ??= sharedByMembers(scenario, scenario.services[s])
    if (own[s].nodes.size > 0) for (const n of own[s].nodes) nodes.add(n)
    if (own[s].domains.size > 0) for (const d of own[s].domains) domains.add(d)
  }
  return { nodes, domains }
}

/** The parts whose loss takes down more member services than a service can spare. */
function sharedByMembers(scenario: Scenario, service: Service): SinglePoints {
  const { of = [], redundancy } = service
  const spare = isProtocol(redundancy) ? 0 : of.length - redundancy.needs
  const each = of.map(member => singlePointsOfAny(scenario, neededBy(scenario, member)))
  const fatal = (kind: keyof SinglePoints): Set<number> => {
    const lost = new Map<number, number>()
    for (const points of each) for (const part of points[kind]) lost.set(part, (lost.get(part) ?? 0) + 1)
    const stalls = (part: number): boolean => !keepsWriting(service, m => each[m][kind].has(part))
    return new Set([...lost].flatMap(([part, count]) => (count > spare || stalls(part) ? [part] : [])))
  }
  return { nodes: fatal('nodes'), domains: fatal('domains') }
}

function ownSinglePoints({ nodes }: Scenario, { domainsOfNode }: Layout, service: Service): SinglePoints {
  const placed = service.members.flatMap((n, m) => (nodes[n].pod?.vacant === true ? [] : [m]))
  const machineOf = (m: number): number => nodes[service.members[m]].pod?.home ?? service.members[m]
  const isDownWithout = outageRule(service, placed)
  const fatal = (partsOf: (member: number) => readonly number[]): Set<number> => {
    const inside = new Map<number, Set<number>>()
    for (const m of placed) for (const part of partsOf(m)) inside.set(part, (inside.get(part) ?? new Set()).add(m))
    return new Set([...inside].flatMap(([part, lost]) => (isDownWithout(lost) ? [part] : [])))
  }
  return { nodes: fatal(m => [machineOf(m)]), domains: fatal(m => domainsOfNode[machineOf(m)]) }
}

/** Returns whether the service stays down without these members, given by their places in it. */
export function outageRule(service: Service, placed: readonly number[]): (lost: ReadonlySet<number>) => boolean {
  const shape = shapeOf(service)
  switch (shape.kind) {
    case 'shards': {
      // With random placement, a loss counts if it is fatal for most placements.
      const shards = new IndependentMembers(service, 'any')
      return lost => shards.without(lost) >= 0.5
    }
    case 'no-nodes':
    case 'pool':
    case 'services':
    case 'standby-of-services':
      return lost => placed.length - lost.size < shape.needs
    case 'protocol':
      return quorumRule(service, placed)
  }
}

function quorumRule(service: Service, placed: readonly number[]): (lost: ReadonlySet<number>) => boolean {
  const quorums = firstQuorums(service)
  const votes = (m: number): boolean =>
    quorums === null || (membersOf(quorums.elect).includes(m) && membersOf(quorums.commit).includes(m))
  const leaders = placed.filter(m => votes(m) && mayLead(service, m))
  return lost => {
    if (leaders.every(m => lost.has(m)) || !keepsWriting(service, m => lost.has(m))) return true
    if (quorums === null) return false
    const isLeft = (m: number): boolean => placed.includes(m) && !lost.has(m)
    // A leader that survives goes on without an election.
    const needsElection = !hasLeader(service) || leaders.some(m => lost.has(m))
    return !isQuorum(quorums.commit, isLeft) || (needsElection && !isQuorum(quorums.elect, isLeft))
  }
}
