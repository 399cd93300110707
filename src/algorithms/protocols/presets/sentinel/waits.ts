/** What a sentinel waits for by its clock. These waits go on during a leap, while its polling stands still. */
import { REPL_TIMEOUT } from '../replication.js'
import { RETRANSMISSION } from '../tcp.js'
import { HELLO_PERIOD, INFO_PERIOD, type SentinelConfig } from './config.js'
import type { Link, Sentinel } from './state.js'

export const isLate = (now: number, { waitingSince }: Link): boolean => now - (waitingSince ?? now) > RETRANSMISSION

/** The times until the limits of `suspect`, `onInfo` and `act` are reached. */
export function deadlinesOf(
  config: SentinelConfig,
  { now, links, notBefore, tiltUntil, failover }: Sentinel,
): number[] {
  const { downAfter, failoverTimeout, rebootDownAfter = Infinity } = config
  const times = [notBefore, tiltUntil, failover?.deadline ?? Infinity]
  for (const link of links) {
    // Replicas that have noticed a silent master are polled every second, which shortens a later failover.
    if (isLate(now, link))
      times.push(link.waitingSince! + downAfter, link.waitingSince! + Math.min(downAfter, REPL_TIMEOUT))
    if (link.rebootedAt !== null) times.push(link.rebootedAt + rebootDownAfter)
    if (link.wrongSince === null) continue
    for (const timeout of [downAfter + 2 * INFO_PERIOD, 4 * HELLO_PERIOD, failoverTimeout])
      times.push(link.wrongSince + timeout)
  }
  return times.map(time => time - now)
}

export function passWaits(me: Sentinel, time: number): void {
  me.notBefore -= time
  me.tiltUntil -= time
  if (me.failover !== null) me.failover.deadline -= time
  for (const link of me.links) {
    if (isLate(me.now, link)) link.waitingSince! -= time
    if (link.downSince !== null) link.downSince -= time
    if (link.wrongSince !== null) link.wrongSince -= time
    if (link.rebootedAt !== null) link.rebootedAt -= time
  }
}
