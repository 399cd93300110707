/** The share of a file's ranges that meets each target, by the bounds of formulas. */
import { log } from '../../base/numerics/index.js'
import { byCorrelation } from '../../base/statistics/index.js'
import { decide, type MetricBounds, type RangeShare, rangeShareOf, type Verdict } from '../../results/index.js'
import type { Expectation, Measure, Scenario } from '../../scenario/index.js'
import { metricNamed, type Original, RangeDraws, workOfReading } from '../../scenario/variants/index.js'
import { solvedTargets } from './gaps/gaps.js'
import type { Model } from './model.js'
import type { SolvedTarget } from './solved-targets.js'

/** What any command costs before its first trial or formula, in events of a simulation. */
export const WORK_OF_START = 150_000
/** The ranges get this multiple of the work of the answer for their middle, so that both take three times as much. */
export const RANGES_PER_ANSWER = 2

const DRAWS = { fewest: 40, most: 1000, mostForCertainty: 10_000 }
/** Solving a draw takes about as long as reading it. */
const WORK_PER_READING = 2
/** One tail of a confidence interval at 95%. */
const TAIL = 0.025

/** With fewer draws than log(0.025) / log(certainty), even all of them could not show it. Twice as many allow for a miss. */
const drawsToShow = (certainty: number): number => Math.ceil((2 * log(TAIL)) / log(certainty))

/** @param work of the answer for the middle of the ranges, in events */
export function sharesByFormula(
  { scenario, original }: { readonly scenario: Scenario; readonly original: Original },
  targets: readonly (Measure & Pick<Expectation, 'op' | 'threshold'>)[],
  work: number,
  limits?: Model['limits'],
): RangeShare[] {
  if (targets.length === 0) return []
  const affordable = Math.floor((RANGES_PER_ANSWER * work) / (WORK_PER_READING * workOfReading(original)))
  const asked = scenario.certainty === undefined ? 0 : Math.min(DRAWS.mostForCertainty, drawsToShow(scenario.certainty))
  // The seed of the file is left out, so that `run` and `solve` give figures that do not move with it.
  const draws = new RangeDraws(original, '', Math.max(DRAWS.fewest, asked, Math.min(DRAWS.most, affordable)))
  const solved = Array.from({ length: draws.count }, (_, draw) => {
    const drawn = draws.scenarioAt(draw)
    return drawn && solvedTargets(drawn, targets, limits)
  })
  return targets.map((target, t) => {
    const limit = { ...target, unit: metricNamed(target.metric).unit }
    const known = solved.flatMap((all, draw) => (all?.[t] ? [{ draw, ...all[t] }] : []))
    const count = (verdict: Verdict, boundsOf: (one: SolvedTarget) => MetricBounds): number =>
      known.filter(one => decide(limit, { formula: boundsOf(one) }).verdict === verdict).length
    const likely = count('pass', ({ value }) => ({ low: value, high: value }))
    const meeting = {
      surely: count('pass', bounds => bounds),
      likely: known.length === 0 ? draws.count / 2 : (likely * draws.count) / known.length,
      possibly: draws.count - count('fail', bounds => bounds),
    }
    const first = strongestInput(
      draws,
      known.map(({ draw }) => draw),
      known.map(({ value }) => value),
    )
    return rangeShareOf(meeting, { first, draws: draws.count, skipped: draws.count - known.length, trials: 0 })
  })
}

/** The input that correlates most with the ranks of some figures. Ranks keep a few extreme draws from deciding. */
export function strongestInput(draws: RangeDraws, used: readonly number[], figures: readonly number[]): string {
  const sorted = figures.toSorted((a, b) => a - b)
  const places = new Map(sorted.map((figure, rank) => [figure, rank]))
  const inputs = draws.shares.map(shares => used.map(draw => shares[draw]))
  const [strongest] = byCorrelation(
    inputs,
    figures.map(figure => places.get(figure)!),
  )
  return draws.inputs[strongest].name
}
