/** The way to an answer where the requests of a long horizon can be neither simulated nor sampled. */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { formatDuration, grouped, inPercent, MINUTE, SECOND } from '../../base/units/index.js'
import { withMetric } from '../../results/index.js'
import { rateOf, type Timetable } from '../faults/calendar.js'
import { repairSteps } from '../faults/fault-kinds.js'
import { nodesInside } from '../faults/nodes-inside.js'
import { timetablesOf } from '../faults/operations.js'
import type { FailureMode, Fault, Scenario } from '../scenario.js'
import { machinesRunning } from '../services/needed-links.js'
import { servicesBehind } from '../services/nesting.js'
import { calledBy } from './fallbacks.js'
import { peakFactor } from './retries.js'

/** An answered request or call has at least its start, two messages and the end of its work. */
export const EVENTS_PER_REQUEST = 4

/** The events of all requests and calls in a microsecond, without retries and faults. */
export const leastEventRate = ({ workloads }: Scenario): number =>
  (EVENTS_PER_REQUEST * sum(workloads.map(({ rate }) => rate))) / SECOND

/** Whether the requests alone probably exceed the limit of events. */
export const exceedsEventLimit = (scenario: Scenario): boolean =>
  leastEventRate(scenario) * scenario.horizon > scenario.limits.eventsPerTrial

/** Long enough for health checks, caches and autoscalers to react, and to recover. */
const USUAL_LENGTH = 10 * MINUTE
/** The share of the limit that the run is planned to use. The rest is for retries and health checks. */
const SHARE_OF_LIMIT = 1 / 8

const MONTH = 30 * 24 * 60 * MINUTE

/** Failures that are alike, such as the hangs of all nodes of a group. */
interface FailureKind {
  readonly name: string
  /** The keys of a fault with its effect; null if the file has them under that name. */
  readonly effect: string | null
  readonly perMonth: number
  readonly meanLength: number
}

/** A short run for each kind of failure and each operation, and how to scale them to a month. */
export function describeShortRun(scenario: Scenario): string[] {
  const kinds = [...failuresOfParts(scenario), ...scenario.faults.map(fault => kindOfFault(scenario, fault))].filter(
    ({ perMonth }) => perMonth > 0,
  )
  const operations = timetablesOf(scenario).filter(({ times }) => times.length > 0)
  if (kinds.length + operations.length === 0) return ['use a `horizon` of minutes, with a scripted fault']
  const affordable =
    (SHARE_OF_LIMIT * scenario.limits.eventsPerTrial) / (leastEventRate(scenario) * peakFactor(scenario))
  const tenth = Math.max(1, Number((Math.min(USUAL_LENGTH, affordable) / 10).toPrecision(1)))
  const start = `at: ${formatDuration(tenth)}`
  return [
    'simulate each kind of failure in a short run of its own. Leave out `expect`, `faults` and `operations`, and write:',
    `  horizon: ${formatDuration(10 * tenth)}`,
    '  trials: 3',
    'Add one of these at a time, and multiply the failed requests of a trial:',
    ...kinds.flatMap(kind => describeKind(kind, start, 5 * tenth)),
    ...operations.map(
      one =>
        `For the operation \`${one.id}\`, keep it with only \`${start}\` as its time, and multiply by ${rounded(timesPerMonth(scenario, one))}.`,
    ),
    `Compare the sum with the error budget${describeBudget(scenario)} for 30 days.`,
  ]
}

const rounded = (factor: number): string => String(Number(factor.toPrecision(2)))

function describeKind({ name, effect, perMonth, meanLength }: FailureKind, start: string, longest: number): string[] {
  const length = Math.min(longest, Number(meanLength.toPrecision(2)))
  const timing = length > 0 ? `${start}, for: ${formatDuration(length)}` : start
  const whole = (perMonth * Math.min(MONTH, meanLength)) / longest
  const factors = `multiply by ${rounded(perMonth)}${meanLength > longest ? `, or by ${rounded(whole)} if requests fail until it ends` : ''}`
  if (effect === null) return [`For the fault \`${name}\`, keep its effect with only \`${timing}\`, and ${factors}.`]
  return [`For \`${name}\`, ${factors}:`, `  faults: { once: { ${timing}, ${effect} } }`]
}

/** The failure modes of the nodes that requests need, and of their domains. The first part of a kind stands for all. */
function failuresOfParts(scenario: Scenario): FailureKind[] {
  const { workloads, services, nodes, domains, kubernetes } = scenario
  const called = workloads.flatMap(({ service }) => calledBy(scenario, service))
  const machines = servicesBehind(services, called).flatMap(s => machinesRunning(scenario, s))
  const needed = new Set([...machines, ...(kubernetes?.controlPlane?.nodes ?? [])])
  const inside = nodesInside(scenario)
  const parts = [
    ...nodes.filter(({ pod }, n) => needed.has(n) && !pod?.vacant).map(node => ({ ...node, isNode: true })),
    // Domains differ in what stands in them, so each is a kind of its own.
    ...domains
      .filter((_, d) => inside[d].some(n => needed.has(n)) || workloads.some(({ domain }) => domain === d))
      .map(domain => ({ ...domain, group: domain.id, isNode: false })),
  ]
  const all = parts.flatMap(({ id, group, failures, isNode }) =>
    failures.map(mode => ({
      name: `${group}/${mode.name}`,
      effect: effectOfMode(mode, id, isNode),
      perMonth: MONTH / mean(mode.lifetime),
      meanLength: sum(repairSteps({ duration: mode.repair.repair, repair: mode.repair }).map(mean)),
    })),
  )
  return [...Map.groupBy(all, ({ name }) => name).values()].map(alike => ({
    ...alike[0],
    perMonth: sum(alike.map(({ perMonth }) => perMonth)),
  }))
}

function effectOfMode({ effect, factor, erases }: FailureMode, id: string, isNode: boolean): string {
  if (erases) return `erase: ${id}`
  if (effect === 'slow') return `slow: ${id}, factor: ${factor}`
  if (isNode && effect === 'network') return `partition: [${id}]`
  return `${isNode && effect === 'power' ? 'crash' : effect}: ${id}`
}

function kindOfFault(scenario: Scenario, { id, when, duration, effect, probability = 1 }: Fault): FailureKind {
  // The outages of a provider are not among the faults of the file.
  const isOfProvider = effect.kind === 'errors' && scenario.services[effect.service].provider !== undefined
  return {
    name: id,
    effect: isOfProvider
      ? `errors: { service: ${scenario.services[effect.service].id}, share: ${inPercent(effect.share, 3)}% }`
      : null,
    perMonth: probability * (when.kind === 'at' ? timesPerMonth(scenario, when) : MONTH / mean(when.law)),
    meanLength: mean(duration),
  }
}

const timesPerMonth = ({ horizon }: Scenario, { times, recurs }: Timetable): number =>
  MONTH * (recurs === undefined ? times.length / horizon : rateOf(recurs))

function describeBudget({ expectations, workloads }: Scenario): string {
  const [target] = withMetric(expectations, 'request-availability')
  const rate = workloads.find(({ id }) => id === target?.subject)?.rate
  if (rate === undefined) return ''
  return ` of ${grouped(Number(((target.threshold * rate * MONTH) / SECOND).toPrecision(3)))} requests`
}
