import { uniform } from '../../../../src/base/distributions/index.js'
import { HOUR, MINUTE, MILLISECOND as MS, SECOND } from '../../../../src/base/units/index.js'
import type { Service } from '../../../../src/scenario/index.js'
import { constant, exponential, link, mode, nodes, service } from '../../../support/scenarios.js'
import { detectors, type LeapCase, latencies, one, paxos, raft, standby, watch } from './leap-cases.js'

/** Nodes that stand still now and then, beside crashes, drifting clocks, lost messages and other groups on the same nodes. */

const P = SECOND
const disk = { sync: uniform(0.5 * MS, 2 * MS), stallEvery: null, stall: constant(0) }
/** Longer than every time-out here, or shorter. */
const pauses = mode(exponential(4 * MINUTE), uniform(2 * P, 7 * P), { name: 'gc', effect: 'pause' })
const crashes = mode(exponential(10 * MINUTE), exponential(15 * P))
const paused = (count: number) => ({ nodes: nodes(count, { disk, failures: [pauses, crashes] }) })
const drifting = (count: number) => ({
  nodes: nodes(count, { disk, failures: [pauses, crashes], clock: { drift: 1e-3 }, boot: uniform(P, 5 * P) }),
})
const lossy = { network: { classes: [link(latencies['lognormal'], { loss: 0.02 })], between: 0, clients: 0 } }

const health: Partial<Service> = {
  balancer: { config: { policy: 'round-robin' }, monitor: { heartbeat: P, detector: detectors['missed'] } },
}

export function casesOfPauses(): LeapCase[] {
  const steady = link(latencies['uniform'])
  return [
    watch('Detector timeout, pauses', detectors['timeout'], steady, { ...paused(2), horizon: 2 * HOUR }),
    watch('Detector missed, pauses and drift', detectors['missed'], steady, { ...drifting(2), horizon: 2 * HOUR }),
    watch('Detector phi, normal, pauses', detectors['phi, normal'], steady, { ...paused(2), horizon: 2 * HOUR }, 0.2),
    one(
      'Health checks, pauses',
      3,
      { kind: 'k-of-n', needs: 2 },
      { ...paused(3), services: [service('s', [0, 1, 2], health)] },
    ),
    one('Primary and backup, pauses', 2, standby(2, detectors['timeout']), paused(2)),
    one('Lock of 3, pauses and drift', 3, paxos(3, detectors['missed']), drifting(3)),
    one('Raft of 3, pauses', 3, raft(3, 3 * P, 6 * P, P), paused(3)),
    one('Raft of 3, pauses and drift, 2 % loss', 3, raft(3, 3 * P, 6 * P, P), { ...drifting(3), ...lossy }, 0.4),
    one('Five groups on three nodes, pauses and drift', 3, raft(3, 3 * P, 6 * P, P), {
      ...drifting(3),
      services: [
        service('s', [0, 1, 2], { redundancy: raft(3, 3 * P, 6 * P, P) }),
        service('lock', [0, 1, 2], { redundancy: paxos(3, detectors['timeout']) }),
        service('db', [1, 2], { redundancy: standby(2, detectors['missed']) }),
        service('web', [0, 1, 2], health),
      ],
      detectors: [{ id: 'd', members: [0, 1, 2], monitor: { heartbeat: 0.7 * P, detector: detectors['timeout'] } }],
    }),
  ]
}
