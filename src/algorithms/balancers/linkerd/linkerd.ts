import type { Stream } from '../../../base/random/index.js'
import { type Choice, isJoining, noReleases, type Policy, refused } from '../contract.js'
import { drawTwo } from '../generic/draws.js'
import type { GenericConfig } from '../generic/generic-policy.js'
import { isUsable, newRoster, note, preferUntried, type Roster, usable } from '../generic/roster.js'
import { newCosts, observe, type PeakCosts, resetCost } from '../peak-costs.js'
import {
  type BreakerGate,
  isReady,
  type LinkerdBreakerConfig,
  letThrough,
  openGate,
  recordResponse,
  wake,
} from './breaker.js'

export interface LinkerdConfig extends GenericConfig {
  /** µs; 10 s by default. */
  readonly decay?: number
  /** The latency that is assumed for a server before its first answer, µs; 30 ms by default. */
  readonly defaultLatency?: number
  readonly breaker?: LinkerdBreakerConfig
}

const DEFAULT_LATENCY = 30_000

export interface LinkerdState {
  readonly roster: Roster
  readonly own: PeakCosts
  readonly gates: BreakerGate[]
  /** Random numbers for the jitter of a gate, drawn when a server is chosen. */
  readonly luck: number[]
}

/**
 * Linkerd's pool (linkerd/proxy/balance/src/pool/p2c.rs with tower's load/peak_ewma.rs). Draws two servers that are
 * ready and takes the one with the lower cost. The cost begins at a default and decays towards 0 until the first
 * answer.
 */
export const linkerd: Policy<LinkerdConfig, LinkerdState> = {
  name: 'linkerd',
  init: ({ servers, defaultLatency = DEFAULT_LATENCY }) => ({
    roster: newRoster(servers),
    own: newCosts(servers, defaultLatency),
    gates: servers.map(openGate),
    luck: servers.map(() => 0),
  }),
  pick(config, state, { now, tried }, stream): Choice {
    for (const gate of state.gates) wake(gate, now)
    const ready = usable(state.roster).filter(i => isReady(state.gates[i]))
    if (ready.length === 0) return refused
    return sendTo(config, state, lessCostly(config, state, preferUntried(ready, tried), now, stream), stream)
  },
  keep(config, state, { now }, server, stream) {
    wake(state.gates[server], now)
    return isUsable(state.roster, server) && isReady(state.gates[server]) ? sendTo(config, state, server, stream) : null
  },
  tell(config, state, event) {
    note(state.roster, event)
    if (isJoining(event)) {
      resetCost(state.own, event.server, config.defaultLatency ?? DEFAULT_LATENCY)
      state.gates[event.server] = openGate()
    }
    if (event.kind === 'ended') {
      const { server, ending, now } = event
      observe(state.own, server, ending.latency, now, config.decay)
      if (config.breaker !== undefined) {
        recordResponse(config.breaker, state.gates[server], ending, now, state.luck[server])
      }
    }
    return noReleases
  },
}

function sendTo(config: LinkerdConfig, state: LinkerdState, server: number, stream: Stream): Choice {
  if (config.breaker !== undefined) state.luck[server] = stream.unit()
  letThrough(state.gates[server])
  return { server, wait: false }
}

function lessCostly(
  { decay }: LinkerdConfig,
  { roster, own }: LinkerdState,
  ready: readonly number[],
  now: number,
  stream: Stream,
): number {
  const [a, b] = drawTwo(ready, stream)
  const loadOf = (i: number) => {
    observe(own, i, 0, now, decay)
    return own.cost[i] * (roster.inFlight[i] + 1)
  }
  const loadOfA = loadOf(a)
  return loadOf(b) < loadOfA ? b : a
}
