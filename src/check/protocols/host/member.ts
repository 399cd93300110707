import type { Status } from '../../../algorithms/protocols/index.js'
import { type Distribution, quantile } from '../../../base/distributions/index.js'
import type { Contents } from './contents.js'
import type { ProcessPhase } from './runtime.js'
import { MemoryStorage } from './storage.js'

export interface Timer {
  readonly name: string
  law: Distribution
  repeats: boolean
  /** True time at which it was set; -1 while it is not set. */
  since: number
  /** The length that a scheduler drew for it, which `again` keeps; -1 for none. */
  drawn: number
  /** Counts how often it was set, so that a scheduler can recognise outdated events. */
  version: number
}

/** The replicated state machine. */
export interface Machine {
  /** The last index that was applied or restored. */
  index: number
  /** Number of commands applied, without no-ops. */
  count: number
  /** The last value written, or the contents of a stated workload; 0 before the first write. */
  value: number | Contents
}

/** A process with its node. */
export interface Member {
  state: unknown
  /** Null while it is down. */
  status: Status | null
  /** Its role before its last crash; empty if it never crashed. */
  crashedAs: string
  paused: boolean
  /** Only the machine of a Node program can be up without a running process. */
  phase: ProcessPhase
  /** True time of its last start, and of its last start or resume. */
  started: number
  resumed: number
  starts: number
  storage: MemoryStorage
  timers: Timer[]
  machine: Machine
  /** By peer. */
  suspects: boolean[]
  /** Speed of its clock; 1 is exact. */
  readonly rate: number
  /** Wall clock minus monotonic clock. */
  offset: number
}

export const emptyMachine = (): Machine => ({ index: -1, count: 0, value: 0 })

export function newMember(ppm: number): Member {
  return {
    state: null,
    status: null,
    crashedAs: '',
    paused: false,
    phase: 'running',
    started: 0,
    resumed: 0,
    starts: 0,
    storage: new MemoryStorage(),
    timers: [],
    machine: emptyMachine(),
    suspects: [],
    rate: 1 + ppm / 1_000_000,
    offset: 0,
  }
}

/** A process that has not recovered, or not even started, keeps the role in which the member crashed before. */
export function endProcess(member: Member): void {
  const hasRole = member.phase === 'running' && member.status !== null && !member.status.recovering
  if (hasRole || member.crashedAs === '') member.crashedAs = member.status?.role ?? ''
  member.machine = emptyMachine()
}

export function timerOf({ timers }: Member, name: string): Timer | undefined {
  for (const timer of timers) if (timer.name === name) return timer
  return undefined
}

/** The true time at which a timer of this length goes off. */
export const dueAfter = ({ rate }: Member, { since }: Timer, length: number): number =>
  since + Math.max(1, Math.ceil(length / rate))

export const earliest = (member: Member, timer: Timer): number => dueAfter(member, timer, quantile(timer.law, 0))

export const latest = (member: Member, timer: Timer): number => dueAfter(member, timer, quantile(timer.law, 1))
