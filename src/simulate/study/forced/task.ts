import { awaitsRepair } from '../../../base/units/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { type ForcedEvent, Forcing, type Plan, type SideTally } from '../../cluster/index.js'
import { chargeOfKey } from '../../tallies/index.js'
import { remembered } from '../unseen/index.js'

/** Some trials with their side runs. Numbers count from 1. */
export interface ForcedTask {
  readonly kind: 'forced'
  readonly topEvent: ForcedEvent
  readonly first: number
  readonly count: number
  /** For each cause, its kind of part in the formulas, or -1. */
  readonly partOf: readonly number[]
}

export const FIGURES = ['downtime', 'outages', 'wentDown', 'losses', 'lostData'] as const

/** As in `SideTally`. */
export type ForcedFigure = (typeof FIGURES)[number]

/** The side runs whose downtime was charged to the same kinds of parts. */
export interface Reached {
  readonly parts: readonly number[]
  /** Whether some of it was spent in the phases of a failover, and some in a wait for a crew or a spare. */
  readonly hasFailover: boolean
  readonly hasWait: boolean
  runs: number
  downtime: number
}

export interface ForcedTrials {
  /** For each figure, the estimate of each trial for one horizon. */
  readonly figures: { readonly [F in ForcedFigure]: readonly number[] }
  /** Downtime by `chargeKey`, summed over the trials. */
  readonly charges: readonly (readonly [key: number, downtime: number])[]
  readonly reached: readonly Reached[]
  readonly sideRuns: number
  /** Side runs that were given up before all was repaired. */
  readonly incomplete: number
  readonly work: number
}

const forcings = remembered<Forcing>()

export function runForced(
  { scenario, plan }: { readonly scenario: Scenario; readonly plan: Plan },
  seed: string,
  { topEvent, first, count, partOf }: ForcedTask,
): ForcedTrials {
  const forcing = forcings(plan, JSON.stringify(topEvent), () => new Forcing(scenario, topEvent))
  const trials = Array.from({ length: count }, (_, i) => forcing.run(seed, first + i))
  const all = trials.flatMap(({ tallies }) => tallies)
  const charges = new Map<number, number>()
  for (const tally of all) for (const [key, time] of tally.charges) charges.set(key, (charges.get(key) ?? 0) + time)
  const sumsOf = (figure: ForcedFigure): number[] =>
    trials.map(({ tallies }) => tallies.reduce((sum, tally) => sum + tally[figure], 0))
  return {
    figures: Object.fromEntries(FIGURES.map(figure => [figure, sumsOf(figure)])) as Record<ForcedFigure, number[]>,
    charges: [...charges],
    reached: reachedBy(all, partOf),
    sideRuns: all.length - count,
    incomplete: all.filter(({ isComplete }) => !isComplete).length,
    work: trials.reduce((sum, { work }) => sum + work, 0),
  }
}

function reachedBy(tallies: readonly SideTally[], partOf: readonly number[]): Reached[] {
  const found = new Map<string, Reached>()
  for (const { charges, downtime } of tallies) {
    if (downtime === 0) continue
    const charged = [...charges.keys()].map(chargeOfKey)
    const parts = [...new Set(charged.map(({ cause }) => partOf[cause] ?? -1))].sort((a, b) => a - b)
    const hasFailover = charged.some(({ phase }) => !awaitsRepair(phase))
    const hasWait = charged.some(({ phase }) => phase === 'crew' || phase === 'spare')
    const key = `${parts.join()} ${hasFailover} ${hasWait}`
    const known = found.get(key) ?? { parts, hasFailover, hasWait, runs: 0, downtime: 0 }
    known.runs++
    known.downtime += downtime
    found.set(key, known)
  }
  return [...found.values()]
}
