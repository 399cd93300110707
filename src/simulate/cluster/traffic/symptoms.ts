/**
 * A full queue, a timeout and a balancer without a member are often symptoms of a fault elsewhere or earlier. Workers wait for a dead
 * database, or retries keep up an overload that a fault began. The cause is what the failure would not have happened without.
 * So a symptom is charged to such a fault, unless the service shows it without any.
 */
import {
  calledBy,
  exclusionTime,
  gainByLargerMembers,
  highestUtilization,
  loadShiftsNear,
  longestBackOff,
  type Scenario,
  type Workload,
} from '../../../scenario/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import { nodesOf } from '../fleet/placement.js'
import type { ServiceIndex, SourceIndex, WorkloadIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { causesOfOutage } from './failover-causes.js'
import { faultsInRecovery, faultsOfMembers } from './member-faults.js'
import { isOfFault, overload, sharedBy, unionOf } from './request-causes.js'
import type { LastingCauses } from './state.js'

/** A fault is taken to influence requests for this many client timeouts after its end, and for their back-off. */
const TIMEOUTS = 10

export const aftermathFor = (workload: Workload): number =>
  TIMEOUTS * workload.timeout + (workload.queueTimeout ?? 0) + longestBackOff(workload)

interface Surroundings {
  /** The services that can change its load or hold its workers. It comes first, then those that it calls, then its callers and what they call. */
  readonly linked: readonly ServiceIndex[]
  /** The services to which a fault may shift load that it shares. */
  readonly shiftTargets: readonly ServiceIndex[]
  /** The services for whose answers its workers wait. */
  readonly awaited: readonly ServiceIndex[]
  /** How long its queues and its policy remember a fault. */
  readonly memory: number
  /** Whether its stated load exceeds its capacity. With a cache or a fallback, only trials can tell. */
  readonly isTooSmall: boolean
}

function findSurroundings(scenario: Scenario, s: ServiceIndex): Surroundings {
  const { balancer, calls } = scenario.services[s]
  const called = calledBy(scenario, s)
  const paths = [...scenario.services.keys()].map(first => calledBy(scenario, first)).filter(path => path.includes(s))
  const shiftTargets = loadShiftsNear(scenario, s).map(shift => shift.to)
  const aftermaths = scenario.workloads.filter(({ service }) => service === s).map(aftermathFor)
  const hasCache = called.some(other => scenario.services[other].cache !== undefined)
  return {
    linked: [...new Set([...called, ...paths.flat()])],
    shiftTargets,
    awaited: calls?.blocking ? called.slice(1) : [],
    memory: Math.max(0, ...aftermaths) + (balancer === null ? 0 : exclusionTime(balancer, 0)),
    isTooSmall:
      !hasCache &&
      shiftTargets.length === 0 &&
      highestUtilization(scenario, s) >= gainByLargerMembers(scenario.services[s]),
  }
}

const known = new WeakMap<Plan, Surroundings[]>()

function surroundings(plan: Plan, s: ServiceIndex): Surroundings {
  if (!known.has(plan)) known.set(plan, [])
  return (known.get(plan)![s] ??= findSurroundings(plan.scenario, s))
}

const unlessExpired = ({ now }: World, causes: LastingCauses | undefined): ChargeSets | null =>
  causes !== undefined && now <= causes.until ? causes.sets : null

/** Records that a request of call `w` is made because of these causes, so that they answer for the overload that follows. */
export function noteShiftedLoad(world: World, w: WorkloadIndex, sets: ChargeSets): void {
  const { service, timeout } = world.plan.scenario.workloads[w]
  if (isOfFault(world.plan, sets))
    world.state.pools[service].shiftedLoad = { sets, until: world.now + TIMEOUTS * timeout }
}

/** Records that call `w` has held a worker of service `s` until its timeout. */
export function noteHeldWorker(world: World, s: ServiceIndex, w: WorkloadIndex, sets: ChargeSets): void {
  const { services, workloads } = world.plan.scenario
  if (services[s].calls?.blocking && isOfFault(world.plan, sets))
    world.state.pools[s].heldWorkers = { sets, until: world.now + TIMEOUTS * workloads[w].timeout }
}

/** Records that these causes have failed a request to service `s`. */
export function noteAftermath(world: World, s: ServiceIndex, sets: ChargeSets): void {
  if (isOfFault(world.plan, sets))
    world.state.pools[s].aftermath = { sets, until: world.now + surroundings(world.plan, s).memory }
}

/** The faults that are known to add load to service `s` or to hold its workers. They count even if it is too small anyway. */
function faultsAddingLoad(world: World, s: ServiceIndex): ChargeSets | null {
  const { pools, nodes } = world.state
  const { shiftTargets, awaited } = surroundings(world.plan, s)
  for (const causes of [...shiftTargets.map(to => pools[to].shiftedLoad), pools[s].heldWorkers]) {
    const sets = unlessExpired(world, causes)
    if (sets !== null) return sets
  }
  const slows = unionOf(awaited.flatMap(other => nodesOf(world, other).map(n => nodes[n].slows)))
  return slows.length > 0 ? sharedBy(slows) : null
}

/** The faults that act on service `s`, or from which it is recovering. */
function presentFaults(world: World, s: ServiceIndex): ChargeSets | null {
  const { up, charges, partial } = world.state.services[s]
  if (!up && charges.length > 0) return causesOfOutage(world, s)
  if (partial?.failing !== undefined) return [partial.failing]
  const { keyLoss } = world.state.pools[s]
  const causes = unionOf([faultsOfMembers(world, s, -1), faultsInRecovery(world, s), keyLoss?.causes ?? []])
  return causes.length > 0 ? sharedBy(causes) : null
}

/** Since when a queue of service `s` has not been empty; the present if all are empty. */
function startOfBacklog(world: World, s: ServiceIndex): number {
  const behind = world.state.pools[s].members.filter(({ waiting }) => waiting.length > 0)
  return Math.min(world.now, ...behind.map(({ backlogSince }) => backlogSince ?? world.now))
}

/**
 * The faults that have failed a request to service `s` or disturbed it, for as long as it remembers them.
 * A backlog can grow for long before a request fails, so the time counts up to its start.
 */
function recentFaults(world: World, s: ServiceIndex): ChargeSets | null {
  const { lastDisturbance, disturbedAt } = world.state.services[s]
  const isRecent = lastDisturbance >= 0 && startOfBacklog(world, s) - disturbedAt <= surroundings(world.plan, s).memory
  return unlessExpired(world, world.state.pools[s].aftermath) ?? (isRecent ? sharedBy([lastDisturbance]) : null)
}

/** The nearest faults that can explain a symptom of service `s`; null if there are none. */
function faultsNear(world: World, s: ServiceIndex): ChargeSets | null {
  for (const find of [presentFaults, recentFaults]) {
    for (const other of surroundings(world.plan, s).linked) {
      const sets = find(world, other)
      if (sets !== null) return sets
    }
  }
  return null
}

/** The nearest fault that can explain why service `s` is busier than before; null if there is none. */
export function faultBehindLoad(world: World, s: ServiceIndex): SourceIndex | null {
  const { linked } = surroundings(world.plan, s)
  const suspects = [
    faultsAddingLoad(world, s),
    ...linked.map(other => presentFaults(world, other)),
    ...linked.map(other => recentFaults(world, other)),
  ]
  const causes = suspects.flatMap(sets => sets?.flat() ?? []).map(({ cause }) => cause)
  return causes.find(cause => cause < world.plan.sources.length) ?? null
}

/**
 * A heuristic: an overload is usual if it has occurred without a fault this often for each length of the service's memory.
 * A rarer one seldom follows another within that time, so chance alone does not keep a fault charged.
 */
const USUAL_COUNT = 0.1

/** The causes of a symptom of service `s`: a fault, or else the symptom itself. */
export function explainSymptom(world: World, s: ServiceIndex, symptom: number): ChargeSets {
  const { memory, isTooSmall } = surroundings(world.plan, s)
  const isOverload = symptom === overload(world.plan)
  const counts = (world.state.pools[s].symptoms ??= {})
  const count = counts[symptom] ?? 0
  // An overload comes in bursts, so an earlier one says little. Other symptoms strike single requests at a steady rate.
  const isUsual = isOverload ? isTooSmall || count * memory > USUAL_COUNT * world.now : count > 0
  const faults = (isOverload ? faultsAddingLoad(world, s) : null) ?? (isUsual ? null : faultsNear(world, s))
  if (faults !== null) return faults
  counts[symptom] = count + 1
  return sharedBy([symptom])
}

export const explainOverload = (world: World, s: ServiceIndex): ChargeSets =>
  explainSymptom(world, s, overload(world.plan))
