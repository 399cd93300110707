import { sum } from '../../base/numerics/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  type ExpectationResult,
  INFINITE_LATENCY,
  needsRequests,
  scenarioWarnings,
  version,
  withShare,
  worst,
} from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { type Measure, moduleOptions } from '../../scenario/index.js'
import { differingKeys } from '../../scenario/variants/index.js'
import type { StudyTrials } from '../study/index.js'
import { conclude, type Estimates } from './conclusion.js'
import { breakEvenOf, costsOf } from './costs.js'
import { buysMissingConcurrency, decidingNotesOf } from './deciding-notes.js'
import type { ComparisonDesign } from './design.js'
import { differenceBetween } from './evidence.js'
import { boundsOf } from './failed-requests.js'
import { described, failuresBeside, isLatency, textOf } from './measures.js'
import { notesOf, probeNotesOf } from './notes.js'
import { noteOtherWorkloads } from './other-workloads.js'
import { shareOfRanges } from './ranges.js'
import { LEVEL } from './ranking.js'
import { noteUnrecovered } from './recovery-notes.js'
import { requestFiguresOf } from './request-figures.js'
import { findSaturated } from './saturation.js'
import { type SelectionState, selectionStateOf } from './selection-state.js'
import type { Tally } from './tally.js'
import { tieNotes } from './tie-notes.js'
import { figuresOf } from './variant-figures.js'
import { isMeasured } from './variant-run.js'

export interface ComparisonEnd {
  readonly stopped: CompareResult['stopped']
  /** The number of trials that a command must name to end at the same point, or null. */
  readonly cutAt: number | null
}

/** What was simulated, by variant. */
interface Simulated {
  readonly tallies: ReadonlyMap<number, Tally>
  /** With the side runs for the causes; null without trials. */
  readonly studies: readonly (StudyTrials | null)[]
  readonly targets: readonly (readonly ExpectationResult[])[]
}

/** The estimate of each variant; none without a measure. */
type Estimator = (measure: Measure | null) => Estimates

export function resultOf(
  design: ComparisonDesign,
  simulated: Simulated,
  ending: ComparisonEnd,
  timelines: boolean,
): CompareResult {
  const { runs, by, question, seed, availability } = design
  const { tallies } = simulated
  const selection = selectionStateOf(design)
  const estimate = estimatorFor(design, selection.leader)
  const estimates = estimate(by)
  const blind = runs.filter((_, v) => estimates[v] === null || (design.earlier !== null && selection.tests[v] === null))
  const unchecked = runs.map(({ targets }, v) =>
    targets.some((one, t) => !one.isMeasured && simulated.targets[v][t].observed === null),
  )
  const lacksFigure = blind.length > 0 || buysMissingConcurrency(design, tallies)
  const { verdict, order, best, open, meets } = conclude(design, selection, estimates, lacksFigure, unchecked)
  const expectations = [...selection.expectations, ...design.unchecked]
  const ties = tieNotes(design, selection, estimates)
  const isInDoubt = ties.length > 0 || unchecked.includes(true)
  const isTraced = timelines && question !== 'curve' && ending.stopped !== 'interrupted'
  const variants = describeVariants(design, simulated, { ...selection, meets }, { order, estimate, isTraced })
  const breakEven = design.rules.matters === null ? breakEvenOf(design) : null
  const blindNames = blind.map(({ name }) => name)
  const placeholders = Math.max(...design.input.files.map(({ scenario }) => scenario.placeholders ?? 0))
  const { hours } = availability ? described(availability, runs[0].scenario) : {}
  return {
    format: 'nines.compare/1',
    version,
    ...titleComparison(design.input.files.map(({ scenario }) => scenario)),
    ...(placeholders > 0 && { placeholders }),
    seed,
    question,
    by: described(by, runs[0].scenario),
    ...(availability && { service: availability.subject }),
    ...(hours && { serviceHours: hours }),
    ...(design.blamed && { causesOf: described(design.blamed, runs[0].scenario) }),
    verdict: worst([verdict, isInDoubt ? 'unknown' : 'pass', ...expectations.map(one => one.verdict)]),
    stopped: ending.stopped,
    best: best === undefined ? null : runs[best].name,
    tied: selection.tied.map(v => runs[v].name),
    open: open.map(v => runs[v].name),
    level: LEVEL,
    matters: design.rules.matters,
    ...(breakEven !== null && { breakEven }),
    target: design.input.request.target ?? null,
    ...(design.target !== null && { targetValue: design.target }),
    axes: design.axes,
    variants,
    expectations,
    notes: [
      ...scenarioWarnings(design.input.problems),
      ...notesOf(design, selection, best, blindNames),
      ...probeNotesOf(runs, tallies),
      ...noteUnrecovered(design, tallies),
      ...noteOtherWorkloads(design, tallies),
      ...decidingNotesOf(design, tallies),
      ...ties,
    ],
    events: sum([...tallies.values()].map(({ events }) => events)),
    reproduce: commandOf(design, ending),
  }
}

