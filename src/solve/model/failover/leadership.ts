/**
 * Who leads, as a Markov chain with one state for each candidate, and what the strikes cost while each of them does.
 * It is of first order: one strike at a time.
 */

import { stationaryDistribution } from '../../../base/numerics/index.js'
import type { StallCost, StallOf } from '../replication/strikes.js'
import type { DelaysOf } from './delays.js'
import type { LeaderFault } from './leader-faults.js'
import type { Succession } from './succession.js'

/** Mean times of a failover, in microseconds. */
export interface FailoverTiming {
  /** From the last sign of life until a member acts. It varies by the `period` of heartbeats. */
  readonly notice: number
  readonly period: number
  /** From then until a leader serves. */
  readonly rest: number
  /** What a failover that fails adds to `notice`. */
  readonly delaysOf?: DelaysOf
  /** Absent unless writes wait for replicas. */
  readonly stallOf?: StallOf
}

/** Rates per microsecond, and shares of time. */
export interface LeaderLosses {
  /** Losses of the leader, and the downtime that follows. */
  readonly rate: number
  readonly failovers: number
  /** Downtime when a member takes the lead back, or deposes the leader on its return. */
  readonly returns: number
  /** Time in which the leader has lost only its clients. */
  readonly cutOff: number
  /** Hand-overs after true warnings and after false alarms, and the downtime of each kind. */
  readonly warned: number
  readonly warnedTime: number
  readonly alarms: number
  readonly alarmTime: number
  /** Stalls of writes until a fall-back, and their downtime. It is not part of that of failovers. */
  readonly stalls: number
  readonly stallTime: number
  /** The part of `failovers` in which too few members are up for a write. The structure function counts it. */
  readonly overlaps: number
  /** Promotions that begin while the former leader is away. */
  readonly deposed: number
}

export const downtimeOf = ({ failovers, overlaps, returns, cutOff, warnedTime, alarmTime }: LeaderLosses): number =>
  failovers - overlaps + returns + cutOff + warnedTime + alarmTime

type Sums = { -readonly [K in keyof LeaderLosses]: number }

const sumsOf = (of: (key: keyof LeaderLosses) => number): Sums => ({
  rate: of('rate'),
  failovers: of('failovers'),
  returns: of('returns'),
  cutOff: of('cutOff'),
  warned: of('warned'),
  warnedTime: of('warnedTime'),
  alarms: of('alarms'),
  alarmTime: of('alarmTime'),
  stalls: of('stalls'),
  stallTime: of('stallTime'),
  overlaps: of('overlaps'),
  deposed: of('deposed'),
})

/** The probability that a strike outlasts the time-out, at any phase of the heartbeats. */
export function chanceToOutlast({ within }: LeaderFault, notice: number, period: number): number {
  if (period === 0) return 1
  const from = Math.max(0, notice - period / 2)
  return Math.min(1, (within(from + period) - within(from)) / period)
}

export class Leadership {
  /** For each candidate, while it leads. */
  readonly each: readonly LeaderLosses[]
  readonly #succession: Succession
  readonly #timing: FailoverTiming
  /** Rates from each leader to each other one. */
  readonly #moves: number[][]
  /** For each candidate, the share of time in which it cannot take over. */
  readonly #unready: readonly number[]
  /** The part of that in which it is down. */
  readonly #down: readonly number[]
  /** For each candidate, the share of time that it spends away after it has lost the lead. */
  readonly #away: number[]

  constructor(succession: Succession, timing: FailoverTiming, faults: readonly LeaderFault[]) {
    const { candidates, catchUp } = succession
    this.#succession = succession
    this.#timing = timing
    this.#moves = candidates.map(() => candidates.map(() => 0))
    this.#away = candidates.map(() => 0)

    // A member is away for r / (1 + r) of the time, if its absences are r times as long as its time up.
    const awayFor = (after: number) =>
      candidates.map(m => {
        const own = faults.filter(({ kind, members }) => (kind === 'stop' || kind === 'isolate') && members?.has(m))
        const ratio = own.reduce((sum, { rate, meanDown }) => sum + rate * (meanDown + after), 0)
        return 1 - 1 / (1 + ratio)
      })
    this.#unready = awayFor(catchUp)
    this.#down = awayFor(0)

    // What the faults do while each candidate leads.
    const each = candidates.map((_, i) => {
      const sums = sumsOf(() => 0)
      for (const fault of faults) this.#add(fault, i, sums)
      return sums
    })
    this.#addFailbacks(each)
    this.each = each
  }

