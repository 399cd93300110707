import type { Stream } from '../../../base/random/index.js'
import {
  type Choice,
  isJoining,
  noReleases,
  type Policy,
  type PolicyEvent,
  type Request,
  refused,
} from '../contract.js'
import { drawTwo } from '../generic/draws.js'
import { currentMembers, isUsable, newRoster, note, preferUntried, type Roster } from '../generic/roster.js'
import { newCosts, observe, type PeakCosts, resetCost } from '../peak-costs.js'
import { type Accrual, beginProbe, newAccrual, recordEnding, wake } from './accrual.js'
import {
  type Aperture,
  adjustLoad,
  newAperture,
  rebuild,
  type ServerStatus,
  sliceOf,
  twoOf,
  weightIn,
} from './aperture.js'
import type { FinagleConfig } from './config.js'

export interface FinagleState {
  readonly roster: Roster
  readonly costs: PeakCosts
  readonly accruals: Accrual[]
  /** Random numbers for the jitter of failure accrual, drawn when a server is chosen. */
  readonly luck: number[]
  readonly aperture: Aperture
}

/** The cost of a server that has a request and has not answered any yet (`Penalty`, PeakEwma.scala, in ns there). */
const penalty = Math.floor(2 ** 47 / 1000)

/**
 * Finagle's balancers (finagle-core, loadbalancer). Of two different servers the healthier is taken, then the less
 * loaded, then the first (p2c/P2CPick.scala). Weights are ignored. Failure accrual marks servers dead and probes them.
 * After `maxEffort` draws without an open server, the next server is taken in any state (Balancer.scala, `pick`).
 * `down` is a closed session. Drained and removed servers are not in the list.
 */
export const finagle: Policy<FinagleConfig, FinagleState> = {
  name: 'finagle',
  init: config => ({
    roster: newRoster(config.servers),
    costs: newCosts(config.servers, 0),
    accruals: config.servers.map(newAccrual),
    luck: config.servers.map(() => 0),
    aperture: newAperture(config.aperture),
  }),
  pick(config, state, request, stream): Choice {
    for (const accrual of state.accruals) wake(accrual, request.now)
    const { away, weight } = state.roster
    const listed: number[] = []
    for (const i of currentMembers(state.roster)) if (!away[i] && weight[i] !== 0) listed.push(i)
    const server = listed.length === 0 ? -1 : choose(config, state, listed, request, stream)
    return server === -1 ? refused : sendTo(state, server, stream)
  },
  keep(_config, state, { now }, server, stream) {
    wake(state.accruals[server], now)
    return isUsable(state.roster, server) && statusOf(state, server) === 2 ? sendTo(state, server, stream) : null
  },
  tell(config, state, event) {
    note(state.roster, event)
    recordEvent(config, state, event)
    return noReleases
  },
}

function sendTo(state: FinagleState, server: number, stream: Stream): Choice {
  state.luck[server] = stream.unit()
  beginProbe(state.accruals[server])
  return { server, wait: false }
}

function choose(
  config: FinagleConfig,
  state: FinagleState,
  listed: readonly number[],
  request: Request,
  stream: Stream,
): number {
  const { maxEffort = 4 } = config
  if (isOutdated(config, state, listed)) arrange(config, state, listed, stream)
  if (maxEffort === 0) {
    const open = listed.filter(i => statusOf(state, i) === 2)
    const from = preferUntried(open, request.tried)
    return from.length === 0 ? -1 : pickOne(config, state, from, request, stream)
  }
  for (let effort = 0; effort < maxEffort; effort++) {
    const i = pickOne(config, state, listed, request, stream)
    if (statusOf(state, i) !== 2) continue
    // `needsRebuild`: a server that was busy is open again.
    if (state.aperture.busy.some(one => statusOf(state, one) === 2)) arrange(config, state, listed, stream)
    return i
  }
  arrange(config, state, listed, stream)
  return pickOne(config, state, listed, request, stream)
}

/** Whether servers have been added or removed since the last rebuild. */
function isOutdated({ aperture }: FinagleConfig, state: FinagleState, listed: readonly number[]): boolean {
  const { order } = state.aperture
  return aperture?.by === 'random' && (order.length !== listed.length || listed.some(i => !order.includes(i)))
}

/** Rebuilds a random aperture. The other kinds need no rebuild. */
function arrange({ aperture }: FinagleConfig, state: FinagleState, listed: readonly number[], stream: Stream): void {
  if (aperture?.by === 'random') rebuild(aperture, state.aperture, listed, i => statusOf(state, i), stream)
}

function statusOf({ roster, accruals }: FinagleState, i: number): ServerStatus {
  if (!roster.up[i]) return 0
  const { state } = accruals[i]
  return state === 'alive' || state === 'probe-open' ? 2 : 1
}

function pickOne(
  config: FinagleConfig,
  state: FinagleState,
  from: readonly number[],
  request: Request,
  stream: Stream,
): number {
  const { aperture } = config
  let pair: [number, number]
  let weightOf = (_i: number) => 1
  if (aperture?.by === 'deterministic') {
    const slice = sliceOf(aperture, from.length)
    const [a, b] = twoOf(slice, stream)
    pair = [from[a], from[b]]
    weightOf = i => weightIn(slice, from.indexOf(i)) || 1
  } else if (aperture?.by === 'random') {
    const { order, size } = state.aperture
    pair = drawTwo(order.filter(i => from.includes(i)).slice(0, size), stream)
  } else {
    pair = drawTwo(from, stream)
  }
  const [a, b] = pair
  const x = statusOf(state, a)
  const y = statusOf(state, b)
  if (x !== y) return x > y ? a : b
  const loadOfA = loadOf(config, state, a, request.now) / weightOf(a)
  return loadOf(config, state, b, request.now) / weightOf(b) < loadOfA ? b : a
}

/** Reading a cost also updates it: the cost decays and gets a new time stamp (`PeakEwma.Metric`). */
function loadOf(config: FinagleConfig, { roster, costs }: FinagleState, i: number, now: number): number {
  const pending = roster.inFlight[i]
  if ((config.load ?? 'least-loaded') === 'least-loaded') return pending
  observe(costs, i, 0, now, config.decay)
  return costs.cost[i] === 0 && pending !== 0 ? penalty + pending : costs.cost[i] * (pending + 1)
}

function recordEvent(config: FinagleConfig, state: FinagleState, event: PolicyEvent): void {
  const { aperture } = config
  if (event.kind === 'sent' || event.kind === 'ended') {
    const delta = event.kind === 'sent' ? 1 : -1
    if (aperture?.by === 'random') adjustLoad(aperture, state.aperture, delta, event.now)
  }
  if (isJoining(event)) {
    resetCost(state.costs, event.server, 0)
    state.accruals[event.server] = newAccrual()
  }
  if (event.kind !== 'ended') return
  const { server, ending, now } = event
  observe(state.costs, server, ending.latency, now, config.decay)
  if (config.accrual !== 'none') recordEnding(config, state.accruals[server], ending, now, state.luck[server])
}
