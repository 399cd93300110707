import { type Context, createContext, Script } from 'node:vm'
import type { Input } from '../../../algorithms/protocols/index.js'
import { CheckError } from '../check-error.js'
import { shown } from './contract.js'
import { Board, newBoard, Watchdog } from './watchdog.js'

const TOO_SLOW = Symbol('too slow')

/** Code that catches the errors of a protocol must pass this one on. */
export const isTooSlow = (error: unknown): boolean => error === TOO_SLOW

export const seconds = (): number => performance.now() / 1000

const PROTOCOL = ': the protocol'

/** The last call of a protocol. It is kept here, because code that is terminated cannot report anything. */
class Activity {
  /** The time after which calls throw `TOO_SLOW`. */
  deadline = Infinity
  /** Null while no user's module is checked. Built-in protocols make no system calls. */
  board: Board | null = null
  #calls = 0
  #what = PROTOCOL
  #invariant: string | null = null
  #names: readonly string[] = []
  #member = 0
  #input: Input<unknown> | null = null

  begin(names: readonly string[], member: number, input: Input<unknown> | null): void {
    if ((++this.#calls & 31) === 0 && performance.now() > this.deadline) throw TOO_SLOW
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
    if (input.kind === 'message')
      return `${member}, on the message ${shown(input.message)} from ${this.#names[input.from]}`
    return `${member}, on the ${input.kind === 'timer' ? `timer \`${input.name}\`` : `input \`${input.kind}\``}`
  }
}

export const activity = new Activity()

let context: Context | undefined
const call = new Script('work()')

/** Milliseconds for a piece of work, which grow on a slow machine, and further ones for its last calls. */
let allowance = 1500
const GRACE = 2000
/** Further milliseconds, after which a call that could not be terminated ends the process. */
const BLOCKED = 4000
/** Milliseconds for work that cannot be repeated, and for loading a module. */
const ONCE = 15_000
const LOADING = 12_000

let watchdog: Watchdog | null = null
let isStuck = false

/** From now on, a call on this thread that blocks ends the process. A worker thread passes the board that it was given. */
export function watchThisThread(given?: SharedArrayBuffer): void {
  if (activity.board !== null) return
  const memory = given ?? newBoard()
  activity.board = new Board(memory)
  try {
    if (given === undefined) watchdog = new Watchdog()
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

/** Ends the process if a call did not return. It may have waited for a thread that is still blocked, which Node would join. */
export function exitIfStuck(code: number): void {
  if (isStuck) watchdog?.exit(code)
}

/**
 * Runs work that calls a protocol, and ends it if the protocol does not return. Work that is only slow stops itself
 * between two calls, and is repeated with more time. So it must be repeatable, and a slow machine changes no result.
 */
export function guarded<T>(work: () => T): T {
  // The first termination may be that of a process that was suspended.
  for (let terminations = 0; terminations < 2; ) {
    activity.deadline = performance.now() + allowance
    try {
      const done = within(allowance + GRACE, work)
      if (done !== null) return done.value
      terminations += 1
    } catch (error) {
      if (!isTooSlow(error)) throw error
      allowance *= 3
    } finally {
      activity.deadline = Infinity
    }
  }
  throw stuck()
}

/** The same for work that cannot be repeated. It should take milliseconds. */
export function guardedOnce(work: () => void): void {
  if (within(ONCE, work) === null) throw stuck()
}

/** The value of some work; null if it takes longer than `timeout` milliseconds. `place` names work that notes no calls. */
export function within<T>(timeout: number, work: () => T, place?: string): { readonly value: T } | null {
  activity.begin([], 0, null)
  context ??= createContext({})
  context.work = work
  const { board } = activity
  const outer = board?.limit ?? 0
  if (place !== undefined) board?.begin(place, '', '')
  if (board !== null) board.limit = timeout + BLOCKED
  try {
    return { value: call.runInContext(context, { timeout, displayErrors: false }) }
  } catch (error) {
    if ((error as { readonly code?: string } | null)?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    return null
  } finally {
    if (board !== null) board.limit = outer
  }
}

function stuck(): CheckError {
  isStuck = true
  return new CheckError(`${activity.culprit()} does not return`, 'look for an endless loop, or a wait that never ends')
}
