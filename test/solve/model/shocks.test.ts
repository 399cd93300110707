import { describe, expect, it } from 'vitest'
import { stationaryDistribution } from '../../../src/base/numerics/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import type { Scenario } from '../../../src/scenario/index.js'
import { componentImportances, cutSetsOf, leftOutOf, Model, serviceBounds } from '../../../src/solve/model/index.js'
import { BETA, betaPair, binomialTail, choose, written } from '../../support/common-causes.js'

function solved(scenario: Scenario) {
  const model = new Model(scenario)
  const topEvent = model.ask(model.structure.serviceDown(0))
  const importances = componentImportances(topEvent, model.components, model.probabilities)
  const perHour = HOUR * importances.reduce((sum, { rate }) => sum + rate, 0)
  return { ...serviceBounds(model, 0, topEvent), perHour, leftOut: leftOutOf(model, 0), model, topEvent }
}

const group = (count: number, needs: number, fault: string, node = '') =>
  solved(
    written(`start: steady\nnodes: { n: { count: ${count}, ${node} } }
services: { s: { on: n, needs: ${needs} } }\nfaults: { f: { crash: n, ${fault} } }`),
  )

function expectExactly({ observed, low, high }: ReturnType<typeof solved>, truth: number, digits = 9): void {
  for (const value of [observed, low, high]) expect(value! / truth).toBeCloseTo(1, digits)
}

const bits = (set: number): number => (set === 0 ? 0 : (set & 1) + bits(set >> 1))

/** A chain whose states are sets of things that are down. A move adds a set at a rate, or ends one thing. */
function chain(repairs: number[], strikes: [set: number, rate: number][], isDown: (state: number) => boolean) {
  const states = [...Array(2 ** repairs.length).keys()]
  const rates = states.map(() => states.map(() => 0))
  for (const from of states) {
    for (const [i, rate] of repairs.entries()) if (from & (1 << i)) rates[from][from ^ (1 << i)] += rate
    for (const [set, rate] of strikes) if ((from | set) !== from) rates[from][from | set] += rate
  }
  const shares = stationaryDistribution(rates)
  const down = states.filter(isDown)
  const into = (to: number) =>
    states.reduce((sum, from) => sum + (isDown(from) ? 0 : shares[from] * rates[from][to]), 0)
  return { share: down.reduce((sum, to) => sum + shares[to], 0), perHour: down.reduce((sum, to) => sum + into(to), 0) }
}

const subsets = [...Array(16).keys()]

describe('probability', () => {
  it.each(['every: 10h', 'mtbf: 10h', 'every: 5h..15h'])('is a renewal reward with %s', timing => {
    const found = group(1, 1, `${timing}, for: 2h, probability: 2%`)
    expectExactly(found, (0.02 * 2) / (10 + 0.02 * 2))
    expect(found.perHour).toBeCloseTo(0.02 / 10.04, 12)
  })
})

describe('hits', () => {
  it('gives the beta factor model exactly', () => {
    expectExactly(solved(betaPair('start: steady')), BETA)
  })

  it('is a binomial sum for shocks that do not overlap', () => {
    const found = group(5, 3, 'every: 100h, for: 1h, hits: 30%')
    expectExactly(found, binomialTail(5, 3, 0.3) / 100)
    expect(found.perHour).toBeCloseTo(binomialTail(5, 3, 0.3) / 100, 12)
  })

  it('lets victims return one by one', () => {
    // The first of three durations that are uniform up to 4 h ends after 1 h.
    expectExactly(group(3, 1, 'every: 100h, for: 0h..4h, hits: 100%'), 1 / 100)
  })

  it('counts the overlaps of random shocks on 1,200 disks', () => {
    let [truth, weight] = [0, Math.exp(-0.1)]
    for (let shocks = 1; shocks < 20; shocks++) {
      weight *= 0.1 / shocks
      const p = 1 - 0.995 ** shocks
      for (let k = 21; k < 130; k++) truth += weight * choose(1200, k) * p ** k * (1 - p) ** (1200 - k)
    }
    expectExactly(group(1200, 1180, 'mtbf: 10h, for: 1h, hits: 0.5%'), truth, 7)
  })

  it('never takes more nodes than it hits', () => {
    expect(group(5, 3, 'every: 1d, for: 1h, hits: 2')).toMatchObject({ observed: 0, high: 0 })
  })

  it('agrees with the chain of every state, with own failures', () => {
    const strikes = subsets.map((set): [number, number] => [
      set,
      (bits(set) === 2 ? 1 / 30 / 6 : 0) + (bits(set) === 1 ? 1 / 20 : 0),
    ])
    const truth = chain([0.5, 0.5, 0.5, 0.5], strikes, state => bits(state) > 2)
    const found = group(4, 2, 'mtbf: 30h, for: { exponential: 2h }, hits: 2', 'mtbf: 20h, mttr: { exponential: 2h }')
    expectExactly(found, truth.share)
    expect(found.perHour / truth.perHour).toBeCloseTo(1, 9)
  })

  it('agrees with the chain of every state, with two shocks and unequal nodes', () => {
    const found = solved(
      written(`start: steady\nnodes: { a: { count: 2 }, b: {} }
services: { s: { on: [a, b], needs: 2 } }
faults:
  all: { mtbf: 10h, for: { exponential: 2h }, pause: [a, b], hits: 40% }
  some: { mtbf: 5h, for: { exponential: 1h }, pause: [a-2, b], hits: 1 }
  one: { mtbf: 7h, for: { exponential: 4h }, pause: a-1 }`),
    )
    const ofAll = subsets
      .slice(1, 8)
      .map((set): [number, number] => [set, 0.1 * 0.4 ** bits(set) * 0.6 ** (3 - bits(set))])
    const truth = chain(
      [0.5, 0.5, 0.5, 0.25, 1, 1],
      [...ofAll, [8, 1 / 7], [16, 0.1], [32, 0.1]],
      state => bits((state | (state >> 3)) & 7) > 1,
    )
    expectExactly(found, truth.share)
    expect(found.perHour / truth.perHour).toBeCloseTo(1, 9)
  })

  it('meets maintenance that is due at the same time', () => {
    const found = solved(
      written(`nodes: { n: { count: 3 } }\nservices: { s: { on: n, needs: 2 } }
faults:
  work: { at: 2h, every: 1d, for: 1h, pause: n-1 }
  shock: { at: 2h, every: 1d, for: 1h, pause: n, hits: 10%, probability: 50% }`),
    )
    expectExactly(found, (0.5 * (1 - 0.9 * 0.9)) / 24)
  })

  it('ranks cut sets by the time that their victims are down together', () => {
    const { model, topEvent } = group(3, 2, 'every: 100h, for: 1h, hits: 10%', 'mtbf: 1000h, mttr: 1h')
    const [first] = cutSetsOf(model, topEvent, { most: 2, maxOrder: null }).sets
    expect(first.events.every(event => event.startsWith('f on n-'))).toBe(true)
    expect(first.probability / 1e-4).toBeCloseTo(1, 2)
  })

  it('names a shock that it cannot count', () => {
    const found = group(3, 2, 'mtbf: 1d, for: { pareto: { minimum: 1h, shape: 1 } }, hits: 1')
    expect(found.high).toBeNull()
    expect(found.leftOut).toEqual(['f: no formula says which victims are down together'])
  })
})
