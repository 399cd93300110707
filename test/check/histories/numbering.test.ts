import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Numbering } from '../../../src/check/histories/machines/numbering.js'

it('a numbering counts the memory of each distinct value once, with two bytes for a character', async () => {
  await fc.assert(
    fc.property(fc.array(fc.oneof(fc.nat(5), fc.string({ maxLength: 300, size: 'max' }))), values => {
      const numbering = new Numbering()
      for (const value of values) {
        const [before, isNew] = [numbering.bytes, !numbering.values.includes(value)]
        expect(numbering.values[numbering.of(value)]).toBe(value)
        if (isNew) expect(numbering.bytes - before).toBeGreaterThan(2 * (value.length ?? 0))
        else expect(numbering.bytes).toBe(before)
      }
    }),
    { numRuns: 20 },
  )
})
