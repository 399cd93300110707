/**
 * What the trials so far say about the question of a comparison, and which variants need more of them.
 *
 * `ranking.ts` has the tests. This file chooses among how many intervals they divide the risk of error (Bonferroni):
 * all pairs of variants for a ranking or a curve, one for each variant against a baseline or `--target`, and for a
 * target on a difference, the differences to which it may apply.
 */

import { decide, type ExpectationResult, INFINITE_LATENCY, type Verdict } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import type { DoubtEffect } from '../study/index.js'
import { judgeDifference } from './checks.js'
import type { ComparisonDesign } from './design.js'
import { limitsOn, type VariantDoubt } from './doubts.js'
import { trialsToSee } from './evidence.js'
import { boundsOf, isInfinite, LatencyEvidence } from './failed-requests.js'
import { isDropped, LEVEL, leaderOf, levelOfOne, type PairwiseTest, pairsAmong, pairwiseTest } from './ranking.js'
import { isUnbounded, type UndecidedDifference } from './sampled-looks.js'
import type { ComparedSide } from './variant-run.js'

/** What the trials so far say about the question. Variants are given by index. */
export interface SelectionState {
  readonly leader: number
  /** Each variant against its reference; null for the reference itself, and if too little was seen. */
  readonly tests: readonly ((PairwiseTest & { readonly to: string }) | null)[]
  /** Verdict of each variant on the target; empty without one. */
  readonly meets: readonly Verdict[]
  /** Variants that were not found worse than the leader. */
  readonly tied: readonly number[]
  /** Variants about which the question is not settled. */
  readonly open: readonly number[]
  /** Those of them that further trials could settle. */
  readonly wanted: readonly number[]
  /** The limits of the model that leave an order or a verdict open. */
  readonly limits: readonly VariantDoubt[]
  /** The rarest kind of outage that prevents a ranking, or null. */
  readonly unseen: DoubtEffect | null
  /** Whether limits, or latencies that may be infinite, prevent a ranking. */
  readonly unranked: boolean
  readonly expectations: readonly ExpectationResult[]
  /** Variants in expectations that have no verdict yet. */
  readonly unjudged: readonly number[]
  /** The differences behind those expectations, and in a ranking the ties with the leader. */
  readonly undecided: readonly UndecidedDifference[]
}

/**
 * The design with the metric that decides by the trials so far. A latency that was chosen by default gives way to the failed
 * requests if it is infinite in the fastest variants, or if one of the fastest is found to fail more of them than another.
 */
export function withDecidingMetric(design: ComparisonDesign): ComparisonDesign {
  const { runs, by, otherwise, rules } = design
  if (otherwise === null) return design
  const [latencies, failures] = [by, otherwise].map(measure => runs.map(({ evidence }) => evidence(measure)))
  const [fastest, safest] = [latencies, failures].map(all => leaderOf(all, rules))
  const finding = (all: typeof latencies, v: number, other: number) =>
    v === other ? 'none' : pairwiseTest(all[v], all[other], pairsAmong(all.length), rules)?.finding
  const misleads = [...runs.keys()].some(v => {
    const slower = finding(latencies, v, fastest)
    return slower === 'unknown' || (slower !== 'worse' && finding(failures, v, safest) === 'worse')
  })
  return misleads || isInfinite(latencies[fastest]) ? { ...design, by: otherwise } : design
}

