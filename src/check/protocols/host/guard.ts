import { type Context, createContext, Script } from 'node:vm'
import type { Input } from '../../../algorithms/protocols/index.js'
import { forgetHalfLoaded, loadingModules } from '../../../base/modules/index.js'
import { CheckError } from '../check-error.js'
import { shown } from './contract.js'
import { isPacket } from './runtime.js'
import { processorTime } from './thread-time.js'
import { Board, newBoard, Watchdog } from './watchdog.js'

const TOO_SLOW = Symbol('too slow')
const STOPPED = Symbol('stopped')

/** Code that catches the errors of a protocol must pass these on. */
export const isTooSlow = (error: unknown): boolean => error === TOO_SLOW || error === STOPPED

export const seconds = (): number => performance.now() / 1000

const PROTOCOL = ': the protocol'

/** Milliseconds of processor time after which a call counts as endless, and the same for one that loads modules. */
const CALL_LIMIT = 3500
const LOADING_CALL_LIMIT = 15_000
/** Milliseconds between two readings of the processor time, which take as long as dozens of steps. */
const READING_PERIOD = 20

/** The last call of a protocol. It is kept here, because code that is terminated cannot report anything. */
class Activity {
  /** The time after which calls throw `TOO_SLOW`. */
  deadline = Infinity
  /** Null while no user's module is checked. Built-in protocols make no system calls. */
  board: Board | null = null
  /** Whether the search is over; null during work that must not be stopped. */
  mustStop: (() => boolean) | null = null
  /** The calls since the present work began. Repeated work gives each call the same number. */
  callCount = 0
  #limit = CALL_LIMIT
  /** The clock and the processor time, at most `READING_PERIOD` before the last call began. */
  #reading = { at: -Infinity, used: 0 }
  #what = PROTOCOL
  #invariant: string | null = null
  #names: readonly string[] = []
  #member = 0
  #input: Input<unknown> | null = null

  begin(names: readonly string[], member: number, input: Input<unknown> | null): void {
    this.callCount += 1
    if (this.board !== null || (this.callCount & 31) === 0) this.#readClock()
    this.#limit = CALL_LIMIT
    this.#names = names
    this.#member = member
    this.#input = input
    const { board } = this
    if (board !== null) {
      if (input === null) board.begin('before the start', '', '')
      else if (input.kind === 'message') board.begin(names[member], ', on a message from ', names[input.from])
      else if (input.kind === 'timer') board.begin(names[member], ', on the timer ', input.name)
      else board.begin(names[member], ', on the input ', input.kind)
    }
    this.calls()
  }

