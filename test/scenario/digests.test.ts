import { expect, it } from 'vitest'
import { scenarioDigest } from '../../src/scenario/digest.js'
import { scenario, service } from '../support/scenarios.js'

const on = (members: number[]) => scenario({ services: [service('s', members)] })

it('a digest depends on every value, and on where the items of a list end', () => {
  const all = [on([1, 12]), on([11, 2]), { ...on([1, 12]), horizon: 17 }]
  expect(new Set(all.map(scenarioDigest)).size).toBe(all.length)
})

it('a digest ignores the description, undefined fields and the order of keys', () => {
  const { seed, ...rest } = on([0])
  expect(scenarioDigest({ ...rest, seed, description: 'other', traffic: undefined })).toBe(scenarioDigest(on([0])))
})