function describeVariants(
  design: ComparisonDesign,
  { tallies, studies, targets }: Simulated,
  { leader, tests, meets }: SelectionState,
  { order, estimate, isTraced }: { order: readonly number[]; estimate: Estimator; isTraced: boolean },
): ComparedVariant[] {
  const { runs, by, question, availability } = design
  const isRanking = question === 'ranking'
  const costs = costsOf(design, estimate, isRanking ? (design.reference ?? leader) : null)
  const [failures = []] = isLatency(by) ? failuresBeside(by, runs[0].scenario).map(estimate) : []
  const requests = requestFiguresOf(design.requests, runs, studies, estimate)
  const settings = isRanking || question === 'target' ? differingKeys(runs.map(({ tree }) => tree)) : []
  return order.map(v => {
    const { name, at, text, evidence, scenario } = runs[v]
    const { exact, forced } = evidence(by)
    const test = tests[v]
    const isOverloaded = question === 'curve' && targets[v].some(one => one.verdict === 'fail' && needsRequests(one))
    const saturated = isOverloaded && studies[v] ? findSaturated(studies[v]) : []
    return {
      name,
      at,
      text,
      exact: exact !== null,
      trials: tallies.get(v)?.trials ?? 0,
      ...(forced && { sideRuns: forced.sideRuns }),
      ...(settings[v] && { settings: settings[v] }),
      estimate: estimate(by)[v],
      ...(failures[v] && { failed: failures[v] }),
      unavailability: estimate(availability)[v] ?? null,
      difference: test && {
        to: test.to,
        estimate: test.estimate,
        finding: isRanking && test.unseen !== null ? 'unknown' : test.finding,
        pairing: test.difference.pairing,
      },
      meets: meets[v] ?? null,
      ...(targets[v].length > 0 && {
        targets: targets[v].map((one, t) =>
          withShare(
            one,
            scenario.certainty,
            one.verdict === 'pass' ? shareOfRanges(design, v, runs[v].targets[t].target) : undefined,
          ),
        ),
      }),
      ...(requests[v] && { requests: requests[v] }),
      ...(saturated.length > 0 && { saturated }),
      cost: costs[v],
      ...figuresOf(design, runs[v], studies[v], measure => estimate(measure)[v], isTraced),
    }
  })
}

/** Computes the estimates of each measure once. */
function estimatorFor(design: ComparisonDesign, leader: number): Estimator {
  const known = new Map<string, Estimates>()
  return measure => {
    if (measure === null) return []
    const key = textOf(measure)
    if (!known.has(key)) known.set(key, estimatesOf(design, measure, leader))
    return known.get(key)!
  }
}

/** A value may move by this share of the way to an end of its interval. */
const MOST_MOVED = 0.8

/**
 * The figure of each variant. In a ranking, a variant that was dropped early has few trials, and the leader had the
 * same luck in those trials. So the leader serves as a control variate with the coefficient 1:
 *
 *   value = leader's value from all its evidence + (variant - leader, by `differenceBetween`)
 *
 * The table then adds up. The value stays inside the variant's own interval, which gave the variant its verdicts.
 */
function estimatesOf({ runs, question }: ComparisonDesign, measure: Measure, leader: number): Estimates {
  const all = runs.map(run => (isMeasured(run, measure) ? run.evidence(measure) : null))
  const lead = all[leader]
  const leaderEstimate = question === 'ranking' && lead !== null ? boundsOf(lead, LEVEL) : null
  return all.map(evidence => {
    const own = evidence && boundsOf(evidence, LEVEL)
    if (
      own === null ||
      leaderEstimate === null ||
      !evidence!.needsTrials ||
      (evidence!.trials === lead!.trials && lead!.needsTrials)
    )
      return own
    const difference =
      Math.max(own.high, leaderEstimate.high) < INFINITE_LATENCY ? differenceBetween(evidence!, lead!) : null
    if (difference === null) return own
    const adjustment = leaderEstimate.value + difference.value - own.value
    return {
      ...own,
      value:
        own.value +
        Math.min(MOST_MOVED * (own.high - own.value), Math.max(MOST_MOVED * (own.low - own.value), adjustment)),
    }
  })
}

function commandOf({ input, seed, simulate, runs, stored }: ComparisonDesign, { cutAt }: ComparisonEnd): string {
  const limit = cutAt === null ? {} : input.request.trials === undefined ? { maxTrials: cutAt } : { trials: cutAt }
  return input.command({ seed, simulate, ...limit }, [
    ...(stored.against === undefined ? [] : ['--baseline', stored.against.file]),
    ...(stored.save === undefined ? [] : ['--save-baseline', stored.save]),
    ...moduleOptions([...runs, ...input.files].map(({ scenario }) => scenario)),
  ])
}

/** More names than this make a title too long. */
const MOST_IN_TITLE = 3

/** The name and the question of one file would stand above the figures of the others, so they hold only if all share them. */
function titleComparison(scenarios: readonly Scenario[]): Pick<CompareResult, 'name' | 'scenarioQuestion'> {
  const names = [...new Set(scenarios.map(({ name }) => name))]
  const [{ question }] = scenarios
  const isShared = question && scenarios.every(one => one.question === question)
  const name = names.length > MOST_IN_TITLE ? `A comparison of ${scenarios.length} designs` : names.join(' against ')
  return { name, ...(isShared && { scenarioQuestion: question }) }
}
