/**
 * Lists the faults and operations that come at given times. Every trial has them, but perhaps not within the hours of a
 * service. The length of each is the sum of the means of its steps and of one failover, and `within-hours.ts` bounds
 * how far it can overrun that length.
 */
import { coefficientOfVariation, type Distribution, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { LONGEST_DURATION } from '../../../base/units/index.js'
import { occurrencesOf, type Recurrence, timetablesOf } from '../../../scenario/index.js'
import { absencesOf, neededBy, resyncOf } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { randomTimesOf } from './draws.js'
import { failoverBound } from './failover-bound.js'

export interface TimedCause {
  readonly label: string
  /** The id of its cause. */
  readonly cause: string
  /** The times at which it begins in a trial. */
  readonly times: readonly number[]
  readonly recurs: Recurrence | undefined
  /** The mean time for which one occurrence may disturb the service, with a failover. */
  readonly length: number
  /** The random times among its steps, and among what may follow it. */
  readonly distributions: readonly Distribution[]
}

/** A lifetime with a smaller coefficient of variation keeps its place in the week. */
const PERIODIC = 0.05

/** The timed causes that can reach service `s` or its dependencies. */
export function timedCauses(plan: Plan, s: number): TimedCause[] {
  const { scenario, sources, withoutMaintenance } = plan
  const { services, nodes, horizon, restarts = [], crews = [] } = scenario
  const used = [s, ...services[s].dependsOn.map(({ service }) => service)].flatMap(one => neededBy(scenario, one))
  const manualTimeOf = (one: number): number => (services[one].manual ? mean(services[one].manual.time) : 0)
  const failover = used.reduce((most, one) => Math.max(most, failoverBound(plan, one) + manualTimeOf(one)), 1)
  const reactions = randomTimesOf(plan, [...new Set(used)]).flatMap(one =>
    one.drawnFor === 'reaction' ? [one.law] : [],
  )
  const timing = (times: readonly number[], length: number, own: readonly Distribution[]) => ({
    times: times.filter(time => time < horizon),
    length: Math.round(Math.min(horizon, length + failover)),
    distributions: [...own.filter(({ kind }) => kind !== 'constant'), ...reactions],
  })
  const faults = sources.flatMap((source, cause): TimedCause[] => {
    const { id, label, lifetime, repair, crew } = source
    if (!source.services.some(one => used.includes(one))) return []
    if (withoutMaintenance && plan.plannedCauses.has(cause)) return []
    const response = crew === undefined ? undefined : crews[crew].response
    const steps = [...repair.map(({ law: distribution }) => distribution), ...(response ? [response] : [])]
    const repairTime = sum(steps.map(mean))
    const recurs = lifetime === null ? source.recurs : asRecurrence(plan, source, repairTime)
    if (lifetime !== null && recurs === undefined) return []
    const times = lifetime === null ? source.times : occurrencesOf(recurs!, horizon)
    const boot = source.nodes.reduce((most, n) => Math.max(most, mean(nodes[n].boot)), 0)
    return [{ label, cause: id, recurs, ...timing(times, repairTime + boot, steps) }]
  })
  const batches = new Map(absencesOf(scenario).map(({ id, batches }) => [id, batches]))
  const operations = timetablesOf(scenario).flatMap((operation): TimedCause[] => {
    const { id, times, recurs, planned } = operation
    const isElsewhere = 'service' in operation && !used.includes(operation.service as number)
    if (isElsewhere || (withoutMaintenance && planned)) return []
    const restart = restarts.find(one => one.id === id)
    const between = restart === undefined ? 0 : restart.preStop + restart.pause
    const round = sum((batches.get(id) ?? []).map(({ length }) => length + between))
    const resync = restart === undefined ? 0 : resyncOf(services[restart.service])
    // `reactions` already has the `down` of the first batch.
    const laterDowns =
      restart === undefined
        ? []
        : batches
            .get(id)!
            .slice(1)
            .map(() => restart.down)
    return [{ label: id, cause: `operations/${id}`, recurs, ...timing(times, round + resync, laterDowns) }]
  })
  return [...faults, ...operations]
}

/** The times of a source whose lives hardly vary; undefined for any other. */
function asRecurrence({ scenario }: Plan, source: Plan['sources'][number], repairTime: number): Recurrence | undefined {
  const life = Math.round(mean(source.lifetime!))
  const every = Math.round(life + repairTime)
  const isPeriodic = scenario.start === 'new' && coefficientOfVariation(source.lifetime!) < PERIODIC
  if (!isPeriodic || !(every > 0 && every < LONGEST_DURATION)) return undefined
  return { first: [life], every, ...(source.begins && { hours: source.begins.hours, waits: true }) }
}
