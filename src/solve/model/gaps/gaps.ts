/** The gaps that touch a metric, and the verdict that they leave a target. */

import { formatDuration } from '../../../base/units/index.js'
import {
  decide,
  isAbout,
  isOfWorkload,
  type MetricBounds,
  type Note,
  type TargetLimit,
  traitsOf,
  unavailabilityAllowedBy,
} from '../../../results/index.js'
import {
  type Expectation,
  type Measure,
  type Scenario,
  servicesReached,
  WRITTEN_FILE,
  yearCountedBy,
} from '../../../scenario/index.js'
import type { Model } from '../model.js'
import { type SolvedTarget, solveTargets } from '../solved-targets.js'
import { askedBy } from '../structure/needed.js'
import type { CountedRate } from '../structure/own-waits.js'
import { asNoDowntime, type Gap, sentenceOf, serviceMeasured } from './gap.js'
import { gapsWithoutRequests, leftOutGaps } from './left-out.js'
import { newMemberGaps } from './new-members.js'
import { blamePlaceholder, PLACEHOLDERS, placeholderGaps } from './placeholders.js'
import { perfectNodes, unstatedParts } from './unstated-parts.js'
import { unstatedSteps } from './unstated-steps.js'
import { isBounded, shareOfGap, withGaps } from './widening.js'

/** What the trials of a run add to the gaps of its scenario. */
export interface SeenInTrials {
  readonly gaps: readonly Gap[]
  readonly countedRate: CountedRate
}

const known = [new WeakMap<Scenario, readonly Gap[]>(), new WeakMap<Scenario, readonly Gap[]>()]

/** Those that do not depend on the metric. */
function gapsIn(scenario: Scenario, simulatesRequests: boolean): readonly Gap[] {
  const cache = known[Number(simulatesRequests)]
  if (!cache.has(scenario)) {
    const written = { ...scenario, ...scenario.withRequests }
    cache.set(scenario, [
      ...leftOutGaps(written),
      ...gapsWithoutRequests(written, simulatesRequests).map(asNoDowntime),
      ...unstatedParts(written),
      ...newMemberGaps(written),
      ...placeholderGaps(written),
    ])
  }
  return cache.get(scenario)!
}

/** The gaps that could make a metric worse, the largest first. */
export function findGaps(scenario: Scenario, measure: Measure, seen?: SeenInTrials): Gap[] {
  const s = serviceMeasured(scenario, measure)
  const ofScenario = [...gapsIn(scenario, seen !== undefined && scenario.workloads.length > 0), ...(seen?.gaps ?? [])]
  const ofMeasure =
    s === null ? [] : [...unstatedSteps(scenario, s, measure, seen?.countedRate), ...perfectNodes(scenario, s)]
  const all = [...ofScenario, ...ofMeasure].filter(
    gap =>
      isAbout(measure.metric, ...gap.families) && (!gap.ofRequests || isOfWorkload(measure)) && shareOfGap(gap) > 0,
  )
  if (all.length === 0) return all
  const behind = s === null ? new Set<number>() : servicesBehind(scenario, s, measure)
  const found = all
    .filter(({ service }) => service === null || behind.has(service))
    .map(gap => (gap.boundFor === undefined ? gap : { ...gap, ...gap.boundFor(behind) }))
    .sort((a, b) => shareOfGap(b) - shareOfGap(a))
  if (s === null || !isAbout(measure.metric, 'uptime')) return found
  // Formulas know nothing of what only trials show.
  const ofTrials = found.filter(gap => seen?.gaps.includes(gap))
  const unbounded = found.filter(gap => !isBounded(gap) && gap.tries !== undefined && !ofTrials.includes(gap))
  const solved = unbounded.length === 0 ? null : solveTries(scenario, measure, unbounded, seen && RUN_LIMITS)
  if (solved === null) return found
  const worst = withGaps(scenario, measure, solved, ofTrials.filter(isBounded))
  return found.map(gap => (unbounded.includes(gap) ? { ...gap, worst } : gap))
}

