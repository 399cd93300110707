import { firstPassage, nextBeat, runAfter } from '../../../algorithms/detectors/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import { type Stream, sample } from '../../../base/random/index.js'
import { isLive } from '../fleet/nodes.js'
import type { GroupIndex, NodeIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'
import { type BeatModel, lateDelay, veryLateDelay } from './beat-model.js'
import type { BeatsAhead } from './beats-ahead.js'
import { isCut, linkFault } from './cuts.js'
import { affects } from './link-faults.js'
import { beatStream, linkIndex, linkOf } from './links.js'
import { inOrder, transmit } from './sending.js'
import type { LinkState } from './state.js'

const good = 0
const mild = 1
/** A number of heartbeats that no run reaches. */
const maxBeats = 2 ** 52

/**
 * Sends a heartbeat of a group. For some groups it is drawn ahead after how many heartbeats a suspicion becomes
 * possible. The outcome of each heartbeat (good, mild or very late) is then drawn under this condition, so that
 * outcomes remain independent draws. `way` is `to * members + from`, by position in the group.
 *
 * @returns the arrival time, or -1 when the heartbeat is lost
 */
export function sendBeat(
  world: World,
  g: GroupIndex,
  way: number,
  from: NodeIndex,
  to: NodeIndex,
  kind: number,
  target: number,
  a: number,
  b: number,
  payload?: unknown,
): number {
  const { channel, models } = world.plan.groups[g]
  const ahead = world.state.groups[g]
  if (ahead.firstGoodAt.length === 0) return transmit(world, channel, from, to, kind, target, a, b, payload)
  const index = linkIndex(world, channel, from, to)
  const link = linkOf(world, index, channel, from, to)
  const model = ahead.left.length === 0 ? null : models[link.number]
  if (!isUndisturbed(world, from, to)) {
    markDisturbed(ahead, way, model)
    return transmit(world, channel, from, to, kind, target, a, b, payload)
  }
  if (model === null) {
    const at = transmit(world, channel, from, to, kind, target, a, b, payload)
    if (ahead.firstGoodAt[way] < 0) ahead.firstGoodAt[way] = at
    return at
  }
  const stream = beatStream(world, link, channel, from, to)
  const beat = drawOutcome(model, ahead, way, stream)
  const delay = delayOf(model, link, stream, beat)
  if (delay < 0) return -1
  const at = inOrder(world, link, wholeTime(world.now + delay))
  world.sim.schedule(at, kind, target, a, b, payload)
  if (beat === good && ahead.firstGoodAt[way] < 0) ahead.firstGoodAt[way] = at
  return at
}

/** Whether `sendBeat` would only transmit a heartbeat to node `to`, because there is nothing to draw or record. */
export function isPlainBeat(world: World, g: GroupIndex, way: number, to: NodeIndex): boolean {
  const { state } = world
  const { firstGoodAt, left } = state.groups[g]
  if (firstGoodAt.length === 0) return true
  const isFresh = firstGoodAt[way] >= 0
  return left.length === 0 && state.networkFaults.length === 0 && isFresh === isLive(world, to)
}

/** Records a heartbeat whose outcome depends on a fault instead of the link's distribution. It counts as missed. */
function markDisturbed(ahead: BeatsAhead, way: number, model: BeatModel | null): void {
  ahead.firstGoodAt[way] = -1
  if (model === null) return
  ahead.run[way] = runAfter(model.chain, ahead.run[way], mild)
  ahead.left[way] = 0
}

/** Whether only the link's own distribution decides the outcome of a message sent now, and the receiver is running. */
export function isUndisturbed(world: World, from: NodeIndex, to: NodeIndex): boolean {
  return (to < 0 || isLive(world, to)) && (world.state.networkFaults.length === 0 || !isDisturbed(world, from, to))
}

const isDisturbed = (world: World, from: NodeIndex, to: NodeIndex): boolean =>
  isCut(world, from, to) || world.state.networkFaults.some(s => affects(linkFault(world, s), from, to))

/**
 * Returns the number of heartbeats until suspicion becomes possible, counted from the next one. Draws it when it is not
 * known yet.
 */
export function beatsLeft(model: BeatModel, ahead: BeatsAhead, way: number, stream: Stream): number {
  if (ahead.left[way] === 0)
    ahead.left[way] = Math.min(maxBeats, firstPassage(model.chain, ahead.run[way], stream.openUnit()))
  return ahead.left[way]
}

function drawOutcome(model: BeatModel, ahead: BeatsAhead, way: number, stream: Stream): number {
  const left = beatsLeft(model, ahead, way, stream)
  if (left === 1) ahead.firstGoodAt[way] = -1
  const beat = nextBeat(model.chain, ahead.run[way], left, stream.openUnit())
  ahead.run[way] = runAfter(model.chain, ahead.run[way], beat)
  ahead.left[way] = left - 1
  return beat
}

/** Returns the delay of a heartbeat in microseconds, or -1 when it is lost. */
function delayOf(model: BeatModel, link: LinkState, stream: Stream, beat: number): number {
  const { latency } = link.class
  if (beat === good) return goodDelay(model, latency, link.stream)
  if (beat !== mild) return veryLateDelay(model, latency, stream.openUnit())
  return stream.unit() < model.lost ? -1 : lateDelay(model, latency, stream.openUnit())
}

function goodDelay(model: BeatModel, latency: Distribution, stream: Stream): number {
  for (;;) {
    const delay = sample(latency, stream)
    if (delay <= model.delayLimit) return delay
  }
}

/** What the members of a group need to report its changes. `ahead` is null unless it skips the time between them. */
export function changesOf({ plan, state }: World, g: GroupIndex) {
  const { skips, notesChanges, period } = plan.groups[g]
  return { ahead: notesChanges ? state.groups[g] : null, onlyBeats: skips === 'waits', period }
}
