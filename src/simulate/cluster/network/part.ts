import { assertSame } from '../world/assert-same.js'
import type { Part } from '../world/part.js'
import { isServing, refreshServing } from './serving.js'

/** Links between endpoints, faults that affect them, and the sending of messages. */
export const network: Part = {
  name: 'network',
  state: () => ({ networkFaults: [], lastArrival: {} }),
  tools: () => ({ links: new Map(), faultsWithPods: new Map() }),
  hooks: { nodeChanged: refreshServing },
  check(world) {
    for (const [n, { serving }] of world.state.nodes.entries())
      assertSame(`whether ${world.endpointName(n)} serves`, serving, isServing(world, n))
  },
}
