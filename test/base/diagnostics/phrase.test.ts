import { expect, it } from 'vitest'
import { plain, shortListing } from '../../../src/base/diagnostics/index.js'

it.each([
  [10, '`s8` and `s9`'],
  [300, '`s8`, `s9` and 290 more'],
])('a short list of %i names ends with %s', (length, end) => {
  const names = Array.from({ length }, (_, i) => `s${i}`)
  expect(plain(shortListing(names)).slice(-end.length)).toBe(end)
})
