/**
 * Turns the files and options of a comparison into a checked plan: the variants, the question, the metrics to observe,
 * and the rules for stopping. It simulates nothing but the beginning of a trial that may be too large.
 *
 * It computes two thresholds for `ranking.ts`, both in the unit of the deciding metric. Availability is measured as
 * unavailability, the share of time that is down.
 *
 * - `matters` is the indifference zone: the smallest difference that the selection must get right (`--matters`).
 * - `negligible` takes its place in a sequential comparison without that option. It is `NEGLIGIBLE_SHARE` of the
 *   smallest error budget. For example, a target of 99.9% allows an unavailability of 0.001, and 1% of that is 0.00001.
 */

import { FIRST_LOOK } from '../../base/statistics/decisions/index.js'
import { type Parsed, parseDuration } from '../../base/units/index.js'
import {
  type Baseline,
  type ComparedAxis,
  type CompareResult,
  type ExpectationResult,
  isAboutData,
  isOfWorkload,
  NEGLIGIBLE_SHARE,
  type Note,
  needsRequests,
  traitsOf,
  unavailabilityAllowedBy,
} from '../../results/index.js'
import {
  countedMonth,
  countedYear,
  dataSubjectOf,
  leadService,
  type Measure,
  readIdOf,
  type Scenario,
  serviceWithHours,
  withReads,
  yearCountedBy,
} from '../../scenario/index.js'
import { metricNamed, readAmount, readThreshold, whyUnmeasured } from '../../scenario/variants/index.js'
import { SAMPLED_UNASKED } from '../study/index.js'
import { noteMissingWeights } from './balancer-axis.js'
import { notesOnKeys, samplingNote, withSampling } from './balancer-traffic.js'
import { earlierVariants } from './baseline.js'
import { blamedMeasure } from './causes.js'
import { type Check, checksOf } from './checks.js'
import { costNotes } from './cost-notes.js'
import { decidingMeasure, topServices } from './default-metric.js'
import { needsSampling } from './many-requests.js'
import {
  availabilityOf,
  dataServiceOf,
  failuresBeside,
  lostWritesOf,
  requireMeasure,
  TOTAL_COST,
  textOf,
} from './measures.js'
import type { Rules } from './ranking.js'
import { CannotCompare, type CompareRequest, ComparisonInput } from './request.js'
import { type RequestMeasures, requestMeasuresOf } from './request-figures.js'
import { LOOKS } from './sampled-looks.js'
import { type SearchedRange, searchedRange } from './searched-range.js'
import { type ComparedSide, isSampled, type VariantRun, variantRunOf } from './variant-run.js'
import { type ReadVariants, type Variant, variantNamed, variantsOf } from './variants.js'

/** A comparison that has been checked and is ready to run. What formulas can answer is answered. */
export interface ComparisonDesign {
  readonly input: ComparisonInput
  /** Whether trials replace formulas although `--trials`, which implies that, is not given. */
  readonly simulate: boolean
  readonly question: CompareResult['question']
  readonly runs: readonly VariantRun[]
  readonly axes: readonly ComparedAxis[]
  readonly seed: string
  /** The metric that decides the comparison. */
  readonly by: Measure
  /** The failed requests, if they may decide instead of `by`; otherwise null. */
  readonly otherwise: Measure | null
  /** Availability of the main service; null unless all variants have that service. */
  readonly availability: Measure | null
  /** The lost writes that are shown beside each variant; null if no service has `replication` or `backup`. */
  readonly lostWrites: Measure | null
  /** The measure whose causes are shown; null for curves, and for metrics without causes. */
  readonly blamed: Measure | null
  /** The failed requests, latencies and imbalance that are shown beside a metric of requests; otherwise null. */
  readonly requests: RequestMeasures | null
  /** The targets on differences, from the files and from `--expect`. */
  readonly checks: readonly Check[]
  /** Those of the files that have nothing to compare with. They are inconclusive. */
  readonly unchecked: readonly ExpectationResult[]
  readonly rules: Rules
  /** Index of the reference that the user chose, or null. */
  readonly reference: number | null
  /** The value of `--target` in the unit of the metric, or null. */
  readonly target: number | null
  /** The number of trials if it is fixed, or null. */
  readonly trials: number | null
  /** The baseline of each variant, or null. */
  readonly earlier: readonly ComparedSide[] | null
  /** Present if the limit of a curve is searched, up to which its targets hold. */
  readonly range: SearchedRange | null
  readonly stored: Stored
  readonly notes: readonly Note[]
}

