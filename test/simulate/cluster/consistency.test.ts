import { describe, expect, it } from 'vitest'
import { compile, startWorld, type World } from '../../../src/simulate/cluster/index.js'
import { loadPinned } from '../../support/pinned.js'

function worldAfter(events: number, name: string): World {
  const scenario = loadPinned(name).scenario!
  const world = startWorld(compile(scenario), scenario.seed, 1)
  world.run(undefined, events)
  return world
}

describe('a world that contradicts itself', () => {
  const breaks: [what: string, shipped: string, wrong: (world: World) => void, message: RegExp][] = [
    [
      'fewer requests in flight than none',
      'balancers',
      ({ state }) => (state.pools[0].members[0].inFlight = -1),
      /requests in flight to member 0/,
    ],
    [
      'a member counted twice',
      'web-shop',
      ({ state }) => state.services[0].servingMembers++,
      /number of members that serve/,
    ],
    ['a node that is said to serve', 'web-shop', ({ state }) => (state.nodes[0].serving = false), /whether .* serves/],
    [
      'a process on a node without power',
      'raft-three-or-five',
      ({ state }) => (state.processes[0].state = null),
      /whether a process runs/,
    ],
    [
      'a crash of a node that runs',
      'web-shop',
      ({ state }) => state.nodes[0].crashes.push(0),
      /whether .* runs although a crash is active/,
    ],
    ['a repair step without a fault', 'single-server', ({ state }) => (state.sources[0].step = 0), /in a repair step/],
    ['a lifetime that is idle', 'single-server', ({ state }) => (state.sources[0].stage = 'idle'), /is idle/],
    [
      'a node that runs and does not age',
      'single-server',
      ({ state }) => (state.sources[0].stage = 'suspended'),
      /whether .* ages/,
    ],
    ['a lifetime that never ends', 'single-server', ({ state }) => (state.sources[0].due = 0), /has an event/],
  ]

  it.each(breaks)('is refused when it is looked at: %s', (_, shipped, wrong, message) => {
    const world = worldAfter(2000, shipped)
    world.check()
    wrong(world)
    expect(() => world.check()).toThrow(message)
    expect(() => world.snapshot()).toThrow(message)
  })
})
