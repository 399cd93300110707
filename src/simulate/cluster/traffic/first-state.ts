import type { Plain } from '../../../algorithms/protocols/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  errorSharesOf,
  loadShiftsOf,
  longestRequest,
  measuresRetries,
  type Scenario,
  type Service,
  type Workload,
} from '../../../scenario/index.js'
import {
  CHANGE_SLOT,
  openBalancer,
  openHealth,
  openHealthWatch,
  openMinutes,
  openRequests,
  type RequestTally,
  type SlotTally,
} from '../../tallies/index.js'
import type { Plan } from '../world/plan.js'
import { firstConnections } from './connection-state.js'
import { firstOfChecks } from './health-checks.js'
import { newMeter } from './load-meter.js'
import { policyOf } from './policy-of.js'
import type { MemberState, PoolState, WorkloadState } from './state.js'

export function firstPool(service: Service): PoolState {
  const { balancer, members } = service
  return {
    balancer: balancer === null ? null : firstOfPolicy(service),
    balancing: { waiting: {}, handle: -1, due: -1 },
    attempts: balancer === null ? null : openBalancer(members.length),
    members: members.map(firstMember),
    ...firstHealth(service),
    asks: 0,
  }
}

function firstOfPolicy(service: Service): Plain {
  const { policy, config } = policyOf(service)
  return policy.init(config) as Plain
}

function firstHealth(service: Service): Pick<PoolState, 'health'> {
  if (service.balancer?.check === undefined) return {}
  const members = service.members.map(() => ({
    machine: firstOfChecks(service) ?? {},
    serial: 0,
    began: -1,
    connected: false,
    handle: -1,
    paused: false,
    watch: openHealthWatch(),
  }))
  return { health: { tally: openHealth(), members } }
}

function firstMember(): MemberState {
  return { eligible: true, inFlight: 0, working: [], waiting: [], meter: newMeter(), upSince: -1 }
}

export function firstTally(workload: Workload, { scenario, to }: Plan): RequestTally {
  const tally = openRequests(workload.classes?.length ?? 0, true)
  if (measuresRetries(workload, scenario.services[workload.service]))
    tally.retrying = { retries: 0, denied: 0, openBefore: 0, openAfter: 0 }
  if (workload.breaker !== undefined)
    tally.breaker = { opened: 0, rejected: 0, withoutFault: { attempts: 0, failed: 0, opened: 0 } }
  if (mayKeepFailing(scenario))
    tally.runs = { quiet: quietTime(workload, scenario), until: to, longestEnded: 0, latest: null }
  return tally
}

/** Sampled requests have gaps, in which any run of failures would end. */
const mayKeepFailing = (scenario: Scenario): boolean =>
  scenario.traffic === undefined &&
  (loadShiftsOf(scenario).length > 0 || scenario.workloads.some(({ breaker }) => breaker !== undefined))

/**
 * The time without a failure after which a workload has recovered. This is a heuristic. After a breaker has closed, a
 * queue takes about one timeout to fill and a request another to fail. A slow workload needs the time for 100 requests.
 * It is at most a tenth of a trial, so that short trials can show a recovery.
 */
const quietTime = (workload: Workload, { horizon }: Scenario): number =>
  Math.min(horizon / 10, Math.max(2 * longestRequest(workload), (100 * SECOND) / workload.rate))

/** Sampled requests are few, so their times are kept. */
const firstSlots = (plan: Plan, errorShares: readonly number[]): SlotTally =>
  plan.scenario.traffic === undefined
    ? openMinutes(plan, errorShares)
    : { start: plan.from, length: CHANGE_SLOT, slots: [] }

export function firstWorkload(workload: Workload, w: number, plan: Plan): WorkloadState {
  const { id, arrivals, caller, connections } = workload
  const errorShares = errorSharesOf(plan.scenario, { subject: id, ofWorkload: true })
  const tally = firstTally(workload, plan)
  // Calls and closed loops have no next arrival that could wake a timeout.
  const dormantAfter = caller === undefined && arrivals?.kind !== 'clients' ? 0 : Number.MAX_SAFE_INTEGER
  return {
    due: plan.scenario.traffic === undefined ? 0 : Number.MAX_SAFE_INTEGER,
    next: 0,
    until: 0,
    visitors: [],
    lastVisitor: 0,
    tally,
    open: 0,
    retried: 0,
    leader: -1,
    sessions: [],
    dormant: [],
    dormantAfter,
    ...(workload.breaker !== undefined && { breakers: {} }),
    ...(connections !== undefined && { connections: firstConnections(connections, w) }),
    ...(errorShares !== null && { slots: firstSlots(plan, errorShares) }),
  }
}
