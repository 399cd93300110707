/**
 * Defaults that are kinder to requests than many real systems. docs/model/nodes.md has their starting values.
 *
 * Three of them say that a balancer or a client learns of a failure. The share of requests that such a default may save
 * is the share of time for which it matters, times the share of the members that are struck. For example, one of three
 * members that hangs for 20 s in 45 s gets 15% of the requests.
 */

import { lognormal, mean, survival } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import {
  balancerInUse,
  countServing,
  DEFAULT_QUEUE,
  type FaultEffect,
  isProtocol,
  isStated,
  leaderStruck,
  memberCountOf,
  natureOf,
  policyTraits,
  type Scenario,
  type Service,
  servingSlots,
  silencesMember,
} from '../../../scenario/index.js'
import { type Gap, withChange } from '../../../solve/model/index.js'
import { type Plan, seesClosedPorts, timingOf } from '../../cluster/index.js'
import { hasFilledDefaultQueue, servicesRequested } from '../metrics/reached.js'
import type { StudyTrials } from '../run/study-trials.js'
import { faultProcessesOf, operationsTaking, scheduledFaultsOf } from '../unseen/index.js'

/** A gap that the requests of a workload meet at its service. Its share is of those requests. */
export type GapOfWorkload = Omit<Gap, 'service' | 'families'> & Partial<Gap>

type Finder = (study: StudyTrials, w: number) => GapOfWorkload[]

/** A source of faults, with the share of the time that they last, and the members of one service that each strikes. */
interface FaultOnService {
  readonly source: Plan['sources'][number]
  readonly share: number
  readonly members: number
}

export function faultsOn(plan: Plan, s: number): FaultOnService[] {
  const service = plan.scenario.services[s]
  const own = [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)].filter(({ source }) =>
    source.services.includes(s),
  )
  return own.map(({ source, longRun }) => {
    // A fault of the machines under a set of pods names none of its members.
    const named = source.nodes.filter(n => service.members.includes(n)).length || (service.pods === undefined ? 0 : 1)
    return { source, share: longRun.share, members: leaderStruck(source.effect) >= 0 ? 1 : named }
  })
}

/** The mean share of the members of service `s` that faults of these kinds have struck. */
export function shareStruck(plan: Plan, s: number, counts: (kind: FaultEffect['kind']) => boolean): number {
  const count = memberCountOf(plan.scenario.services[s])
  const own = faultsOn(plan, s).filter(({ source }) => counts(source.effect.kind))
  return sum(own.map(({ share, members }) => share * Math.min(1, members / count)))
}

const changingService =
  (s: number, change: (service: Service) => Partial<Service>) =>
  (scenario: Scenario): Scenario => ({
    ...scenario,
    services: withChange(scenario.services, s, change(scenario.services[s])),
  })

const drain: Finder = ({ plan: { scenario } }, w) => {
  const s = scenario.workloads[w].service
  const service = scenario.services[s]
  const restarts = (scenario.restarts ?? []).filter(restart => restart.service === s && restart.drain === undefined)
  if (restarts.length === 0 || balancerInUse(service) === null || seesClosedPorts(service)) return []
  const untilChecked = timingOf(scenario, s).detect || Infinity
  const absences = operationsTaking({ ...scenario, restarts }, service.members)
  const shares = absences.map(({ longRun, members }) => Math.min(longRun.share, longRun.rate * untilChecked) * members)
  return [
    {
      id: `${service.id} drain`,
      share: sum(shares) / memberCountOf(service),
      why: `${restarts[0].id} states no \`drain\`, so each member of ${service.id} is drained before it stops`,
      remedy: 'write `drain: false` if the balancer is not told, and otherwise `drain: true`',
      withStartingValue: before => ({
        ...before,
        restarts: before.restarts!.map(one => (one.service === s ? { ...one, drain: one.drain ?? false } : one)),
      }),
    },
  ]
}

const deadAfter: Finder = ({ plan, trials }, w) => {
  const { id, service: s, connections } = plan.scenario.workloads[w]
  if (connections === undefined || connections.deadAfter !== undefined) return []
  if (balancerInUse(plan.scenario.services[s]) === null) return []
  const hasTimeouts = trials.some(({ workloads }) => workloads[w]?.errors.some(({ kind }) => kind === 'timeout'))
  const mayTimeOut = (kind: FaultEffect['kind']): boolean => silencesMember(kind) || (kind === 'slow' && hasTimeouts)
  return [
    {
      id: `${id} dead-after`,
      share: shareStruck(plan, s, mayTimeOut),
      why: `${id} states no \`dead-after\`, so a timeout closes its connection, as with HTTP/1`,
      remedy: 'for gRPC or HTTP/2 write `never` or the time that pings need, and otherwise `timeout`',
      withStartingValue: before => ({
        ...before,
        workloads: withChange(before.workloads, w, { connections: { ...connections, deadAfter: 'never' } }),
      }),
    },
  ]
}

