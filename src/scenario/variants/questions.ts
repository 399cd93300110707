import { type Problem, type SourceText, say, words } from '../../base/diagnostics/index.js'
import { isAbout } from '../../results/index.js'
import { differenceParts, measureParts } from '../language/expectations.js'
import { resolveDifference, resolveMeasure, whyNoMetric } from '../resolve/expectations.js'
import { subjectsOf } from '../resolve/subjects.js'
import type { DifferenceExpectation, Measure, Scenario } from '../scenario.js'
import { readIdOf } from '../services/reads.js'
import { readingAside, report } from '../shape/reading.js'
import { lackOf } from '../targets/data-metrics.js'
import { COST, MEAN_LATENCY, metricNamed } from '../targets/metrics.js'
import { missingPeriod } from '../targets/periods.js'
import type { ScalarTree } from '../text/tree.js'

/** The value in the text of an option, such as `--by downtime(shop)`. */
function valueIn(source: SourceText): ScalarTree {
  const start = source.text.indexOf(' ') + 1
  const place = { source, start, end: source.text.length, byDefault: false }
  return { kind: 'scalar', place, text: source.text.slice(start), type: 'text', offset: 0 }
}

/** Reads an option that names a metric of the scenario. Null after a report. */
export function readMeasure(source: SourceText, scenario: Scenario, problems: Problem[]): Measure | null {
  const tree = valueIn(source)
  const parts = measureParts(tree.text)
  if (parts?.groups?.metric === 'latency' && parts.groups.argument === 'mean') {
    // The subject is checked as for any latency.
    const maximum = { ...tree, text: tree.text.replace(/mean(?=\s*\)\s*$)/, 'max') }
    const found = resolveMeasure(maximum, subjectsOf(scenario), readingAside(problems))
    return found && { ...found, metric: MEAN_LATENCY.name, quantile: 0 }
  }
  if (parts !== null) return resolveMeasure(tree, subjectsOf(scenario), readingAside(problems))
  const help = [words('write `availability`, `p99`, `mean`, `failed`, `cost`, or a metric such as `downtime(shop)`')]
  report({ problems }, 'S119', tree.place, say`this is not a metric: ${tree.text}`, { help })
  return null
}

/** Reads an option that states an expectation on a difference. Null after a report. */
export function readDifference(
  source: SourceText,
  scenario: Scenario,
  problems: Problem[],
): DifferenceExpectation | null {
  const tree = valueIn(source)
  if (differenceParts(tree.text) !== null)
    return resolveDifference(tree, subjectsOf(scenario), false, readingAside(problems))
  const help = [words('write `difference(downtime(shop)) <= 5m` or `difference(downtime(shop), new, old) < 0s`')]
  report({ problems }, 'S119', tree.place, say`this is not a target on a difference: ${tree.text}`, { help })
  return null
}

/** Why a scenario does not have a metric, or null. */
export function whyUnmeasured(scenario: Scenario, measure: Measure): string | null {
  const { metric, subject } = measure
  if (metric === COST.name) return scenario.costs === undefined ? 'it has no `costs`' : null
  const subjects = subjectsOf(scenario)
  const kinds = measure.ofWorkload ? (['workload'] as const) : metricNamed(metric).subjects
  const id = readIdOf(subject) ?? subject
  if (!kinds.some(kind => subjects[kind].has(id))) return `it has no ${kinds[0]} \`${id}\``
  const period = missingPeriod(scenario, metric)
  if (period !== null) return `a trial has no whole ${period}`
  const service = scenario.services.find(one => one.id === id)
  if (id !== subject && service?.replication === undefined) return `\`${id}\` has no \`replication\``
  if (isAbout(metric, 'balance') && service?.balancer === null) return 'the service has no balancer'
  const unfit = lackOf(scenario, measure)?.why ?? whyNoMetric(measure, service, scenario.expectations)
  return unfit === null ? null : `the metric ${unfit}`
}