/** The baseline that the comparison reads or writes, and whether its trials are written as rows. */
interface Stored {
  readonly against?: { readonly file: string; readonly baseline: Baseline }
  /** The file that will be written. */
  readonly save?: string
  /** Whether the output has a row for each trial, so that formulas are not enough. */
  readonly rows?: boolean
}

/** @throws CannotCompare */
export function designOf(input: ComparisonInput, stored: Stored = {}): ComparisonDesign {
  const read = variantsOf(input)
  const design = designWith(input, stored, read, false)
  const asked = [design.by, ...design.checks.map(({ expectation }) => expectation)]
  return needsSampling(design.runs, read.variants, asked, { ...input.request, seed: design.seed })
    ? designWith(input, stored, read, true)
    : design
}

/** A variant by itself, which gets the trials that its caller asks for. */
export function designOfOne(
  run: VariantRun,
  by: Measure,
  request: CompareRequest & { seed: string },
): ComparisonDesign {
  return {
    input: new ComparisonInput([], request),
    question: 'curve',
    runs: [run],
    axes: [],
    seed: request.seed,
    by,
    checks: [],
    unchecked: [],
    rules: { sign: 1, matters: null, negligible: 0, sequential: false, looks: 1, enough: 0 },
    stored: {},
    simulate: true,
    notes: [],
    otherwise: null,
    availability: null,
    lostWrites: null,
    blamed: null,
    requests: null,
    reference: null,
    target: null,
    trials: null,
    range: null,
    earlier: null,
  }
}

