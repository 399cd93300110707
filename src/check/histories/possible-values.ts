import { byText } from '../../base/numerics/index.js'
import type { UnexplainedReturn } from './locate.js'
import { type Machine, REFUSED } from './machines/machine.js'
import { Arrays } from './machines/numbering.js'
import { type Effort, entriesOf, Search, type Work } from './search.js'

const MOST_VALUES = 20
const MOST_STEPS = 30_000

/** The order of an impasse, played on a machine without shortcuts. */
export interface Replay {
  /** It has one more operation than the impasse: the effects of the blocked one. */
  readonly machine: Machine
  /** The state before each operation of the order, and the last state. */
  readonly states: readonly number[]
  /** What the blocked operation observes of a state. */
  readonly view: (state: number) => string
}

/**
 * The values that the blocked operation could find if it accepted any. Where the history has too many orders to
 * try, the order before the call of that operation is kept, and the list is not complete.
 */
export function* possibleValues(
  { operations, blocked, order }: UnexplainedReturn,
  { machine, states, view }: Replay,
  effort: Effort,
): Work<{ possible: string[]; complete: boolean }> {
  const { start, end } = operations[blocked]
  const fixed = order.findLastIndex(op => operations[op].end < start) + 1
  const pure = operations[blocked].actions.every(({ verb }) => verb === 'read')
  const found = new Set(
    states
      .slice(pure ? fixed : -1)
      .slice(-MOST_VALUES)
      .map(view),
  )
  const viewed = new Set<number>()
  // The blocked operation copies the state. An added last operation collects the copy and rejects every order.
  const last = operations.length
  const entries = entriesOf(operations)
  entries[blocked] = { start, end, readOnly: false, kind: last }
  entries.push({ start: end + 1, end: end + 2, readOnly: true, kind: last + 1 })
  const pairs = new Arrays(2)
  const probe = (initial: number): Machine => ({
    initial: pairs.with(0, 0, initial),
    step(pair, op, position) {
      const state = pairs.get(pair, 0)
      const copy = pairs.get(pair, 1)
      if (op === blocked) {
        if (viewed.has(state)) return REFUSED
        return pairs.with(pairs.with(pair, 1, state), 0, pure ? state : machine.step(state, last, position))
      }
      if (op === last && !viewed.has(copy) && found.size <= MOST_VALUES) {
        viewed.add(copy)
        found.add(view(copy))
      }
      if (position.now > end || found.size > MOST_VALUES) return REFUSED
      const next = machine.step(state, op, position)
      return next === REFUSED ? REFUSED : pairs.with(pair, 0, next)
    },
    overwrites: op => op !== blocked && machine.overwrites?.(op) === true,
    show: machine.show,
    bytes: () => machine.bytes() + pairs.bytes,
  })
  const plan = { mostSteps: MOST_STEPS, memory: effort.memory, fewestFirst: true }
  yield* new Search(entries, probe(states[fixed]), new Set(order.slice(0, fixed))).run(effort, plan)
  const whole = yield* new Search(entries, probe(states[0])).run(effort, plan)
  return {
    possible: [...found].slice(0, MOST_VALUES).sort((a, b) => a.length - b.length || byText(a, b)),
    complete: whole.end === 'none' && found.size <= MOST_VALUES,
  }
}
