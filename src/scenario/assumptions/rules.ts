import { type Distribution, mean, variance } from '../../base/distributions/index.js'
import { memoryOf } from '../faults/common-causes.js'
import type { RepairNeeds } from '../faults/crews.js'
import { leaderStruck, natureOf, nodesStruck, processFaultsOn, repairSteps } from '../faults/fault-kinds.js'
import { obstacleToRunIn } from '../faults/run-in.js'
import { preventionOf, warningsOf } from '../faults/warnings.js'
import type { FailureMode, FailureWarning, FaultEffect, Operation, Scenario } from '../scenario.js'
import { isAutoscaled, machinesOf } from '../services/controllers.js'
import type { Assumption, Breach } from './assumptions.js'

type Found = Omit<Breach, 'assumption'>

/** Finds the places at which a scenario breaks one assumption. */
export interface BreachFinder {
  readonly breaks: Assumption
  readonly find: (scenario: Scenario) => readonly Found[]
}

export const movingPods: BreachFinder = {
  breaks: 'fixed-members',
  find: ({ kubernetes, nodes }) =>
    kubernetes === undefined
      ? []
      : [{ reason: 'Kubernetes moves and restarts pods', of: kubernetes.sets[0]?.id ?? '', nodes: [...nodes.keys()] }],
}

export const autoscalers: BreachFinder = {
  breaks: 'passive-traffic',
  find: scenario =>
    (scenario.kubernetes?.sets ?? []).flatMap(({ id, slots }, set) =>
      isAutoscaled(scenario, set) ? [{ reason: 'an autoscaler needs the requests', of: id, nodes: slots }] : [],
    ),
}

export const replacements: BreachFinder = {
  breaks: 'fixed-members',
  find: ({ services }) =>
    services.flatMap(({ id, members, replacement }) =>
      replacement === undefined ? [] : [{ reason: 'lost members are replaced', of: id, nodes: members }],
    ),
}

export const shards: BreachFinder = {
  breaks: 'undivided-data',
  find: ({ services }) =>
    services.flatMap(({ id, members, sharding }) =>
      sharding === undefined
        ? []
        : [{ reason: `${id} has shards, so its members are not interchangeable`, of: id, nodes: members }],
    ),
}

export const replicatedRequests: BreachFinder = {
  breaks: 'no-replication',
  find: ({ services }) =>
    services.flatMap(({ id, members, replication }) =>
      replication === undefined ? [] : [{ reason: `${id} copies writes between members`, of: id, nodes: members }],
    ),
}

export const controllerQuorums: BreachFinder = {
  breaks: 'own-elections',
  find: ({ services }) =>
    services.flatMap(({ id, members, replication }) =>
      replication?.controllers === undefined
        ? []
        : [{ reason: `${id} elects no leader without its controllers`, of: id, nodes: members }],
    ),
}

export const warnedMembers: BreachFinder = {
  breaks: 'no-warnings',
  find: scenario =>
    scenario.services.flatMap(service =>
      preventionOf(scenario, service) === null
        ? []
        : [{ reason: `${service.id} acts on warnings`, of: service.id, nodes: service.members }],
    ),
}

/** A trial begins without warnings, so it is out of equilibrium for about one lead. This is the most, as a share of it. */
const MOST_LEAD = 0.02

export const earlyWarnings: BreachFinder = {
  breaks: 'brief-warnings',
  find: scenario =>
    warnedMembers.find(scenario).flatMap(({ of, nodes }) => {
      const isEarly = ({ lead }: FailureWarning): boolean => mean(lead) > MOST_LEAD * scenario.horizon
      const reason = `warnings of ${of} have a lead of more than 2% of the horizon`
      return nodes.some(n => warningsOf(scenario.nodes[n]).some(isEarly)) ? [{ reason, of, nodes }] : []
    }),
}

/** The machines that fulfil a condition on the faults of their processes, as one breach. */
function ofMachines(
  scenario: Scenario,
  reason: string,
  breaks: (n: number, kinds: readonly FaultEffect['kind'][]) => boolean,
): Found[] {
  const machines = [...machinesOf(scenario).keys()]
  if (processFaultsOn(scenario, machines).length === 0) return []
  const nodes = machines.filter(n => breaks(n, processFaultsOn(scenario, [n])))
  return nodes.length === 0 ? [] : [{ reason, of: scenario.nodes[nodes[0]].group, nodes }]
}