/** @param isSampledUnasked true to sample the requests of all variants, because one has too many */
function designWith(
  input: ComparisonInput,
  stored: Stored,
  { variants: writtenVariants, axes, between }: ReadVariants,
  isSampledUnasked: boolean,
): ComparisonDesign {
  const [{ scenario: firstScenario }] = writtenVariants
  const question = questionOf(input.request, writtenVariants.length, axes, stored)
  const scenarios = writtenVariants.map(({ scenario }) => scenario)
  // A baseline has only the metrics that were asked for, so later variants must not change the choice.
  const usesBaseline = (stored.against ?? stored.save) !== undefined
  const choice = decidingMeasure(input, scenarios, usesBaseline && !input.request.balancers ? 'never' : 'balancers')
  const by = choice.by
  const otherwise = usesBaseline ? null : choice.otherwise
  const { checks, unchecked, notes } = checksOf(input, writtenVariants, stored)
  const askedMeasures = [by, ...checks.map(({ expectation }) => expectation)]
  const subjects = askedMeasures.map(({ subject }) => subject)
  const variants = writtenVariants.map(variant => ({ ...variant, scenario: withReads(variant.scenario, subjects) }))
  for (const { name, scenario } of variants)
    for (const measure of askedMeasures) requireMeasure(name, scenario, measure)
  const noteOnSampling = samplingNote(input, variants, askedMeasures)
  // Output with a row for each trial forces simulation where formulas would do, except for a curve.
  const request = {
    ...input.request,
    ...(stored.rows && question !== 'curve' && { simulate: true }),
    ...(isSampledUnasked && { traffic: 'sampled' as const }),
  }
  const isInAllVariants = (measure: Measure): boolean =>
    variants.every(v => whyUnmeasured(v.scenario, measure) === null)
  const mainId = request.service ?? mainService(scenarios, by)
  const availability = mainId !== undefined && isInAllVariants(availabilityOf(mainId)) ? availabilityOf(mainId) : null
  const dataServiceId = dataServiceOf(scenarios, mainId)
  const lostWrites = dataServiceId === null ? null : lostWritesOf(dataServiceId)
  // The report or a saved baseline also has these measures, but only those that every variant can measure.
  const extraMeasures = [
    TOTAL_COST,
    ...failuresBeside(by, firstScenario),
    ...(availability === null ? [] : [availability]),
    ...(stored.save ? measuresToSave(firstScenario, request) : []),
  ]
  const measures = [...askedMeasures, ...extraMeasures.filter(isInAllVariants)]
  const requests = question === 'curve' ? null : requestMeasuresOf(scenarios, by, request.service)
  const blamed = question === 'curve' ? null : blamedMeasure(by, availability, firstScenario)
  const runOf = (variant: Variant): VariantRun => {
    // Unlike the other measures, lost writes are observed in each variant that has them, even if others do not.
    const ownMeasures = lostWrites !== null && whyUnmeasured(variant.scenario, lostWrites) === null ? [lostWrites] : []
    const sampled = noteOnSampling === null ? variant : withSampling(variant)
    return variantRunOf(sampled, [...measures, ...ownMeasures], Object.values(requests ?? {}), blamed, request)
  }
  const runs = variants.map(runOf)
  const runAgain = (variant: Variant): VariantRun =>
    runOf({ ...variant, scenario: withReads(variant.scenario, subjects) })
  const baseline = stored.against?.baseline
  const trials = request.trials ?? fixedTrials(question, runs, stored, request)
  // Trials are paired with those of a baseline only if they have its seed.
  const seed = request.seed ?? baseline?.seed ?? firstScenario.seed
  const isSearched =
    question === 'curve' &&
    (request.points ?? request.trials ?? request.reference ?? stored.save) === undefined &&
    checks.length === 0
  const rules = {
    sign: traitsOf(by.metric).higherIsBetter ? -1 : 1,
    matters: request.matters === undefined ? null : readMatters(request.matters, by, firstScenario),
    negligible: request.matters === undefined && trials === null ? NEGLIGIBLE_SHARE * errorBudgetOf(by, scenarios) : 0,
    sequential: trials === null,
    looks: runs.some(isSampled) && (question === 'ranking' || checks.length > 0) ? LOOKS : 1,
    enough: firstScenario.trials,
  }
  return {
    input,
    question,
    runs,
    axes,
    seed,
    by,
    otherwise,
    availability,
    lostWrites,
    blamed,
    requests,
    checks,
    unchecked,
    rules,
    trials,
    range: isSearched && between ? searchedRange(runs, trials!, between, runAgain) : null,
    stored,
    simulate: request.simulate === true && request.trials === undefined,
    reference: request.reference === undefined ? null : variantNamed(variants, request.reference),
    target:
      request.target === undefined
        ? null
        : accepted('--target', by, readThreshold(metricNamed(by.metric), request.target)),
    earlier: stored.against === undefined ? null : earlierVariants(stored.against, runs, askedMeasures, seed, runAgain),
    notes: [
      ...choice.notes,
      ...notes,
      ...costNotes(variants, question, askedMeasures),
      ...(noteOnSampling ? [noteOnSampling] : []),
      ...(isSampledUnasked ? [SAMPLED_UNASKED] : []),
      ...(needsRequests(by) ? [...notesOnKeys(variants, by), ...noteMissingWeights(variants)] : []),
    ],
  }
}

/**
 * The smallest error budget among the targets of all variants on the subject of `by`; 0 if there is none. It has the
 * unit of `by`: a share of time for `availability`, and a duration per year for `downtime`.
 */
function errorBudgetOf(by: Measure, scenarios: readonly Scenario[]): number {
  if (by.metric !== 'availability' && by.metric !== 'downtime') return 0
  const budgets = scenarios.flatMap(scenario => {
    const year = yearCountedBy(scenario, by)
    const targets = scenario.expectations.filter(
      ({ subject, unplanned }) => subject === by.subject && unplanned === by.unplanned,
    )
    const allowedShares = targets.flatMap(target => unavailabilityAllowedBy(target, year) ?? [])
    return allowedShares.map(share => (by.metric === 'downtime' ? share * year : share))
  })
  return budgets.length === 0 ? 0 : Math.min(...budgets)
}

/** The service that the metric concerns, or else that of the targets or workloads, or else one that nothing depends on. */
function mainService(scenarios: readonly Scenario[], by: Measure): string | undefined {
  const [{ services, workloads, expectations }] = scenarios
  const holder = isAboutData(by) ? dataSubjectOf(scenarios[0], by) : null
  if (holder !== null) return services[holder.service].id
  const load = isOfWorkload(by) ? workloads.find(({ id }) => id === by.subject) : undefined
  if (load !== undefined) return services[load.service].id
  if (readIdOf(by.subject) !== null) return by.subject
  if (services.some(({ id }) => id === by.subject)) return by.subject
  const isNamed = workloads.length > 0 || expectations.some(({ subject }) => services.some(({ id }) => id === subject))
  return isNamed ? services[leadService(scenarios[0])].id : topServices(scenarios)[0]
}

