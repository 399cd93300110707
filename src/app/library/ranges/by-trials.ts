/** The share of a file's ranges that meets a target in the long run, from a few trials of many draws. */
import { sum } from '../../../base/numerics/index.js'
import { SeedTree } from '../../../base/random/index.js'
import { drawnMeans } from '../../../base/statistics/index.js'
import { nines } from '../../../base/units/index.js'
import {
  decide,
  type MeetingDraws,
  type RangeShare,
  type RunResult,
  rangeShareOf,
  type Verdict,
} from '../../../results/index.js'
import { type Expectation, type Scenario, yearCountedBy } from '../../../scenario/index.js'
import { metricNamed, type RangeDraws } from '../../../scenario/variants/index.js'
import { strongestInput } from '../../../solve/model/index.js'
import type { RangedFile } from './ranged-file.js'
import { type DrawnFigure, type Effort, simulateDraws } from './simulated-draws.js'

/** So many plausible sets of true figures are judged. The interval leaves out 2.5% of them at each end. */
const PLAUSIBLE = { sets: 200, leftOut: 5 }
/** Where hardly a trial had an outage, the mean of all trials may be this many times too small: the rule of three. */
const RARE_MEAN = 3

/** The share for each target; none if the run was stopped. */
export async function sharesByTrials(
  result: RunResult,
  file: RangedFile,
  targets: readonly Expectation[],
  effort: Effort,
): Promise<RangeShare[]> {
  const simulated = await simulateDraws(result, file, targets, effort)
  if (simulated === null) return []
  const { draws, used, undecided, trials } = simulated
  const inputs = draws.logarithmsAt(used)
  return targets.map((target, t) => {
    const figures = simulated.figures.map(all => all[t])
    const stream = new SeedTree(result.scenario.seed).stream('ranges', 'plausible')
    const means = drawnMeans(figures, inputs, () => stream.unit())
    const seen = sum(figures.flatMap(({ halves }) => halves)) / Math.max(1, 2 * figures.length)
    const estimates = means?.estimates ?? figures.map(({ byFormula }) => Math.max(seen, byFormula))
    const judge = judgeOf(target, file.scenario)
    const count = (verdicts: readonly Verdict[], wanted: Verdict): number => verdicts.filter(v => v === wanted).length
    const sets =
      means === null
        ? [figures.map(one => judge(0, (RARE_MEAN * seen + one.known) * one.factors.high))]
        : Array.from({ length: PLAUSIBLE.sets }, () =>
            means.plausible().map((u, j) => withDoubts(judge, u, figures[j])),
          )
    const fewest = (wanted: Verdict): number =>
      sets.map(set => count(set, wanted)).sort((a, b) => a - b)[means === null ? 0 : PLAUSIBLE.leftOut]
    const all = used.length + undecided
    const likely = count(
      estimates.map(u => judge(u, u)),
      'pass',
    )
    const meeting: MeetingDraws = {
      surely: fewest('pass'),
      likely: used.length === 0 ? all / 2 : (likely * all) / used.length,
      possibly: all - fewest('fail'),
    }
    const first = inputToMeasure(draws, used, figures, means !== null)
    return rangeShareOf(meeting, { ...(first !== null && { first }), draws: all, skipped: undecided, trials })
  })
}

/**
 * The few trials of a draw seldom hold a disaster, which is what people guess with ranges. So the draws are ranked with
 * their disasters by formula. Null if other rare causes, which have only a bound, could put another input first.
 */
function inputToMeasure(
  draws: RangeDraws,
  used: readonly number[],
  figures: readonly DrawnFigure[],
  hadOutages: boolean,
): string | null {
  const strongest = (figure: (one: DrawnFigure) => number): string => strongestInput(draws, used, figures.map(figure))
  if (!hadOutages) return strongest(({ known }) => known)
  const first = strongest(({ steady }) => steady)
  return first === strongest(({ steady, mayLack }) => steady + mayLack) ? first : null
}

/** The verdict on a share of time down that lies between two bounds. */
type Judge = (low: number, high: number) => Verdict

function judgeOf(target: Expectation, scenario: Scenario): Judge {
  const { unit } = metricNamed(target.metric)
  const limit = { ...target, unit }
  const scale = unit === 'duration' ? yearCountedBy(scenario, target) : 1
  return (low, high) => {
    const interval =
      unit === 'nines'
        ? { low: nines(Math.min(1, high)), high: nines(Math.min(1, low)) }
        : { low: scale * low, high: scale * high }
    return decide(limit, { interval }).verdict
  }
}

const withDoubts = (judge: Judge, u: number, { unseen, factors }: DrawnFigure): Verdict =>
  judge(u * factors.low, (u + unseen) * factors.high)
