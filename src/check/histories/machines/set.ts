import type { Operation } from '../operation.js'
import { elementsOf, print, printSet } from '../value.js'
import { byEnd, type Machine, REFUSED, type Setting, someAhead, usesOf } from './machine.js'
import { Arrays, Numbering } from './numbering.js'

/** A set with adds, removes and reads of all elements. */
export function set(operations: readonly Operation[], { shortcuts }: Setting): Machine {
  const uses = usesOf(operations).flat()
  const elements = new Numbering<string>()
  const named = uses.map(({ verb, value }) =>
    (verb === 'read' ? (elementsOf(value) ?? []) : [value]).map(element => elements.of(print(element))),
  )
  const contents = named.map(list => new Set(list))
  // A state has a flag for each element, and then the size.
  const sizeAt = elements.values.length
  const arrays = new Arrays(sizeAt + 1)
  const machine: Machine = {
    initial: 0,
    step(state, op) {
      const size = arrays.get(state, sizeAt)
      if (uses[op].verb === 'read') {
        const sized = size === named[op].length && size === contents[op].size
        return sized && named[op].every(element => arrays.get(state, element) === 1) ? state : REFUSED
      }
      const [element] = named[op]
      const flag = uses[op].verb === 'add' ? 1 : 0
      return arrays.with(arrays.with(state, element, flag), sizeAt, size + flag - arrays.get(state, element))
    },
    show: state => printSet(elements.values.filter((_, element) => arrays.get(state, element) === 1)),
    bytes: () => arrays.bytes,
  }
  if (!shortcuts) return machine

  const reads = uses.filter(({ verb }) => verb === 'read').sort(byEnd)
  const seen = new Set<number>()
  for (const { op } of reads) for (const element of named[op]) seen.add(element)
  const removed = new Set(uses.filter(({ verb }) => verb === 'remove').map(({ op }) => named[op][0]))
  const lasts = (op: number): boolean => uses[op].verb === 'add' && !removed.has(named[op][0])
  return {
    ...machine,
    useless: op => uses[op].verb === 'add' && !seen.has(named[op][0]),
    // An element that is never removed is added as soon as all remaining reads have it.
    safe: (_, op) => lasts(op),
    step(state, op, position) {
      const early = lasts(op) && someAhead(reads, position, Infinity, read => !contents[read.op].has(named[op][0]))
      return early ? REFUSED : machine.step(state, op, position)
    },
  }
}
