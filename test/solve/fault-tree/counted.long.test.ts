import { describe, expect, it } from 'vitest'
import { AnalysisLimitError } from '../../../src/solve/bdd/limit-error.js'
import {
  compileDiagram,
  conditionals,
  type FaultTree,
  minimalCutSets,
  topProbability,
} from '../../../src/solve/fault-tree/index.js'
import { costly } from '../../support/costly.js'

/** At least k of n equal events. */
function choiceOf(k: number, n: number, probability: number): FaultTree {
  const events = Array.from({ length: n }, (_, i) => ({ id: `e${i}`, label: `e${i}`, probability }))
  return { events, gates: [{ id: 'top', op: 'atleast', k, args: events.map((_, i) => i + 1) }], top: n + 1 }
}

/** Sum of C(n, j) a^j (b - a)^(n - j) / b^n over j from k on, to 15 digits, in whole numbers. */
function exactTail(k: number, n: number, a: bigint, b: bigint): number {
  const SCALE = 10n ** 400n
  let [term, sum] = [(b - a) ** BigInt(n), 0n]
  for (let j = 0; j <= n; j++) {
    if (j >= k) sum += term
    term = (term * BigInt(n - j) * a) / (BigInt(j + 1) * (b - a))
  }
  const digits = String((sum * SCALE) / b ** BigInt(n))
  return Number(`${digits.slice(0, 20)}e${digits.length - Math.min(20, digits.length) - 400}`)
}

describe('a gate of many equal events', () => {
  costly.each([
    [1501, 3000, 1n, 2n],
    [1501, 3000, 2n, 5n],
    [150, 3000, 1n, 31n],
    [2000, 3000, 1n, 2n],
    [2900, 3000, 99n, 100n],
    [400, 20_000, 1n, 100n],
  ])('at least %d of %d has the binomial probability', (k, n, a, b) => {
    const exact = exactTail(k, n, a, b)
    const found = topProbability(compileDiagram(choiceOf(k, n, Number(a) / Number(b))))
    expect(Math.abs(found / exact - 1)).toBeLessThan(1e-11)
  })

  it('has C(n, k) minimal cut sets', () => {
    const sets = minimalCutSets(compileDiagram(choiceOf(100, 600, 0.01)))
    let choices = 1n
    for (let i = 1n; i <= 100n; i++) choices = (choices * (600n - i + 1n)) / i
    expect(sets.count).toBe(choices)
    expect(sets.countByOrder).toHaveLength(101)
  })

  it('is refused at once where its cut sets are too many', () => {
    const diagram = compileDiagram(choiceOf(10_000, 20_000, 0.01))
    expect(() => minimalCutSets(diagram)).toThrow(AnalysisLimitError)
  })
})

/** Servers in racks in zones: each stops by itself or with its rack or zone; what else there is may share zones. */
function fleet(seed: number, kind: 'alone' | 'with a database' | 'each in two parts'): FaultTree {
  const chances = [0.01, 0.2, 0.4]
  const events: FaultTree['events'][number][] = []
  const gates: FaultTree['gates'][number][] = []
  const event = (probability: number): number => events.push({ id: `e${events.length}`, label: '', probability })
  const zones = [0.05, 0.1, 0.1].map(event)
  const racks = Array.from({ length: 4 }, () => event(0.03))
  const servers = Array.from({ length: 18 }, (_, i) => {
    const own = event(chances[((i * 7919 + seed * 104_729) % 101) % 3])
    const rack = i % 5
    return rack === 4 ? [own, zones[0]] : [own, racks[rack], zones[rack % 3]]
  })
  const halves = kind === 'each in two parts' ? servers.map(() => event(0.3)) : []
  const db = kind === 'with a database' ? [event(0.02), event(0.02)] : []
  const gate = (op: 'and' | 'or' | 'atleast', k: number, args: number[]): number =>
    events.length + gates.push({ id: `g${gates.length}`, op, k, args })
  const stops = servers.map((args, i) => {
    return halves.length === 0 ? gate('or', 0, args) : gate('or', 0, [args[0], gate('and', 0, [halves[i], zones[1]])])
  })
  const many = gate('atleast', 7, stops)
  const both = db.map((own, i) => gate('or', 0, [own, zones[i]]))
  return { events, gates, top: both.length === 0 ? many : gate('or', 0, [many, gate('and', 0, both)]) }
}

describe('a large gate whose arguments share events', () => {
  it.each(['alone', 'with a database', 'each in two parts'] as const)('%s: counted as its diagram says', kind => {
    for (let seed = 1; seed <= 10; seed++) {
      const tree = fleet(seed, kind)
      const diagram = compileDiagram(tree, { countedFrom: Infinity })
      const plain = conditionals(diagram)
      const counted = compileDiagram(tree, { countedFrom: 0 })
      expect(counted.nodes).toBeLessThan(diagram.nodes / 2)
      const found = conditionals(counted)
      expect(found.top / plain.top).toBeCloseTo(1, 11)
      expect(topProbability(counted) / plain.top).toBeCloseTo(1, 11)
      for (const of of ['topIfTrue', 'topIfFalse', 'notTopIfTrue', 'notTopIfFalse', 'difference'] as const) {
        for (let i = 0; i < tree.events.length; i++) {
          expect(Math.abs(found[of][i] - plain[of][i])).toBeLessThan(1e-10 * Math.max(plain[of][i], 1e-6))
        }
      }
    }
  })
})
