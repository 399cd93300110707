import type { Arrivals } from '../../../scenario/index.js'
import type { World } from '../world/world.js'
import { beginPhases, changePhase, sharesPhases } from './phases.js'
import type { Route } from './routes.js'

/** Times are in microseconds and not rounded. Rates are per second. */
const SECOND = 1e6

/** Initialises the arrival process of a workload. */
export function startArrivals(world: World, w: number): void {
  const { arrivals, rate } = world.plan.scenario.workloads[w]
  const state = world.state.workloads[w]
  // Regular requests also arrived before the trial. The time since the last one is drawn.
  if (arrivals?.kind === 'regular') state.due = (-world.tools.draws.start(w).unit() * SECOND) / rate
  if (arrivals?.kind === 'phases') beginPhases(state, arrivals.phases, world.tools.draws.phases(w))
}

/** Lets an arrival process begin now. */
export function restartArrivals(world: World, w: number): void {
  const { arrivals } = world.plan.scenario.workloads[w]
  const state = world.state.workloads[w]
  state.due = state.until = 0
  startArrivals(world, w)
  state.due += world.now
  if (arrivals?.kind !== 'phases' || !sharesPhases(world.plan, w)) state.until += world.now
  else while (state.until <= world.now) changePhase(state, arrivals.phases, world.tools.draws.phases(w))
}

/** Returns the time of the next request of an open workload, or infinity when there is none. */
export function nextArrival(world: World, route: Route): number {
  const { rate, arrivals } = route.workload
  if (arrivals !== undefined) return nextInPattern(world, route, arrivals)
  return route.clients.due + (route.gaps.exponential() * SECOND) / rate
}

function nextInPattern(world: World, { w, workload, clients: state }: Route, arrivals: Arrivals): number {
  switch (arrivals.kind) {
    case 'regular':
      return state.due + SECOND / workload.rate
    case 'phases':
      return inPhases(world, w, arrivals)
    case 'profile': {
      const { from } = world.plan
      return from + alongProfile(arrivals, state.due - from, world.tools.draws.arrivals(w).exponential())
    }
    case 'replay':
      return replayed(world, w, arrivals)
    case 'clients':
      return Number.POSITIVE_INFINITY
  }
}

/** Returns the next arrival of a Poisson process whose rate is that of its phase. */
function inPhases(world: World, w: number, { phases }: Extract<Arrivals, { kind: 'phases' }>): number {
  const state = world.state.workloads[w]
  let left = world.tools.draws.arrivals(w).exponential()
  let from = state.due
  for (;;) {
    const { rate } = phases[state.next]
    const held = ((state.until - from) * rate) / SECOND
    if (rate > 0 && left <= held) return from + (left * SECOND) / rate
    left -= held
    from = state.until
    changePhase(state, phases, world.tools.draws.phases(w))
  }
}

/**
 * Returns the time at which a piecewise linear rate has produced `arrivals` arrivals since `from`. Computed by
 * inversion, without thinning (Çinlar, Introduction to Stochastic Processes, 1975, section 4.7).
 */
export function alongProfile(
  { pieces, period }: Extract<Arrivals, { kind: 'profile' }>,
  from: number,
  arrivals: number,
): number {
  let left = arrivals
  let at = from
  for (;;) {
    const turn = period > 0 ? Math.floor(at / period) * period : 0
    const inside = at - turn
    let p = 0
    while (p < pieces.length - 1 && inside >= pieces[p + 1].at) p++
    const { at: start, rate, end } = pieces[p]
    // Before the first piece the rate is that of its start. After the last piece it is that of its end.
    const ends = p < pieces.length - 1 ? pieces[p + 1].at : period > 0 ? period : Number.POSITIVE_INFINITY
    const until = inside < start ? start : ends
    const slope = until === Number.POSITIVE_INFINITY || inside < start ? 0 : (end - rate) / (until - start)
    const now = rate + slope * Math.max(0, inside - start)
    const rest = until - inside
    const held = rest === Number.POSITIVE_INFINITY ? (now > 0 ? rest : 0) : (rest * (now + (slope * rest) / 2)) / SECOND
    if (left <= held) return turn + inside + wait(left * SECOND, now, slope)
    if (rest === Number.POSITIVE_INFINITY) return rest
    left -= held
    at = turn + until
  }
}

/** Returns the time t with now·t + slope·t²/2 = area, in a form without cancellation. */
function wait(area: number, now: number, slope: number): number {
  if (slope === 0) return area / now
  return (2 * area) / (now + Math.sqrt(Math.max(0, now * now + 2 * slope * area)))
}

/**
 * Returns the time of the next line of a file of arrivals. The file repeats every `every` microseconds, unless that is
 * 0.
 */
function replayed(world: World, w: number, { times, every }: Extract<Arrivals, { kind: 'replay' }>): number {
  const state = world.state.workloads[w]
  if (state.next >= times.length) {
    if (every === 0) return Number.POSITIVE_INFINITY
    state.next = 0
    state.until += every
  }
  return world.plan.from + state.until + times[state.next++]
}