  #readClock(): void {
    const at = performance.now()
    if (at - this.#reading.at > READING_PERIOD) {
      this.#reading = { at, used: processorTime() }
      if (this.board !== null && this.mustStop?.()) throw STOPPED
    }
    if (at > this.deadline) throw TOO_SLOW
  }

  allowLoading(): void {
    this.#limit = LOADING_CALL_LIMIT
  }

  /** Milliseconds of the last call: by the clock, of the processor, and the most of those that it may use. */
  lastCall(): { readonly elapsed: number; readonly used: number; readonly limit: number } {
    const { at, used } = this.#reading
    return { elapsed: performance.now() - at, used: processorTime() - used, limit: this.#limit }
  }

  /** The function that runs next, if it is not `step`. `what` follows the place, so it begins with a colon. */
  calls(what = PROTOCOL): void {
    this.#what = what
    this.#invariant = null
    this.board?.calls(what)
  }

  /** An invariant sees all members, so its name is its place. */
  callsInvariant(name: string): void {
    this.#invariant = name
    this.board?.begin('the invariant `', name, '`')
    this.board?.calls('')
  }

  /** The place and the function, in words. */
  culprit(): string {
    return this.#invariant === null ? this.place() + this.#what : `the invariant \`${this.#invariant}\``
  }

  /** The member and its input, in words. */
  place(): string {
    const input = this.#input
    if (input === null) return 'before the start'
    const member = this.#names[this.#member]
    if (input.kind === 'message') {
      const what = isPacket(input.message) ? 'a packet' : `the message ${shown(input.message)}`
      return `${member}, on ${what} from ${this.#names[input.from]}`
    }
    return `${member}, on the ${input.kind === 'timer' ? `timer \`${input.name}\`` : `input \`${input.kind}\``}`
  }
}

export const activity = new Activity()

/** Gives the present call the time that large packages need to load. */
export const allowLoading = (): void => activity.allowLoading()

let context: Context | undefined
const call = new Script('work()')

/** Milliseconds by the clock for a piece of work, and further ones for its last call. */
interface Allowance {
  readonly work: number
  readonly grace: number
}

const USUAL: Allowance = { work: 1500, grace: 2000 }
/** What the slowest work has needed. It applies at once, unless the last work took at most `QUICK` milliseconds. */
let longest = USUAL
let wasQuick = true
const QUICK = 200
/** How much work that can be stopped has been quick in a row. */
let quickInRow = 0
const TRUSTED_AFTER = 20
/** Work that has run out of time is repeated with so many times as much. */
const GROWTH = 5
/** A call that was terminated with fewer milliseconds of processor time was waiting. */
const WAITING = 50
/** A call that was waiting in so many attempts in a row never returns. */
const MOST_WAITS = 2
const MOST_GRACE = 600_000
/** Further milliseconds, after which a call that could not be terminated ends the process. */
const BLOCKED = 4000
/** Milliseconds for work that cannot be repeated, and for loading a module. */
const ONCE = 15_000
const LOADING = 30_000

let watchdog: Watchdog | null = null
let stopRule: (() => boolean) | null = null
let terminated = 0
/** The modules that were loading when the first work began, such as a test file that calls the checker. */
let callers: readonly string[] | undefined

/**
 * How often work on this thread was terminated. That can happen between any two statements, and runs no `finally`. So
 * whatever work builds up for later work must be thrown away when this number changes.
 */
export const terminations = (): number => terminated

/** From now on, a call on this thread that blocks ends the process. A worker thread passes the board that it was given. */
export function watchThisThread({
  given,
  supervisor,
}: {
  readonly given?: SharedArrayBuffer
  readonly supervisor?: number
} = {}): void {
  if (activity.board !== null) return
  const memory = given ?? newBoard()
  activity.board = new Board(memory)
  try {
    if (given === undefined) watchdog = new Watchdog(supervisor)
    watchdog?.watch('own', [memory])
  } catch {
    // Node's permission model can forbid threads. Endless loops are still ended.
  }
}

/** Boards for so many worker threads, in place of the earlier ones; none if this thread is not watched. */
export function watchWorkers(count: number): SharedArrayBuffer[] {
  const boards = watchdog === null ? [] : Array.from({ length: count }, newBoard)
  watchdog?.watch('workers', boards)
  return boards
}

/** Runs code of a module outside of any run, and ends the process if that does not finish. `what` names it. */
export async function watched<T>(what: string, work: () => T | Promise<T>): Promise<T> {
  const { board } = activity
  if (board === null) return work()
  board.begin(what, '', '')
  board.calls('')
  board.limit = LOADING
  if (watchdog !== null) watchdog.isAwaited = true
  try {
    return await work()
  } finally {
    board.limit = 0
    if (watchdog !== null) watchdog.isAwaited = false
  }
}

/**
 * Runs work that calls a protocol, and ends it if the protocol does not return. Only processor time convicts a call.
 * Work that runs out of time by the clock is repeated with more. So it must be repeatable, and a busy machine changes no result.
 */
export function guarded<T>(work: () => T): T {
  let allowance = wasQuick ? USUAL : longest
  // A stall of the machine looks like a call that waits. But it does not strike the same call again and again.
  let waitingCall = 0
  for (let waits = 0; waits < MOST_WAITS;) {
    const began = performance.now()
    activity.deadline = began + allowance.work
    try {
      const done = within(allowance.work + allowance.grace, work)
      wasQuick = performance.now() - began <= QUICK
      if (activity.mustStop !== null) quickInRow = wasQuick ? quickInRow + 1 : 0
      if (done !== null) return done.value
      const { elapsed, used, limit } = activity.lastCall()
      if (used >= limit || allowance.grace === MOST_GRACE) break
      if (activity.callCount !== waitingCall) waits = 0
      waitingCall = activity.callCount
      waits = used < WAITING ? waits + 1 : 0
      // At the share of the processor that it has had, the call reaches its limit within this time.
      const needed = waits > 0 ? 2 * USUAL.grace : Math.ceil((limit * elapsed) / used)
      allowance = { ...allowance, grace: Math.min(MOST_GRACE, Math.max(needed, allowance.grace + USUAL.grace)) }
    } catch (error) {
      if (error !== TOO_SLOW) throw error
      allowance = { ...allowance, work: Math.ceil(GROWTH * (performance.now() - began)) }
    } finally {
      activity.deadline = Infinity
    }
    longest = { work: Math.max(longest.work, allowance.work), grace: Math.max(longest.grace, allowance.grace) }
    allowance = { ...allowance, work: longest.work }
  }
  throw stuck()
}

/**
 * Lets work count as short from now on, if the last piece was quick. That suits the runs that shorten a failing run, which
 * are no longer than it. Ctrl-C then waits for each of them, and never meets the moment without listeners.
 */
export function trustIfQuick(): void {
  if (wasQuick) quickInRow = TRUSTED_AFTER
}

/** Sets when `stoppable` work of this thread ends; null for never. */
export function stopWhen(rule: (() => boolean) | null): void {
  stopRule = rule
}

/** The value of some guarded work; null if the search has ended between two steps of a user's module. */
export function stoppable<T>(work: () => T): { readonly value: T } | null {
  const outer = activity.mustStop
  activity.mustStop = stopRule
  try {
    return { value: work() }
  } catch (error) {
    if (error !== STOPPED) throw error
    return null
  } finally {
    activity.mustStop = outer
  }
}

/**
 * Guards work that changes its own state, and should take milliseconds. Returns false if a stall of the machine has
 * terminated it, so that this state is useless. With `wasTerminated`, the same work has been terminated before.
 */
export function guardedOnce(work: () => void, wasTerminated: boolean): boolean {
  if (within(ONCE, work) !== null) return true
  const { used, limit } = activity.lastCall()
  if (used >= limit || wasTerminated) throw stuck()
  return false
}

/** The value of some work; null if it takes longer than `timeout` milliseconds. `place` names work that notes no calls. */
export function within<T>(timeout: number, work: () => T, place?: string): { readonly value: T } | null {
  callers ??= loadingModules()
  activity.callCount = -1
  activity.begin([], 0, null)
  context ??= createContext({})
  context.work = work
  const { board } = activity
  const outer = board?.limit ?? 0
  if (place !== undefined) board?.begin(place, '', '')
  if (board !== null) board.limit = timeout + BLOCKED
  // Listeners hear of Ctrl-C only after the work. Node removes them for a moment to break it off, so short work waits.
  // That removal also drops a signal that is waiting, so work counts as short only after enough of it has been.
  const isLong = timeout > USUAL.work + USUAL.grace || quickInRow < TRUSTED_AFTER
  const breakOnSigint = isLong && board !== null && activity.mustStop !== null && process.listenerCount('SIGINT') > 0
  try {
    return { value: call.runInContext(context, { timeout, breakOnSigint, displayErrors: false }) }
  } catch (error) {
    const code = (error as { readonly code?: string } | null)?.code
    if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT' && code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error
    terminated += 1
    forgetHalfLoaded(callers)
    if (code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null
    process.emit('SIGINT')
    throw STOPPED
  } finally {
    if (board !== null) board.limit = outer
  }
}

function stuck(): CheckError {
  return new CheckError(`${activity.culprit()} does not return`, 'look for an endless loop, or a wait that never ends')
}
