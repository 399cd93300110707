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
  yearCountedBy,
} from '../../../scenario/index.js'
import { askedBy } from '../structure/needed.js'
import type { CountedRate } from '../structure/own-waits.js'
import { type Gap, sentenceOf, serviceMeasured } from './gap.js'
import { gapsWithoutRequests, leftOutGaps } from './left-out.js'
import { perfectNodes, unstatedParts } from './unstated-parts.js'
import { unstatedSteps } from './unstated-steps.js'
import { shareOfGap, withGaps } from './widening.js'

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
      ...gapsWithoutRequests(written, simulatesRequests),
      ...unstatedParts(written),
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
  const behind = s === null ? new Set() : servicesBehind(scenario, s, measure)
  return all
    .filter(({ service }) => service === null || behind.has(service))
    .sort((a, b) => shareOfGap(b) - shareOfGap(a))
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
export const boundsWithGaps = (scenario: Scenario, measure: Measure, bounds: MetricBounds): MetricBounds =>
  withGaps(scenario, measure, bounds, findGaps(scenario, measure))

/** Why a target that is met does not pass. */
export interface OpenByGaps {
  readonly why: string
  /** Those with a starting value, if the others leave the target met. A simulation with these values can then decide. */
  readonly unstated: readonly Gap[]
}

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
  const others = gaps.filter(gap => gap.withStartingValue === undefined)
  if (!holdsWith(others)) return { why: describe(scenario, target, figure.value, others[0]), unstated: [] }
  const unstated = gaps.filter(gap => gap.withStartingValue !== undefined)
  return { why: describe(scenario, target, figure.value, unstated[0]), unstated }
}

/** If a service waits r times in a unit of time, and has the share a of its budget left, waits of a / r use that up. */
function describe(scenario: Scenario, target: Expectation, value: number, gap: Gap): string {
  const year = yearCountedBy(scenario, target)
  const allowed = unavailabilityAllowedBy(target, year)
  if (allowed === null || gap.step === undefined) return sentenceOf(gap)
  const spent = unavailabilityAllowedBy({ ...target, threshold: value }, year)!
  const breakEven = Math.max(0, allowed - spent) / gap.waits!.rate
  if (breakEven > gap.waits!.mean) return sentenceOf(gap)
  const why = `${gap.why}, and over ${formatDuration(Number(breakEven.toPrecision(2)))} could miss the target`
  return sentenceOf({ ...gap, why })
}

/** A file without targets has no verdict that could show a fact which its figures lack. */
export function notesOnGaps(scenario: Scenario): Note[] {
  if (scenario.expectations.length > 0) return []
  // The others have a warning of their own.
  const [first] = leftOutGaps({ ...scenario, ...scenario.withRequests, doubts: [] })
  return first === undefined
    ? []
    : [{ code: 'R555', severity: 'warning', message: `the real system may do worse: ${sentenceOf(first)}` }]
}
