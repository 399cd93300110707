import { describe, expect, it } from 'vitest'
import { MINUTE, MILLISECOND as MS, SECOND } from '../../../src/base/units/index.js'
import { constant, link, nodes, scenario, service } from '../../support/scenarios.js'
import { scheduled, tracedWorld } from '../../support/worlds.js'
import { detectors, paxos, raft, standby } from './support/leap-cases.js'

const P = SECOND

/** The last of three nodes stands still for five seconds every half a minute, longer than every time-out; nothing else happens. */
const pausing = (fidelity: 'leap' | 'full') =>
  scenario({
    seed: 'pausing',
    fidelity,
    warmup: MINUTE,
    horizon: 20 * MINUTE,
    nodes: nodes(3),
    network: { classes: [link(constant(MS))], between: 0, clients: 0 },
    services: [
      service('raft', [0, 1, 2], { redundancy: raft(3, 2 * P, 4 * P, P) }),
      service('lock', [0, 1, 2], { redundancy: paxos(3, detectors['missed']) }),
      service('pair', [0, 2], { redundancy: standby(2, { kind: 'timeout', timeout: 3 * P }) }),
    ],
    detectors: [
      { id: 'd', members: [0, 1, 2], monitor: { heartbeat: 0.8 * P, detector: { kind: 'timeout', timeout: 2.9 * P } } },
    ],
    faults: [
      scheduled(
        'pause',
        Array.from({ length: 39 }, (_, i) => (i + 1) * 30.1 * SECOND),
        5 * SECOND,
        { kind: 'pause', nodes: [2] },
      ),
    ],
  })

describe.each(['full', 'leap'] as const)('a node that goes on after a pause (%s)', fidelity => {
  it('hears what waits for it before it takes others for dead, or stands for election', () => {
    const { world, records } = tracedWorld(pausing(fidelity))
    const terms = () => world.state.processes.map(({ status }) => status?.term)
    // Whatever it led it has lost after its first pauses.
    world.run(3 * MINUTE)
    const before = terms()
    world.run()
    expect(terms()).toEqual(before)
    expect(records.filter(({ source, what }) => source === 'n-3' && what === 'suspect')).toEqual([])
  })
})