/** A run has trials to fall back on, so it compiles no larger diagram. */
const RUN_LIMITS = { maxNodes: 50_000 }

/** The file with the edits of these gaps, once for each set of edits; null if one is refused or changes nothing. */
export function triedScenarios(scenario: Scenario, gaps: readonly Gap[]): Scenario[] | null {
  const sets = Math.max(...gaps.map(({ tries }) => tries!.length))
  const tried = Array.from({ length: sets }, (_, i) =>
    scenario[WRITTEN_FILE]?.withEdits(gaps.flatMap(({ tries }) => tries![i] ?? tries![0])),
  )
  return tried.every(one => one !== null && one !== undefined) ? tried : null
}

const solutions = new WeakMap<Scenario, Map<string, MetricBounds | null>>()

/** The widest bounds that formulas give for the tried scenarios, with the gaps that these still have. */
function solveTries(scenario: Scenario, measure: Measure, gaps: readonly Gap[], limits?: typeof RUN_LIMITS) {
  if (!solutions.has(scenario)) solutions.set(scenario, new Map())
  const solved = solutions.get(scenario)!
  const key = JSON.stringify([measure.metric, measure.subject, measure.unplanned, limits, gaps.map(({ id }) => id)])
  if (!solved.has(key)) {
    const all = triedScenarios(scenario, gaps)?.map(one => solvedTargets(one, [measure], limits)[0])
    const widest = all?.every(one => one !== null) && {
      low: Math.min(...all.map(({ low }) => low)),
      high: Math.max(...all.map(({ high }) => high)),
    }
    solved.set(key, widest || null)
  }
  return solved.get(key)!
}

/** Why placeholders keep a target on the time of a service open; null if formulas cannot tell which one matters most. */
export function blameByFormula(
  scenario: Scenario,
  { metric, subject, unplanned }: Pick<Measure, 'metric' | 'subject' | 'unplanned'>,
): string | null {
  const isService = scenario.services.some(({ id }) => id === subject)
  if (!isService || !isAbout(metric, 'uptime', 'periods')) return null
  const measure = { metric: 'availability', subject, quantile: 0, ...(unplanned && { unplanned }) }
  const search = blamePlaceholder(scenario)
  let step = search.next()
  while (!step.done) {
    const solved = step.value.map(one => solvedTargets(one, [measure], RUN_LIMITS)[0])
    if (solved.includes(null)) return null
    step = search.next(Math.max(0, ...solved.map(one => (one!.high < 1 ? one!.high : one!.value))))
  }
  return step.value
}

/** A soft dependency or an optional call fails no request, but it makes a service degraded, and requests wait for it. */
function servicesBehind(scenario: Scenario, s: number, measure: Measure): Set<number> {
  const { services } = scenario
  const usesAll = isOfWorkload(measure) || isAbout(measure.metric, 'partial', 'balance')
  const first = services[s].readsOf === undefined ? [s] : [s, services[s].readsOf]
  const found = first.flatMap(one => [...(usesAll ? servicesReached(scenario, one) : askedBy(scenario, one))])
  return new Set(found.flatMap(one => [one, services[one].replication?.controllers ?? one]))
}

/** The bounds of a metric with all its gaps at their worst. */
const boundsWithGaps = (scenario: Scenario, measure: Measure, bounds: MetricBounds): MetricBounds =>
  withGaps(scenario, measure, bounds, findGaps(scenario, measure))

/** For each target its figure with bounds, as `solve` judges it; null where formulas have none. */
export const solvedTargets = (
  scenario: Scenario,
  targets: readonly Measure[],
  limits?: Model['limits'],
): (SolvedTarget | null)[] => solveTargets(scenario, targets, boundsWithGaps, limits)

