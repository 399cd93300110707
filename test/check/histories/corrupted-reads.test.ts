import { expect, it } from 'vitest'
import { SeedTree, type Stream } from '../../../src/base/random/index.js'
import { type HistoryEvent, judgeHistory } from '../../../src/check/histories/index.js'
import { sized } from '../../support/effort.js'
import { bruteForce, timed } from './brute-force.js'
import { KINDS, modelOf, randomHistory } from './random-history.js'
import type { Kind } from './sequential.js'

const HISTORIES = sized(4, 60)
/** No client writes this value. */
const FOREIGN = 99

/** The list with one element repeated, missing, foreign or moved. A replacement keeps the length. */
function corruptedLists<T>(random: Stream, list: readonly T[], foreign: T): T[][] {
  if (list.length === 0) return [[foreign]]
  const i = random.below(list.length)
  const j = (i + 1) % list.length
  return [
    list.toSpliced(i, 0, list[i]),
    list.with(j, list[i]),
    list.toSpliced(i, 1),
    list.toSpliced(i, 0, foreign),
    list.with(i, foreign),
    list.with(i, list[j]).with(j, list[i]),
  ]
}

function corruptedValues(random: Stream, kind: Kind, value): unknown[] {
  if (kind === 'strings') return corruptedLists(random, value.match(/<\d+>|./g) ?? [], '?').map(list => list.join(''))
  if (kind === 'lists') return corruptedLists(random, value, FOREIGN)
  // The brute force compares texts, and a set has no order.
  if (kind === 'set') return corruptedLists(random, value, FOREIGN).map(list => list.sort((a, b) => a - b))
  return [value - 1, value + 1, FOREIGN, kind === 'counter' ? 0 : null]
}

/** Other answers that a faulty store could have given. */
function corruptedAnswers(random: Stream, kind: Kind, event: HistoryEvent): HistoryEvent[] {
  const { type, f, value } = event
  if (type === 'fail') return [{ ...event, type: 'ok' }]
  if (f === 'read' || f === 'dequeue') return corruptedValues(random, kind, value).map(value => ({ ...event, value }))
  const steps = f === 'txn' ? (value as unknown[][]) : []
  const i = steps.findLastIndex(([verb]) => verb === 'read')
  if (i < 0) return [{ ...event, type: 'fail' }]
  return corruptedValues(random, kind, steps[i][2]).map(read => ({
    ...event,
    value: steps.with(i, steps[i].with(2, read)),
  }))
}

it.each(KINDS)('a %s with one corrupted answer fails where trying all orders does', kind => {
  const random = new SeedTree('corrupted reads').stream(kind)
  const verdicts = new Set<string>()
  for (let i = 0; i < HISTORIES; i++) {
    const workload = { clients: 1 + (i % 3), values: i % 4 === 3 ? 3 : undefined, shrinks: i % 2 === 1 }
    const sound = randomHistory(random, { kind, operations: 7, timeouts: 0.1, ...workload })
    const answers = [...sound.keys()].filter(at => /^(ok|fail)$/.test(sound[at].type))
    // Long answers can be corrupted in the most ways.
    const length = (at: number) => JSON.stringify(sound[at].value).length
    for (const at of answers.sort((a, b) => length(b) - length(a)).slice(0, sized(2, 7))) {
      for (const answer of corruptedAnswers(random, kind, sound[at])) {
        const events = sound.with(at, answer)
        const { verdict, failure } = judgeHistory(events, { model: modelOf(kind), initial: null })
        const line = verdict === 'fail' ? failure!.operation.returnLine : Infinity
        expect(line, JSON.stringify(events)).toBe(bruteForce(kind, timed(events)))
        verdicts.add(verdict)
      }
    }
  }
  expect([...verdicts]).toEqual(expect.arrayContaining(['pass', 'fail']))
})

const call = (f: string, value: unknown, result = value): HistoryEvent[] => [
  { process: 0, type: 'invoke', f, value },
  { process: 0, type: 'ok', f, value: result },
]

// The judge has a shortcut for elements that stay, which refuses some reads before it compares them.
it.each([
  ['set', 'stay', 'add', [], ['1,2', '2,1']],
  ['set', 'are removed later', 'add', [...call('remove', 1), ...call('remove', 2)], ['1,2', '2,1']],
  ['append', 'stay', 'append', [], ['1,2']],
  ['append', 'are overwritten later', 'append', call('write', [3]), ['1,2']],
] as const)(
  'of all short reads, the model %s passes only those with its two elements, which %s',
  (model, _, f, later, right) => {
    const longer = (lists: number[][]) => lists.flatMap(list => [1, 2, FOREIGN].map(element => [...list, element]))
    const reads = [[[]], longer([[]]), longer(longer([[]])), longer(longer(longer([[]])))].flat()
    const passes = (read: number[]) => {
      const events = [...call(f, 1), ...call(f, 2), ...call('read', null, read), ...later]
      return judgeHistory(events, { model, initial: null }).verdict === 'pass'
    }
    expect(reads.filter(passes).map(String)).toEqual(right)
  },
)
