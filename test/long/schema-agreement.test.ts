import { expect, it } from 'vitest'
import { Agreement } from '../scenario/support/schema-agreement.js'
import { everyNth } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'

const QUARTERS = everyNth(4, [0, 1, 2, 3])

it('the schema and the program have the same keys and accept the same values at each of them', () => {
  const agreement = new Agreement(7)
  expect(agreement.places.flatMap((_, place) => agreement.keysApart(place))).toEqual([])
  for (let i = 0; i < sized(100, 500); i++) agreement.tryAny()
  agreement.places.forEach((_, place) => {
    if (FULL_SIZE) agreement.tryAllAt(place)
    else if (QUARTERS.includes(place % 4)) agreement.tryAt(place)
  })
  expect(Object.fromEntries(agreement.disagreements)).toEqual({})
})
