/** Lets requests arrive in a trial that has had none so far. */
import { protocolFor } from '../../../algorithms/protocols/index.js'
import { record } from '../../../base/statistics/index.js'
import {
  openBalancer,
  openHealth,
  type ServiceSummary,
  type Survey,
  summariseRequests,
  type WorkloadSummary,
} from '../../tallies/index.js'
import { keepingLoads, wakeAutoscalers } from '../kubernetes/autoscaler.js'
import { hasMessages } from '../leap/plan.js'
import { resumeArrivals, stopArrivals } from '../traffic/arrivals.js'
import { notifyBalancer } from '../traffic/attempts.js'
import { firstTally } from '../traffic/first-state.js'
import { resumeChecks } from '../traffic/health-checks.js'
import { noteBusy } from '../traffic/load-meter.js'
import { policyOf } from '../traffic/policy-of.js'
import { warmCaches } from '../traffic/warm-caches.js'
import type { Plan } from '../world/plan.js'
import type { WorldState } from '../world/state.js'
import type { World } from '../world/world.js'
import { emptySurvey, planOf, stateOf } from './state.js'

/** The first names of the streams that only requests use, or that requests begin to use. */
const STREAMS_OF_REQUESTS = ['workload', 'errors', 'service', 'replicated-requests', 'link']

/**
 * Whether requests can begin in a copy of any moment of a trial. Otherwise each task starts the trial again: a
 * protocol's state cannot be copied, or a leap over its heartbeats must know beforehand where to end.
 */
export function mayCopyForRequests(plan: Plan): boolean {
  const isNeeded = (s: number): boolean => plan.sampling!.needingHeartbeats.includes(s)
  return (
    !plan.scenario.services.some(({ redundancy }) => protocolFor(redundancy)?.opaque) &&
    !plan.groups.some(group => group.kind === 'service' && isNeeded(group.index) && hasMessages(plan, group))
  )
}

/** The survey of a trial that has ended. */
export const closeSurvey = (world: World): Survey => ({
  ...stateOf(world).survey,
  pools: world.state.pools.map(({ attempts, health }) => ({
    absent: attempts?.members.map(({ absent = 0 }) => absent) ?? null,
    detection: health?.tally.detection ?? null,
  })),
})

/** What a copy for requests needs of a state. The survey may be long. */
export const withoutSurvey = (state: WorldState): WorldState => ({
  ...state,
  sampling: { ...state.sampling!, survey: emptySurvey(), indices: {} },
})

/** Keeps leaps from passing the absolute time at which requests will begin. */
export function expectRequests(world: World, time: number): void {
  stateOf(world).opensAt = time
}

/** The absolute time up to which leaps have skipped heartbeats that requests need. */
export const skippedUntil = (world: World): number => Math.ceil(stateOf(world).skippedUntil)

const clientsOfWorld = ({ plan }: World): number[] =>
  plan.scenario.workloads.flatMap(({ caller }, w) => (caller === undefined ? [w] : []))

/** Lets the requests of all clients arrive from now on. Tasks with different names have independent requests. */
export function openRequests(world: World, name: string): void {
  const { plan, state, now } = world
  stateOf(world).isOpen = true
  stateOf(world).opensAt = now
  if (planOf(world).measuresLoad) wakeAutoscalers(world)
  for (const first of STREAMS_OF_REQUESTS) world.streams.branchBelow(first, name)
  // Clients would have found each new leader by now.
  for (const [w, { service }] of plan.scenario.workloads.entries())
    if (state.services[service].up && now > 0) state.workloads[w].leader = state.services[service].leader
  warmCaches(world)
  for (const s of planOf(world).services) {
    resumeChecks(world, s)
    const { handle, due } = state.pools[s].balancing
    if (handle < 0 && due >= 0) notifyBalancer(world, s, { kind: 'clock', now })
  }
  for (const w of clientsOfWorld(world)) resumeArrivals(world, w)
}

/**
 * The requests that waited for an earlier election have each left a session behind. A write that has one fares differently
 * in the next election, so the first requests of a task open as many.
 */
export function openSessions({ plan, state, now }: World): void {
  for (const [w, { service }] of plan.scenario.workloads.entries()) {
    if (state.services[service].failedOverAt >= 0)
      state.workloads[w].opensSessionsUntil = now + plan.sampling!.forSessions
  }
}

/** No further request arrives. Those that are open run to their end. */
export function closeRequests(world: World): void {
  for (const w of clientsOfWorld(world)) stopArrivals(world, w)
}

/** The summary of each workload without any request. */
export const firstSummaries = (plan: Plan): WorkloadSummary[] =>
  plan.scenario.workloads.map(workload => summariseRequests(firstTally(workload, plan)))

/** For each workload, the requests that have ended since the last call. */
export function takeOutcomes({ plan, state }: World): WorkloadSummary[] {
  return state.workloads.map((workload, w) => {
    const summary = summariseRequests(workload.tally)
    workload.tally = firstTally(plan.scenario.workloads[w], plan)
    return summary
  })
}

export type PoolFigures = Pick<ServiceSummary, 'attempts' | 'health' | 'panics' | 'overflows' | 'probeWaits'>

/** For each service, what its balancer and members have counted since the last call, which was at `since`. */
export function takePoolFigures(world: World, since: number): PoolFigures[] {
  const { plan, state, now } = world
  const all = state.pools.map((pool, s) => {
    const service = plan.scenario.services[s]
    const { attempts, health, members, overflows, probeWaits } = pool
    const panics = service.balancer === null ? 0 : policyOf(service).policy.panics?.(pool.balancer as object)
    const idle = members.map(one => ({ ...one, working: [] }))
    if (attempts !== null) noteBusy(attempts, service, idle, { from: since, to: now })
    // A member may stay down for longer than a task lasts.
    for (const { watch } of health?.members ?? []) {
      if (watch.failedAt >= since && watch.lastSent >= 0)
        record(health!.tally.lastRequest, watch.lastSent - watch.failedAt)
    }
    const figures = { attempts: attempts ?? undefined, health: health?.tally, panics, overflows, probeWaits }
    if (attempts !== null) pool.attempts = openBalancer(members.length)
    if (health !== undefined) health.tally = openHealth()
    return figures
  })
  keepingLoads(world, () => {
    for (const { members } of state.pools) for (const { meter } of members) meter.busy = 0
  })
  return all
}
