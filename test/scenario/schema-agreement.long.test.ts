import { describe, expect, it } from 'vitest'
import { costly } from '../support/costly.js'
import { Agreement } from './support/schema-agreement.js'

describe('the schema and the program', () => {
  const agreement = new Agreement(1)
  /** Some of all places, spread over the language. */
  const some = (many: number) => agreement.places.map((_, i) => (i * 617) % agreement.places.length).slice(0, many)

  costly('agree about scenarios as they are written, right and slightly wrong', () => {
    for (let i = 0; i < 150; i++) agreement.tryAny()
    for (const place of some(300)) agreement.tryAt(place)
    expect(Object.fromEntries(agreement.disagreements)).toEqual({})
    expect(Math.min(agreement.accepted, agreement.refused)).toBeGreaterThan(100)
  })

  it('have the same keys', () => {
    expect(some(120).flatMap(place => agreement.keysApart(place))).toEqual([])
    expect(agreement.maps).toBeGreaterThan(10)
  })
})
