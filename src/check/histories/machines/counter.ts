import type { Operation } from '../operation.js'
import { byEnd, countWhile, type Machine, REFUSED, type Setting, someAhead, type Use, usesOf } from './machine.js'
import { Numbering } from './numbering.js'

/** How many coming reads are compared with a new sum. */
const READS_AHEAD = 32

/** A counter with adds and reads. A read of nil is a read of 0. */
export function counter(operations: readonly Operation[], { initial, shortcuts }: Setting): Machine {
  const uses = usesOf(operations).flat()
  const amounts = uses.map(({ value }) => BigInt(Number(value)))
  const first = BigInt(Number(initial(uses[0].key)))
  const sums = new Numbering<bigint>()
  const reads = uses.filter(({ verb }) => verb === 'read').sort(byEnd)
  const rises = uses.filter(({ verb, op }) => verb === 'add' && amounts[op] > 0n)
  const falls = uses.filter(({ verb, op }) => verb === 'add' && amounts[op] < 0n)
  const grows = shortcuts && falls.length === 0

  /** The sum of the adds that start, or end, before a moment. */
  const total = (adds: readonly Use[], edge: 'start' | 'end'): ((moment: number) => bigint) => {
    const sorted = edge === 'end' ? adds.toSorted(byEnd) : adds
    const running = [0n]
    for (const [i, { op }] of sorted.entries()) running.push(running[i] + amounts[op])
    return moment => running[countWhile(sorted, add => add[edge] < moment)]
  }
  const mayRise = total(rises, 'start')
  const hasRisen = total(rises, 'end')
  const mayFall = total(falls, 'start')
  const hasFallen = total(falls, 'end')
  const outOfBounds = ({ op, start, end }: Use): boolean =>
    amounts[op] < first + hasRisen(start) + mayFall(end) || amounts[op] > first + mayRise(end) + hasFallen(start)
  return {
    initial: sums.of(first),
    impossible: shortcuts && reads.some(outOfBounds),
    step(state, op, position) {
      if (uses[op].verb === 'read') return sums.values[state] === amounts[op] ? state : REFUSED
      const sum = sums.values[state] + amounts[op]
      return grows && someAhead(reads, position, READS_AHEAD, read => amounts[read.op] < sum) ? REFUSED : sums.of(sum)
    },
    show: state => String(sums.values[state]),
    bytes: () => sums.bytes,
  }
}
