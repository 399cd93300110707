import type { Quorum } from '../../../algorithms/quorum/index.js'
import { errorSharesOf, firstQuorums, type Service } from '../../../scenario/index.js'
import {
  type Charge,
  type ChargeSets,
  type DataTally,
  type LedgerOptions,
  openLedger,
  openMinutes,
  type ServiceLedger,
} from '../../tallies/index.js'
import type { Plan } from '../world/plan.js'
import type { PartialOutage } from './fault-paths.js'
import { firstManual, type ManualState } from './manual-failover.js'
import type { NodeStandbyState } from './standby/state.js'
import { firstStandby, type StandbyState } from './standby-state.js'

declare module '../world/state.js' {
  interface WorldState {
    readonly services: ServiceState[]
  }
  interface Tools {
    /** For each service, whether its condition may have changed during the current event. */
    readonly dirty: boolean[]
    /** The part of `serviceOrder` that has all of them, so that an event does not visit every service. */
    readonly dirtyPlaces: { first: number; last: number }
  }
}

export interface ServiceState {
  readonly ledger: ServiceLedger
  /** The downtime in two parts; absent if nothing is planned. */
  readonly maintenance?: { readonly planned: ServiceLedger; readonly unplanned: ServiceLedger }
  /** The erasure whose loss of data keeps it down, until its backup is restored; absent otherwise. */
  restoring?: number
  /** Number of members that serve. */
  servingMembers: number
  /** True during a partial outage too. */
  up: boolean
  degraded: boolean
  partial?: PartialOutage
  /** Whether the service is up without regard to its dependencies. */
  ownUp: boolean
  /** Present while it is down because running members cannot sync, or cannot reach a dependency. */
  isHindered?: true
  /** Its soft dependencies and those with a share, if cuts keep a `part` of its members from them. */
  unreached?: readonly { readonly service: number; readonly part: number; readonly causes: ChargeSets }[]
  /** The causes of the current outage while no repair is needed. */
  initiators: readonly number[]
  /** Term of the leader when the service was last up. */
  termAtStart: number
  everUp: boolean
  /** The member that led last or -1, and the causes that moved the leadership to it. */
  leader: number
  movedBy: readonly number[]
  /** When a leader last handed over to another member, or -1. */
  handedOverAt: number
  /** The fault or order that last began, ended or changed on a member, and when. */
  lastDisturbance: number
  disturbedAt: number
  /**
   * The quorums that commit and elect, as last reported by the processes. Null stands for a majority of all members.
   */
  quorum: Quorum | null
  elects: Quorum | null
  /** Start of the current failover, or -1. */
  failoverSince: number
  /** When the last one ended, or -1. */
  failedOverAt: number
  failovers: number[]
  /** The lengths of the waits for a failover that the return of the lost member ended. */
  failoversCutShort?: number[]
  /** Of a service on pods: the lost nodes that its current failover is about. */
  lostHosts?: number[]
  /** The step of the current failover, when it began, and the time spent in each step before. */
  step: { index: number; since: number; readonly spent: number[] }
  /** The time in each step, for one of `failovers` after the other. */
  readonly failoverSteps: number[]
  /** When the service last lost its leader. */
  lostAt: number
  data?: DataTally
  /** The first and last proposal of the current epoch, and the lengths of past decisions. */
  proposals: { readonly epoch: number; readonly first: number; readonly last: number }
  decidedEpoch: number
  decisions: number[]
  /**
   * Microseconds in which two members served at the same time. While they do: since when (or -1), and until when at the
   * latest.
   */
  dual: number
  dualSince: number
  dualUntil: number
  /** When two members first served at once, from the start of measuring. */
  firstDual?: number
  /** Of a standby between services. */
  readonly standby?: StandbyState
  /** Of a standby between nodes that needs no messages. */
  nodeStandby?: NodeStandbyState
  /** Of a standby whose failovers can fail. */
  readonly manual?: ManualState
  charges: readonly (readonly Charge[])[]
  /** Of reads that depend on the primary: why their service has none; empty while it has one. */
  withoutPrimary?: readonly (readonly Charge[])[]
  /** The share of shards that are down, since when, and its integral over the measured time before that. */
  readonly shards?: { share: number; since: number; downtime: number }
}

export function ledgerOptionsOf(plan: Plan, service: Service): LedgerOptions {
  const errorShares = errorSharesOf(plan.scenario, { subject: service.id })
  return {
    boundaries: plan.windows,
    keep: plan.scenario.limits.outagesKept,
    hours: service.hours,
    minutes: errorShares === null ? undefined : openMinutes(plan, errorShares),
  }
}

export function firstService(plan: Plan, service: Service): ServiceState {
  const quorums = firstQuorums(service)
  return {
    ledger: openLedger(plan.from, ledgerOptionsOf(plan, service)),
    servingMembers: 0,
    up: true,
    degraded: false,
    ownUp: true,
    initiators: [],
    termAtStart: 0,
    everUp: false,
    leader: -1,
    movedBy: [],
    handedOverAt: -1,
    lastDisturbance: -1,
    disturbedAt: 0,
    quorum: quorums?.commit ?? null,
    elects: quorums?.elect ?? null,
    failoverSince: -1,
    failedOverAt: -1,
    failovers: [],
    step: { index: 0, since: 0, spent: [] },
    failoverSteps: [],
    lostAt: 0,
    proposals: { epoch: 0, first: 0, last: 0 },
    decidedEpoch: 0,
    decisions: [],
    dual: 0,
    dualSince: -1,
    dualUntil: 0,
    charges: [],
    ...(plan.plannedCauses.size > 0 && {
      maintenance: {
        planned: openLedger(plan.from, { boundaries: plan.windows, keep: 1, hours: service.hours }),
        unplanned: openLedger(plan.from, {
          boundaries: plan.windows,
          keep: plan.scenario.limits.outagesKept,
          hours: service.hours,
        }),
      },
    }),
    ...(service.standby !== undefined && { standby: firstStandby(service) }),
    ...(service.manual !== undefined && { manual: firstManual() }),
    ...(service.sharding !== undefined && { shards: { share: 0, since: 0, downtime: 0 } }),
  }
}
