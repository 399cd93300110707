import { formatDuration } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { ServiceSummary } from '../../tallies/index.js'

/** The probe with the worse consequence comes first. */
const PROBES = [
  { name: 'liveness', effect: 'restart the pod' },
  { name: 'readiness', effect: 'take the pod out of service' },
] as const

/** A warning for each service whose queues would have made real probes fail. */
export function probeNotes(
  { services, kubernetes }: Scenario,
  trials: readonly { readonly services: readonly Pick<ServiceSummary, 'probeWaits'>[] }[],
): Note[] {
  return services.flatMap(({ id, pods }, s): Note[] => {
    if (pods === undefined) return []
    for (const { name, effect } of PROBES) {
      const wait = trials.reduce((most, trial) => Math.max(most, trial.services[s].probeWaits?.[name] ?? 0), 0)
      if (wait === 0) continue
      const { timeout } = kubernetes!.sets[pods.set][name]!
      const message =
        `${id}: requests waited ${formatDuration(wait)} in a queue, and the ${name} probe times out after ${formatDuration(timeout)}. ` +
        `Here probes skip the queue; a real one that waits in it would ${effect}. ` +
        "Add capacity, shorten the queue, or raise the probe's timeout"
      return [{ code: 'R416', severity: 'warning', message, services: [id] }]
    }
    return []
  })
}
