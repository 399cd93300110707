import { describe, expect, it } from 'vitest'
import { distance, suggest } from '../../../src/base/diagnostics/index.js'

describe('distance between words', () => {
  // Reference values: the classic examples of Levenshtein (1966), Damerau (1964) and the textbooks.
  it.each([
    ['kitten', 'sitting', 3],
    ['saturday', 'sunday', 3],
    ['ca', 'ac', 1],
    ['mtfb', 'mtbf', 1],
    ['ca', 'abc', 3], // restricted: the unrestricted distance is 2
    ['', 'abc', 3],
    ['abc', 'abc', 0],
  ])('%s to %s is %i', (a, b, expected) => {
    expect(distance(a, b, 3)).toBe(expected)
  })

  it('builds no table for a long text', () => {
    expect(distance('a'.repeat(1e6), 'abc', 3)).toBe(Infinity)
  })
})

describe('what was meant', () => {
  const keys = ['mtbf', 'mttr', 'repair', 'election-timeout', 'spread']

  it.each([
    ['mtfb', 'mtbf'],
    ['MTBF', 'mtbf'],
    ['election_timeout', 'election-timeout'],
    ['elektion-timout', 'election-timeout'],
    ['spraed', 'spread'],
  ])('%s means %s', (word, meant) => {
    expect(suggest(word, keys)).toBe(meant)
  })

  it.each(['color', 'x', '', 'a'.repeat(10_000)])('nothing is close to %s', word => {
    expect(suggest(word, keys)).toBeNull()
  })

  it('prefers the first of equally close ones', () => {
    expect(suggest('bat', ['cat', 'hat'])).toBe('cat')
  })
})
