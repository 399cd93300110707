import { describe, expect, it } from 'vitest'
import { makeSource } from '../../../src/base/diagnostics/index.js'
import { SeedTree, type Stream } from '../../../src/base/random/index.js'
import {
  type History,
  type HistoryEvent,
  judgeHistory,
  readHistory,
  type Stated,
} from '../../../src/check/histories/index.js'
import { machineFor } from '../../../src/check/histories/machines/machine-for.js'
import { independentParts } from '../../../src/check/histories/operation.js'
import { entriesOf, Search } from '../../../src/check/histories/search.js'
import type { HistoryFailure } from '../../../src/results/index.js'
import { sized } from '../../support/effort.js'
import { after, bruteForce, firstReturn, type Timed, timed } from './brute-force.js'
import { KINDS, modelOf, randomHistory } from './random-history.js'
import type { Kind, Store } from './sequential.js'

const HISTORIES = sized(60, 600)

/** A history with rollbacks. Half of them also have two results exchanged, so that reads can see the future. */
function small(random: Stream, kind: Kind): HistoryEvent[] {
  const events = randomHistory(random, {
    kind,
    operations: 4 + random.below(8),
    clients: 1 + random.below(4),
    keys: 1 + (random.below(3) >> 1),
    values: [undefined, undefined, 2, 3, 5][random.below(5)],
    timeouts: [0, 0.15, 0.3][random.below(3)],
    rollbacks: 0.3,
    shrinks: random.below(2) === 0,
  })
  const reads = [...events.keys()].filter(i => events[i].type === 'ok' && /read|dequeue/.test(events[i].f!))
  if (reads.length < 2 || random.below(2) === 0) return events
  const [a, b] = [reads[random.below(reads.length)], reads[random.below(reads.length)]]
  return events.with(a, { ...events[a], value: events[b].value }).with(b, { ...events[b], value: events[a].value })
}

function checkExplanation(kind: Kind, all: readonly Timed[], failure: HistoryFailure): void {
  let [left, store]: [readonly Timed[], Store | null] = [all, {}]
  for (const { line } of failure.linearization) {
    const operation = left.find(({ start }) => start === line)!
    store = store && after(kind, store, left, operation)
    left = left.filter(other => other !== operation)
  }
  expect(store).not.toBeNull()
  expect(firstReturn(left)).toBe(failure.operation.returnLine)
  const blocked = all.findIndex(({ start }) => start === failure.operation.line)
  if (kind === 'lock') expect(failure.possible).toEqual([all[blocked].call.f === 'acquire' ? 'held' : 'free'])
  if (!kind.endsWith('register') || all[blocked].call.f !== 'read') return
  const possible = [null, ...Array(12).keys()].filter(
    value => bruteForce(kind, all.with(blocked, { ...all[blocked], result: String(value) })) > all[blocked].end,
  )
  expect(new Set(failure.possible)).toEqual(new Set(possible.map(value => String(value ?? 'nil'))))
  expect(failure.complete).toBe(true)
}

/** Small histories are decided before the second search begins, so it is run by itself. */
function passesFewestFirst(events: readonly HistoryEvent[], stated: Stated): boolean {
  const history = readHistory(makeSource('', JSON.stringify(events)), stated) as History
  const effective = history.operations.filter(({ exchange, actions }) => !exchange.failed && actions.length > 0)
  return independentParts(effective).every(part => {
    const search = new Search(entriesOf(part), machineFor(history, part, 'shortcuts'))
    const work = search.run(
      { memory: 1e8, stopped: null, states: 0 },
      { mostSteps: Infinity, memory: 1e8, fewestFirst: true },
    )
    for (let step = work.next(); ; step = work.next()) if (step.done) return step.value.end === 'found'
  })
}

describe.each(KINDS)('%s', kind => {
  const options = { model: modelOf(kind), initial: null }

  it('gets the verdict and the place that trying all orders gives', () => {
    const random = new SeedTree('small histories').stream(kind)
    let failures = 0
    for (let i = 0; i < HISTORIES; i++) {
      const events = small(random, kind)
      const all = timed(events)
      const line = bruteForce(kind, all)
      const { verdict, failure, keys, notes } = judgeHistory(events, options)
      const isBlind = notes.some(note => note.includes('cannot fail'))
      const allowed = line !== Infinity ? ['fail'] : isBlind ? ['pass', 'unknown'] : ['pass']
      expect(allowed, JSON.stringify(events)).toContain(verdict)
      expect(passesFewestFirst(events, options), JSON.stringify(events)).toBe(line === Infinity)
      if (line === Infinity) continue
      failures++
      expect(failure!.operation.returnLine, JSON.stringify(events)).toBe(line)
      if (keys.passed + keys.failed === 1) checkExplanation(kind, all, failure!)
    }
    expect(failures / HISTORIES).toBeGreaterThan(0.05)
    expect(failures / HISTORIES).toBeLessThan(0.8)
  })

  it('passes longer histories of a correct store', () => {
    const random = new SeedTree('long histories').stream(kind)
    for (let i = 0; i < sized(2, 30); i++) {
      const values = /^(cas-register|counter)$/.test(kind) ? 5 : undefined
      const events = randomHistory(random, { kind, operations: 200, clients: 6, keys: 2, values, timeouts: 0.05 })
      expect(judgeHistory(events, options).verdict).toBe('pass')
    }
  })
})
