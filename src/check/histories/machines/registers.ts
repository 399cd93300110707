import type { Operation } from '../operation.js'
import { print } from '../value.js'
import {
  byEnd,
  countWhile,
  type Machine,
  type Position,
  REFUSED,
  type Setting,
  someAhead,
  type Use,
  usesOf,
} from './machine.js'
import { Arrays, Numbering } from './numbering.js'

/** Stands for all values that no remaining operation reads. */
const UNREAD = 0

/** The uses of one value of one key, sorted by their ends. */
interface Content {
  readonly text: string
  readonly reads: Use[]
  readonly writes: Use[]
}

/** Registers with reads and writes. A compare-and-set is a read and a write, and so are the operations of a lock. */
export function registers(operations: readonly Operation[], { initial, shortcuts }: Setting): Machine {
  const keys = new Numbering<string>()
  const names = new Numbering<string>()
  const contents: Content[] = []
  const contentOf = (slot: number, text: string): number => {
    const id = names.of(`${slot} ${text}`)
    contents[id] ??= { text, reads: [], writes: [] }
    return id
  }
  contentOf(UNREAD, '')
  const programs = usesOf(operations).map(uses =>
    uses.map(use => ({ use, slot: keys.of(use.key), id: contentOf(keys.of(use.key), print(use.value)) })),
  )
  const all = programs.flat().sort((a, b) => byEnd(a.use, b.use))
  for (const { use, id } of all) contents[id][use.verb === 'read' ? 'reads' : 'writes'].push(use)
  const arrays = new Arrays(keys.values.length)
  const first = keys.values.map((key, slot) => contentOf(slot, print(initial(key))))
  const machine: Machine = {
    initial: first.reduce((state, id, slot) => arrays.with(state, slot, id), 0),
    step(state, op) {
      let next = state
      for (const { use, slot, id } of programs[op]) {
        if (use.verb === 'write') next = arrays.with(next, slot, id)
        else if (arrays.get(next, slot) !== id) return REFUSED
      }
      return next
    },
    show: (state, key) => contents[arrays.get(state, keys.of(key))].text,
    bytes: () => arrays.bytes,
    overwrites: op => first.length === 1 && programs[op][0].use.verb === 'write',
  }
  if (!shortcuts) return machine

  const isAwaited = (id: number, position: Position): boolean => someAhead(contents[id].reads, position, 1, () => true)
  /** Whether a value must still be read and cannot be written again. */
  const isLast = (id: number, position: Position): boolean =>
    !someAhead(contents[id].writes, position, 1, () => true) &&
    someAhead(contents[id].reads, position, 1, read => read.end !== Infinity)
  const writes = Map.groupBy(
    all.map(({ use }) => use).filter(use => use.verb === 'write'),
    use => use.key,
  )
  const replaced = keys.values.map(key => latestStart(writes.get(key) ?? []))
  const written = contents.map(content => latestEnd(content.writes))
  return {
    ...machine,
    // A read is stale if another write lies wholly between it and each write of its value.
    impossible: all.some(({ use, slot, id }) => {
      if (use.verb !== 'read' || use.end === Infinity) return false
      return Math.max(written[id](use.end), id === first[slot] ? -1 : -2) < replaced[slot](use.start)
    }),
    useless: op => programs[op].every(({ use, id }) => use.verb === 'read' || contents[id].reads.length === 0),
    step(state, op, position) {
      let next = machine.step(state, op, position)
      if (next === REFUSED) return REFUSED
      for (const { slot } of programs[op]) {
        const before = arrays.get(state, slot)
        const after = arrays.get(next, slot)
        if (before !== after && isLast(before, position)) return REFUSED
        if (!isAwaited(after, position)) next = arrays.with(next, slot, UNREAD)
      }
      return next
    },
  }
}

/** The latest start among writes that ended before a moment; -1 if there is none. */
function latestStart(writes: readonly Use[]): (moment: number) => number {
  const latest = [-1]
  for (const [i, { start }] of writes.entries()) latest.push(Math.max(latest[i], start))
  return moment => latest[countWhile(writes, write => write.end < moment)]
}

/** The latest end among writes that started before a moment; -2 if there is none. */
function latestEnd(writes: readonly Use[]): (moment: number) => number {
  const sorted = writes.toSorted((a, b) => a.start - b.start)
  const latest = [-2]
  for (const [i, { end }] of sorted.entries()) latest.push(Math.max(latest[i], end))
  return moment => latest[countWhile(sorted, write => write.start < moment)]
}
