import { describe, expect, it } from 'vitest'
import { nextNineAbove } from '../../../src/solve/advice/next-nine.js'
import { load, servicesOf } from './taking-advice.js'

describe('the next nine', () => {
  it.each([
    [0.5, 0.1],
    [0.0005, 0.0001],
    [0.0001, 0.00001],
    [1e-7, 1e-8],
    [0.99e-7, 1e-8],
  ])('above an unavailability of %d is %d', (unavailability, next) => {
    expect(nextNineAbove(unavailability)).toBe(next)
  })
})

describe('a failover in half the time', () => {
  it('halves an unavailability that is made of failovers, and again with every step', () => {
    const text = `version: 1
name: x
horizon: 1y
nodes: { db: { count: 5, mtbf: 30d, mttr: { constant: 2m } } }
services: { db: { on: db, standby: { promotion: 10m, detector: { timeout: 1m } } } }
`
    const [{ total, changes, nextNine }] = servicesOf(load(text))
    const faster = (steps: typeof changes) => steps.filter(({ what }) => what === 'db: failover in half the time')
    expect(faster(changes)[0].unavailability / total).toBeCloseTo(0.5, 3)
    const steps = nextNine.steps.map(({ unavailability }) => unavailability / total)
    expect(steps.length).toBeGreaterThan(1)
    for (const [i, share] of steps.entries()) expect(share).toBeCloseTo(0.5 ** (i + 1), 3)
  })
})
