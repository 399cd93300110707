import { detectorFor } from '../../../algorithms/detectors/index.js'
import { closePair, observePair } from '../../tallies/index.js'
import { lateness, monotonic, nextTick, trueTime } from '../fleet/clocks.js'
import { defer, isLive, isPaused } from '../fleet/nodes.js'
import { sendBeat } from '../network/beats.js'
import { isCut } from '../network/cuts.js'
import { ARRIVALS_FIRST, HEARD, HEARTBEAT, WATCH } from '../world/events.js'
import type { MemberIndex, NodeIndex, PairIndex, ServiceIndex, WatchIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Watch } from './plan.js'
import type { PairState } from './state.js'

declare module '../world/part.js' {
  interface Hooks {
    /** The balancer of `service` begins or ceases to suspect a member. */
    memberSuspected(world: World, service: ServiceIndex, member: MemberIndex, suspected: boolean): void
  }
}

/** Starts the heartbeats of a node, with a random phase, and its detectors. */
export function startHeartbeats(world: World, n: NodeIndex): void {
  for (const [w, m] of world.plan.beatsOfNode[n]) {
    const { id, monitor } = world.plan.watches[w]
    const phase = world.streams.of('watch', id, world.endpointName(n), 'phase').unit() * monitor.heartbeat
    const beat = world.state.watches[w].beats[m]
    beat.base = monotonic(world, n, world.now) + phase
    beat.count = 0
    scheduleBeat(world, w, m)
  }
  for (const [w, m] of world.plan.beatsOfNode[n]) if (world.plan.watches[w].service < 0) watchFrom(world, w, m)
}

/** Starts the detectors of balancers. Balancers never fail. */
export function startBalancerWatches(world: World): void {
  for (const [w, watch] of world.plan.watches.entries()) if (watch.service >= 0) watchFrom(world, w, 0)
}

function watchFrom(world: World, w: WatchIndex, o: MemberIndex): void {
  const watch = world.plan.watches[w]
  const { pairs } = world.state.watches[w]
  const now = Math.round(monotonic(world, watch.observers[o], world.now))
  for (const [m, member] of watch.members.entries()) {
    if (member === watch.observers[o]) continue
    const pair = pairs[o * watch.members.length + m]
    const { detector, heartbeat } = watch.monitor
    pair.detector = detectorFor(detector).init(detector, heartbeat, now)
    pair.suspected = false
    arm(world, w, o * watch.members.length + m)
    observe(world, w, o * watch.members.length + m)
  }
}

/** Stops the heartbeats of a node and deletes the state of its detectors. */
export function stopWatching(world: World, n: NodeIndex): void {
  for (const [w, m] of world.plan.beatsOfNode[n]) {
    const watch = world.state.watches[w]
    if (watch.beats[m].handle >= 0) world.sim.cancel(watch.beats[m].handle)
    watch.beats[m].handle = -1
    const members = world.plan.watches[w].members.length
    if (world.plan.watches[w].service >= 0) continue
    for (let target = 0; target < members; target++) forget(world, watch.pairs[m * members + target])
  }
}

function forget(world: World, pair: PairState): void {
  if (pair.handle >= 0) world.sim.cancel(pair.handle)
  pair.handle = -1
  pair.detector = null
  pair.suspected = false
}

function scheduleBeat(world: World, w: WatchIndex, m: MemberIndex): void {
  const { members, monitor } = world.plan.watches[w]
  const beat = world.state.watches[w].beats[m]
  const at = trueTime(world, members[m], beat.base + beat.count * monitor.heartbeat)
  const { incarnation } = world.state.nodes[members[m]]
  beat.handle = world.sim.scheduleBackground(at, HEARTBEAT, w, m, incarnation)
}

/** Sends a heartbeat from one member to every observer. */
export function onHeartbeat(world: World, w: WatchIndex, m: MemberIndex, incarnation: number): void {
  const watch = world.plan.watches[w]
  const node = watch.members[m]
  if (world.state.nodes[node].incarnation !== incarnation) return
  if (isPaused(world, node))
    return defer(world, node, { kind: HEARTBEAT, target: w, a: m, b: incarnation, payload: null })
  const beat = world.state.watches[w].beats[m]
  beat.count = nextTick(world, node, beat, watch.monitor.heartbeat)
  scheduleBeat(world, w, m)
  for (const [o, observer] of watch.observers.entries()) {
    const pair = o * watch.members.length + m
    if (observer !== node) sendBeat(world, world.plan.groupOfWatch[w], pair, node, observer, HEARD, w, pair, 0)
  }
}

