import type { ProcessState } from '../processes/state.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'

export function processesOf(world: World, { index, nodes }: LeapGroup): ProcessState[] {
  const first = world.plan.firstProcess[index]
  return world.state.processes.slice(first, first + nodes.length)
}

/**
 * So many of their longest timeouts are simulated before elections that cannot succeed are skipped. By then back-offs
 * have their full length, and the candidates' terms are beyond those of any others. Timeouts that are drawn have lost
 * their phase. Fixed ones keep it over a multiple of this time, also where 2, 3 or 4 of them make a cycle.
 */
const TIMEOUTS = 12

/** The time after which the elections of these processes only repeat themselves. */
export function timeToSettle({ period }: LeapGroup, processes: readonly ProcessState[]): number {
  let longest = period
  for (const { timers } of processes)
    for (const { due, value } of timers) if (due >= 0) longest = Math.max(longest, value)
  return TIMEOUTS * Math.ceil(longest)
}
