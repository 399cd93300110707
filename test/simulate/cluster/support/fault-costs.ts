import { compileWithMessages, startWorld } from '../../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../../algorithms/protocols/support/presets.js'
import { faults, mayBeBusy } from './long-faults.js'

/** The events of a day with a fault of twelve hours, up to `most`. */
function eventsOf(protocol: string, fault: string, trial: number, most: number): number {
  const plan = compileWithMessages(scenarioOf({ protocol, faults: [`at: 1m, for: 12h, ${fault}`], horizon: '1d' }))
  const world = startWorld(plan, 'costs', trial)
  world.run(plan.to, most)
  return world.sim.dispatched
}

/** The faults that cost a protocol over 4,000 events more than two crashes. Without skipping, each costs over 100,000. */
export function costlyFaults(name: string, protocol: string, trial: number): string[] {
  const most = 2 * eventsOf(protocol, 'crash-leader: s', trial, 20_000) + 4000
  return Object.keys(faults).filter(
    fault => !mayBeBusy(name, fault) && eventsOf(protocol, faults[fault], trial, most) >= most,
  )
}