export function onHeard(world: World, w: WatchIndex, p: PairIndex, waited: number): void {
  const watch = world.plan.watches[w]
  const pair = world.state.watches[w].pairs[p]
  const observer = observerOf(watch, p)
  if (pair.detector === null || (waited === 0 && isCut(world, targetOf(watch, p), observer))) return
  if (observer >= 0 && isPaused(world, observer)) {
    return defer(world, observer, { kind: HEARD, target: w, a: p, b: 1, payload: null })
  }
  const { detector } = watch.monitor
  detectorFor(detector).heard(detector, pair.detector, Math.round(monotonic(world, observer, world.now)))
  if (pair.suspected) setSuspected(world, w, p, false)
  if (pair.handle < 0) arm(world, w, p)
}

/**
 * Handles the standing deadline of a pair. If the deadline has moved, the event is scheduled again; otherwise the
 * member is suspected. `isLate`: timer slack is already included.
 */
export function onWatch(world: World, w: WatchIndex, p: PairIndex, incarnation: number, isLate: boolean): void {
  const watch = world.plan.watches[w]
  const pair = world.state.watches[w].pairs[p]
  const observer = observerOf(watch, p)
  if (incarnation !== incarnationOf(world, observer) || pair.detector === null) return
  if (observer >= 0 && isPaused(world, observer)) {
    return defer(world, observer, { kind: WATCH, target: w, a: p, b: incarnation, payload: null })
  }
  pair.handle = -1
  if (deadline(world, watch, p, pair) > world.now) return arm(world, w, p)
  const late = isLate ? 0 : lateness(world, observer)
  if (late === 0) return setSuspected(world, w, p, true)
  pair.handle = world.sim.scheduleBackground(world.now + late, WATCH, w, p, incarnation, true, ARRIVALS_FIRST)
}

function arm(world: World, w: WatchIndex, p: PairIndex): void {
  const watch = world.plan.watches[w]
  const pair = world.state.watches[w].pairs[p]
  const at = deadline(world, watch, p, pair)
  const incarnation = incarnationOf(world, observerOf(watch, p))
  pair.handle = world.sim.scheduleBackground(at, WATCH, w, p, incarnation, null, ARRIVALS_FIRST)
}

function deadline(world: World, watch: Watch, p: PairIndex, pair: PairState): number {
  const { detector } = watch.monitor
  const local = detectorFor(detector).deadline(detector, pair.detector!)
  return trueTime(world, observerOf(watch, p), local)
}

/** Sets whether the observer of a pair suspects the member. */
function setSuspected(world: World, w: WatchIndex, p: PairIndex, suspected: boolean): void {
  const watch = world.plan.watches[w]
  world.state.watches[w].pairs[p].suspected = suspected
  if (world.trace.story) {
    const who = world.endpointName(observerOf(watch, p)) || watch.id
    const of = world.endpointName(targetOf(watch, p))
    world.trace.record(world.now, 'story', who, suspected ? 'suspect' : 'trust', { of })
  }
  observe(world, w, p)
  if (watch.service >= 0) world.hooks.memberSuspected?.(world, watch.service, p % watch.members.length, suspected)
}

const observerOf = (watch: Watch, p: PairIndex): number => watch.observers[Math.floor(p / watch.members.length)]
const targetOf = (watch: Watch, p: PairIndex): number => watch.members[p % watch.members.length]
const incarnationOf = (world: World, n: NodeIndex): number => (n < 0 ? 0 : world.state.nodes[n].incarnation)

/** Begins to measure detection. */
export function beginMeasuring(world: World): void {
  for (const [w, watch] of world.plan.watches.entries()) {
    for (const p of world.state.watches[w].pairs.keys())
      if (targetOf(watch, p) !== observerOf(watch, p)) observe(world, w, p)
  }
}

/** Ends the measurement of detection. Crashes that are not detected by then remain open. */
export function endMeasuring(world: World): void {
  for (const { pairs, tally } of world.state.watches)
    for (const pair of pairs) closePair(tally, pair.tally, world.plan.to)
}

/** Updates the detection tallies of every pair that node `n` belongs to. */
export function observeNode(world: World, n: NodeIndex): void {
  for (const [w, m] of world.plan.beatsOfNode[n]) {
    const { members, observers } = world.plan.watches[w]
    for (const o of observers.keys()) if (observers[o] !== n) observe(world, w, o * members.length + m)
    const own = observers.indexOf(n)
    if (own < 0) continue
    for (const target of members.keys()) if (members[target] !== n) observe(world, w, own * members.length + target)
  }
}

/** Records in the tally of a pair whether the member runs and whether it is suspected. */
function observe(world: World, w: WatchIndex, p: PairIndex): void {
  if (world.state.stage !== 'measuring') return
  const watch = world.plan.watches[w]
  const { tally, pairs } = world.state.watches[w]
  const observer = observerOf(watch, p)
  const watching = observer < 0 || isLive(world, observer)
  const alive = isLive(world, targetOf(watch, p))
  observePair(tally, pairs[p].tally, world.now, { watching, alive, suspected: pairs[p].suspected })
}
