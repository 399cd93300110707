import { uniform } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import { sendSynced } from '../config-file.js'
import { RETRANSMISSION } from '../tcp.js'
import { HELLO_PERIOD, INFO_PERIOD, pingPeriod, type SentinelConfig } from './config.js'
import type { Info, Out } from './messages.js'
import { type Sentinel, suspectsMaster } from './state.js'

export function ping(me: Sentinel, out: Out, server: number): void {
  const { now, saved, links } = me
  links[server].pingedAt = now
  links[server].waitingSince ??= now
  // Clients do not ask a restarted sentinel before it can have heard of a newer master.
  const master = now - me.startedAt > 2 * HELLO_PERIOD ? saved.master : -1
  sendSynced(me.file, out, server, { type: 'ping', master, epoch: saved.configEpoch })
}

/** Sends the pings, requests for INFO and hellos that are due. */
export function poll({ downAfter, sentinels }: SentinelConfig, me: Sentinel, out: Out): void {
  const { now, saved, file } = me
  const period = pingPeriod(downAfter)
  for (const [m, link] of me.links.entries()) {
    const repeat = link.downSince === null ? Math.min(RETRANSMISSION, period / 2) : period / 2
    // A new connection begins with a ping.
    const isDue = link.waitingSince === null ? link.closed || now - link.pongAt > period : now - link.pingedAt > repeat
    if (isDue) ping(me, out, m)
    const isUrgent = m !== saved.master && (me.agreed || me.failover !== null || (link.info?.downFor ?? 0) > 0)
    if (now - link.infoAt > (isUrgent ? SECOND : INFO_PERIOD) && now - link.askedAt > repeat) {
      link.askedAt = now
      sendSynced(file, out, m, { type: 'get-info' })
    }
  }
  if (now - me.helloAt <= HELLO_PERIOD) return
  me.helloAt = now
  const { master, configEpoch, epoch } = saved
  for (const m of sentinels) if (m !== me.self) sendSynced(file, out, m, { type: 'hello', master, configEpoch, epoch })
}

/**
 * Every period ends with a tick of random length, so the phases of sentinels wander apart like a random walk. This
 * makes up for the periods of `time` that were not simulated.
 */
export function advancePingPhase({ downAfter }: SentinelConfig, me: Sentinel, out: Out, time: number): void {
  const moved = (period: number): ((at: number) => number) => {
    const by = out.draw('phase', uniform(0, Math.min(period, TICK_SPREAD * Math.sqrt(time / period))))
    return at => (me.now - at > period + TICK_SPREAD ? at : me.now - ((me.now - at + by) % period))
  }
  const pong = moved(pingPeriod(downAfter))
  const info = moved(INFO_PERIOD)
  for (const link of me.links) {
    link.pongAt = pong(link.pongAt)
    link.infoAt = info(link.infoAt)
  }
}

/** The width of a uniform distribution with about the variance of the wait for the next tick. */
const TICK_SPREAD = 0.08 * SECOND

/** Decides which servers are subjectively down. So is a master that has long said that it is a replica. */
export function suspect(
  { downAfter, rebootDownAfter = Infinity }: SentinelConfig,
  { now, links, saved }: Sentinel,
  out: Out,
): void {
  for (const [m, link] of links.entries()) {
    const isMaster = m === saved.master
    const isDown =
      now - (link.waitingSince ?? now) > downAfter ||
      (isMaster && now - (link.rebootedAt ?? now) > rebootDownAfter) ||
      (isMaster && now - (link.wrongSince ?? now) > downAfter + 2 * INFO_PERIOD)
    if (isDown === (link.downSince !== null)) continue
    link.downSince = isDown ? now : null
    if (isMaster) out.note('sdown', isDown)
  }
}

/** Records what a server reports. A server that has long followed a wrong master is corrected. */
export function onInfo({ failoverTimeout }: SentinelConfig, me: Sentinel, out: Out, from: number, info: Info): void {
  const { now, links } = me
  const { master } = me.saved
  const link = links[from]
  link.info = { ...info, position: [...info.position] }
  link.infoAt = now
  if (info.loading) link.rebootedAt ??= now
  link.wrongSince = info.master === master ? null : (link.wrongSince ?? now)
  if (link.wrongSince === null || now < me.tiltUntil || suspectsMaster(me) || links[master].info?.master !== master)
    return
  // A newer configuration could explain the report, so it gets time to arrive.
  const timeout = info.master === from ? 4 * HELLO_PERIOD : failoverTimeout
  if (now - link.wrongSince > timeout && me.failover?.chosen !== from)
    sendSynced(me.file, out, from, { type: 'replicaof', master })
}
