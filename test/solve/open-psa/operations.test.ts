import { expect, it } from 'vitest'
import { OPERATIONS } from '../../../src/solve/open-psa/operations.js'

const NAMES = 'abs exp log log10 sqrt ceil floor sin cos tan asin acos atan sinh cosh tanh'.split(' ')
const ARGUMENTS = [-30, -4, -1, -0.3, 0, 0.01, 0.7, 1, 2.5, 19, 30]

it.each(NAMES)('`%s` agrees with the function of JavaScript, and refuses where that has no finite value', name => {
  const { compute, fault } = OPERATIONS[name]
  for (const x of ARGUMENTS) {
    const expected = Math[name](x)
    expect((fault?.([x]) ?? null) === null, `at ${x}`).toBe(Number.isFinite(expected))
    if (Number.isFinite(expected))
      expect(Math.abs(compute([x]) - expected), `at ${x}`).toBeLessThan(1e-12 * Math.max(1, Math.abs(expected)))
  }
})
