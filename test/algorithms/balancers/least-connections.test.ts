import { expect, it } from 'vitest'
import { leastConnections, pickByWeight } from '../../../src/algorithms/balancers/least-connections.js'
import { SeedTree } from '../../../src/base/random/index.js'

it('least connections picks among equal weights as the general rule does', () => {
  const stream = new SeedTree('least connections').stream('loads')
  for (const size of [0, 1, 2, 10, 31, 32, 33]) {
    const fast = leastConnections.init(size)
    const general = leastConnections.init(size)
    for (let round = 0; round < 200; round++) {
      const weight = 1 + stream.below(3)
      const backends = Array.from({ length: size }, () => ({
        weight: stream.below(100) === 0 ? 7 : weight,
        eligible: stream.below(4) > 0,
        inFlight: stream.below(4),
      }))
      expect(leastConnections.pick(fast, backends, 0, stream)).toBe(pickByWeight(general, backends))
    }
    expect(fast).toEqual(general)
  }
})
