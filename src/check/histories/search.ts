import { type Entry, Frontier } from './frontier.js'
import { type Machine, REFUSED } from './machines/machine.js'
import { Numbering } from './machines/numbering.js'
import { type Action, isReadOnly, type Operation } from './operation.js'
import { print } from './value.js'

/** A computation that pauses often, so that its caller can look at a clock or handle a signal. */
export type Work<T> = Generator<void, T, void>

/** The limits of all searches in one history, and what they have used. */
export interface Effort {
  /** Bytes that searches may keep at one time. */
  readonly memory: number
  /** Set by the caller during a pause, to end the work. */
  stopped: 'time' | 'interrupt' | 'memory' | null
  /** Configurations visited so far. */
  states: number
}

export interface Outcome {
  readonly end: 'found' | 'none' | 'steps' | 'memory' | 'stopped'
  /** The linearization, if one was found. */
  readonly order: readonly number[]
  /** The largest number of leading returns that one order explained. */
  readonly settled: number
  /** If there is no order: the time of the return that most likely is the first without one. */
  readonly suspected: number
}

const NONE: readonly bigint[] = []
const STEPS_BETWEEN_PAUSES = 4096
const CONFIGURATION_BYTES = 160
const FRAME_BYTES = 800

interface Move {
  readonly op: number
  readonly state: number
}

interface Frame extends Move {
  readonly parent: Frame | null
  readonly depth: number
  /** A bit for each optional operation in the order. */
  readonly spent: bigint
  /** Moves that are left to try, the best one last. */
  readonly moves: Move[]
}

export interface Plan {
  readonly mostSteps: number
  /** Bytes that the search may keep. */
  readonly memory: number
  /** Whether all orders with k optional operations are tried before any with k + 1. */
  readonly fewestFirst: boolean
}

function textOf(actions: readonly Action[]): string {
  let text = ''
  for (let i = 0; i < actions.length; i++) {
    const { verb, key, value } = actions[i]
    text += `${verb} ${key.length} ${key}${print(value)}\n`
  }
  return text
}

export function entriesOf(operations: readonly Operation[]): Entry[] {
  const kinds = new Numbering<string | number>()
  return operations.map((operation, op) => {
    const { start, end, actions } = operation
    const readOnly = isReadOnly(operation)
    return { start, end, readOnly, kind: kinds.of(readOnly ? op : textOf(actions)) }
  })
}

/**
 * Looks for a linearization depth first, as Wing and Gong do. Like Lowe's version it remembers each configuration: the
 * set of placed operations with the state of the model.
 */
export class Search {
  private readonly entries: readonly Entry[]
  private readonly machine: Machine
  private readonly frontier: Frontier
  private readonly visited = new Map<string, bigint[]>()
  private readonly bits = new Numbering<number>()
  /** For each kind of operation, the last step at which it was tried. */
  private readonly tried: Float64Array
  private bytes = 0
  private steps = 0

  /** `done` are operations that the initial state already contains. */
  constructor(entries: readonly Entry[], machine: Machine, done: ReadonlySet<number> = new Set()) {
    const needed = (op: number): boolean => !done.has(op) && (entries[op].end !== Infinity || !machine.useless?.(op))
    this.entries = entries
    this.machine = machine
    this.frontier = new Frontier(entries, [...entries.keys()].filter(needed))
    this.tried = new Float64Array(entries.length + 2)
  }

  *run(effort: Effort, { mostSteps, memory, fewestFirst }: Plan): Work<Outcome> {
    const { frontier, machine, entries } = this
    let settled = 0
    const ended = (end: Outcome['end'], order: number[] = []): Outcome => ({
      end,
      order,
      settled,
      suspected: frontier.timeOfReturn(settled),
    })
    if (machine.impossible) return ended('none')
    const moves = this.movesFrom(machine.initial, frontier.required(), false)
    let current: Frame = { op: -1, state: machine.initial, parent: null, depth: 0, spent: 0n, moves }
    let stack = [current]
    let postponed: Frame[] = []
    // The frames of the stack below this height were postponed, and may now make optional moves.
    let resumed = 0
    for (let pause = 0; frontier.now !== Infinity;) {
      if (this.steps >= pause) {
        yield
        const bytes = this.bytes + machine.bytes() + FRAME_BYTES * (stack.length + postponed.length)
        if (effort.stopped !== null) return ended('stopped')
        if (bytes > memory) return ended('memory')
        if (this.steps > mostSteps) return ended('steps')
        pause = this.steps + STEPS_BETWEEN_PAUSES
      }
      if (stack.length === 0) [stack, postponed, resumed] = [postponed, [], postponed.length]
      if (stack.length === 0) return ended('none')
      const top = stack[stack.length - 1]
      const move = top.moves.at(-1)
      if (move === undefined || (fewestFirst && stack.length > resumed && entries[move.op].end === Infinity)) {
        if (move !== undefined) postponed.push(top)
        stack.pop()
        resumed = Math.min(resumed, stack.length)
        continue
      }
      top.moves.pop()
      this.travel(current, top)
      current = this.enter(move, top) ?? top
      if (current === top) continue
      stack.push(current)
      effort.states++
      settled = Math.max(settled, frontier.settled)
    }
    const order: number[] = []
    for (let frame = current; frame.parent !== null; frame = frame.parent) order.push(frame.op)
    return ended('found', order.reverse())
  }

