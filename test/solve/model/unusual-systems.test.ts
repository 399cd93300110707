import { describe, expect, it } from 'vitest'
import { DAY } from '../../../src/base/units/index.js'
import { bareTargetOf, boundsOf, expectEnds, expectTruth } from './bounded.js'

it.each(['search', 'shards'])('a crew that also fails `%s` over leaves the first outage of a pair open', name => {
  const text = `crews: { ops: { count: 1 } }
nodes: { db: { count: 2, mtbf: 30d, mttr: 2h, crew: ops }, es: { count: 4, mtbf: 10d, mttr: 7d } }
services: { store: { on: db, needs: 1 }, ${name}: { on: es, standby: { manual: 2d, crew: ops } } }`
  expect(bareTargetOf(text, 'first-outage(store) >= 12y').verdict).toBe('unknown')
})

describe('a partition that promotes no member costs no failback', () => {
  const secondsLost = (standby: string, more: string, cutOff: string, other: string): number =>
    1e6 *
    boundsOf(`nodes: { a: {}, b: {} }
services: { s: { on: [a, b], standby: { promotion: 1m, failback: true, ${standby} }, ${more} } }
faults: [{ mtbf: 999980s, for: 20s, partition: [${cutOff}, [${other}, clients]] }]`).observed

  it('if the replica could not write alone', () =>
    expect(secondsLost('', 'replication: { acks: 2 }', 'a', 'b')).toBeCloseTo(20, 2))

  it('if it is over before a person has come', () =>
    expect(secondsLost('manual: { constant: 10m }', '', 'b', 'a')).toBeCloseTo(0, 2))
})

describe('the first outage by the rate of failovers', () => {
  it('counts a crash once if it also takes the quorum', () => {
    // Each of two leaders and of the two nodes of the pair ends it, so it comes after 100 d / 4.
    const group = (count: number): string => `{ count: ${count}, mtbf: 100d, mttr: 1m }`
    const text = `nodes: { a: ${group(4)}, b: ${group(4)}, c: ${group(2)} }
services:
  s: { depends-on: [one, two, three] }
  one: { on: a, protocol: raft }
  two: { on: b, protocol: raft }
  three: { on: c, protocol: raft }`
    expectEnds(bareTargetOf(text, 'first-outage(s) >= 22d'), [25 * DAY, 25 * DAY], 3)
  })

  it('counts a zone once if it may hold two leaders', () => {
    // The leaders are in one zone or in two, which gives 100 d or 50 d. The first has the probability 1/6.
    const text = `zones: { z: { count: 6, mtbf: 100d, mttr: 1m } }
nodes: { a: { count: 6, spread: zones }, b: { count: 6, spread: zones } }
services: { s: { on: a, protocol: raft, depends-on: t }, t: { on: b, protocol: raft } }`
    expectTruth(bareTargetOf(text, 'first-outage(s) >= 55d'), (100 / 6 + (50 * 5) / 6) * DAY, false)
  })

  it('allows for a first primary that fails more often than the next', () => {
    // The first crash of `a` comes after 10 d, and its failover takes over a minute.
    const text = `nodes: { a: { mtbf: 10d, mttr: 1h }, b: { mtbf: 1000d, mttr: 1h } }
services: { s: { on: [a, b], standby: { promotion: 1m } } }`
    const found = bareTargetOf(text, 'first-outage(s, 30s) >= 100d')
    expectTruth(found, 10 * DAY, false)
    expect(found.verdict).not.toBe('pass')
  })
})

describe('recurring faults', () => {
  const pair = (first: string, second: string) =>
    boundsOf(`nodes: { n: { count: 2 } }\nservices: { s: { on: n } }
faults: [{ ${first}, pause: n-1 }, { ${second}, pause: n-2 }]`)

  it('have bounds if they take too long to repeat together', () => {
    const found = pair('at: 1h, every: 10007m, for: 2h', 'at: 1h, every: 10009m, for: 2h')
    expectTruth(found, (120 / 10_007) * (120 / 10_009), false)
  })

  it.each([5, 490])('overlap exactly if one is random, and a short one follows after %d minutes', after => {
    // The overlap is the integral of exp(−t / 60) over that minute.
    const found = pair('at: 1m, every: 7d, for: { exponential: 1h }', `at: ${1 + after}m, every: 7d, for: 1m`)
    const truth = (60 * (Math.exp(-after / 60) - Math.exp(-(after + 1) / 60))) / 10_080
    expectEnds(found, [truth, truth], 4)
  })

  it.each([0, 20, 720])('have close bounds if both are random, and %d minutes apart', apart => {
    // The first outlasts the distance with the probability exp(−apart / 60). Then both last for 30 minutes on average.
    const [first, second] = [1, 1 + apart].map(at => `at: ${at}m, every: 7d, for: { exponential: 1h }`)
    const found = pair(first, second)
    const truth = (30 * Math.exp(-apart / 60)) / 10_080
    expectTruth(found, truth, false)
    expect(found.high).toBeLessThan((apart < 60 ? 1.01 : 3) * truth)
  })

  it('have bounds if an occurrence may run into the next', () => {
    const text = `nodes: { n: {} }\nservices: { s: { on: n } }
faults: [{ at: 1m, every: 5h, for: { exponential: 1h }, pause: n }]`
    // At the age t of the last occurrence, the node is up if that and all earlier ones are over.
    const up = (t: number): number => [0, 5, 10, 15, 20].reduce((all, age) => all * (1 - Math.exp(-t - age)), 1)
    const truth = Array.from({ length: 5000 }, (_, i) => (1 - up((i + 0.5) / 1000)) / 5000).reduce((a, b) => a + b)
    expectTruth(boundsOf(text), truth, false)
  })
})
