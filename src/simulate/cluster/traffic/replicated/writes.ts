/** A write waits for its replicas. Each has its own draws of lag, way and sync, so one event is enough. */

import { sample } from '../../../../base/random/index.js'
import { needsDisks } from '../../../../scenario/index.js'
import { awaitedOf, isStreaming } from '../../data/queries.js'
import { hasBit } from '../../services/views.js'
import type { MemberIndex } from '../../world/indices.js'
import { wholeTime } from '../../world/whole-time.js'
import { memberAt } from '../place.js'
import { areConnected, drawSync, drawWay, isDiskStalled, type Peers } from './peers.js'
import { NEVER, type Round, SILENT } from './state.js'
import { sendCopy } from './versions.js'

const getsWrites = (peers: Peers, from: MemberIndex, m: MemberIndex): boolean =>
  peers.hasPrimary ? isStreaming(peers.world, peers.s, m) : areConnected(peers, from, m)

/**
 * Sends a write to the replicas that have not answered and can get it now. The answer of one that has fallen silent
 * does not come.
 */
export function sendToReplicas(peers: Peers, key: string, round: Round, isFirst: boolean): void {
  const { world, replication, delays } = peers
  const { others, answers, version } = round
  const from = memberAt(round.where)
  for (const [i, to] of others.entries()) {
    if (answers[i] === NEVER || (answers[i] >= 0 && answers[i] <= world.now)) continue
    const gets = getsWrites(peers, from, to)
    const canAnswer = gets && !isDiskStalled(peers, to)
    if (!canAnswer) answers[i] = SILENT
    if (!isFirst && (!canAnswer || answers[i] >= 0)) continue
    const lag = gets
      ? boundedTime(peers, untilBatch(peers) + sample((replication.batches ?? replication).lag, delays))
      : 0
    const way = gets ? boundedTime(peers, drawWay(peers, from, to)) : -1
    const { counts } = peers.store
    if (counts !== null && version !== null) sendCopy(peers, counts, { key, version, from, to, way }, lag)
    if (peers.hasPrimary && gets) round.arrivals[to] = world.now + lag + way
    if (!canAnswer) continue
    const back = way < 0 ? -1 : drawWay(peers, to, from)
    answers[i] = back < 0 ? NEVER : world.now + lag + way + boundedTime(peers, drawSync(peers, to) + back)
  }
}

/** A whole time. One beyond the horizon is cut, because states hold no infinite numbers. */
export const boundedTime = ({ world }: Peers, time: number): number =>
  time < 0 ? time : wholeTime(Math.min(time, world.plan.to + 1))

/** When enough replicas have answered a write, or -1 if too few will. It may be in the past. */
export function whenAcknowledged(peers: Peers, { others, answers, began, where }: Round): number {
  const { world, s, replication } = peers
  const { acks, copies } = replication
  const isStalled = isDiskStalled(peers, memberAt(where))
  const lacksDisk = isStalled && needsDisks(peers.service)
  if (lacksDisk && peers.hasPrimary) return -1
  const hasOwn = others.length < copies && !(acks === 1 ? lacksDisk : isStalled)
  const { among, count } = peers.hasPrimary ? awaitedOf(world, s) : { among: -1, count: acks - Number(hasOwn) }
  if (count === 0) return began
  const times = answers.filter((time, i) => time >= 0 && hasBit(among, others[i]))
  return times.sort((a, b) => a - b)[count - 1] ?? -1
}

function untilBatch({ world, replication: { batches } }: Peers): number {
  const now = world.now - world.plan.from
  return batches === undefined ? 0 : Math.ceil(now / batches.every) * batches.every - now
}
