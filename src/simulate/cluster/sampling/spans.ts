/** Switches arrivals on and off, and records the spans of time. */
import { sum } from '../../../base/numerics/index.js'
import { grouped } from '../../../base/units/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { RequestTally } from '../../tallies/index.js'
import { resumeArrivals, stopArrivals } from '../traffic/arrivals.js'
import { notifyBalancer } from '../traffic/attempts.js'
import { firstTally } from '../traffic/first-state.js'
import { resumeChecks } from '../traffic/health-checks.js'
import type { RequestState } from '../traffic/state.js'
import type { World } from '../world/world.js'
import { backlogOf, resetQueues } from './queues.js'
import { planOf, type SamplingState, stateOf } from './state.js'

/** A span takes about a hundred bytes until the end of its trial. */
const MOST_SPANS = 1_000_000

export const isIdle = ({ mode, phase }: SamplingState): boolean => mode === 'off' && phase === 'steady'

/** Begins a span of a stratum, which lasts until the next decision at `until`. */
export function beginSpan(world: World, stratum: number, wanted: SamplingState['mode'], until: number): void {
  const state = stateOf(world)
  const { spans, strata, recent } = state
  setMode(world, state.mode === 'off' && world.now < state.skippedUntil ? 'off' : wanted, until)
  const isCounted = state.mode === 'counted'
  if (state.mode !== 'off' && !recent.includes(stratum)) recent.push(stratum)
  if (isCounted && strata[stratum].counted++ === 0)
    strata[stratum].tallies = world.plan.scenario.workloads.map(w => firstTally(w, world.plan))
  if (spans.length >= MOST_SPANS) {
    const message = `sampled traffic has more than ${grouped(MOST_SPANS)} changes and windows in a trial`
    throw new KernelLimitError('max-events', message, {
      help: 'this limit is fixed; use a shorter `horizon` or rarer faults',
    })
  }
  const last = spans.at(-1)
  if (last?.stratum !== stratum || last.isCounted !== isCounted) spans.push({ from: world.now, stratum, isCounted })
}

/** Begins the span of one occurrence of a change. */
export function beginChange(world: World, stratum: number, isWanted: boolean, until: number): void {
  const state = stateOf(world)
  const own = state.strata[stratum]
  beginSpan(world, stratum, isWanted || own.counted === 0 ? 'counted' : 'off', until)
  const rate = sum(planOf(world).load.at(world.now - world.plan.from).rates)
  own.load += rate
  const span = state.spans.at(-1)!
  span.changes = (span.changes ?? 0) + 1
  if (state.mode === 'counted') own.countedLoad += rate
}

export function setMode(world: World, mode: SamplingState['mode'], until: number): void {
  const state = stateOf(world)
  const wasOff = state.mode === 'off'
  state.mode = mode
  state.spanFrom = world.now
  state.until = until
  if (wasOff && state.phase !== 'after') updateClients(world)
  if (!isIdle(state)) wakeBalancers(world)
  if (wasOff && mode !== 'off') resume(world)
  if (!wasOff && mode === 'off') stop(world)
}

/** Clients would have found each new leader in the steady time. */
function updateClients({ plan, state }: World): void {
  for (const [w, { service }] of plan.scenario.workloads.entries()) {
    const { leader } = state.services[service]
    if (leader >= 0 && state.workloads[w].leader >= 0) state.workloads[w].leader = leader
  }
}

function wakeBalancers(world: World): void {
  for (const s of planOf(world).services) {
    resumeChecks(world, s)
    const { handle, due } = world.state.pools[s].balancing
    if (handle < 0 && due >= 0) notifyBalancer(world, s, { kind: 'clock', now: world.now })
  }
}

/** An overload may keep itself up. So arrivals resume with as many requests as the queues held when they stopped. */
function resume(world: World): void {
  const { workloads } = world.plan.scenario
  const clients = planOf(world).load.workloads
  const { held } = stateOf(world).queues
  const rate = sum(clients.map(w => workloads[w].rate))
  resetQueues(world)
  for (const w of clients) resumeArrivals(world, w, held === 0 ? 0 : Math.ceil((held * workloads[w].rate) / rate))
}

function stop(world: World): void {
  const state = stateOf(world)
  state.queues.held = state.queues.isOverloaded ? backlogOf(world) : 0
  state.recent = []
  for (const w of planOf(world).load.workloads) stopArrivals(world, w)
}

/** The tally of the stratum in which a request began, or null if requests did not count then. */
export function tallyOfSpan(
  { spans, strata }: SamplingState,
  { started, workload }: RequestState,
): RequestTally | null {
  let i = spans.length - 1
  while (i >= 0 && spans[i].from > started) i--
  return i >= 0 && spans[i].isCounted ? strata[spans[i].stratum].tallies[workload] : null
}
