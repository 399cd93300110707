import { type DetectorState, detectorFor, nextBeat, runAfter } from '../../../algorithms/detectors/index.js'
import { sample } from '../../../base/random/index.js'
import type { Monitor } from '../../../scenario/index.js'
import { lateDelay } from '../network/beat-model.js'
import { beatStream, linkIndex, linkOf } from '../network/links.js'
import type { LinkState } from '../network/state.js'
import type { MemberIndex, NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'
import { membersOf } from './ways.js'

/**
 * Moves the detector state of an observer for one member by `by` microseconds of true time. An adaptive detector also
 * receives the heartbeat intervals of the skipped rounds, drawn as the link produces them while no member is suspected.
 */
export function moveBelief(
  world: World,
  group: LeapGroup,
  { detector }: Monitor,
  belief: DetectorState,
  member: MemberIndex,
  observer: NodeIndex,
  by: number,
  rounds: number,
): void {
  const { shift, memory, remember } = detectorFor(detector)
  shift(belief, Math.round(by * rate(world, observer)))
  const room = memory(detector)
  if (room === 0 || rounds === 0) return
  const from = membersOf(world, group)[member]
  remember(detector, belief, intervalsOf(world, group, from, observer, rounds, room))
}

/** Returns the rate of an endpoint's clock relative to true time. */
const rate = (world: World, node: NodeIndex): number => (node < 0 ? 1 : 1 + world.state.nodes[node].drift)

/**
 * Draws the intervals between heartbeat arrivals of `rounds` rounds on the observer's clock, at most `room` of them.
 * The times before the first and after the last arrival form one interval. So there is one interval per received
 * heartbeat, and their sum is the length of the rounds.
 */
function intervalsOf(world: World, group: LeapGroup, from: number, to: number, rounds: number, room: number): number[] {
  const link = linkOf(world, linkIndex(world, group.channel, from, to), group.channel, from, to)
  const period = group.period / rate(world, from)
  const delays = delaysOf(world, group, link, from, to)
  const intervals: number[] = []
  const add = (length: number) => intervals.push(Math.round(Math.max(0, length) * rate(world, to)))
  let first = -1
  let last = -1
  for (let beat = 0; beat < rounds && intervals.length < room; beat++) {
    const delay = delays()
    if (delay < 0) continue
    // A heartbeat arrives after the one before it, as on a link that keeps order. On other links, late heartbeats count
    // from the latest arrival.
    const at = Math.max(last, beat * period + delay)
    if (first < 0) first = at
    else add(at - last)
    last = at
  }
  if (first >= 0 && intervals.length < room) add(rounds * period - (last - first))
  return intervals
}

/**
 * Returns a function that draws the delays of heartbeats while no suspicion is possible; -1 stands for a lost
 * heartbeat.
 */
function delaysOf(world: World, group: LeapGroup, link: LinkState, from: number, to: number): () => number {
  const stream = beatStream(world, link, group.channel, from, to)
  const { latency, loss } = link.class
  const model = group.models[link.number]
  if (model === null) return () => (loss > 0 && stream.unit() < loss ? -1 : sample(latency, stream))
  let run = 0
  return () => {
    const beat = nextBeat(model.chain, run, Number.POSITIVE_INFINITY, stream.openUnit())
    run = runAfter(model.chain, run, beat)
    if (beat === 1) return stream.unit() < model.lost ? -1 : lateDelay(model, latency, stream.openUnit())
    for (;;) {
      const delay = sample(latency, stream)
      if (delay <= model.delayLimit) return delay
    }
  }
}
