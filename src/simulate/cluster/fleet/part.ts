import { closeComponent, observeComponent, openComponent } from '../../tallies/index.js'
import { assertSame } from '../world/assert-same.js'
import { BOOT } from '../world/events.js'
import type { Part } from '../world/part.js'
import { drawDrifts } from './clocks.js'
import { isPaused, onBoot, powerUp } from './nodes.js'
import { placementOf } from './plan.js'
import { firstNode } from './state.js'

/** Nodes: their power, boots, pauses and clocks, and which members run on them. */
export const fleet: Part = {
  name: 'fleet',
  plan: ({ scenario }) => placementOf(scenario),
  state: ({ scenario: { nodes }, from }) => ({
    nodes: nodes.map(firstNode),
    nodeLedgers: nodes.map(() => openComponent(from, true)),
  }),
  events: { [BOOT]: (world, event) => onBoot(world, event.target) },
  hooks: {
    start(world) {
      drawDrifts(world)
      powerUp(world)
    },
    measure({ state, now }) {
      for (const [n, node] of state.nodes.entries()) observeComponent(state.nodeLedgers[n], now, node.serving)
    },
    close({ state, plan }) {
      for (const ledger of state.nodeLedgers) closeComponent(ledger, plan.to)
    },
    findBoundaries(world, { nodes }, at) {
      for (const n of nodes) if (world.state.nodes[n].bootHandle >= 0) at.push(world.state.nodes[n].bootAt)
    },
  },
  check(world) {
    for (const [n, node] of world.state.nodes.entries()) {
      const name = world.endpointName(n)
      assertSame(`whether ${name} runs although a crash is active`, node.running && node.crashes.length > 0, false)
      assertSame(`whether the running node ${name} is booting`, node.running && node.bootHandle >= 0, false)
      assertSame(
        `the number of events that wait for ${name}, which is not paused`,
        isPaused(world, n) ? 0 : node.deferred.length,
        0,
      )
    }
  },
}
