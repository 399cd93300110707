import { countUpTo } from '../../../base/statistics/index.js'
import { formatDuration, SECOND } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import { linesToWrite, memberCountOf, pathOfPods, type Scenario } from '../../../scenario/index.js'
import { type Gap, OF_FAILURES } from '../../../solve/model/index.js'
import type { ServiceSummary } from '../../tallies/index.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/** The probe with the worse consequence comes first. */
const PROBES = [
  { name: 'liveness', effect: 'restart the pod' },
  { name: 'readiness', effect: 'take the pod out of service' },
] as const

type ProbedTrials = readonly { readonly services: readonly Pick<ServiceSummary, 'probeWaits'>[] }[]

type ProbeWait = (typeof PROBES)[number] & { readonly service: number; readonly wait: number }

/** For each service whose queues would have made real probes fail, the longest wait. */
const findProbeWaits = ({ services }: Scenario, trials: ProbedTrials): ProbeWait[] =>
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

export const probeGaps = (study: StudyTrials): Gap[] =>
  findProbeWaits(study.plan.scenario, study.trials).map(({ service, name, wait }) => {
    const { scenario } = study.plan
    const { id, pods } = scenario.services[service]
    const set = scenario.kubernetes!.sets[pods!.set]
    // Twice the longest wait, in whole seconds.
    const value = `${Math.ceil((2 * wait) / SECOND)}s`
    const line = { path: [...pathOfPods(set), `${name}-probe`, 'timeout'], value }
    return {
      id: `${id} probe`,
      service,
      families: OF_FAILURES,
      // A restarted pod loses its work, and its load can then restart the others without end.
      ...(name === 'readiness' && { share: shareWhileUnready(study, service) }),
      why: `requests of ${id} wait longer than its ${name} probe may, and probes skip the queue here`,
      remedy: `add capacity, shorten the \`queue\`, or ${linesToWrite(scenario, line)}`,
    }
  })

/**
 * The share of requests that may fail because real readiness probes wait in a queue. While they wait at one of n pods,
 * its requests fail or take longer than the probe may. In that time the requests of all n pods are taken to fail. The
 * queue must last `failures` periods for that, and the pod returns `successes` periods after its end.
 */
function shareWhileUnready({ plan: { scenario }, trials }: StudyTrials, s: number): number {
  const service = scenario.services[s]
  const { timeout, failures, successes } = scenario.kubernetes!.sets[service.pods!.set].readiness!
  const shares = scenario.workloads.map((workload, w) => {
    const all = workload.service === s ? trials.flatMap(trial => trial.workloads[w] ?? []) : []
    const late = total(all, ({ failed, latency }) => failed + latency.count - countUpTo(latency, timeout))
    return late / total(all, ({ requests }) => requests) || 0
  })
  return Math.min(1, memberCountOf(service) * (1 + successes / failures) * Math.max(...shares))
}