/** Why a target that is met does not pass. */
interface OpenByGaps {
  readonly why: string
  /** Those with a starting value, if the others leave the target met. A simulation with these values can then decide. */
  readonly unstated: readonly Gap[]
  /** Present if it holds without the placeholders. A search can then name the one that matters most. */
  readonly isByPlaceholders?: true
}

/** The reason, where no simulation follows. */
export const whyOpenByFormula = (scenario: Scenario, target: Measure, open: OpenByGaps): string =>
  (open.isByPlaceholders && blameByFormula(scenario, target)) || open.why

/**
 * Null if the target holds with every gap at its worst.
 *
 * @param figure bounds that meet the target
 * @param slowerBy see `withGaps`
 */
export function openByGaps(
  scenario: Scenario,
  target: Expectation,
  figure: MetricBounds & { readonly value: number },
  gaps: readonly Gap[],
  slowerBy?: (share: number) => number,
): OpenByGaps | null {
  const limit: TargetLimit = { ...target, unit: traitsOf(target.metric).unit! }
  const holdsWith = (some: readonly Gap[]): boolean =>
    some.length === 0 ||
    decide(limit, { formula: withGaps(scenario, target, figure, some, slowerBy) }).verdict === 'pass'
  if (holdsWith(gaps)) return null
  const others = gaps.filter(gap => gap.tries === undefined)
  if (!holdsWith(others)) return { why: describe(scenario, target, figure.value, others[0]), unstated: [] }
  const unstated = gaps.filter(gap => gap.tries !== undefined)
  // A gap that misses the target by itself is named first, and placeholders last, because they may only add to it.
  const stated = unstated.filter(({ id }) => id !== PLACEHOLDERS)
  const named = stated.find(gap => !holdsWith([gap])) ?? (holdsWith([...others, ...stated]) ? undefined : stated[0])
  if (named !== undefined) return { why: describe(scenario, target, figure.value, named), unstated }
  return { why: sentenceOf(unstated.find(({ id }) => id === PLACEHOLDERS)!), unstated, isByPlaceholders: true }
}

/** If a service waits r times in a unit of time, and has the share a of its budget left, waits of a / r use that up. */
function describe(scenario: Scenario, target: Expectation, value: number, gap: Gap): string {
  const year = yearCountedBy(scenario, target)
  const allowed = unavailabilityAllowedBy(target, year)
  if (allowed === null || gap.step === undefined) return sentenceOf(gap)
  const spent = unavailabilityAllowedBy({ ...target, threshold: value }, year)!
  const breakEven = Math.max(0, allowed - spent) / gap.waits!.rate
  if (breakEven > gap.waits!.mean) return sentenceOf(gap)
  return `${sentenceOf(gap)}; over ${formatDuration(Number(breakEven.toPrecision(2)))} could miss the target`
}

/**
 * Only an open target shows a fact that the figures lack. So a file without targets gets a warning, and so does one whose
 * targets pass in the worst case of such a fact.
 *
 * @param verdicts those of the targets of the scenario
 */
export function notesOnGaps(scenario: Scenario, verdicts: readonly string[]): Note[] {
  if (verdicts.some(verdict => verdict !== 'pass')) return []
  // The others have a warning of their own.
  const facts = leftOutGaps({ ...scenario, ...scenario.withRequests, doubts: [] })
  const note = (code: string, gap: Gap | undefined, rest = ''): Note[] =>
    gap === undefined
      ? []
      : [{ code, severity: 'warning', message: `the real system may do worse${rest}: ${sentenceOf(gap)}` }]
  if (verdicts.length === 0) return [...note('R555', facts[0]), ...note('R540', newMemberGaps(scenario)[0])]
  const touches = ({ service, families }: Gap, target: Expectation): boolean => {
    const s = serviceMeasured(scenario, target)
    return s !== null && isAbout(target.metric, ...families) && servicesBehind(scenario, s, target).has(service ?? s)
  }
  const allowedFor = facts.find(gap => scenario.expectations.some(target => touches(gap, target)))
  return note('R555', allowedFor, ' than these figures, though within the targets')
}
