import { avalanche } from '../../../base/random/index.js'
import { shareOf } from '../services/failing-shares.js'
import type { FaultPath, Hazards } from '../services/fault-paths.js'
import { pathsOfRequests } from '../services/partial-outages.js'
import type { MemberIndex, ServiceIndex, WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { RequestState } from './state.js'

/**
 * Whether a member answers an attempt with an error: by a partial outage, or by the `errors` of the service. Only the
 * latter are independent between attempts.
 *
 * @param request null if the attempt was abandoned
 */
export function drawError(world: World, s: ServiceIndex, member: MemberIndex, request: RequestState | null): boolean {
  if (world.plan.errorSources.length > 0) {
    const fault = faultThatHits(world, s, request?.seed ?? world.tools.draws.ofService(s).uint32())
    if (request !== null) request.failedBy = fault
    if (fault >= 0) return true
  }
  const own = world.plan.scenario.services[s].errors?.[member] ?? 0
  return own > 0 && world.tools.draws.errors(s, member).unit() < own
}

/**
 * The cause of the partial outage that fails the request with this seed at a service, or -1. A hash decides, so a retry
 * meets the same faults and needs the same dependencies. Of several faults, each is equally likely to be the one.
 *
 * @param member the one that gets the attempt, in a service of services
 */
export function faultThatHits(world: World, s: ServiceIndex, seed: number | undefined, member?: ServiceIndex): number {
  if (seed === undefined) return -1
  const { draws } = world.tools
  const isTaken = ({ choices }: FaultPath): boolean =>
    choices.every(({ service, from, weight }) => {
      const place = unitOf(seed, draws.saltOfService(service))
      return from <= place && place < from + weight
    })
  const path = pathsOfRequests(world, s, member).find(isTaken)
  return path === undefined ? -1 : firstHit(world, path, seed).cause
}

/** The rank of what hits a request is uniform below 1, and the least one counts. */
function firstHit(world: World, { faults, branches = [] }: Hazards, seed: number): { cause: number; rank: number } {
  const { draws } = world.tools
  let found = { cause: -1, rank: 1 }
  for (const cause of faults) {
    const rank = unitOf(seed, draws.saltOfFault(cause)) / shareOf(world, cause)
    if (rank < found.rank) found = { cause, rank }
  }
  for (const branch of branches) {
    const salt = draws.saltOfDependency(branch.from, branch.to)
    const rank = unitOf(seed, salt) / branch.share
    if (rank >= found.rank) continue
    const set = branch.down?.[Math.floor(unitOf(seed, salt + 1) * branch.down.length)]
    const { cause } = set?.[Math.floor(unitOf(seed, salt + 2) * set.length)] ?? firstHit(world, branch, seed)
    if (cause >= 0) found = { cause, rank }
  }
  return found
}

/** The seed of request `i` of a call. A retry of the calling request repeats it. */
export const seedOfCall = (world: World, seed: number, w: WorkloadIndex, i: number): number =>
  avalanche(avalanche(seed ^ world.tools.draws.saltOfCall(w)) + i)

/** A number from 0 to below 1. */
const unitOf = (seed: number, salt: number): number => (avalanche(seed ^ salt) >>> 0) / 2 ** 32
