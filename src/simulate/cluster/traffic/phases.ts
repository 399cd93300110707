/** The phases of arrivals whose rate changes after exponential times (MMPP). They follow in order or are drawn by weight. */
import type { Stream } from '../../../base/random/index.js'
import { type Arrivals, hasSlowPhases } from '../../../scenario/index.js'
import type { WorkloadIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import { treeOf } from '../world/streams.js'

type Phases = Extract<Arrivals, { kind: 'phases' }>['phases']

/** The index of the current phase, and the absolute time of its end. */
interface PhaseState {
  next: number
  until: number
}

/** Draws an index with probability proportional to its weight. */
function chosen(weights: readonly number[], stream: Stream): number {
  let left = stream.unit() * weights.reduce((sum, weight) => sum + weight, 0)
  const found = weights.findIndex(weight => (left -= weight) < 0)
  // Rounding may leave a remainder after the last weight. The heaviest index always has a positive weight.
  return found >= 0 ? found : weights.indexOf(weights.reduce((most, weight) => Math.max(most, weight), 0))
}

/** The process is in each phase for a share of time proportional to the mean length of the phase. */
export function beginPhases(state: PhaseState, phases: Phases, stream: Stream): void {
  state.next = chosen(
    phases.map(({ share, mean }) => share ?? mean),
    stream,
  )
  state.until = stream.exponential() * phases[state.next].mean
}

export function changePhase(state: PhaseState, phases: Phases, stream: Stream): void {
  const { next } = phases[state.next]
  state.next = next === undefined ? (state.next + 1) % phases.length : chosen(next, stream)
  state.until += stream.exponential() * phases[state.next].mean
}

/** Whether the phases of a workload belong to the trial, and not to one replay of it. */
export const sharesPhases = ({ scenario }: Plan, w: WorkloadIndex): boolean =>
  scenario.traffic !== undefined && hasSlowPhases(scenario.workloads[w])

/** When each phase of a trial begins, from the start of measuring, and its rate. */
export interface PhasePath {
  readonly at: readonly number[]
  readonly rates: readonly number[]
}

/** By workload, the phases that the replays of a trial share; null where they share none. */
export function phasesOfTrial(plan: Plan, seed: string, trial: number): (PhasePath | null)[] {
  return plan.scenario.workloads.map(({ id, arrivals }, w) => {
    if (arrivals?.kind !== 'phases' || !sharesPhases(plan, w)) return null
    const stream = treeOf(seed).stream('trial', String(trial), 'workload', id, 'phases')
    const state = { next: 0, until: 0 }
    beginPhases(state, arrivals.phases, stream)
    const path = { at: [-plan.from], rates: [arrivals.phases[state.next].rate] }
    while (state.until < plan.to) {
      path.at.push(Math.round(state.until) - plan.from)
      changePhase(state, arrivals.phases, stream)
      path.rates.push(arrivals.phases[state.next].rate)
    }
    return path
  })
}
