import { describe, expect, it } from 'vitest'
import { Simulation } from '../../src/kernel/index.js'

describe('an event with a reserved sequence number', () => {
  it.each([3, 300])('runs in the place of its reservation among %i events of the same time', count => {
    const sim = new Simulation()
    sim.schedule(5, 0, 0)
    const sequence = sim.reserve()
    for (let target = 2; target < count; target++) sim.schedule(5, 0, target)
    sim.scheduleReserved(sequence, 5, 0, 1)
    sim.schedule(5, 0, count)
    const order: number[] = []
    sim.run(({ target }) => order.push(target))
    expect(order).toEqual(Array.from({ length: count + 1 }, (_, i) => i))
  })

  it('needs a number that was taken and a whole time in the future', () => {
    const sim = new Simulation()
    const sequence = sim.reserve()
    expect(() => sim.scheduleReserved(sequence + 1, 5, 0, 0)).toThrow('reserved')
    expect(() => sim.scheduleReserved(sequence, 0, 0, 0)).toThrow('present')
    expect(() => sim.scheduleReserved(sequence, 0.5, 0, 0)).toThrow('whole')
    expect(sim.reserve()).toBe(sequence + 1)
  })
})
