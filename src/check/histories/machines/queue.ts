import type { Operation } from '../operation.js'
import { print } from '../value.js'
import { byEnd, countWhile, type Machine, REFUSED, type Setting, type Use, usesOf } from './machine.js'
import { Arrays, Numbering } from './numbering.js'

// A state is an array: the numbers of dequeued and of enqueued elements, then a cell for each element.
const HEAD = 0
const TAIL = 1
const CELLS = 2

/** A first-in, first-out queue. A dequeue returns nil exactly if the queue is empty. */
export function queue(operations: readonly Operation[], { shortcuts }: Setting): Machine {
  const uses = usesOf(operations).flat()
  const elements = new Numbering<string>()
  const none = elements.of('nil')
  const unread = elements.of('')
  const ids = uses.map(({ value }) => elements.of(print(value)))
  const withVerb = (verb: Use['verb']): Use[] => uses.filter(use => use.verb === verb)
  const entries = Map.groupBy(withVerb('enqueue'), ({ op }) => ids[op])
  const exits = Map.groupBy(withVerb('dequeue'), ({ op }) => ids[op])
  const arrays = new Arrays(CELLS + uses.length)
  const machine: Machine = {
    initial: 0,
    step(state, op) {
      if (uses[op].verb === 'enqueue') {
        const tail = arrays.get(state, TAIL)
        const element = shortcuts && !exits.has(ids[op]) ? unread : ids[op]
        return arrays.with(arrays.with(state, CELLS + tail, element), TAIL, tail + 1)
      }
      const head = arrays.get(state, HEAD)
      const front = arrays.get(state, CELLS + head)
      if (uses[op].verb === 'dequeue' && front !== ids[op]) return REFUSED
      return front === none ? state : arrays.with(arrays.with(state, CELLS + head, none), HEAD, head + 1)
    },
    show(state) {
      const head = arrays.get(state, HEAD)
      const length = arrays.get(state, TAIL) - head
      return `[${Array.from({ length }, (_, i) => elements.values[arrays.get(state, CELLS + head + i)]).join(' ')}]`
    },
    bytes: () => arrays.bytes,
  }
  if (!shortcuts) return machine

  const required = withVerb('dequeue')
    .filter(({ end }) => end !== Infinity)
    .sort(byEnd)
  // An element that is still queued at `end` must have entered after the operation `after`.
  const deadlines = required
    .filter(({ op }) => ids[op] === none || entries.get(ids[op])?.length === 1)
    .map(exit => ({ id: ids[exit.op], end: exit.end, after: entries.get(ids[exit.op])?.[0] ?? exit }))
  const claimed = new Set(deadlines.map(({ id }) => id))
  const firstDiscard = withVerb('discard')[0]?.start ?? Infinity
  /** How many deadlines pass before the element of an enqueue can leave. */
  const outlasted = ids.map(id => {
    const leaves = Math.min(exits.get(id)?.[0].start ?? Infinity, claimed.has(id) ? Infinity : firstDiscard)
    return countWhile(deadlines, ({ end }) => end < leaves)
  })
  const latest = [-1]
  for (const [i, { after }] of deadlines.entries()) latest.push(Math.max(latest[i], after.start))
  const overtaken = withVerb('enqueue').some(({ op, end }) => end < latest[outlasted[op]])
  const invented = [...Map.groupBy(required, ({ op }) => ids[op])].some(
    ([id, all]) => id !== none && all.some(({ end }, i) => end < (entries.get(id)?.[i]?.start ?? Infinity)),
  )
  return {
    ...machine,
    impossible: overtaken || invented,
    useless: op => uses[op].verb === 'enqueue' && !exits.has(ids[op]),
    step(state, op, position) {
      const { verb } = uses[op]
      if (verb === 'discard' && claimed.has(arrays.get(state, CELLS + arrays.get(state, HEAD)))) return REFUSED
      for (let i = outlasted[op] - 1; verb === 'enqueue' && i >= 0 && deadlines[i].end >= position.now; i--) {
        if (position.placed[deadlines[i].after.op] === 0) return REFUSED
      }
      return machine.step(state, op, position)
    },
  }
}
