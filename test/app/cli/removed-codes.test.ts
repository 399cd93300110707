import { expect, it } from 'vitest'
import { explain, REMOVED_CODES } from '../../../src/base/diagnostics/index.js'
import { fake, nines } from './fake-environment.js'

it('`nines explain` says what a code of an earlier version meant', async () => {
  const on = fake()
  expect(await nines('explain r537', on)).toBe(0)
  expect(on.out()).toMatch(/^R537: a latency is met only because.*Earlier versions/s)
})

it('no such code is used again', () => {
  expect([...REMOVED_CODES.keys()].filter(code => explain(code) !== null)).toEqual([])
})