/**
 * What the comparison answers: the cheapest variant that meets `--target`, the change against a baseline, a curve over
 * one or two axes if any has a range of numbers, or else a ranking.
 */
function questionOf(
  { target, reference }: CompareRequest,
  variants: number,
  axes: readonly ComparedAxis[],
  { against, save }: Stored,
): ComparisonDesign['question'] {
  if (against !== undefined && (target ?? reference) !== undefined)
    throw new CannotCompare('--baseline cannot be combined with --target or --reference')
  if (target !== undefined) return 'target'
  if (against !== undefined || (save !== undefined && variants === 1)) return 'baseline'
  if (variants === 1) {
    const help = 'give a second file, or --vary "nodes.db.count=3,5", or write `variants:` in the file'
    throw new CannotCompare('there is only one variant', help)
  }
  if (axes.every(({ numbers }) => numbers === null)) return 'ranking'
  if (axes.length <= 2) return 'curve'
  const names = axes.map(({ name }) => name).join(', ')
  throw new CannotCompare(
    `a grid has two inputs, and here are ${axes.length}: ${names}`,
    'vary fewer, or use --what-matters',
  )
}

/** Later comparisons with a baseline may ask for other metrics than this one does. */
function measuresToSave(
  { services, expectations, differences = [] }: Scenario,
  { timeOnly }: CompareRequest,
): Measure[] {
  const usual = services.flatMap(({ id }) =>
    ['availability', 'downtime', 'outages'].map(metric => ({ ...availabilityOf(id), metric })),
  )
  return [...usual, ...expectations, ...differences].filter(measure => !(timeOnly && needsRequests(measure)))
}

/**
 * The number of trials where `--trials` is absent; null if the comparison stops by what the trials show. Curves,
 * baselines and sampled traffic take a fixed number. Against a baseline it is the number of the baseline, so that each
 * trial has a partner. `--max-trials` limits it.
 */
function fixedTrials(
  question: ComparisonDesign['question'],
  runs: readonly VariantRun[],
  { against, save }: Stored,
  { maxTrials = Infinity }: CompareRequest,
): number | null {
  // The second pass of sampled traffic needs all trials.
  const sampled = runs.some(isSampled)
  if (question !== 'curve' && (against ?? save) === undefined && !sampled) return null
  return Math.min(maxTrials, against?.baseline.trials ?? Math.max(FIRST_LOOK, runs[0].scenario.trials))
}

/**
 * The value of an option that must have the unit of the metric.
 *
 * @throws CannotCompare if it could not be read
 */
function accepted(option: string, by: Measure, parsed: Parsed<number>): number {
  if (parsed.ok) return parsed.value
  const example = parsed.suggestion ?? metricNamed(by.metric).example.split(' ').at(-1)
  throw new CannotCompare(`${option} must fit \`${textOf(by)}\`: ${parsed.reason}`, `write a value such as ${example}`)
}

/**
 * The value of `--matters` in the unit of the metric.
 *
 * For `availability` and `downtime` it may be a duration per period: `2m`, `2m/month` or `1h/year`. The default period
 * is a month for availability and a year for downtime. The duration divided by the period is an unavailability, and
 * that times a year is a downtime. So `2m/month` is about 0.000046 for availability, and 24 minutes for downtime.
 */
function readMatters(text: string, by: Measure, scenario: Scenario): number {
  const s = serviceWithHours(scenario, by)
  const [, amount, period] = /^(.*?)(?:\s*(?:\/|a |per )\s*(month|year|y))?$/s.exec(text)!
  const downtime = parseDuration(amount)
  const isPerYear = period === undefined ? by.metric === 'downtime' : period !== 'month'
  const metricPerUnavailability = by.metric === 'downtime' ? countedYear(scenario, s) : 1
  const value =
    downtime.ok && (by.metric === 'availability' || by.metric === 'downtime')
      ? downtime.value * (metricPerUnavailability / (isPerYear ? countedYear : countedMonth)(scenario, s))
      : accepted('--matters', by, readAmount(metricNamed(by.metric), text))
  if (value > 0) return value
  throw new CannotCompare('--matters must be above zero', 'leave it out to look for any difference')
}