/** Of the checks that have a model, only HAProxy's does no more than connect by default. */
const connectOnly: Finder = ({ plan }, w) => {
  const s = plan.scenario.workloads[w].service
  const service = plan.scenario.services[s]
  const check = balancerInUse(service)?.check
  if (check?.name !== 'haproxy' || check.connectOnly !== undefined) return []
  return [
    {
      id: `${service.id} connect-only`,
      share: shareStruck(plan, s, kind => natureOf(kind) === 'pause'),
      why: `the health check of ${service.id} states no \`connect-only\`, so it finds a hung process`,
      remedy: "write `true` for HAProxy's default check, or `false` with `option httpchk`",
      withStartingValue: changingService(s, ({ balancer }) => ({
        balancer: { ...balancer!, check: { ...check, connectOnly: true } },
      })),
    },
  ]
}

/** A policy that counts open requests or failures knows much less if each caller has its own balancer. */
const instances: Finder = ({ plan: { scenario } }, w) => {
  const { services, workloads } = scenario
  const s = workloads[w].service
  const { id, balancer, members } = services[s]
  if (balancer === null || members.length < 2 || !policyTraits(balancer).watchesRequests) return []
  if (balancer.instances !== undefined || isStated(scenario, id, 'instances')) return []
  const callers = new Set(workloads.flatMap(one => (one.service === s && !one.forwarded ? (one.caller ?? []) : [])))
  const count = sum([...callers].map(caller => countServing(services[caller])))
  if (count < 2) return []
  return [
    {
      id: `${id} instances`,
      why: `the balancer of ${id} states no \`instances\`, so its ${count} callers share one`,
      remedy: `write ${count} if each has its own, as with sidecars, or 1 for one proxy`,
      withStartingValue: changingService(s, service => ({ balancer: { ...service.balancer!, instances: count } })),
    },
  ]
}

/** The default backlog of nginx and of Node. */
const STARTING_QUEUE = 511

/** A short queue sheds load, and so can end a retry storm that a long one keeps up. */
const queue: Finder = (study, w) => {
  const s = study.plan.scenario.workloads[w].service
  if (!hasFilledDefaultQueue(study, s)) return []
  const { id } = study.plan.scenario.services[s]
  return [
    {
      id: `${id} queue`,
      why: `${id} states no \`queue\`, and its default of ${DEFAULT_QUEUE} requests filled`,
      remedy: 'write the backlog of your server',
      withStartingValue: changingService(s, () => ({ queue: STARTING_QUEUE })),
    },
  ]
}

const STARTING_WORK = lognormal({ median: 20 * MILLISECOND, p99: 200 * MILLISECOND })
/** A queue grows quickly from this utilization on. */
const BUSY = 0.5

/** Nothing on the way of these requests says how long their work takes. */
const serviceTime: Finder = ({ plan: { scenario } }, w) => {
  const { services, workloads } = scenario
  const { id, caller, service: s, rate, timeout, deadline = Infinity } = workloads[w]
  if (caller !== undefined || isStated(scenario, id, 'service')) return []
  const reached = servicesRequested(scenario, id)
  const isPlain = ({ work, cache, redundancy, replication }: Service): boolean =>
    (work ?? cache ?? replication) === undefined && !isProtocol(redundancy)
  const onPath = workloads.filter(one => one.id === id || reached.has(one.caller ?? -1))
  if (![...reached].every(one => isPlain(services[one]))) return []
  if (!onPath.every(one => mean(one.serviceTime) === MILLISECOND && one.classes === undefined)) return []
  // One request at a time is a default too, and a harsh one. It goes with the millisecond.
  const busySlots = (rate * mean(STARTING_WORK)) / SECOND
  const hasSlots = services[s].concurrency > 1 || isStated(scenario, services[s].id, 'concurrency')
  const gap = {
    id: `${id} service`,
    why: `${id} states no \`service\`, so the work of a request takes 1ms`,
    remedy: 'write the service time of your requests',
    withStartingValue: (before: Scenario): Scenario => ({
      ...(hasSlots ? before : changingService(s, () => ({ concurrency: Math.ceil(busySlots / BUSY) + 1 }))(before)),
      workloads: withChange(before.workloads, w, { serviceTime: STARTING_WORK }),
    }),
  }
  const mayQueue = hasSlots && busySlots > BUSY * servingSlots(services[s])
  if (mayQueue) return [gap]
  const share = survival(STARTING_WORK, Math.min(timeout, deadline))
  return [
    { ...gap, families: ['latency'] },
    { ...gap, families: ['requests', 'minutes', 'periods', 'uptime'], share },
  ]
}

export const unstatedOfRequests: Finder = (study, w) =>
  [drain, deadAfter, connectOnly, instances, queue, serviceTime].flatMap(find => find(study, w))