/** A pure function of the trials so far. So a comparison that is resumed, or stopped by the clock, can be repeated. */
export function selectionStateOf(design: ComparisonDesign): SelectionState {
  const { runs, by, rules, question, earlier, reference } = design
  const all = runs.map(({ evidence }) => evidence(by))
  const leader = leaderOf(all, rules)
  const referenceOf = (v: number): ComparedSide => earlier?.[v] ?? runs[reference ?? leader]
  const intervals = earlier === null ? pairsAmong(all.length) : all.length
  const tests = runs.map((run, v) => {
    const other = referenceOf(v)
    const found =
      other === run
        ? null
        : withLimits(by, [run, other], pairwiseTest(run.evidence(by), other.evidence(by), intervals, rules))
    return found === null ? null : { ...found, to: other.name }
  })
  const checked = judged(design, referenceOf)
  const common = { leader, tests, meets: [], tied: [], open: [], wanted: [], unseen: null, unranked: false, ...checked }
  if (question === 'target') {
    const answer = againstTarget(design)
    return { ...common, ...answer, limits: [...answer.limits, ...checked.limits] }
  }
  const limitsOf = (all: readonly (LimitedTest | null)[]): VariantDoubt[] => [
    ...all.flatMap(test => test?.limit ?? []),
    ...checked.limits,
  ]
  if (question !== 'ranking') return question === 'curve' ? common : { ...common, limits: limitsOf(tests) }
  // A variant stays open, with its partner, while it may still beat the leader or its test against the reference is
  // unsettled. It is reported as tied if it was not found worse than the leader, even where no more trials are wanted.
  const rivals = [...all.keys()].filter(v => v !== leader && !isDropped(all[v], all[leader], all.length, rules))
  const unsettled = reference === null ? [] : [...all.keys()].filter(v => v !== reference && !tests[v]?.settled)
  const open = [...rivals.flatMap(v => [v, leader]), ...unsettled.flatMap(v => [v, reference ?? v])]
  const toLeader =
    reference === null
      ? tests
      : runs.map((run, v) => withLimits(by, [run, runs[leader]], pairwiseTest(all[v], all[leader], intervals, rules)))
  const tied = [...all.keys()].filter(v => v !== leader && toLeader[v]?.finding !== 'worse')
  const [unseen = null] = [...tests, ...toLeader]
    .flatMap(one => one?.unseen ?? [])
    .sort((a, b) => trialsToSee(b) - trialsToSee(a))
  const unranked = isInfinite(all[leader]) || tied.some(v => toLeader[v]?.finding === 'unknown')
  const wanted = [...all.keys()].filter(v => open.includes(v))
  const ties = tied.flatMap(v => {
    const test = toLeader[v]
    return test && (test.finding === 'none' || isUnbounded(test))
      ? [{ sides: [runs[v], runs[leader]], test, threshold: null }]
      : []
  })
  const undecided = [...checked.undecided, ...ties]
  return {
    ...common,
    tied,
    open: wanted,
    wanted,
    unseen,
    unranked,
    undecided,
    limits: limitsOf([...tests, ...toLeader]),
  }
}

interface LimitedTest extends PairwiseTest {
  readonly limit?: VariantDoubt
}

/** A difference that needs no trials has only gaps. */
function limitsBetween(
  by: Measure,
  sides: readonly ComparedSide[],
  test: PairwiseTest,
  isForTarget: boolean,
): VariantDoubt[] {
  const limits = limitsOn(by, sides, test.estimate, isForTarget)
  return test.difference.trials > 0 ? limits : limits.filter(({ kind }) => kind === 'gap')
}

/**
 * Makes the finding `unknown` if the interval contains 0 once the limits of the model have widened it. A variant that
 * is found worse although a limit flatters it therefore stays worse. A tie stays one unless a limit doubles its interval.
 */
function withLimits(by: Measure, sides: readonly ComparedSide[], test: PairwiseTest | null): LimitedTest | null {
  if (test === null) return test
  const ofTie = test.finding === 'none' ? 2 * (test.estimate.high - test.estimate.low) : 0
  const limit = limitsBetween(by, sides, test, false).find(
    ({ low, high }) => low <= 0 && high >= 0 && high - low > ofTie,
  )
  return limit === undefined ? test : { ...test, finding: 'unknown', limit }
}

