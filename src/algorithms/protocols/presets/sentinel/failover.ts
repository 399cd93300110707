import { uniform } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import { sendSynced } from '../config-file.js'
import { comparePositions } from '../replication.js'
import { ASK_PERIOD, ELECTION_TIMEOUT, INFO_PERIOD, type SentinelConfig } from './config.js'
import type { Out } from './messages.js'
import { type Failover, type Sentinel, save, suspectsMaster, switchMaster } from './state.js'
import { ping } from './watching.js'

/** The part of a tick that concerns the master. A failover advances by at most one stage. */
export function act(config: SentinelConfig, me: Sentinel, out: Out): void {
  const { now, opinions, saved, self } = me
  for (const m of config.sentinels) if (now - (opinions[m]?.at ?? now) > 5 * ASK_PERIOD) opinions[m] = null
  const agreed = suspectsMaster(me) && 1 + opinions.filter(opinion => opinion?.down).length >= config.quorum
  if (agreed !== me.agreed) out.note('odown', agreed)
  me.agreed = agreed
  if (agreed && me.failover === null && now >= me.notBefore) {
    vote(config, me, out, self, saved.epoch + 1)
    out.note('election-started', saved.epoch)
    const deadline = now + Math.min(ELECTION_TIMEOUT, config.failoverTimeout)
    me.failover = { stage: 'elect', epoch: saved.epoch, deadline, chosen: -1 }
  }
  if (me.failover !== null) advance(config, me, out, me.failover)
  if (!suspectsMaster(me)) return
  const epoch = me.failover?.stage === 'elect' ? me.failover.epoch : 0
  for (const m of config.sentinels) {
    const opinion = opinions[m]
    if (m !== self && (opinion === null || opinion.epoch < epoch || now - opinion.at >= ASK_PERIOD))
      sendSynced(me.file, out, m, { type: 'is-down', master: saved.master, epoch })
  }
}

/** Gives the one vote of an epoch. Then this sentinel starts no failover for twice the `failover-timeout`. */
export function vote(
  { failoverTimeout }: SentinelConfig,
  me: Sentinel,
  out: Out,
  candidate: number,
  epoch: number,
): void {
  if (epoch <= me.saved.voteEpoch || epoch < me.saved.epoch) return
  save(me, out, { epoch, vote: candidate, voteEpoch: epoch })
  out.note('vote', candidate)
  me.notBefore = me.now + 2 * failoverTimeout + out.draw('desync', uniform(0, SECOND))
}

function advance(config: SentinelConfig, me: Sentinel, out: Out, failover: Failover): void {
  if (me.now > failover.deadline) return abort(me, out, `time-out in stage ${failover.stage}`)
  switch (failover.stage) {
    case 'elect': {
      const others = me.opinions.filter(opinion => opinion?.vote === me.self && opinion.epoch === failover.epoch)
      if (1 + others.length < config.votes) return
      failover.stage = 'select'
      failover.deadline = me.now + config.failoverTimeout
      return out.note('leads-failover', failover.epoch)
    }
    case 'select':
      failover.chosen = bestReplica(config, me)
      failover.stage = 'promote'
      if (failover.chosen < 0) abort(me, out, 'no good replica')
      return
    case 'promote':
      if (failover.isRefused) return
      return sendSynced(me.file, out, failover.chosen, { type: 'replicaof', master: failover.chosen })
    case 'reconfigure':
      return reconfigure(config, me, out)
  }
}

function abort(me: Sentinel, out: Out, why: string): void {
  me.failover = null
  out.note('failover-ended', why)
}

/** Of the replicas that answer and are not too stale: the lowest priority number, then the most data. */
function bestReplica({ servers, priorities, downAfter }: SentinelConfig, { now, links, saved }: Sentinel): number {
  const masterDown = links[saved.master].downSince
  const longest = now - (masterDown ?? now) + 10 * downAfter
  const validity = masterDown === null ? 3 * INFO_PERIOD : 5 * SECOND
  const good = servers.filter(m => {
    const { info, infoAt, pongAt, downSince, closed } = links[m]
    if (m === saved.master || priorities[m] === 0 || info === null || downSince !== null || closed) return false
    return now - pongAt <= 5 * SECOND && now - infoAt <= validity && info.downFor <= longest
  })
  good.sort(
    (a, b) => priorities[a] - priorities[b] || comparePositions(links[b].info!.position, links[a].info!.position),
  )
  return good[0] ?? -1
}

/** Only the next INFO shows that a promotion has succeeded, so clients learn of it up to a second later. */
export function confirm(config: SentinelConfig, me: Sentinel, out: Out, master: number): void {
  const { failover, now } = me
  if (failover?.stage !== 'promote' || failover.chosen !== master || now < me.tiltUntil) return
  switchMaster(me, out, master, failover.epoch)
  me.failover = { ...failover, stage: 'reconfigure', deadline: now + config.failoverTimeout }
  // Clients ask any one sentinel. This one knows now, and the others after its next tick.
  if (out.draw('asked', uniform(0, config.sentinels.length)) < 1) ping(me, out, master)
}

function reconfigure({ servers, parallelSyncs }: SentinelConfig, me: Sentinel, out: Out): void {
  const { master } = me.saved
  const open = servers.filter(m => {
    const { info, downSince } = me.links[m]
    return m !== master && downSince === null && !(info?.master === master && info.attached)
  })
  if (open.length === 0) me.failover = null
  for (const m of open.slice(0, parallelSyncs)) {
    if (me.links[m].info?.master !== master) sendSynced(me.file, out, m, { type: 'replicaof', master })
  }
}
