import { expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { BddManager } from '../../../src/solve/bdd/index.js'

/** The edges of random conjunctions over the first 16 variables. */
function edges(variables: number, seed: number) {
  const random = new SeedTree('and').stream(String(seed))
  const bdd = new BddManager({ variables })
  const all = Array.from({ length: 16 }, (_, variable) => bdd.var(variable))
  const any = () => all[random.below(all.length)] ^ random.below(2)
  for (let gate = 0; gate < 500; gate++) all.push(bdd.and(any(), any()))
  return all
}

it('conjunction makes the same nodes by recursion as with frames', () => {
  for (let seed = 0; seed < 20; seed++) expect(edges(16, seed)).toEqual(edges(2000, seed))
})

it.each([999, 1000, 50_000])('conjunction passes through %i variables', variables => {
  const bdd = new BddManager({ variables })
  const from = (last: number) => {
    let edge = bdd.var(last)
    for (let variable = last - 1; variable >= 0; variable--) edge = bdd.and(bdd.var(variable), edge)
    return edge
  }
  expect(bdd.and(from(variables - 2), bdd.var(variables - 1))).toBe(from(variables - 1))
})
