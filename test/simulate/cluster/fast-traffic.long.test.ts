import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { routeOf, targetOf } from '../../../src/simulate/cluster/traffic/routes.js'
import { restoreWorld, startWorld, summarise } from '../../../src/simulate/cluster/trial.js'
import type { World } from '../../../src/simulate/cluster/world/world.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { scheduled } from '../../support/worlds.js'
import { generatedTraffic } from './support/generated-traffic.js'

const systems = Array.from({ length: sized(25, 1000) }, (_, i) => generatedTraffic(`system ${i}`))

/** Adds a network fault that never strikes and affects no link. */
function withIdleFault(system: Scenario): Scenario {
  const idle = scheduled('idle', [2 * system.horizon], 1, { kind: 'one-way', from: [], to: [] })
  return { ...system, faults: [...system.faults, idle] }
}

function closeFastPaths(world: World): void {
  // While any network fault is active, messages are sent and received by the general code.
  world.state.networkFaults.push(world.plan.sources.findIndex(({ id }) => id.includes('idle')))
  for (const w of world.state.workloads.keys()) {
    const route = routeOf(world, w)
    route.clients.dormantAfter = Number.MAX_SAFE_INTEGER
    Object.assign(route, { hasTasks: true, keys: world.tools.draws.keys(w) })
    Object.assign(route.host!, { plain: null, active: true })
    for (const m of route.targets.keys()) Object.assign(targetOf(world, route, m), { nominal: false })
  }
  world.observers.push(() => world.tools.spareJobs.pop())
}

describe('the fast paths of traffic', () => {
  costly('give the same events and measures as the general ones', () => {
    let answered = 0
    let late = 0
    for (const system of systems) {
      const plan = compile(withIdleFault(system))
      const fast = startWorld(plan, system.seed, 1)
      const general = startWorld(plan, system.seed, 1)
      closeFastPaths(general)
      fast.run()
      general.run()
      expect(JSON.stringify(summarise(fast)), system.seed).toBe(JSON.stringify(summarise(general)))
      answered += fast.state.workloads[0].tally.answered
      late += fast.state.workloads[0].tally.errors.timeout ?? 0
    }
    expect(Math.min(answered, late)).toBeGreaterThan(5 * systems.length)
  })

  it('keep all their state in snapshots', () => {
    let dormant = 0
    for (const system of systems.slice(0, sized(8, 300))) {
      const plan = compile(system)
      const whole = startWorld(plan, system.seed, 1)
      whole.run()
      let world = startWorld(plan, system.seed, 1)
      while (world.run(plan.to, 301) === 'events') {
        dormant += world.state.workloads[0].dormant.length
        world = restoreWorld(plan, system.seed, JSON.parse(JSON.stringify(world.snapshot())))
        world.check()
      }
      expect(world.fingerprint(), system.seed).toBe(whole.fingerprint())
    }
    expect(dormant).toBeGreaterThan(10)
  })
})
