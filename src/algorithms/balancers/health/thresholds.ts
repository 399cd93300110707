import type { CheckResult, HealthCheck } from './contract.js'

/** Kubernetes's readiness probe; times in µs. */
export interface ReadinessProbeConfig {
  readonly initialDelay?: number
  /** 10 s by default. */
  readonly period?: number
  /** 1 s by default. */
  readonly timeout?: number
  readonly successThreshold?: number
  readonly failureThreshold?: number
}

/** A target group of an AWS load balancer; times in µs. */
export interface TargetGroupConfig {
  /** 30 s by default. */
  readonly interval?: number
  /** 5 s by default. */
  readonly timeout?: number
  readonly healthyThreshold?: number
  readonly unhealthyThreshold?: number
}

export interface CountState {
  healthy: boolean
  fresh: boolean
  inRow: number
  lastOk: boolean
}

/**
 * A readiness probe (kubelet's prober/worker.go). A container is not ready until it passes `successThreshold` (1)
 * consecutive probes, and again after `failureThreshold` (3) consecutive failures. The first probe comes at a random
 * moment of a period. A container that has started and is not ready is probed at once, and the period starts again
 * from there (`UpdatePodStatus` in prober/prober_manager.go). Probes within the initial delay are skipped.
 */
export const readinessProbe: HealthCheck<ReadinessProbeConfig, CountState> = {
  name: 'kubernetes',
  init: () => ({ healthy: false, fresh: true, inRow: 0, lastOk: false }),
  period: ({ period = 10e6 }) => period,
  fall: ({ failureThreshold = 3 }) => failureThreshold,
  held: (_config, { healthy }) => healthy,
  first: ({ initialDelay = 0, period = 10e6 }, _place, _servers, stream) =>
    initialDelay + Math.floor(stream.unit() * period),
  started: ({ initialDelay = 0, period = 10e6 }) => Math.ceil(initialDelay / period) * period,
  patience: ({ timeout = 1e6 }) => ({ connect: timeout, answer: timeout }),
  // A ticker starts the probes, so the duration of a probe does not delay the next one.
  hear: ({ period = 10e6, successThreshold = 1, failureThreshold = 3 }, state, result) => ({
    change: count(state, result, successThreshold, failureThreshold),
    wait: Math.max(0, period - (result.took ?? 0)),
  }),
}

/**
 * The health checks of an AWS application load balancer (its user guide, "Target group health checks"). A target is
 * healthy after 5 successes, a new one after 1, and unhealthy after 2 failures.
 */
export const targetGroupCheck: HealthCheck<TargetGroupConfig, CountState> = {
  name: 'aws-alb',
  failsOpen: true,
  init: () => ({ healthy: false, fresh: true, inRow: 0, lastOk: false }),
  period: ({ interval = 30e6 }) => interval,
  fall: ({ unhealthyThreshold = 2 }) => unhealthyThreshold,
  held: (_config, { healthy }) => healthy,
  first: ({ interval = 30e6 }, _place, _servers, stream) => Math.floor(stream.unit() * interval),
  patience: ({ timeout = 5e6 }) => ({ connect: timeout, answer: timeout }),
  hear: ({ interval = 30e6, healthyThreshold = 5, unhealthyThreshold = 2 }, state, result) => {
    const needed = state.fresh ? 1 : healthyThreshold
    const change = count(state, result, needed, unhealthyThreshold)
    state.fresh = false
    return { change, wait: Math.max(0, interval - (result.took ?? 0)) }
  },
}

function count(state: CountState, { outcome }: CheckResult, toRise: number, toFall: number): 'up' | 'down' | null {
  const ok = outcome === 'ok'
  state.inRow = state.inRow > 0 && state.lastOk === ok ? state.inRow + 1 : 1
  state.lastOk = ok
  if (ok === state.healthy || state.inRow < (ok ? toRise : toFall)) return null
  state.healthy = ok
  return ok ? 'up' : 'down'
}
