/** What one fault at a time does to writes that wait for replicas. */
import { type Distribution, quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { isPromotedFromOutside, refusesStale, type Service } from '../../../scenario/index.js'
import type { LeaderFault } from '../failover/leader-faults.js'
import type { Succession } from '../failover/succession.js'
import { awaitingOf, keepsWriting, resyncOf } from './awaited.js'

/** One kind of wait. Its figures are shares of time. */
export interface Stall {
  readonly kind: 'fall-back' | 'resync' | 'in-sync'
  /** Outages of their own in a microsecond. The other kinds prolong those of the structure. */
  readonly rate: number
  readonly estimate: number
  readonly least: number
  readonly most: number
}

/** Mean times for one strike. */
export interface StallCost {
  /** The stall until the fall-back or the return of the replica, beyond any failover. */
  readonly stall: number
  /** The part of the failover in which too few members are up, which the structure function counts. */
  readonly overlap: number
  /** Present if no other member is promoted. */
  readonly keepsLead?: true
}

/** @param failover its length if the fault strikes the leader, and otherwise 0 */
export type StallOf = (fault: LeaderFault, leader: number, failover: number) => StallCost

const NONE: StallCost = { stall: 0, overlap: 0 }

const POINTS = 16

/** Values that stand for a distribution with equal weights. */
const pointsOf = (distribution: Distribution): number[] =>
  distribution.kind === 'constant'
    ? [distribution.value]
    : Array.from({ length: POINTS }, (_, i) => quantile(distribution, (i + 0.5) / POINTS))

/** Undefined if no replica is awaited. */
export function stallsOfStrikes(service: Service): StallOf | undefined {
  const awaiting = awaitingOf(service)
  if (awaiting === null) return undefined
  const { copies, acks, awaits, fallBack, cutOff = fallBack } = awaiting
  const holders = Array.from({ length: copies }, (_, m) => m)
  const [ofStops, ofCuts] = [fallBack, fallBack && cutOff].map(distribution =>
    distribution === undefined ? [] : pointsOf(distribution),
  )
  return ({ kind, members, within, component }, leader, failover) => {
    const isStruck = (m: number): boolean => (members === null ? m === leader : members.has(m))
    if (!keepsWriting(service, isStruck)) {
      // No replica deposes a primary that runs, if it could not take the writes itself.
      const isKept = kind === 'isolate' && service.redundancy.kind === 'standby'
      return isKept ? { stall: 0, overlap: Infinity, keepsLead: true } : { stall: 0, overlap: within(failover) }
    }
    // A product drops its former primary when it promotes the next.
    if (isStruck(leader) && awaiting.preset !== undefined && awaiting.cutOff !== undefined) return NONE
    const spared = holders.filter(m => !isStruck(m))
    const primary = isStruck(leader) ? spared[0] : leader
    const first = holders.filter(m => m !== primary).slice(0, acks - 1)
    // Patroni's primary notices a process that ends, but not a machine that is lost.
    const isSilent = awaiting.preset === 'patroni' && !(component?.effect.kind === 'stop' && component.effect.ends)
    const waits = kind === 'stop' && !isSilent ? ofStops : ofCuts
    if (waits.length === 0 || !(awaits === 'first' ? first.some(isStruck) : spared.length < acks)) return NONE
    const resync = kind === 'stop' ? resyncOf(service) : 0
    const silent = (time: number): number => Math.min(time, resync) + within(Math.max(0, time - resync))
    // The rate of a fault is that of a member which leads.
    const ageing = isStruck(leader) || (component?.dependence?.slowedBy ?? 1) === 1 ? 1 : (service.dormancy ?? 1)
    return {
      stall: (ageing * sum(waits.map(wait => Math.max(0, silent(wait) - silent(failover))))) / waits.length,
      overlap: 0,
    }
  }
}

/**
 * A replica that is cut off stays a replica if it does not promote itself, if it could not write alone, or if its election
 * would not be clean.
 */
export function withAwaitedReplicas(succession: Succession, service: Service): Succession {
  const awaiting = awaitingOf(service)
  const stays = isPromotedFromOutside(service) || (awaiting !== null && (awaiting.minAcks > 1 || refusesStale(service)))
  return stays && succession.rejoin === 'takes-over' ? { ...succession, rejoin: 'nothing' } : succession
}
