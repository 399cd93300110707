import type { VsrState } from './state.js'

// Crash vectors (Michael 2017, section 4.2): for each process, how often it is known to have restarted. Answers from
// before its last restart do not count.

/** Merges the vector of another process. Answers from before a restart no longer count (Algorithm 1, line 53). */
export function learn(state: VsrState, vector: readonly number[]): void {
  const { vector: own } = state
  if (!vector.some((life, process) => life > own[process])) return
  const joined = own.map((life, process) => Math.max(life, vector[process]))
  for (let process = 0; process < joined.length; process++) {
    if (joined[process] > own[process] && process !== state.self) forget(state, process)
  }
  state.vector = joined
}

function forget(state: VsrState, process: number): void {
  const progress = state.progress[process]
  state.taking[process] = false
  state.logs[process] = null
  progress.match = 0
  progress.reading = -1
}

/** Whether the sender has not restarted since it sent a message, as far as is known. */
export function isCurrent(state: VsrState, from: number, vector: readonly number[]): boolean {
  return vector[from] >= state.vector[from]
}
