import { expect, it } from 'vitest'
import { checkSuggestions } from '../scenario/support/typed-wrong.js'

it('whatever is typed wrong, a suggestion is accepted in its place', { timeout: 600_000 }, () => {
  expect(checkSuggestions(10_000, 1)).toBeGreaterThan(1000)
})
