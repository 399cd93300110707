/** How sampled traffic treats arrivals whose rate changes at random. */
import { sum } from '../../base/numerics/index.js'
import { grouped, MINUTE } from '../../base/units/index.js'
import type { Scenario, Workload } from '../scenario.js'

/** A window of requests is at most this long for the sake of showing every phase of the arrivals. */
export const LONGEST_CYCLE = 10 * MINUTE

/** Each change of a slow phase is kept in memory. A hundred trials with so many take about a gigabyte. */
const MOST_CHANGES = 20_000

/** The mean time between two visits to each phase of a workload's arrivals, as far as it ever comes. */
function cyclesOf({ arrivals }: Workload): number[] {
  if (arrivals?.kind !== 'phases') return []
  const all = sum(arrivals.phases.map(({ share, mean }) => share ?? mean))
  return arrivals.phases.flatMap(({ share, mean }) => (share === 0 ? [] : (mean * all) / (share ?? mean)))
}

/** Whether a window cannot show all phases. The trials then draw them, as they draw faults. */
export const hasSlowPhases = (workload: Workload): boolean => cyclesOf(workload).some(cycle => cycle > LONGEST_CYCLE)

/** The longest time in which the bursts within a window recur, at random or with a period. It is 0 without such bursts. */
export function arrivalCycle({ workloads }: Scenario): number {
  const periods = workloads.map(({ arrivals }) => (arrivals?.kind === 'profile' ? arrivals.period : 0))
  const cycles = workloads.flatMap(workload => (hasSlowPhases(workload) ? [] : cyclesOf(workload)))
  return Math.max(0, ...cycles, ...periods.filter(period => period <= LONGEST_CYCLE))
}

export function whyPhasesUnsampled({ horizon }: Scenario, workload: Workload): string | null {
  if (!hasSlowPhases(workload) || sum(cyclesOf(workload).map(cycle => horizon / cycle)) <= MOST_CHANGES) return null
  return `one of its phases is rare, and its rate changes more than ${grouped(MOST_CHANGES)} times within the \`horizon\``
}
