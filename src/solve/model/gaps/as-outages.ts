/** A fault that is not modelled counts as a full outage, for its length and for the recovery from it. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { type FaultTime, nodesByMember, prolonged, type Scenario } from '../../../scenario/index.js'
import { timeToSuspicion, waitsOfFailover } from '../structure/failover-length.js'
import type { Gap } from './gap.js'

/**
 * The machines boot, the processes start, and a failover follows. There is no bound if the fault has no known length.
 *
 * @param services the service that is struck, and then those that may fail over because of it
 */
export function asOutages(scenario: Scenario, services: readonly number[], time: FaultTime): Pick<Gap, 'waits'> {
  const returns = nodesByMember(scenario.services, services[0])
    .flat()
    .map(n => scenario.nodes[n])
    .reduce((most, { boot, process }) => Math.max(most, mean(boot) + (process ? mean(process.start) : 0)), 0)
  const failingOver = services.map(s => scenario.services[s]).filter((one, i) => i === 0 || one.standby !== undefined)
  const failovers = sum(failingOver.map(one => timeToSuspicion(one) + waitsOfFailover(one) + timeByHand(one)))
  const outages = prolonged(time, returns + failovers)
  return outages.rate * outages.mean < 1 ? { waits: { ...outages, lengthens: false } } : {}
}

const timeByHand = ({ manual }: Scenario['services'][number]): number =>
  manual === undefined ? 0 : manual.crew === undefined ? manual.fails * mean(manual.time) : Infinity
