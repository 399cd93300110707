import { isAboutData, type SubjectKind } from '../../../results/index.js'
import { allDetectors, dataSubjectOf, type Measure, metrics, type Scenario } from '../../../scenario/index.js'

/** The subject of an expectation: its kind, and its index among those of that kind. */
export interface MetricSubject {
  readonly kind: SubjectKind
  readonly place: number
}

/** Finds the subject of an expectation. A node, a service and a workload may have the same name; the metric decides. */
export function subjectOf(scenario: Scenario, measure: Measure): MetricSubject {
  const { metric, subject } = measure
  // Its workloads may be left out.
  if (isAboutData(measure)) return { kind: 'service', place: dataSubjectOf(scenario, measure)!.service }
  const { services, nodes, domains, workloads } = scenario
  const detectors = allDetectors(scenario)
  const parts = { service: services, node: nodes, domain: domains, workload: workloads, detector: detectors }
  for (const kind of metrics.find(({ name }) => name === metric)!.subjects) {
    const place = parts[kind].findIndex(({ id }) => id === subject)
    if (place >= 0) return { kind, place }
  }
  throw new Error(`no ${metric} of ${subject}`)
}