  /** The mean over a time from the start. Earlier times weigh more: the chain begins again at the rate 1 / `time`. */
  over(time: number): LeaderLosses {
    const { length } = this.each
    const first = (j: number): number => (this.#succession.next === 'any' ? 1 / length : j === 0 ? 1 : 0)
    const again = 1 / Math.min(time, FOR_EVER)
    const shares = stationaryDistribution(this.#moves.map(row => row.map((rate, j) => rate + again * first(j))))
    return sumsOf(of => this.each.reduce((sum, own, i) => sum + shares[i] * own[of], 0))
  }

  #add(fault: LeaderFault, i: number, sums: Sums): void {
    const { kind, members, isFatal, share } = fault
    const isLeader = members?.has(this.#succession.candidates[i]) ?? true
    if (fault.warning !== undefined && isLeader) {
      this.#addWarned(fault, fault.warning, i, sums)
    } else if (kind === 'clients') {
      sums.cutOff += isLeader && !isFatal ? share : 0
    } else if (kind === 'partial') {
      return
    } else if (isFatal) {
      this.#addOutage(fault, i, isLeader, sums)
    } else if (isLeader) {
      this.#addLoss(fault, i, sums)
    } else if (kind !== 'alarm') {
      if (kind === 'isolate') this.#addRejoin(fault, i, sums)
      this.#addStall(fault, i, 0, sums)
    }
  }

  #addStall(fault: LeaderFault, i: number, failover: number, sums: Sums): StallCost {
    const cost = this.#timing.stallOf?.(fault, this.#succession.candidates[i], failover) ?? { stall: 0, overlap: 0 }
    const { stall } = cost
    if (stall > 0 && failover === 0) sums.stalls += fault.rate
    sums.stallTime += fault.rate * stall
    return cost
  }

  /** A hand-over moves the lead as a failover does. The strikes that it does not prevent are ordinary ones. */
  #addWarned(fault: LeaderFault, warning: NonNullable<LeaderFault['warning']>, i: number, sums: Sums): void {
    const { share, prevented, lead, length } = warning
    const isAlarm = fault.kind === 'alarm'
    sums[isAlarm ? 'alarms' : 'warned'] += fault.rate * share
    sums[isAlarm ? 'alarmTime' : 'warnedTime'] += fault.rate * share * length
    if (fault.isFatal) return this.#addOutage(fault, i, true, sums)
    // The member of a false alarm has nothing to catch up on.
    const away = isAlarm ? lead - this.#succession.catchUp : lead + fault.meanDown
    for (const [j, chance] of this.#successors(fault, i).entries())
      this.#move(i, j, fault.rate * prevented * chance, away)
    if (isAlarm) return
    this.#addLoss({ ...fault, rate: fault.rate * (1 - prevented) }, i, sums)
    this.#addStall({ ...fault, rate: fault.rate * prevented }, i, 0, sums)
  }

  /** The structure function counts the strike itself. A leader that it stops has no advantage in the next election. */
  #addOutage({ kind, rate }: LeaderFault, i: number, isLeader: boolean, sums: Sums): void {
    const { candidates, next, restart } = this.#succession
    sums.rate += rate
    sums.failovers += rate * (restart?.downtime ?? this.#timing.notice + this.#timing.rest)
    if (kind !== 'stop' || !isLeader) return
    if (next === 'following') this.#move(i, (i + 1) % candidates.length, rate, 0)
    else if (restart === null && next === 'first') this.#move(i, 0, rate, 0)
    else if (restart === null) for (const j of candidates.keys()) this.#move(i, j, rate / candidates.length, 0)
  }

  #addLoss(fault: LeaderFault, i: number, sums: Sums): void {
    const { restart } = this.#succession
    const { rest } = this.#timing
    const early = fault.kind === 'isolate' ? { downtime: 0, keepsLead: true } : restart
    const successors = this.#successors(fault, i)
    sums.rate += fault.rate
    for (const { chance, time, holdsRepair } of this.#delays(fault, i)) {
      const notice = this.#timing.notice + time
      const held = holdsRepair ? time : 0
      const noticed = early === null ? 1 : this.#noticed(fault, notice - held)
      const until = early === null ? notice : fault.within(notice - held) + held * noticed
      const length = until + noticed * rest + (1 - noticed) * (early?.downtime ?? 0)
      const { overlap, keepsLead } = this.#addStall({ ...fault, rate: chance * fault.rate }, i, notice + rest, sums)
      sums.failovers += chance * fault.rate * length
      sums.overlaps += chance * fault.rate * Math.min(length, overlap)
      sums.deposed += chance * fault.rate * (early === null ? this.#noticed(fault, notice - held) : noticed)
      if (keepsLead) continue
      // A primary that returns before a person has finished serves again.
      const rate = chance * fault.rate * (early?.keepsLead || time > 0 ? noticed : 1)
      for (const [j, share] of successors.entries()) this.#move(i, j, rate * share, fault.meanDown)
    }
  }

  /** No failover fails while no other member is up. The structure function counts that time. */
  #delays({ component, members }: LeaderFault, i: number): ReturnType<DelaysOf> {
    const [atOnce = { chance: 1, time: 0 }, ...later] = this.#timing.delaysOf?.(component) ?? []
    if (later.length === 0) return [atOnce]
    const { candidates } = this.#succession
    const alone = this.#down.reduce((all, down, j) => (j === i || members?.has(candidates[j]) ? all : all * down), 1)
    return [
      { chance: 1 - (1 - atOnce.chance) * (1 - alone), time: 0 },
      ...later.map(delay => ({ ...delay, chance: delay.chance * (1 - alone) })),
    ]
  }

