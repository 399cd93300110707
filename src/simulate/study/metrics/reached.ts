/** Where the requests of a run went. */
import { DEFAULT_QUEUE, isStated, type Scenario } from '../../../scenario/index.js'
import type { StudyTrials } from '../run/study-trials.js'

/** The indices of the services that the requests of a workload, or to a service, reach directly or through calls. */
export function servicesRequested({ services, workloads }: Scenario, subject: string): Set<number> {
  const first = workloads.filter(({ id, service }) => id === subject || services[service].id === subject)
  const reached = new Set(first.map(({ service }) => service))
  for (const s of reached) for (const { caller, service } of workloads) if (caller === s) reached.add(service)
  return reached
}

export function hasFilledDefaultQueue({ plan: { scenario }, trials }: StudyTrials, s: number): boolean {
  const { id, members, queue } = scenario.services[s]
  if (members.length === 0 || queue !== DEFAULT_QUEUE || isStated(scenario, id, 'queue')) return false
  // A sample of the traffic has only the outcomes of requests.
  return trials.some(
    trial =>
      trial.services[s].overflows !== undefined ||
      trial.workloads.some(
        ({ errors }, w) => scenario.workloads[w].service === s && errors.some(({ kind }) => kind === 'queue-full'),
      ),
  )
}
