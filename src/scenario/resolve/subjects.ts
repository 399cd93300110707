import type { SubjectKind } from '../../results/index.js'
import type { Metric } from '../targets/metrics.js'

/** The names that a target can be about. */
export type Subjects = { readonly [K in SubjectKind]: ReadonlySet<string> } & {
  /** The name of each workload, with that of its service. */
  readonly pairs: readonly (readonly string[])[]
}

export const SUBJECT_KINDS: readonly SubjectKind[] = ['service', 'node', 'domain', 'workload', 'detector']

type Parts = readonly { readonly id: string; readonly service?: number }[]

export function subjectsOf(parts: Record<`${SubjectKind}s`, Parts> & { readonly pagers?: Parts }): Subjects {
  const ids = (kind: SubjectKind): Set<string> => new Set(parts[`${kind}s`].map(({ id }) => id))
  return {
    service: ids('service'),
    node: ids('node'),
    domain: ids('domain'),
    workload: ids('workload'),
    detector: new Set([...ids('detector'), ...(parts.pagers ?? []).map(({ id }) => id)]),
    pairs: parts.workloads.map(({ id, service = -1 }) => [id, parts.services[service]?.id]),
  }
}

/** The name itself if the metric takes it, or else the workload of that service or the service of that workload. */
export function fittingSubject(subjects: Subjects, metric: Metric, name: string): string | null {
  const related = subjects.pairs.filter(pair => pair.includes(name)).flat()
  return [name, ...related].find(one => metric.subjects.some(kind => subjects[kind].has(one))) ?? null
}
