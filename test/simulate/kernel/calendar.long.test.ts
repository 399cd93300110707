import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { EventQueue, NEW_EVENT } from '../../../src/simulate/kernel/event-queue.js'
import { Hash64, MAX_TIME, Simulation } from '../../../src/simulate/kernel/index.js'

/** Runs phases with different numbers of events and patterns of delays, beside a sorted array. */
function compare(seed: string, start: number) {
  const random = new SeedTree(seed).stream()
  const pick = values => values[random.below(values.length)]
  const byKey = (x, y) => x.time - y.time || x.priority - y.priority || x.id - y.id
  let real = Simulation.restore({ ...new Simulation().snapshot(), now: start })
  const expected = []
  let ids = 0
  const put = (delay: number) => {
    const event = { time: Math.min(MAX_TIME, real.now + delay), priority: pick([0, 0, 0, 0, -1, 1]), id: ids++ }
    let [low, high] = [0, expected.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (byKey(expected[middle], event) < 0) low = middle + 1
      else high = middle
    }
    event.handle = real.schedule(event.time, event.id, 0, 0, 0, null, event.priority)
    expected.splice(low, 0, event)
  }
  const cancel = () => {
    if (!real.cancel(expected.splice(random.below(expected.length), 1)[0].handle)) throw new Error('not pending')
  }
  for (let phase = 0; phase < 24; phase++) {
    const size = pick([2, 15, 60, 60, 300, 1000])
    const scale = pick(start === 0 ? [2, 50, 1e3, 1e6, 2 ** 33] : [2, 50, 1e3])
    const delay = pick([
      () => random.below(scale),
      () => Math.round(scale * random.exponential()),
      () => scale - (real.now % scale),
      () => scale + 200 - (ids % 200),
      () => random.below(scale * pick([1, 1, 1, 100])),
    ])
    while (expected.length > size) cancel()
    while (expected.length < size) put(delay())
    const handler = ({ time, kind }) => {
      const next = expected.shift()
      if (time !== next.time || kind !== next.id) throw new Error(`phase ${phase}: event ${kind} before ${next.id}`)
      if (expected.length > 0 && random.below(4) === 0) cancel()
      if (expected.length === 0 || random.below(3) > 0) while (expected.length < size) put(delay())
    }
    for (let part = 0; part < 4; part++) {
      real.run(handler, { events: 600 })
      // The queue has looked at its next event, and then gets an earlier one.
      real.run(handler, { time: real.now, events: 50 })
      put(0)
      const action = pick(['fork', 'restore', 'shift', 'none', 'none'])
      if (action === 'restore') real = Simulation.restore(real.snapshot())
      if (action === 'fork') {
        const original = real
        real = original.fork()
        original.run(() => {})
      }
      if (action === 'shift') {
        const every = pick([1, 3])
        const by = (id, time) => (id % every === 0 ? Math.min(MAX_TIME - time, 20 * scale) : 0)
        real.shiftTargets(0, 0, (id, _target, _a, _b, _payload, time) => by(id, time))
        for (const event of expected) event.time += by(event.id, event.time)
        expected.sort(byKey)
      }
    }
    expect(real.snapshot().pending.kind).toEqual(expected.map(({ id }) => id))
  }
  return real.now
}

describe('the calendar queue', () => {
  it.each([...'abcdefgh'])('keeps the order of a sorted array while its shape changes (seed %s)', seed => {
    expect(compare(seed, 0)).toBeGreaterThan(0)
  })

  it.each([...'ijk'])('does so up to the last time (seed %s)', seed => {
    expect(compare(seed, MAX_TIME - 200_000)).toBe(MAX_TIME)
  })

  it.each([1e4, 1e7, 1e11])('has buckets for nearly all of 1,000 events with a mean delay of %d µs', mean => {
    const random = new SeedTree('buckets').stream()
    const queue = new EventQueue(1000)
    const put = () => {
      NEW_EVENT.set([queue.now + Math.round(mean * random.exponential()), 0, 0])
      queue.insert(0, 0, null, 0)
    }
    for (let i = 0; i < 1000; i++) put()
    queue.prepare()
    queue.dispatch(put, 50_000, MAX_TIME)
    expect(queue.dispatched).toBe(50_000)
    expect(queue.heap.items.length).toBeLessThan(20)
    expect(queue.filled).toBeGreaterThan(700)
  })

  it('keeps 1,000 events with a constant delay out of the heap', () => {
    const queue = new EventQueue(1000)
    const put = () => {
      NEW_EVENT.set([queue.now + 500, 0, 0])
      queue.insert(0, 0, null, 0)
    }
    for (let i = 0; i < 1000; i++) put()
    queue.prepare()
    queue.dispatch(put, 10_500, MAX_TIME)
    expect([queue.now, queue.heap.items.length]).toEqual([5500, 0])
  })

  it.each([
    [0.1, -1e300],
    [0, 0],
    [0, 5e-324],
    [-0, -0],
  ])('adds an event with the numbers %d and %d to the fingerprint as Hash64 does', (a, b) => {
    const simulation = new Simulation()
    simulation.cancel(simulation.schedule(0, 0, 0, 1, 2))
    simulation.schedule(2 ** 40 + 1, -7, 9, a, b)
    simulation.run(() => {})
    const words = new Int32Array(Float64Array.of(2 ** 40 + 1, 0, a + 0, b + 0).buffer)
    words.set([-7, 9], 2)
    const hash = new Hash64()
    hash.event(words, words, 2)
    expect(simulation.fingerprint()).toBe(hash.digest())
  })
})