export const supervisors: BreachFinder = {
  breaks: 'independent-repairs',
  find: scenario =>
    ofMachines(scenario, 'processes have a supervisor or a start time', (n, kinds) => {
      const own = scenario.nodes[n].process
      return kinds.length > 0 && own !== undefined && (own.supervisor !== null || mean(own.start) > 0)
    }),
}

export const hangsEndedEarly: BreachFinder = {
  breaks: 'independent-repairs',
  find(scenario) {
    const restarted = new Set(rollingRestarts.find(scenario).flatMap(({ nodes }) => nodes))
    return ofMachines(
      scenario,
      'restarts end hangs early',
      (n, kinds) => kinds.includes('hang-process') && (kinds.length > 1 || restarted.has(n)),
    )
  },
}

export const gracefulStops: BreachFinder = {
  breaks: 'immediate-stops',
  find: scenario =>
    ofMachines(scenario, 'shutdowns: they may outlast their faults', (_, kinds) => kinds.includes('stop-process')),
}

export const rollingRestarts: BreachFinder = {
  breaks: 'no-restarts',
  find: ({ restarts = [], services }) =>
    restarts.map(({ id, service, members }) => ({
      reason: `${id}: it restarts members on schedule`,
      of: id,
      nodes: members.map(m => services[service].members[m]),
    })),
}

function orders({ operations = [], services }: Scenario, kind: Operation['order']['kind']): Omit<Found, 'reason'>[] {
  return operations.flatMap(({ id, service, order }) =>
    order.kind === kind ? [{ of: id, nodes: services[service].members }] : [],
  )
}

export const transfers: BreachFinder = {
  breaks: 'no-calendar',
  find: scenario =>
    orders(scenario, 'transfer').map(found => ({
      ...found,
      reason: `${found.of}: it moves the leader on schedule`,
      onlyDisturbs: true,
    })),
}

export const changedVoters: BreachFinder = {
  breaks: 'fixed-quorums',
  find: scenario => orders(scenario, 'members').map(found => ({ ...found, reason: `${found.of} changes the voters` })),
}

/**
 * The nodes inside each domain. Cached, because rules need them once for each fault, and finding them takes a pass over
 * all nodes.
 */
const knownNodes = new WeakMap<Scenario, number[][]>()

function nodesOfDomains(scenario: Scenario): number[][] {
  if (knownNodes.has(scenario)) return knownNodes.get(scenario)!
  const { nodes, domains } = scenario
  const inside: number[][] = domains.map(() => [])
  for (const [n, { domain }] of nodes.entries()) for (let d = domain; d >= 0; d = domains[d].parent) inside[d].push(n)
  knownNodes.set(scenario, inside)
  return inside
}

export const scheduledFaults: BreachFinder = {
  breaks: 'no-calendar',
  find: scenario =>
    scenario.faults.flatMap(({ id, when, effect }): Found[] => {
      if (when.kind !== 'at' || leaderStruck(effect) >= 0) return []
      const isTotal = effect.kind === 'loss' && effect.loss === 1
      const onlyDisturbs = !isTotal && !['stop', 'pause', 'cut'].includes(natureOf(effect.kind))
      const nodes = nodesStruck(scenario, effect, nodesOfDomains(scenario))
      return [{ reason: `${id}: it strikes on schedule`, of: id, nodes, onlyDisturbs }]
    }),
}

export const faultsWithHours: BreachFinder = {
  breaks: 'no-calendar',
  find: scenario =>
    scenario.faults.flatMap(({ id, when, effect }) => {
      if (when.kind !== 'law' || when.hours === undefined) return []
      return [
        { reason: `${id}: it keeps to hours`, of: id, nodes: nodesStruck(scenario, effect, nodesOfDomains(scenario)) },
      ]
    }),
}

export const strikesOnLeaders: BreachFinder = {
  breaks: 'fixed-targets',
  find: ({ faults, services }) =>
    faults.flatMap(({ id, effect }) => {
      const led = leaderStruck(effect)
      return led < 0 ? [] : [{ reason: `${id}: it strikes the current leader`, of: id, nodes: services[led].members }]
    }),
}

export const uncertainFaults: BreachFinder = {
  breaks: 'certain-faults',
  find: scenario =>
    scenario.faults.flatMap(({ id, effect, probability, hits }) => {
      if (probability === undefined && hits === undefined) return []
      const reason = hits === undefined ? `${id} happens by chance` : `${id} strikes nodes at random`
      return [{ reason, of: id, nodes: nodesStruck(scenario, effect, nodesOfDomains(scenario)) }]
    }),
}

