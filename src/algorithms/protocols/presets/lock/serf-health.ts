/** Consul's check `serfHealth`: a session ends when the gossip of the agents declares its node failed. */
import { constant, type Distribution, mixture } from '../../../../base/distributions/index.js'
import { log10, pow } from '../../../../base/numerics/index.js'
import { RETRANSMISSION } from '../tcp.js'
import { type LockConfig, PROBE_INTERVAL } from './config.js'
import type { Out, Ping } from './messages.js'

/** `SuspicionMult` in `DefaultLANConfig` of hashicorp/memberlist. */
const SUSPICION_MULT = 4
/** Fewer than one in 2,000 lost nodes is not probed within so many intervals. */
const LONGEST_WAIT = 8

/**
 * The time from the end of the interval in which a node is lost until it has failed. Each of the other agents probes
 * one member in an interval, in turn. The first probe of this node fails after an interval, and a suspicion follows.
 */
export function failsAfter(agents: number): Distribution {
  const others = Math.max(1, agents - 1)
  const suspicion = SUSPICION_MULT * Math.max(1, log10(agents)) * PROBE_INTERVAL
  const unprobed = (intervals: number): number =>
    intervals >= Math.min(others, LONGEST_WAIT) ? 0 : pow(1 - intervals / others, others)
  return mixture(
    Array.from({ length: LONGEST_WAIT }, (_, k) => ({
      weight: unprobed(k) - unprobed(k + 1),
      law: constant(Math.round((k + 1) * PROBE_INTERVAL + suspicion)),
    })),
  )
}

/**
 * What a server knows of the holder's agent. Every server watches it, so a new leader knows of a failure at once.
 * `probed`: an answer is due. `suspected`: it is late.
 */
export interface Health {
  agent: 'alive' | 'probed' | 'suspected' | 'failed'
}

/** Called when the lock changes. */
export function watchHolder({ serfHealth }: LockConfig, health: Health, out: Out, holder: number): void {
  if (serfHealth === undefined) return
  markAlive(health, out)
  if (holder < 0) out.cancel('ping')
  else out.every('ping', PROBE_INTERVAL)
}

export function markAlive(health: Health, out: Out): void {
  health.agent = 'alive'
  out.cancel('ping-again')
  out.cancel('agent-failed')
}

type Handler = (config: LockConfig, health: Health, out: Out, ping: Ping) => void

export const healthTimers: { readonly [name: string]: Handler | undefined } = {
  ping({ serfHealth }, health, out, ping) {
    if (ping.to === ping.by) return
    out.send(ping.to, ping)
    if (health.agent !== 'alive') return
    health.agent = 'probed'
    out.after('ping-again', constant(RETRANSMISSION))
    out.after('agent-failed', serfHealth!)
  },
  // An agent that any server reaches stays alive, by indirect probes.
  'ping-again'({ store }, health, out, ping) {
    health.agent = 'suspected'
    for (const m of new Set([ping.to, ...store])) if (m !== ping.by) out.send(m, ping)
    out.after('ping-again', constant(RETRANSMISSION))
  },
  'agent-failed'(_, health, out) {
    health.agent = 'failed'
    out.cancel('ping-again')
  },
}