  #addRejoin(fault: LeaderFault, i: number, sums: Sums): void {
    const { candidates, rejoin } = this.#succession
    const { notice, period, rest } = this.#timing
    const j = candidates.findIndex(m => fault.members?.has(m))
    if (j < 0) return
    const rate = fault.rate * this.#noticed(fault)
    if (rejoin === 'election') {
      sums.returns += rate * (notice + rest)
      for (const to of candidates.keys()) this.#move(i, to, rate / candidates.length, 0)
    } else if (rejoin === 'quick-election') {
      sums.returns += rate * (period + rest)
      this.#move(i, j, rate, 0)
    } else if (rejoin === 'takes-over') {
      // It promotes itself only after the person that a failover needs. Its promotion may still be under way on its return.
      for (const { chance, time } of this.#timing.delaysOf?.(fault.component) ?? [{ chance: 1, time: 0 }]) {
        const begin = notice + time
        const promoted = chance * fault.rate * this.#noticed(fault, begin)
        const whileAway = chance * fault.rate * (fault.within(begin + rest) - fault.within(begin))
        sums.returns += Math.max(0, promoted * rest - whileAway)
        this.#move(i, j, promoted, 0)
      }
    }
  }

  #noticed(fault: LeaderFault, notice = this.#timing.notice): number {
    return chanceToOutlast(fault, notice, this.#timing.period)
  }

  /** The chance of each candidate to follow leader `i`. */
  #successors({ members }: LeaderFault, i: number): number[] {
    const { candidates, next, ranks } = this.#succession
    const order = candidates.map((_, k) => (next === 'following' ? (i + 1 + k) % candidates.length : k))
    // A preferred member that could lead would have taken the lead back.
    const others = order.filter(j => j !== i && !members?.has(candidates[j]) && ranks[j] >= ranks[i])
    const weights = candidates.map(() => 0)
    let left = 1
    for (const j of others) {
      weights[j] = (1 - this.#unready[j]) * (next === 'any' ? 1 : left)
      left *= this.#unready[j]
    }
    const all = weights.reduce((sum, weight) => sum + weight, 0)
    return weights.map(weight => (all === 0 ? 0 : weight / all))
  }

  #move(from: number, to: number, rate: number, away: number): void {
    if (from === to || rate === 0) return
    this.#moves[from][to] += rate
    this.#away[from] += rate * (away + this.#succession.catchUp)
  }

  #addFailbacks(each: readonly Sums[]): void {
    const { ranks, handBack } = this.#succession
    const backs = this.#moves.map((row, i) => {
      const rate = row.reduce((sum, move) => sum + move, 0)
      return rate === 0 ? 0 : rate / Math.max(this.#away[i], rate * SOONEST)
    })
    for (const [i, back] of backs.entries()) {
      for (const j of ranks.keys()) {
        if (ranks[j] <= ranks[i]) continue
        this.#moves[j][i] += back
        each[j].returns += back * handBack
      }
    }
  }
}

/** A time after which the start has no effect on any digit. */
const FOR_EVER = 1e40
/** The least time away, which keeps rates finite. */
const SOONEST = 1
