import { expect, it } from 'vitest'
import { checkSuggestions } from '../scenario/support/typed-wrong.js'
import { sized } from '../support/effort.js'

it('whatever is typed wrong, a suggestion is accepted in its place', async () => {
  const runs = sized(150, 3000)
  expect(await checkSuggestions(runs, 1)).toBeGreaterThan(runs / 10)
})
