import { exp } from '../../base/numerics/index.js'

/** A decaying cost of each server in µs, and the time of its last update; -1 before the first. */
export interface PeakCosts {
  readonly cost: number[]
  readonly at: number[]
}

export function newCosts(servers: readonly unknown[], first: number): PeakCosts {
  return { cost: servers.map(() => first), at: servers.map(() => -1) }
}

export function resetCost({ cost, at }: PeakCosts, i: number, first: number): void {
  cost[i] = first
  at[i] = -1
}

/** Follows an increase of latency at once, and a decrease gradually. */
export function observe({ cost, at }: PeakCosts, i: number, latency: number, now: number, decay = 10e6): void {
  const kept = exp(-Math.max(at[i] < 0 ? 0 : now - at[i], 0) / decay)
  cost[i] = latency > cost[i] ? latency : cost[i] * kept + latency * (1 - kept)
  at[i] = now
}
