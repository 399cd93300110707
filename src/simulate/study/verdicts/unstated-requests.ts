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
  hashesKeys,
  isProtocol,
  isStated,
  isWritten,
  leaderStruck,
  memberCountOf,
  natureOf,
  pathOfRequests,
  policyTraits,
  type Scenario,
  servingSlots,
  silencesMember,
  type Workload,
} from '../../../scenario/index.js'
import { type Gap, statedBy } from '../../../solve/model/index.js'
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
      ...statedBy(
        scenario,
        restarts.map(({ id }) => ({ path: ['operations', id, 'restart', 'drain'], value: 'false' })),
        'or `true` if the balancer is told',
      ),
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
      ...statedBy(
        plan.scenario,
        [{ path: ['workload', id, 'connections', 'dead-after'], value: 'never' }],
        'as for gRPC and HTTP/2, or the time that pings need, or `timeout`',
      ),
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
      ...statedBy(
        plan.scenario,
        [
          // A check that only connects does no work.
          { path: ['services', service.id, 'balancer', 'health-check', 'work'], value: null },
          { path: ['services', service.id, 'balancer', 'health-check', 'connect-only'], value: 'true' },
        ],
        "as for HAProxy's default check, or `false` with `option httpchk`",
      ),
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
      ...statedBy(
        scenario,
        [{ path: ['services', id, 'balancer', 'instances'], value: `${count}` }],
        'if each has its own, as with sidecars, or 1 for one proxy',
      ),
    },
  ]
}

/** Random keys spread evenly over the members. Real ones repeat, and a policy that hashes sends all their requests to one. */
const keys: Finder = ({ plan: { scenario } }, w) => {
  const { id, caller, keys, connections, arrivals } = scenario.workloads[w]
  const isKeyless = (keys ?? connections) === undefined && !(arrivals?.kind === 'replay' && arrivals.keys !== null)
  if (caller !== undefined || !isKeyless) return []
  const hashing = [...servicesRequested(scenario, id)].map(s => scenario.services[s]).find(hashesKeys)
  if (hashing === undefined) return []
  const lines = [{ path: ['workload', id, 'keys'], value: '{ zipf: { keys: 10000 } }' }]
  const why = `${id} states no \`keys\`, so no key is popular at the balancer of ${hashing.id}`
  return [{ id: `${id} keys`, why, ...statedBy(scenario, lines, 'with the popularity of yours') }]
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
      ...statedBy(
        study.plan.scenario,
        [{ path: ['services', id, 'queue'], value: `${STARTING_QUEUE}` }],
        'with the backlog of your server',
      ),
    },
  ]
}

const STARTING_WORK = lognormal({ median: 20 * MILLISECOND, p99: 200 * MILLISECOND })
/** A queue grows quickly from this utilization on. */
const BUSY = 0.5

const STARTING_WORK_TEXT = '{ lognormal: { median: 20ms, p99: 200ms } }'

/** Whether the file says nowhere how long the work of a workload or a call takes. */
function lacksWork(scenario: Scenario, workload: Workload, path: readonly string[]): boolean {
  const { work, cache, redundancy, replication, members } = scenario.services[workload.service]
  const isPlain = (work ?? cache ?? replication ?? workload.classes) === undefined && !isProtocol(redundancy)
  return isPlain && members.length > 0 && mean(workload.serviceTime) === MILLISECOND && !isWritten(scenario, path)
}

/** Null for the attempts that a service passes on to its members. */
const pathOfWork = (scenario: Scenario, w: number): readonly string[] | null =>
  scenario.workloads[w].forwarded ? null : [...pathOfRequests(scenario, scenario.workloads[w]), 'service']

/** Whether a call behind a workload has a time of its own. */
function statesWorkBehind(scenario: Scenario, id: string): boolean {
  const reached = servicesRequested(scenario, id)
  return [...scenario.workloads.entries()].some(([w, call]) => {
    const path = reached.has(call.caller ?? -1) ? pathOfWork(scenario, w) : null
    return path !== null && !lacksWork(scenario, call, path)
  })
}

const serviceTime: Finder = ({ plan: { scenario } }, w) => {
  const { services, workloads } = scenario
  const { id, service: s, rate, timeout, deadline = Infinity, forwards = [w] } = workloads[w]
  const path = pathOfWork(scenario, w)
  if (path === null || !forwards.every(one => lacksWork(scenario, workloads[one], path))) return []
  // A service that only passes requests on to others may well take a millisecond.
  if (services[s].calls !== undefined && statesWorkBehind(scenario, id)) return []
  // One request at a time is a default too, and a harsh one. It goes with the millisecond.
  const busySlots = (rate * mean(STARTING_WORK)) / SECOND
  const hasSlots = services[s].concurrency > 1 || isStated(scenario, services[s].id, 'concurrency')
  const slots = { path: ['services', services[s].id, 'concurrency'], value: `${Math.ceil(busySlots / BUSY) + 1}` }
  const lines = [{ path, value: STARTING_WORK_TEXT }, ...(hasSlots || services[s].of !== undefined ? [] : [slots])]
  const gap = {
    id: `${id} service`,
    why: `${id} states no \`service\`, so the work of a request takes 1ms`,
    ...statedBy(scenario, lines, 'with your own figures'),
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
  [drain, deadAfter, connectOnly, instances, keys, queue, serviceTime].flatMap(find => find(study, w))
