/** The causes of a run, as the search for advice takes them. */
import { sum } from '../../../base/numerics/index.js'
import {
  isAbout,
  isOfWorkload,
  type RunResult,
  type ServiceResult,
  singleFaultIn,
  withFailoversApart,
} from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { Disasters } from '../../../simulate/study/index.js'
import { type Blame, LOAD } from '../../../solve/advice/index.js'

interface CountedCauses extends Pick<ServiceResult, 'equalCauses' | 'downtime'> {
  readonly causes: readonly Omit<ServiceResult['causes'][number], 'outages'>[]
}

const largestFirst = (causes: readonly Blame[]): Blame[] =>
  causes.toSorted((a, b) => b.unavailability - a.unavailability)

/** Equal causes together and failovers apart, the largest first. */
export function blamesOf(figures: CountedCauses, unavailability: number, { services }: Scenario): Blame[] {
  const entries = new Map(figures.equalCauses?.flatMap(entry => entry.ids.map(id => [id, entry] as const)))
  const betweenServices = new Set(services.flatMap(({ id, of }) => (of === undefined ? [] : [id])))
  const apart = withFailoversApart({ causes: figures.causes.map(cause => ({ outages: 0, ...cause })) })
  const starting = figures.causes.flatMap(({ id, planned, failovers = [] }) =>
    failovers.flatMap(({ service, downtime }) => (betweenServices.has(service) ? [{ id, planned, downtime }] : [])),
  )
  const all = [
    ...apart.map(({ id, planned, downtime }) => ({ id, planned, own: downtime, started: 0 })),
    ...starting.map(({ id, planned, downtime }) => ({ id, planned, own: 0, started: downtime })),
  ]
  const shareIn = (times: readonly number[]): number => (unavailability * sum(times)) / figures.downtime
  return largestFirst(
    [...Map.groupBy(all, ({ id }) => entries.get(id) ?? id).values()].map(equal => ({
      ids: [...new Set(equal.map(({ id }) => id))],
      fault: singleFaultIn(entries.get(equal[0].id)),
      operation: entries.get(equal[0].id)?.operation,
      planned: equal[0].planned,
      unavailability: shareIn(equal.map(({ own }) => own)),
      inFailovers: shareIn(equal.map(({ started }) => started)),
    })),
  )
}

/** The causes behind target `t`, which share its figure as they share the failed requests or the downtime. */
export function blamesOfTarget(result: RunResult, scenario: Scenario, t: number): Blame[] {
  const { metric, subject, observed } = result.expectations[t]
  const { value } = observed!
  if (!isOfWorkload(scenario.expectations[t])) {
    const service = result.services.find(({ id }) => id === subject)!
    return service.downtime > 0 ? blamesOf(service, value, scenario) : []
  }
  const workload = [...result.workloads, ...(result.calls ?? [])].find(({ id }) => id === subject)!
  const { charges = [], equalCauses, failed, service } = workload
  const causes = charges.map(({ id, label, requests }) => ({ id, label, downtime: requests }))
  if (!isAbout(metric, 'latency')) {
    const own = result.services.find(({ id }) => id === service)!
    // Without a balancer a request fails when its service is down.
    if (causes.length === 0) return own.downtime > 0 ? blamesOf(own, value, scenario) : []
    return blamesOf({ causes, equalCauses, downtime: failed }, value, scenario)
  }
  // Nothing records why an answer was slow. What fails requests delays others, and so do queues and failures of nodes.
  const ofFailures = blamesOf({ causes, equalCauses, downtime: failed }, value / 2, scenario)
  const known = new Set(ofFailures.flatMap(({ ids }) => ids))
  const others = [{ ids: [LOAD] }, ...slowingFaults(scenario)].filter(({ ids }) => !known.has(ids[0]))
  return largestFirst([...ofFailures, ...others.map(one => ({ ...one, unavailability: value / 2 / others.length }))])
}

/** For each group of nodes, its failures, which may delay requests and fail none. */
function slowingFaults({ nodes }: Scenario): Pick<Blame, 'ids' | 'fault'>[] {
  return [...Map.groupBy(nodes, ({ group }) => group)].flatMap(([kind, alike]) =>
    alike[0].failures.map(({ name, effect }) => ({
      ids: alike.map(({ id }) => `${id}/${name}`),
      fault: { effect, name, strikes: 'node' as const, parts: alike.map(({ id }) => id), kind, ofKind: alike.length },
    })),
  )
}

/** Equal causes share their downtime equally, so a cause loses the part of its ids that are disasters. */
export function withoutDisasters(causes: readonly Blame[], { each }: Disasters): Blame[] {
  const ids = new Set(each.map(({ id }) => id))
  return causes.flatMap(cause => {
    const kept = cause.ids.filter(id => !ids.has(id))
    if (kept.length === cause.ids.length) return [cause]
    const unavailability = (cause.unavailability * kept.length) / cause.ids.length
    return kept.length === 0 ? [] : [{ ...cause, ids: kept, unavailability }]
  })
}

/** A disaster has at least its share by formula, so that it gets its remedies even if the run has not seen it. */
export function withDisasters(causes: readonly Blame[], { each }: Disasters): Blame[] {
  const shares = new Map(each.map(({ id, unavailability }) => [id, unavailability]))
  const seen = new Set(causes.flatMap(({ ids }) => ids))
  const raised = causes.map(cause => ({
    ...cause,
    unavailability: Math.max(cause.unavailability, sum(cause.ids.map(id => shares.get(id) ?? 0))),
  }))
  const unseen = each.flatMap(({ id, fault, unavailability }) =>
    seen.has(id) ? [] : [{ ids: [id], fault, unavailability }],
  )
  return largestFirst([...raised, ...unseen])
}