  /** Moves the frontier from one frame to another, by way of their common ancestor. */
  private travel(from: Frame, to: Frame): void {
    if (from === to) return
    const ahead: number[] = []
    for (let a = from, b = to; a !== b; this.steps += 0.125) {
      if (a.depth >= b.depth) {
        this.frontier.takeBack(a.op)
        a = a.parent!
      } else {
        ahead.push(b.op)
        b = b.parent!
      }
    }
    while (ahead.length > 0) this.frontier.place(ahead.pop()!)
  }

  /** Makes a move. Returns null and takes it back if it leads to nothing new. */
  private enter({ op, state }: Move, parent: Frame): Frame | null {
    const optional = this.entries[op].end === Infinity
    const spent = optional ? parent.spent | (1n << BigInt(this.bits.of(op))) : parent.spent
    this.frontier.place(op)
    const required = this.frontier.required()
    const key = `${state},${required.join()}`
    const earlier = this.visited.get(key) ?? NONE
    this.steps += 1 + ((required.length + earlier.length) >> 2)
    // A configuration that has spent only some of these optional operations can do all that this one can.
    if (earlier.length > 0 && earlier.some(other => (other & spent) === other)) {
      this.frontier.takeBack(op)
      return null
    }
    const kept = earlier.length === 0 ? [spent] : earlier.filter(other => (other & spent) !== spent).concat(spent)
    const moves = this.movesFrom(state, required, optional)
    this.visited.set(key, kept)
    if (earlier.length === 0) this.bytes += CONFIGURATION_BYTES + key.length + 48 * moves.length
    else this.bytes += (kept.length - earlier.length) * (32 + this.bits.values.length / 8)
    return { op, state, parent, depth: parent.depth + 1, spent, moves }
  }

  private movesFrom(state: number, required: readonly number[], afterOptional: boolean): Move[] {
    const { entries, machine, frontier, tried } = this
    // A read that fits now changes nothing, so no order gains by placing it later.
    for (let i = 0; i < required.length; i++) {
      const op = required[i]
      const next = entries[op].readOnly ? this.step(state, op) : REFUSED
      if (next !== REFUSED) return [{ op, state: next }]
    }
    const moves: Move[] = []
    const detours: Move[] = []
    const mark = ++this.steps
    const ops = required.length === 0 ? required : required.concat(frontier.optional())
    for (let i = 0; i < ops.length; i++) {
      const op = ops[i]
      const { readOnly, kind, end } = entries[op]
      // Of equal operations, the one that returns first can go first.
      if (readOnly || tried[kind] === mark) continue
      tried[kind] = mark
      // An optional operation that is overwritten at once could have been left out.
      if (afterOptional && machine.overwrites?.(op)) continue
      const next = this.step(state, op)
      if (next === REFUSED || (end === Infinity && next === state)) continue
      frontier.placed[op] = 1
      const safe = machine.safe?.(state, op, frontier)
      const direct = safe || end !== Infinity || this.step(next, required[0]) !== REFUSED
      frontier.placed[op] = 0
      if (safe) return [{ op, state: next }]
      if (direct) moves.push({ op, state: next })
      else detours.push({ op, state: next })
    }
    const all = moves.concat(detours)
    return all.filter(move => !this.isWasteful(move, all)).reverse()
  }

  /** An optional write is kept for later if an optional compare-and-set does the same now. */
  private isWasteful({ op, state }: Move, moves: readonly Move[]): boolean {
    const { entries, machine } = this
    if (entries[op].end !== Infinity || !machine.overwrites?.(op)) return false
    return moves.some(
      other => other.state === state && entries[other.op].end === Infinity && !machine.overwrites?.(other.op),
    )
  }

  private step(state: number, op: number): number {
    this.steps++
    this.frontier.placed[op] = 1
    const next = this.machine.step(state, op, this.frontier)
    this.frontier.placed[op] = 0
    return next
  }
}
