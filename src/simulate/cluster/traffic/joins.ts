import type { ChargeSets } from '../../tallies/index.js'
import { JOINED } from '../world/events.js'
import type { World } from '../world/world.js'
import { findUnansweredCache, storeKey } from './cache-keys.js'
import { causesOfMiss, explainFailure, jointCauses } from './charging.js'
import type { CacheMiss, CallFailure, Calling, Callings, CallOf, Join, RequestState } from './state.js'
import { noteHeldWorker } from './symptoms.js'

/** The end of requests that belong to a call between services. */

export const callingsOf = ({ state: { callings } }: World): Callings => {
  if (callings === undefined) throw new Error('no service calls another')
  return callings
}

/** Records the end of a request that belongs to a call. It is ignored when the caller no longer waits for it. */
export function noteCallOver(world: World, request: RequestState, of: CallOf, error: string): void {
  const calling = callingsOf(world).all[of.calling]
  if (calling.serial !== of.serial) return
  const join = calling.joins[of.join]
  if (join.over) return
  join.open--
  if (error === '') join.needed--
  const failed = join.needed > join.open
  if (join.needed > 0 && !failed) return
  join.over = true
  const isPlain = !failed && join.chain === undefined && !request.miss
  if (!isPlain) followChain(world, request, of, failed ? error : null)
  if (!calling.woken) world.sim.schedule(world.now, JOINED, of.calling, 0, of.serial)
  calling.woken = true
}

/** Continues a call that has failed with `error`, has missed a cache, or was itself a fallback. */
function followChain(world: World, request: RequestState, of: CallOf, error: string | null): void {
  const calling = callingsOf(world).all[of.calling]
  const join = calling.joins[of.join]
  const failed = error !== null
  const miss = failed ? null : (request.miss ?? null)
  const { sets: earlier = [], misses = [] } = join.chain ?? {}
  const ofFailure = failed ? explainFailure(world, request, error) : []
  if (failed && isLate(request, error)) noteHeldWorker(world, calling.service, join.workload, ofFailure)
  if (world.plan.scenario.workloads[join.workload].hasFallback && (failed || miss !== null)) {
    const own = miss === null ? ofFailure : causesOfMiss(world, miss.service, of.node)
    const sets = jointCauses(earlier, own)
    const lacking = failed ? findUnansweredCache(world, request, error) : miss
    join.chain = { isDue: true, key: request.key, sets, misses: lacking === null ? misses : [...misses, lacking] }
  } else if (failed) {
    failCall(calling, join, isLate(request, error), jointCauses(earlier, ofFailure))
  } else {
    for (const missed of misses) storeKey(world, atLeader(world, missed), of.node)
  }
}

/** Clients write to the member that leads by now. */
function atLeader(world: World, miss: CacheMiss): CacheMiss {
  const { leader } = world.state.services[miss.service]
  return leader < 0 ? miss : { ...miss, member: leader }
}

/** Records that a call has failed with all its fallbacks. The first such call fails its job, unless it is optional. */
export function failCall(calling: Calling, { workload, optional }: Join, late: boolean, sets: ChargeSets): void {
  if (optional) calling.isIncomplete = true
  else calling.failure ??= { kind: 'failed-call', workload, late, sets }
}

/** Whether a gateway would answer this error with status 504 instead of 502. */
export const isLate = ({ failure }: RequestState, error: string): boolean =>
  timeouts.has(error) || (failure?.late === true && error.startsWith('call-'))

const timeouts: ReadonlySet<string> = new Set(['timeout', 'connect-timeout', 'queue-timeout', 'expired'])

/** Returns the error name of a request whose call failed, such as `call-search`. */
export function errorOfCall({ plan: { scenario } }: World, { workload }: CallFailure): string {
  return `call-${scenario.services[scenario.workloads[workload].service].id}`
}
