import type { Ending } from '../contract.js'

/** Circuit breaking by consecutive failures (`config.linkerd.io/failure-accrual: consecutive`). Times in µs. */
export interface LinkerdBreakerConfig {
  /** 7. */
  readonly failures?: number
  /** The first and the maximum time for which the gate is shut; 1 s, 60 s. */
  readonly least?: number
  readonly most?: number
  /** The maximum random addition, as a part of that time; 0.5. */
  readonly jitter?: number
}

export interface BreakerGate {
  state: 'open' | 'shut' | 'limited' | 'probed'
  failures: number
  /** The last time for which the gate was shut, without jitter. */
  backoff: number
  until: number
}

export const openGate = (): BreakerGate => ({ state: 'open', failures: 0, backoff: 0, until: 0 })

/** After its time, a shut gate lets one request through. */
export function wake(gate: BreakerGate, now: number): void {
  if (gate.state === 'shut' && gate.until <= now) gate.state = 'limited'
}

export function isReady({ state }: BreakerGate): boolean {
  return state === 'open' || state === 'limited'
}

export function letThrough(gate: BreakerGate): void {
  if (gate.state === 'limited') gate.state = 'probed'
}

/**
 * Records a response (`ConsecutiveFailures::run`, outbound/src/http/breaker/consecutive_failures.rs). After too many
 * consecutive failures the gate is shut. Then one request decides whether it opens, or stays shut for twice as long.
 * Late responses to earlier requests are ignored while it is shut.
 */
export function recordResponse(
  config: LinkerdBreakerConfig,
  gate: BreakerGate,
  { outcome, status }: Ending,
  now: number,
  luck: number,
): void {
  const { failures = 7, least = 1e6, most = 60e6 } = config
  const ok = outcome === 'ok' && status < 500
  if (gate.state === 'shut') return
  if (gate.state === 'open') {
    gate.failures = ok ? 0 : gate.failures + 1
    if (gate.failures >= failures) shut(config, gate, least, now, luck)
    return
  }
  if (ok) Object.assign(gate, openGate())
  else shut(config, gate, Math.min(most, gate.backoff * 2), now, luck)
}

function shut(config: LinkerdBreakerConfig, gate: BreakerGate, backoff: number, now: number, luck: number): void {
  const { most = 60e6, jitter = 0.5 } = config
  gate.state = 'shut'
  gate.backoff = backoff
  gate.until = now + backoff + Math.min(most - backoff, Math.floor(backoff * jitter * luck))
}
