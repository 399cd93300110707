import { expect, it } from 'vitest'
import { Agreement } from '../scenario/support/schema-agreement.js'

it('the schema and the program have the same keys and accept the same values at each of them', {
  timeout: 1_800_000,
}, () => {
  const agreement = new Agreement(7)
  expect(agreement.places.flatMap((_, place) => agreement.keysApart(place))).toEqual([])
  for (let i = 0; i < 10_000; i++) agreement.tryAny()
  agreement.places.forEach((_, place) => {
    agreement.tryAllAt(place)
  })
  expect(Object.fromEntries(agreement.disagreements)).toEqual({})
})