/** The verdicts of the targets on differences, and the variants whose further trials could still decide one. */
function judged(
  { checks, runs, rules, earlier, reference }: ComparisonDesign,
  referenceOf: (v: number) => ComparedSide,
): Pick<SelectionState, 'expectations' | 'unjudged' | 'undecided' | 'limits'> {
  const all = checks.flatMap(({ expectation, named }) => {
    const chosen = named.length > 0 ? [named[0]] : [...runs.keys()].filter(v => referenceOf(v) !== runs[v])
    // If the trials choose the reference, it could have been any variant, so all those differences count.
    const isAgainstLeader = named.length < 2 && earlier === null && reference === null
    const possiblePairs = named.length === 0 ? pairsAmong(runs.length) : Math.max(1, runs.length - 1)
    const intervals = isAgainstLeader ? possiblePairs : chosen.length
    return chosen.map(v => {
      const sides = [runs[v], named.length > 1 ? runs[named[1]] : referenceOf(v)]
      const [a, b] = sides.map(side => side.evidence(expectation))
      const found = pairwiseTest(a, b, intervals, rules, expectation.level)
      // Whatever failed in the baseline made it slower than it seems, so only the upper end holds.
      const isPartial = found !== null && b instanceof LatencyEvidence && !b.complete
      const known = isPartial ? { ...found, estimate: { ...found.estimate, low: -INFINITE_LATENCY } } : found
      const doubts = known === null ? [] : limitsBetween(expectation, sides, known, true)
      const { result, decision } = judgeDifference(
        expectation,
        `${sides[0].name} minus ${sides[1].name}`,
        known,
        doubts,
      )
      const limits = decision.by === 'doubt' ? [decision.doubt] : []
      return {
        sides,
        result,
        limits,
        test: found,
        hopeless: limits.length > 0 || (found?.finding === 'unknown' && found.settled),
      }
    })
  })
  const open = all.filter(one => one.result.verdict === 'unknown' && !one.hopeless)
  const unjudged = [...runs.keys()].filter(v => open.some(({ sides }) => sides.includes(runs[v])))
  const undecided = open.flatMap(({ sides, test, result }) =>
    test ? [{ sides, test, threshold: result.threshold }] : [],
  )
  return {
    expectations: all.map(({ result }) => result),
    unjudged,
    undecided,
    limits: all.flatMap(({ limits }) => limits),
  }
}

/** Whether further trials of these variants add nothing, because side runs and formulas give their metric. */
export function restsOnSideRuns(
  { runs, by }: Pick<ComparisonDesign, 'runs' | 'by'>,
  variants: readonly number[],
): boolean {
  const all = variants.map(v => runs[v].evidence(by))
  return all.every(({ needsTrials }) => !needsTrials) && all.some(({ forced }) => forced !== null)
}

/** Whether other variants have a price, and this one has none. */
export const lacksPrice = ({ runs }: ComparisonDesign, v: number): boolean =>
  runs[v].cost === null && runs.some(({ cost }) => cost !== null)

/** Without any prices, the number of nodes stands for the cost. A price that is missing may be as low as nothing. */
export const priceOf = (design: ComparisonDesign, v: number): number =>
  design.runs[v].cost?.running ?? (lacksPrice(design, v) ? 0 : design.runs[v].scenario.nodes.length)

/** Only variants that might be cheaper than one that meets the target need a verdict. */
function againstTarget(design: ComparisonDesign): Pick<SelectionState, 'meets' | 'open' | 'wanted' | 'limits'> {
  const { runs, by, rules, target } = design
  const decisions = runs.map(run => {
    const interval = boundsOf(run.evidence(by), levelOfOne(LEVEL, runs.length, run.evidence(by).trials, rules))
    const doubts = interval === null ? [] : limitsOn(by, [run], interval)
    // The target is in the unit of the interval already, and a count is compared without any conversion.
    return decide({ unit: 'count', op: rules.sign > 0 ? '<=' : '>=', threshold: target! }, { interval, doubts })
  })
  const meets = decisions.map(({ verdict }) => verdict)
  const priced = [...meets.keys()].filter(v => meets[v] === 'pass' && !lacksPrice(design, v))
  const least = Math.min(...priced.map(v => priceOf(design, v)))
  // Without costs the price is the number of nodes, which many variants share, so those all get a verdict.
  const mayWin = (v: number): boolean => priceOf(design, v) < least || (priceOf(design, v) === least && !runs[v].cost)
  const open = [...meets.keys()].filter(v => meets[v] === 'unknown' && mayWin(v))
  const limits = decisions.flatMap(decision => (decision.by === 'doubt' ? [decision.doubt] : []))
  return { meets, open, wanted: open.filter(v => decisions[v].by !== 'doubt'), limits }
}
