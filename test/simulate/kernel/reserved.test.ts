import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../src/simulate/kernel/index.js'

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

  it('is pending only once it is scheduled', () => {
    const sim = new Simulation({ maxPending: 2 })
    const [first, second] = [sim.reserve(), sim.reserve()]
    sim.schedule(5, 0, 0)
    expect(sim.pending).toBe(1)
    sim.scheduleReserved(second, 5, 0, 0)
    expect(() => sim.scheduleReserved(first, 5, 0, 0)).toThrow('more than 2 events pending')
    expect([sim.pending, Simulation.restore(sim.snapshot()).pending]).toEqual([2, 2])
    expect([sim.run(() => {}), sim.dispatched, sim.pending]).toEqual(['empty', 2, 0])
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
