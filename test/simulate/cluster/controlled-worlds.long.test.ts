import { describe, expect, it } from 'vitest'
import { compile, restoreWorld, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { compareFidelities, observeTrials } from '../../support/fidelities.js'
import { written } from '../../support/stories.js'

const raft = 'election-timeout: 3s..6s, heartbeat: 1s'

/** Each fault strikes three times in the first ten minutes, for a random time, so that they overlap in many ways. */
const storm = (...effects: string[]): string =>
  `faults:\n${effects.map((effect, i) => `  - { at: [${20 + 23 * i}s, ${380 - 17 * i}s, ${400 + 11 * i}s], for: 1s..60s, ${effect} }`).join('\n')}`

const worlds = {
  pods: `zones: { a: {}, b: {} }
nodes: { worker: { count: 4, spread: zones, boot: 5s } }
kubernetes:
  node-monitor-grace-period: 15s
  delete-lost-node: 1s..30s
  pod-gc: 5s
  endpoint-lag: 0s..3s
  back-off: { first-at-once: true, delay: 2s, factor: 2, max-delay: 20s }
  deployments:
    web: { on: worker, replicas: 3, start: 1s..8s, toleration: 10s, pre-stop: 2s, readiness-probe: {}, liveness-probe: {} }
  stateful-sets:
    db: { on: worker, replicas: 3, start: 1s..8s, toleration: 10s, readiness-probe: {}, disruption-budget: { max-unavailable: 1 } }
services:
  store: { on: db, protocol: { raft: { ${raft} } } }
  shop: { on: web, needs: 2 }
workload: { users: { to: shop, arrivals: { poisson: 0.2/s }, service: 2s, timeout: 9s } }
operations:
  - { at: [50s, 60s, 390s], rollout: web }
  - { at: [120s, 15m], rollout: db }
  - { at: 280s, drain-nodes: { nodes: worker, down: 20s } }
${storm('crash: worker-1', 'pause: worker-2', 'network: a', 'hang-process: [web, db-1]', 'kill-leader: store', 'crash-loop: web, after: 3s', 'power: b', 'stop-process: [web-2, db-2]', 'disk-stall: worker-3')}`,
  'constrained pods': `zones: { a: {}, b: {}, c: {} }
nodes: { worker: { count: 6, spread: zones, boot: 5s }, master: { count: 3, spread: zones, boot: 5s } }
kubernetes:
  control-plane: { on: master }
  node-monitor-grace-period: 15s
  delete-lost-node: 1s..30s
  pod-gc: 5s
  back-off: { first-at-once: true, delay: 2s, factor: 2, max-delay: 20s }
  deployments:
    web: { on: worker, replicas: 3, start: 1s..8s, toleration: 10s, topology-spread: { over: zones }, startup-probe: { period: 5s }, liveness-probe: {} }
  stateful-sets:
    db: { on: worker, replicas: 3, start: 1s..8s, toleration: 10s, readiness-probe: {}, volume: zonal, anti-affinity: preferred }
services:
  store: { on: db, protocol: { raft: { ${raft} } } }
  shop: { on: web, needs: 2 }
operations:
  - { at: [50s, 390s], rollout: web }
  - { at: 280s, drain-nodes: { nodes: worker, down: 20s } }
${storm('crash: worker-1', 'crash: [master-1, master-2]', 'bad-release: web', 'network: a', 'bad-release: db', 'hang-process: web', 'power: b', 'bad-release: web', 'pause: master')}`,
  supervisors: `nodes: { db: { count: 3, boot: 5s, process: { start: 1s..3s, supervisor: { delay: 4s, factor: 2, max-delay: 40s, watchdog: 20s } } } }
services: { store: { on: db, protocol: { raft: { ${raft} } } } }
workload: { users: { to: store, arrivals: { poisson: 0.01/s }, service: 1s, timeout: 9s } }
operations: [{ at: [300s, 15m], service: store, restart: { down: 5s..20s, pause: 20s } }]
${storm('kill-leader: store', 'crash: db-1', 'stop-leader: store', 'hang-leader: store', 'crash-loop: db-2, after: 15s', 'pause: db-2')}`,
  replacements: `nodes: { db: { count: 5 } }
services: { store: { on: db, protocol: { raft: { ${raft}, members: [db-1, db-2, db-3] } }, replacement: { after: 20s } } }
${storm('crash-leader: store', 'partition: [[db-2]]', 'kill-process: db-4', 'pause: db-3')}`,
}

describe.each(Object.entries(worlds))('a world of %s under overlapping faults', (_, text) => {
  const scenario = written(text, '20m')

  it('stays consistent, continues from a snapshot, charges only faults and orders, and recovers', () => {
    const plan = compile(scenario)
    for (let trial = 1; trial <= sized(2, 10); trial++) {
      const world = startWorld(plan, '0', trial)
      world.observers.push(() => world.sim.dispatched % 7 === 0 && world.check())
      world.run(plan.from + (450 - 7 * trial) * 1e6)
      const copy = restoreWorld(plan, '0', JSON.parse(JSON.stringify(world.snapshot())))
      world.run()
      copy.run()
      expect(copy.fingerprint()).toBe(world.fingerprint())
      for (const { up, servingMembers } of world.state.services)
        expect([trial, up, servingMembers]).toEqual([trial, true, 3])
      for (const { cause } of summarise(world).services.flatMap(({ charges }) => charges))
        expect(plan.causes[cause].id).toMatch(/^(fault|operations|replacement)/)
    }
  })

  costly('has the same outages with the leap as in full', () => {
    const [leap, full] = (['leap', 'full'] as const).map(fidelity => observeTrials(scenario, fidelity, sized(20, 50)))
    expect(leap.leapt[0]).toBeGreaterThan(0.2)
    expect(compareFidelities(leap, full, 0.0001, 4).filter(({ statistic, critical }) => statistic > critical)).toEqual(
      [],
    )
  })
})
