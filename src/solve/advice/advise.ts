import type { Advice, AdvisedChange } from '../../results/index.js'
import type { ReadDraft, Scenario } from '../../scenario/index.js'
import { findGaps, sentenceOf, withGaps } from '../model/index.js'
import { hasOnlyRange, leavesCausesOut, needsTrials } from './bounded.js'
import { blamesByFormula, FormulaJudge } from './by-formula.js'
import { uncheckedTargets } from './checked-targets.js'
import { isOfProviders, type SolvedDesign } from './design.js'
import { whyNoChange, whyNotLargest } from './largest-cause.js'
import { providersAlone, SLAS } from './providers.js'
import { removableBy } from './remedies.js'
import type { Search } from './search.js'
import { type DowntimeTarget, downtimeTarget } from './targets.js'
import {
  advisedChange,
  changesToTarget,
  type Found,
  type Goal,
  isSafe,
  type Judged,
  type Piece,
  promising,
} from './to-target.js'

export const AT_LIMIT = 'the search reached its limit'
export const NO_FILE = 'it needs the file of the scenario'

const NEEDS_TRIALS = 'formulas miss some of its outages; `nines run` tries changes by simulation'

export const noAdvice = ({ allowed }: DowntimeTarget, why: string, before: number | null = null): Advice => ({
  target: allowed,
  before,
  steps: [],
  alternatives: [],
  truncated: why === AT_LIMIT,
  why,
})

/** Advice for a solved service; undefined unless its estimate misses a target on its downtime. */
export function adviceByFormula(solved: SolvedDesign, s: number, startSearch: () => Search): Advice | undefined {
  const { design, unavailability } = solved
  const { scenario, draft } = design
  const target = downtimeTarget(scenario, s)
  if (target === null || target.isMetBy(unavailability)) return undefined
  if (draft === null) return noAdvice(target, NO_FILE, unavailability)
  if (needsTrials(solved, s)) return noAdvice(target, NEEDS_TRIALS, unavailability)
  const search = startSearch()
  if (search.isExhausted()) return noAdvice(target, AT_LIMIT, unavailability)
  const judge = new FormulaJudge(s, target, search, hasOnlyRange(solved, s))
  const goal = { s, target, causes: blamesByFormula(solved, s) }
  const start = judge.figuresOf({ draft, scenario }, solved)
  const found = changesToTarget(start, goal, judge)
  if (found.steps.length === 0 && found.truncated) return adviceByShares(start, goal, unavailability)
  const advice = adviceOf(scenario, goal, unavailability, found, 'formulas')
  if (!leavesCausesOut(solved, s)) return advice
  return {
    ...advice,
    why: found.steps.length > 0 ? 'the best case ignores the causes that are left out' : NEEDS_TRIALS,
  }
}

/** What a search has found for a target that is not on downtime. */
export function adviceOnTarget({ target, causes }: Goal, before: number, found: Found<Judged>): Advice {
  const { steps, alternatives, truncated } = found
  const remedies = [...steps, ...alternatives].map(({ remedy }) => remedy)
  const notLargest = whyNotLargest(causes, { remedies, truncated })
  return {
    ...noAdvice(target, steps.length > 0 ? '' : whyNoChange(causes, found, 'of what misses the target'), before),
    steps: steps.map(advisedChange),
    alternatives: alternatives.map(advisedChange),
    truncated,
    ...(notLargest !== undefined && { notLargest }),
  }
}

/**
 * What a search has found, with what providers leave to the team.
 *
 * @param judge null if no change was tried
 */