export const waitingRepairs: BreachFinder = {
  breaks: 'no-waiting',
  find(scenario) {
    const { crews = [], spares = [], domains, nodes, faults } = scenario
    if (crews.length + spares.length === 0) return []
    const inside = nodesOfDomains(scenario)
    const waiting = (needs: RepairNeeds, of: string, struck: readonly number[]): Found[] =>
      [
        ...(needs.crew === undefined ? [] : [`repairs wait for the crew ${crews[needs.crew].id}`]),
        ...(needs.spares === undefined ? [] : [`repairs of ${spares[needs.spares].id} wait for spares`]),
      ].map(reason => ({ reason, of, nodes: struck }))
    return [
      ...domains.flatMap(({ id, kind, failures }, d) =>
        failures.flatMap(mode => waiting(mode, `${kind} ${id}/${mode.name}`, inside[d])),
      ),
      ...nodes.flatMap(({ id, failures }, n) => failures.flatMap(mode => waiting(mode, `${id}/${mode.name}`, [n]))),
      ...faults.flatMap(fault => waiting(fault, fault.id, nodesStruck(scenario, fault.effect, inside))),
    ]
  },
}

export const crewsOnCall: BreachFinder = {
  breaks: 'constant-response',
  find: ({ crews = [], nodes }) =>
    crews.flatMap(({ id, onCall }) =>
      onCall === undefined ? [] : [{ reason: `${id} responds by the hour`, of: id, nodes: [...nodes.keys()] }],
    ),
}

export const lastingQueues: BreachFinder = {
  breaks: 'brief-queues',
  find(scenario) {
    const reason = obstacleToRunIn(scenario)
    return reason === null ? [] : [{ reason, of: (scenario.crews ?? scenario.spares)![0].id, nodes: [] }]
  },
}

const MOST_PAST_SHOCKS = 10_000

export const lastingShocks: BreachFinder = {
  breaks: 'brief-shocks',
  find: ({ faults }) =>
    faults.flatMap(({ id, when, hits, ...lasting }) => {
      if (hits === undefined || when.kind !== 'law' || mean(lasting.duration) === Infinity) return []
      const reason = `a victim of ${id} may stay down for more than 10,000 further shocks`
      return memoryOf(repairSteps(lasting)) > MOST_PAST_SHOCKS * mean(when.law) ? [{ reason, of: id, nodes: [] }] : []
    }),
}

/** A cycle counts as periodic below this coefficient of variation, */
export const MOST_VARIATION = 0.05
/** if the standard deviation of its phase at the horizon is below this share of the cycle. */
export const MOST_DRIFT = 0.25

/** Sources that start new at the same time, and whose cycles hardly vary, keep their phases to each other. */
function keepsPhase({ start, horizon }: Scenario, cycle: readonly Distribution[]): boolean {
  if (start === 'steady' || cycle[0].kind === 'exponential') return false
  const length = cycle.reduce((sum, distribution) => sum + mean(distribution), 0)
  const variation = Math.sqrt(cycle.reduce((sum, distribution) => sum + variance(distribution), 0)) / length
  return variation < MOST_VARIATION && variation * Math.sqrt(horizon / length) < MOST_DRIFT
}

const periodic = (of: string, nodes: readonly number[]): Found => ({ reason: `${of} is periodic`, of, nodes })

export const periodicFaults: BreachFinder = {
  breaks: 'independent-failures',
  find: scenario =>
    scenario.faults.flatMap(({ id, when, effect, hits, ...lasting }) =>
      when.kind === 'law' && keepsPhase(scenario, [when.law, ...(hits === undefined ? repairSteps(lasting) : [])])
        ? [periodic(id, nodesStruck(scenario, effect, nodesOfDomains(scenario)))]
        : [],
    ),
}

export const periodicFailures: BreachFinder = {
  breaks: 'independent-failures',
  find(scenario) {
    const among = (failures: readonly FailureMode[]): FailureMode[] =>
      failures.filter(({ lifetime, repair }) => keepsPhase(scenario, [lifetime, ...Object.values(repair)]))
    return [
      ...scenario.domains.flatMap(({ id, kind, failures }, d) =>
        among(failures).map(({ name }) => periodic(`${kind} ${id}/${name}`, nodesOfDomains(scenario)[d])),
      ),
      ...scenario.nodes.flatMap(({ id, failures }, n) =>
        among(failures).map(({ name }) => periodic(`${id}/${name}`, [n])),
      ),
    ]
  },
}
