import { formatDuration } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { ServiceSummary } from '../../tallies/index.js'

/** The probe with the worse consequence comes first. */
const PROBES = [
  { name: 'liveness', effect: 'restart the pod' },
  { name: 'readiness', effect: 'take the pod out of service' },
] as const

type ProbedTrials = readonly { readonly services: readonly Pick<ServiceSummary, 'probeWaits'>[] }[]

type ProbeWait = (typeof PROBES)[number] & { readonly service: number; readonly wait: number }

/** For each service whose queues would have made real probes fail, the longest wait. */
export const findProbeWaits = ({ services }: Scenario, trials: ProbedTrials): ProbeWait[] =>
  services.flatMap(({ pods }, service) => {
    const longest = (name: ProbeWait['name']): number =>
      trials.reduce((most, trial) => Math.max(most, trial.services[service].probeWaits?.[name] ?? 0), 0)
    const waits = pods === undefined ? [] : PROBES.map(probe => ({ ...probe, service, wait: longest(probe.name) }))
    return waits.find(({ wait }) => wait > 0) ?? []
  })

export const probeNotes = (scenario: Scenario, trials: ProbedTrials): Note[] =>
  findProbeWaits(scenario, trials).map(({ service, name, effect, wait }) => {
    const { id, pods } = scenario.services[service]
    const { timeout } = scenario.kubernetes!.sets[pods!.set][name]!
    const message =
      `${id}: requests waited ${formatDuration(wait)} in a queue, and the ${name} probe times out after ${formatDuration(timeout)}. ` +
      `Here probes skip the queue; a real one that waits in it would ${effect}. ` +
      "Add capacity, shorten the queue, or raise the probe's timeout"
    return { code: 'R416', severity: 'warning', message, services: [id] }
  })