export function adviceOf(
  scenario: Scenario,
  goal: Goal,
  before: number,
  found: Found<Judged>,
  judge: 'formulas' | 'simulation' | null,
): Advice {
  const { s, target, causes } = goal
  const { steps, alternatives, truncated } = found
  const providers = providersAlone(scenario, s)
  const pieces = [...steps, ...alternatives]
  const reaches = pieces.some(({ judged }) => target.isMetBy(judged.unavailability))
  const isOutOfReach = judge !== null && providers > 0 && !reaches && (!truncated || !target.isMetBy(providers))
  // An SLO needs some room above the mean.
  const left = steps.at(-1)?.judged.unavailability ?? before
  const promise = isOutOfReach ? SLAS.findLast(allowed => allowed >= 1.1 * left) : undefined
  // A whole run confirms each tick from simulation, with all targets and gaps.
  const isConfirmed = judge === 'simulation'
  const needsChecks = judge === null || (pieces.length > 0 && !isConfirmed)
  const unchecked = needsChecks ? uncheckedTargets(scenario, s, judge !== null) : []
  const notLargest = whyNotLargest(causes, { remedies: pieces.map(({ remedy }) => remedy), truncated })
  const doubts = new Map(pieces.map(piece => [piece, whyGapsMayMiss(piece.judged, goal)]))
  const ticked = (piece: Piece<Judged>): AdvisedChange => ({
    ...advisedChange(piece),
    meets: piece.judged.meets && (isConfirmed || (unchecked.length === 0 && doubts.get(piece) === '')),
  })
  const doubt = pieces.some(piece => ticked(piece).meets) ? undefined : [...doubts.values()].find(Boolean)
  const why = steps.length > 0 ? (doubt ?? '') : whyNoChange(causes, found, 'of the downtime')
  return {
    ...noAdvice(target, why, before),
    steps: steps.map(ticked),
    alternatives: alternatives.map(ticked),
    truncated,
    ...(providers > 0 && { providers }),
    ...(promise !== undefined && { promise }),
    ...(unchecked.length > 0 && { unchecked }),
    ...(notLargest !== undefined && { notLargest }),
    ...(scenario.services[s].forecastFactor && { forecastFactor: scenario.services[s].forecastFactor }),
  }
}

/** Empty unless a change meets the target only because of something that its figure leaves out. */
function whyGapsMayMiss({ scenario, meets, high, bound = high! }: Judged, { s, target }: Goal): string {
  const measure = { metric: 'availability', subject: scenario.services[s].id, quantile: 0 }
  const gaps = meets || target.isMetBy(high ?? 1) ? findGaps(scenario, measure) : []
  if (gaps.length === 0) return ''
  return target.isMetBy(withGaps(scenario, measure, { low: 0, high: bound }, gaps).high) ? '' : sentenceOf(gaps[0])
}

const MOST_BY_SHARES = 3

/** Where no judge has the work for a figure: a remedy for each of the largest causes, which saves at most their downtime. */
export function adviceByShares(from: ReadDraft, goal: Goal, before: number): Advice {
  const alternatives: AdvisedChange[] = []
  const covered = new Set<unknown>()
  const remedies = promising(from, goal, before).filter(({ kind }) => !isOfProviders(kind))
  let reads = 0
  for (const { causes, changes } of remedies) {
    if (alternatives.length === MOST_BY_SHARES || reads === 2 * MOST_BY_SHARES) break
    if (causes.some(cause => covered.has(cause))) continue
    reads++
    const change = changes().find(({ scenario }) => isSafe(scenario, from.scenario))
    if (change === undefined) continue
    for (const cause of causes) covered.add(cause)
    const { instruction, names, assumes, draft } = change
    const unavailability = Math.max(providersAlone(from.scenario, goal.s), before - removableBy(causes))
    alternatives.push({
      instruction,
      names,
      unavailability,
      meets: false,
      isBound: true,
      ...(assumes && { assumes }),
      edits: draft.edits,
    })
  }
  const advice = adviceOf(
    from.scenario,
    goal,
    before,
    { steps: [], alternatives: [], truncated: true, tried: [] },
    null,
  )
  return { ...advice, alternatives, why: alternatives.length > 0 ? '' : advice.why }
}
