/**
 * Three defaults say that a balancer or a client learns of a failure, where many real ones do not. A warning names the
 * key if a target on requests could be missed without that default.
 *
 * The share of requests that a default may save is the share of time for which it matters, times the share of the
 * members that are struck. For example, one of three members that hangs for 20 s in 45 s gets 15% of the requests.
 * Retries may save them too, so this errs towards a warning.
 */

import { sum } from '../../../base/numerics/index.js'
import { isAbout, isOfWorkload, type Note } from '../../../results/index.js'
import {
  balancerInUse,
  type Expectation,
  type FaultEffect,
  leaderStruck,
  natureOf,
  type Scenario,
  silencesMember,
  type Workload,
} from '../../../scenario/index.js'
import { type Plan, seesClosedPorts, timingOf } from '../../cluster/index.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { faultProcessesOf, operationsTaking, scheduledFaultsOf } from '../unseen/index.js'
import { limitNotes } from './limit-notes.js'
import { NOTICEABLE, servicesReached } from './request-notes.js'

/** A default that a workload meets at its service. */
interface Reliance {
  readonly key: 'drain' | 'dead-after' | 'connect-only'
  /** The share of the workload's requests that may fail without it. */
  readonly share: number
  readonly assumption: string
  readonly remedy: string
}

const sizeOf = ({ services }: Scenario, s: number): number => services[s].pods?.replicas ?? services[s].members.length

/** The mean share of the members of service `s` that faults of these kinds have struck. */
function shareStruck(plan: Plan, s: number, counts: (kind: FaultEffect['kind']) => boolean): number {
  const { members, pods } = plan.scenario.services[s]
  const faults = [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)]
  const own = faults.filter(({ source }) => source.services.includes(s) && counts(source.effect.kind))
  return sum(
    own.map(({ source, longRun }) => {
      // A fault of the machines under a set of pods names none of its members.
      const named = source.nodes.filter(n => members.includes(n)).length || (pods === undefined ? 0 : 1)
      return longRun.share * Math.min(1, (leaderStruck(source.effect) >= 0 ? 1 : named) / sizeOf(plan.scenario, s))
    }),
  )
}

function onDrain(scenario: Scenario, { service: s }: Workload): Reliance[] {
  const service = scenario.services[s]
  const restarts = (scenario.restarts ?? []).filter(restart => restart.service === s && restart.drain === undefined)
  if (restarts.length === 0 || seesClosedPorts(service)) return []
  const untilChecked = timingOf(scenario, s).detect || Infinity
  const absences = operationsTaking({ ...scenario, restarts }, service.members)
  const shares = absences.map(({ longRun, members }) => Math.min(longRun.share, longRun.rate * untilChecked) * members)
  return [
    {
      key: 'drain',
      share: sum(shares) / sizeOf(scenario, s),
      assumption: `${restarts[0].id} is assumed to drain each member of ${service.id} before it stops`,
      remedy: 'write `drain: false` in its `restart` if the balancer is not told, and otherwise `drain: true`',
    },
  ]
}

function onDeadAfter({ plan, trials }: StudyTrials, { id, service: s, connections }: Workload, w: number): Reliance[] {
  if (connections === undefined || connections.deadAfter !== undefined) return []
  const hasTimeouts = trials.some(({ workloads }) => workloads[w]?.errors.some(({ kind }) => kind === 'timeout'))
  const mayTimeOut = (kind: FaultEffect['kind']): boolean => silencesMember(kind) || (kind === 'slow' && hasTimeouts)
  return [
    {
      key: 'dead-after',
      share: shareStruck(plan, s, mayTimeOut),
      assumption: `a timeout is assumed to close a connection of ${id}, as with HTTP/1`,
      remedy:
        'for gRPC or HTTP/2 write `dead-after: never` or the time that pings need, and otherwise `dead-after: timeout`',
    },
  ]
}

/** Of the checks that have a model, only HAProxy's does no more than connect by default. */
function onConnectOnly(plan: Plan, { services }: Scenario, { service: s }: Workload): Reliance[] {
  const { id, balancer } = services[s]
  if (balancer?.check?.name !== 'haproxy' || balancer.check.connectOnly !== undefined) return []
  return [
    {
      key: 'connect-only',
      share: shareStruck(plan, s, kind => natureOf(kind) === 'pause'),
      assumption: `the health check of ${id} is assumed to find a hung process`,
      remedy: "HAProxy's default check does not, so write `connect-only: true`, or `false` with `option httpchk`",
    },
  ]
}

/** Whether a target that is met could be missed if a further share of the requests failed. */
function mayDecide(study: StudyTrials, target: Expectation, share: number): boolean {
  const { metric, threshold, quantile } = target
  if (metric === 'request-availability') {
    const failed = measured(study, target)?.value ?? 0
    return failed <= threshold && failed + share > threshold
  }
  if (isAbout(metric, 'latency')) return share >= (quantile > 0 ? 1 - quantile : NOTICEABLE)
  // A few failed requests can spoil a minute of an SLA.
  return metric === 'goodput' ? share >= NOTICEABLE : share > 0
}

/**
 * One warning for each key, and those about limits that have no key.
 *
 * @param scenario with its balancers, which the plan of sampled traffic lacks
 */
export function defaultNotes(study: StudyTrials, scenario: Scenario): Note[] {
  const { expectations, workloads, services } = scenario
  const messages = new Map<Reliance['key'], string>()
  for (const target of expectations.filter(isOfWorkload)) {
    const first = workloads.find(({ id }) => id === target.subject)!
    const reached = servicesReached(scenario, target.subject)
    for (const [w, workload] of workloads.entries()) {
      const isOnPath = workload === first || reached.has(workload.caller ?? -1)
      if (!isOnPath || balancerInUse(services[workload.service]) === null) continue
      const callsPerRequest = Math.max(1, workload.rate / first.rate || 1)
      const reliances = [
        ...onDrain(scenario, workload),
        ...onDeadAfter(study, workload, w),
        ...onConnectOnly(study.plan, scenario, workload),
      ]
      for (const { key, share, assumption, remedy } of reliances) {
        if (!messages.has(key) && mayDecide(study, target, share * callsPerRequest))
          messages.set(key, `${assumption}, and that can decide ${target.text}; ${remedy}`)
      }
    }
  }
  const notes = [...messages.values()].map((message): Note => ({ code: 'R538', severity: 'warning', message }))
  return [...notes, ...limitNotes(study, scenario)]
}
